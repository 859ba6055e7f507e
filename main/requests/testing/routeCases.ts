import { EMPTY_TILL } from '../../../shared/api/defaults';
import type { RouteArgument } from '../../../shared/api/ipc';
import type { AssistantRoutes } from '../../window/setup/firstStart';
import type { KioskRoutes } from '../routes';

/** Describes the argument that a route accepts. */
export interface RouteCase<A> {
  readonly good: A;
  /** The optional fields of the argument. */
  readonly optional?: readonly string[];
  /** Its schema takes any short text. */
  readonly anyText?: true;
}

const SALES = 'sell void reprint reports';
const PRINT = 'sell reprint';

/** A case for each route, with the roles that may call it. A new route without its case does not compile. */
export const KIOSK_CASES: { readonly [N in keyof KioskRoutes]: RouteCase<RouteArgument<KioskRoutes[N]>> & { readonly roles: string } } = {
  view: { roles: 'anyone', good: undefined },
  windowMode: { roles: 'anyone', good: undefined },
  settings: { roles: 'anyone', good: undefined },
  setSetting: { roles: 'clerks', good: { lockMinutes: 0 } },
  till: { roles: 'sell', good: undefined },
  keepTill: { roles: 'sell', good: EMPTY_TILL },
  signIn: { roles: 'anyone', good: { clerk: 'mia', pin: '4711' } },
  signOut: { roles: 'clerk', good: undefined },
  lock: { roles: 'anyone', good: undefined },
  execute: { roles: 'clerk', good: { op: 'reprint', sale: '2.1', id: 'r1', timeoutMs: 1_000 }, optional: ['timeoutMs'] },
  approve: { roles: 'clerk', good: { request: { op: 'void', sale: '2.1', id: 'r1' }, approval: { clerk: 'mia', pin: '4711' } } },
  console: { roles: 'kiosks', good: 'help', anyText: true },
  actions: { roles: 'clerk', good: undefined },
  acknowledge: { roles: 'clerk', good: 'r1' },
  freshness: { roles: 'anyone', good: undefined },
  log: { roles: 'kiosks', good: { from: 1, limit: 10 } },
  membershipChanges: { roles: 'kiosks', good: undefined },
  sale: { roles: SALES, good: '2.1' },
  search: { roles: SALES, good: { event: 'match', from: 0, kiosk: 1, limit: 20 }, optional: ['event', 'from', 'kiosk'] },
  refunds: { roles: SALES, good: undefined },
  report: { roles: 'reports', good: { event: 'match', from: 0, to: 1 }, optional: ['event', 'from', 'to'] },
  shifts: { roles: 'sell reports', good: { before: 3, limit: 10 } },
  exportCsv: { roles: 'reports', good: { what: 'sales', query: { event: 'match' } } },
  exportPdf: { roles: 'sell reports', good: 'report' },
  openFile: { roles: PRINT, good: '/data/tickets/sale.pdf', anyText: true },
  tickets: { roles: PRINT, good: '2.1' },
  print: {
    roles: PRINT,
    good: { sale: '2.1', tickets: [{ event: 'match', number: 1 }], receipt: false, printer: null, paper: 'ticket' },
    optional: ['tickets', 'receipt'],
  },
  printAnswer: { roles: PRINT, good: { id: 'own', answer: 'copy' } },
  printChoice: { roles: PRINT, good: { printer: 'front', paper: 'a4' } },
  printQueue: { roles: PRINT, good: undefined },
  openSales: { roles: PRINT, good: undefined },
  openSaleDetails: { roles: PRINT, good: undefined },
  setCable: { roles: 'kiosks', good: 'out' },
  startKiosk: { roles: 'kiosks', good: 4 },
};

/** The same for the page of the first start. */
export const ASSISTANT_CASES: { readonly [N in keyof AssistantRoutes]: RouteCase<RouteArgument<AssistantRoutes[N]>> } = {
  state: { good: undefined },
  read: { good: 'a file', anyText: true },
  choose: { good: undefined },
  open: { good: { text: 'a file', code: 'a code' } },
  testPrint: { good: 'front', anyText: true },
  finish: { good: { kioskMode: true, printsAtOnce: true, startAtLogin: true, language: 'en', printer: null } },
};

/** A length that exceeds the limit of every schema. */
const HUGE = 5 * 1024 * 1024;

const EMPTY: ReadonlySet<string> = new Set(['nothing in it', 'a date']);

/** Invalid arguments that a compromised page could send over IPC, each with a name. */
export function hostileArguments({
  good,
  optional = [],
  anyText,
}: RouteCase<unknown>): readonly (readonly [name: string, argument: unknown])[] {
  const wrong: (readonly [string, unknown])[] = [
    ['null', null],
    ['a number', -1],
    ['not a number', Number.NaN],
    ['infinity', Number.POSITIVE_INFINITY],
    ['a huge text', 'x'.repeat(HUGE)],
    ['a truth', true],
    ['a list', []],
    ['a long list', Array.from({ length: 10_000 }, () => null)],
    ['nothing in it', {}],
    ['a date', new Date(0)],
    ['bytes', new Uint8Array(100)],
    ['prototypes', JSON.parse('{"__proto__":{"op":"show","sale":"2.1"},"constructor":{"prototype":{"ok":true}}}')],
    ['deep', JSON.parse(`${'{"items":'.repeat(500)}{}${'}'.repeat(500)}`)],
  ];
  if (good !== undefined) wrong.push(['nothing', undefined]);
  if (!anyText) wrong.push(['a text', '../../../etc/passwd']);
  if (typeof good !== 'object' || good === null) return wrong;
  const fields = Object.entries(good);
  // If all fields are optional, an empty argument is valid.
  if (fields.every(([field]) => optional.includes(field))) wrong.splice(0, wrong.length, ...wrong.filter(([name]) => !EMPTY.has(name)));
  for (const [field] of fields) {
    if (!optional.includes(field)) wrong.push([`without ${field}`, Object.fromEntries(fields.filter(([other]) => other !== field))]);
    for (const [name, value] of [
      ['a huge text', 'x'.repeat(HUGE)],
      ['a number that is none', Number.NaN],
      ['a part of a number', 0.5],
      ['a method', { toString: 'x', valueOf: 'x' }],
      ['lists', [[], []]],
    ] as const)
      wrong.push([`${field}: ${name}`, { ...good, [field]: value }]);
  }
  wrong.push(['one more member', { ...good, more: 1 }]);
  wrong.push(['a prototype of its own', JSON.parse(JSON.stringify(good).replace('{', '{"__proto__":{"more":1},"constructor":1,'))]);
  return wrong;
}
