import { EMPTY_CHECKOUT } from '../../../../shared/api/defaults';
import type { RouteArgument } from '../../../../shared/api/ipc';
import type { AssistantRoutes } from '../../window/setup/assistantRoutes';
import type { KioskRoutes } from '../routes';

export interface RouteCase<A> {
  readonly validArgument: A;
  /** The names of the fields that the argument may omit. */
  readonly optional?: readonly string[];
  /** Set if the route's schema accepts any short string. */
  readonly anyText?: true;
}

const approval = { clerk: 'mia', pin: '4711' };
const SALES_ROLES = 'sell void reprint reports';
const PRINT_ROLES = 'sell reprint';

const RECEIPT_PRINTER = { name: 'escpos#1', label: 'Counter', address: '/dev/usb/lp9', paper: 'roll80', hasDrawer: true } as const;
const RECEIPT_PRINTER_CASES = {
  usbPrinters: { roles: 'kiosks', validArgument: undefined },
  saveReceiptPrinter: { roles: 'kiosks', validArgument: RECEIPT_PRINTER },
  removeReceiptPrinter: { roles: 'kiosks', validArgument: 'escpos#1' },
  testReceiptPrinter: { roles: 'sell reprint kiosks', validArgument: { name: 'escpos#1', language: 'en' } },
  testUsbCandidate: { roles: 'sell reprint kiosks', validArgument: { name: 'escpos#1', address: '/dev/usb/lp9', language: 'en' } },
  chooseUsbCandidate: { roles: 'sell reprint kiosks', validArgument: { name: 'escpos#1', address: '/dev/usb/lp9' } },
  judgeTestPage: { roles: 'sell reprint kiosks', validArgument: { name: 'escpos#1', isWhole: true } },
} as const;

/** A case for each route, with the roles that may call it. A new route without its case does not compile. */
export const KIOSK_CASES: { readonly [N in keyof KioskRoutes]: RouteCase<RouteArgument<KioskRoutes[N]>> & { readonly roles: string } } = {
  view: { roles: 'anyone', validArgument: undefined },
  windowMode: { roles: 'anyone', validArgument: undefined },
  settings: { roles: 'anyone', validArgument: undefined },
  textSizes: { roles: 'anyone', validArgument: undefined },
  logCrash: { roles: 'anyone', validArgument: { cause: 'TypeError' } },
  setSetting: { roles: 'clerks', validArgument: { lockMinutes: 0 } },
  checkout: { roles: 'sell', validArgument: undefined },
  saveCheckout: { roles: 'sell', validArgument: EMPTY_CHECKOUT },
  signIn: { roles: 'anyone', validArgument: approval },
  checkResetCode: { roles: 'anyone', validArgument: { code: 'a code', clerk: approval.clerk } },
  resetPin: { roles: 'anyone', validArgument: { code: 'a code', ...approval } },
  signOut: { roles: 'clerk', validArgument: undefined },
  lock: { roles: 'anyone', validArgument: undefined },
  execute: { roles: 'clerk', validArgument: { op: 'reprint', sale: '2.1', id: 'r1', timeoutMs: 1_000 }, optional: ['timeoutMs'] },
  approve: { roles: 'clerk', validArgument: { request: { op: 'void', sale: '2.1', id: 'r1' }, approval } },
  console: { roles: 'kiosks', validArgument: { line: 'help', approval } },
  actions: { roles: 'clerk', validArgument: undefined },
  acknowledge: { roles: 'clerk', validArgument: 'r1' },
  freshness: { roles: 'anyone', validArgument: undefined },
  log: { roles: 'kiosks', validArgument: { from: 1, limit: 10 } },
  trace: { roles: 'kiosks', validArgument: { after: 0 } },
  traceVersion: { roles: 'kiosks', validArgument: undefined },
  traceTopics: { roles: 'kiosks', validArgument: undefined },
  markIncidentsSeen: { roles: 'kiosks clerks', validArgument: { marks: [{ at: 2, serial: 7 }] } },
  membershipChanges: { roles: 'kiosks', validArgument: undefined },
  loss: { roles: 'clerk', validArgument: { reserve: '5.1', isCorrection: false, noneSold: ['match'] } },
  invitation: { roles: 'kiosks', validArgument: undefined },
  cancelInvitation: { roles: 'anyone', validArgument: undefined },
  checkManager: { roles: 'anyone', validArgument: approval },
  progress: { roles: 'clerk', validArgument: undefined },
  machine: { roles: 'clerk', validArgument: undefined },
  startup: { roles: 'kiosks', validArgument: undefined },
  setStartup: { roles: 'kiosks', validArgument: { approval, kioskMode: false, startAtLogin: true } },
  imports: { roles: 'kiosks', validArgument: undefined },
  importFiles: { roles: 'events', validArgument: 'guests' },
  importFile: { roles: 'events', validArgument: { kind: 'calendar', file: '/media/stick/season.ics' } },
  stepUpdate: { roles: 'anyone', validArgument: { isIdle: false, choices: { screen: 'sell' } } },
  restartForUpdate: { roles: 'clerk', validArgument: { approval } },
  startOver: { roles: 'clerk', validArgument: { language: 'en', approval } },
  sale: { roles: `${SALES_ROLES} kiosks`, validArgument: '2.1' },
  refundFacts: { roles: SALES_ROLES, validArgument: '2.1' },
  search: { roles: SALES_ROLES, validArgument: { event: 'match', from: 0, kiosk: 1, limit: 20 }, optional: ['event', 'from', 'kiosk'] },
  codeLength: { roles: 'admit', validArgument: 'QK3'.padEnd(28, '7') },
  gateGroups: { roles: 'manual', validArgument: { sale: '4.1', gate: 'match' }, optional: ['gate'] },
  ticketCategory: { roles: 'admit', validArgument: { sale: '4.1', event: 'match', number: 1 } },
  willCall: { roles: 'sell manual', validArgument: { text: 'elm', events: ['match'], limit: 100 }, optional: ['events'] },
  gateTickets: { roles: 'manual', validArgument: { ticket: { number: 1 }, action: 'in', gate: 'match' }, optional: ['gate'] },
  refunds: { roles: SALES_ROLES, validArgument: undefined },
  report: { roles: 'reports', validArgument: { event: 'match', from: 0, to: 1 }, optional: ['event', 'from', 'to'] },
  movements: { roles: 'reports', validArgument: { event: 'match', from: 0, to: 1 }, optional: ['event', 'from', 'to'] },
  soldByPrice: { roles: 'events', validArgument: 'match' },
  refundable: { roles: 'events', validArgument: 'match' },
  attendance: { roles: 'admit', validArgument: 'match' },
  isShiftClosed: { roles: SALES_ROLES, validArgument: 3 },
  lastCount: { roles: 'sell', validArgument: undefined },
  shifts: { roles: 'sell reports', validArgument: { before: 3, limit: 10 } },
  deposits: { roles: 'reports', validArgument: 4 },
  deposit: { roles: 'reports', validArgument: 1 },
  printDepositSlip: { roles: 'reports', validArgument: 1 },
  printDropSlip: { roles: 'sell reports', validArgument: { shift: 3, drop: 'drop-1' } },
  printShiftReport: { roles: 'sell reports', validArgument: 3 },
  shiftReport: { roles: 'sell reports', validArgument: 3 },
  exportCsv: { roles: 'reports', validArgument: { query: { what: 'sales', query: { event: 'match' } }, drive: null } },
  exportWorkbook: { roles: 'reports', validArgument: { query: { event: 'match' }, drive: null } },
  exportPdf: { roles: 'sell reports', validArgument: { subject: { what: 'shift', shift: 1, z: null }, heading: 'Hall', drive: null } },
  openFile: { roles: PRINT_ROLES, validArgument: '/data/tickets/sale.pdf', anyText: true },
  tickets: { roles: PRINT_ROLES, validArgument: '2.1' },
  ticketPicture: { roles: PRINT_ROLES, validArgument: { sale: '2.1', event: 'match', number: 1, code: 'PREVIEW', copy: 0 } },
  print: {
    roles: PRINT_ROLES,
    validArgument: { sale: '2.1', tickets: [{ event: 'match', number: 1 }], receipt: false, printer: null, paper: 'roll80' },
    optional: ['tickets', 'receipt'],
  },
  printDecision: { roles: PRINT_ROLES, validArgument: { id: 'own', decision: 'copy' } },
  printChoice: { roles: PRINT_ROLES, validArgument: { printer: 'front', paper: 'sheet' } },
  printQueue: { roles: PRINT_ROLES, validArgument: undefined },
  ...RECEIPT_PRINTER_CASES,
  openDrawerForSale: { roles: 'clerks', validArgument: '2.1' },
  openDrawer: { roles: 'clerks', validArgument: undefined },
  openSales: { roles: PRINT_ROLES, validArgument: undefined },
  openSaleDetails: { roles: PRINT_ROLES, validArgument: undefined },
  drives: { roles: 'sell reports kiosks', validArgument: undefined },
  chooseBackupTarget: { roles: 'kiosks', validArgument: { target: '/media/stick', approval } },
  emergencySheet: { roles: 'clerks', validArgument: { approval } },
  drawResetCode: { roles: 'clerks', validArgument: undefined },
  printEmergencySheet: { roles: 'clerks', validArgument: { approval, resetCode: '7QK2M-0DX9T-ZB41H-RW6NE' } },
  backupProgress: { roles: 'clerk', validArgument: undefined },
  backUpNow: { roles: 'kiosks', validArgument: undefined },
  setCable: { roles: 'kiosks', validArgument: 'out' },
  setSlowMotion: { roles: 'kiosks', validArgument: 'on' },
  setSplit: { roles: 'kiosks', validArgument: 'on' },
  stoppedKiosks: { roles: 'kiosks', validArgument: undefined },
  guide: { roles: 'kiosks', validArgument: undefined },
  setGuide: { roles: 'kiosks', validArgument: 'hidden' },
  noteSaleAttempt: { roles: 'sell', validArgument: undefined },
  noteShownLog: { roles: 'kiosks', validArgument: undefined },
  startKiosk: { roles: 'kiosks', validArgument: 4 },
  changeDemo: { roles: 'kiosks', validArgument: 'season' },
};

const choices = { kioskMode: true, printsAtOnce: true, startAtLogin: true, language: 'en', printer: null, paper: 'roll80' } as const;

export const ASSISTANT_CASES: { readonly [N in keyof AssistantRoutes]: RouteCase<RouteArgument<AssistantRoutes[N]>> } = {
  setupState: { validArgument: undefined },
  ...RECEIPT_PRINTER_CASES,
  listPrintersForSetup: { validArgument: undefined },
  testPrint: { validArgument: { ...choices, sheet: 'a4' } },
  findOtherMachine: { validArgument: undefined },
  createSite: {
    validArgument: {
      isSeparate: false,
      site: {
        site: 'arena',
        place: 'Arena',
        currency: 'EUR',
        timeZone: 'Europe/Berlin',
        region: 'DE',
        kioskName: 'North gate',
        manager: { id: 'mia', name: 'Mia', pin: '471147114711' },
        events: [{ id: 'match', name: 'Match', capacity: 10, categories: [{ id: 'adult', name: 'Adult', price: 0 }] }],
      },
      choices,
    },
  },
  joinSite: { validArgument: { code: 'a code', name: 'Gate', address: null, choices } },
  startOverWithCode: { validArgument: { code: 'a code', address: null } },
  cancelStartOver: { validArgument: undefined },
  progress: { validArgument: undefined },
  findBackups: { validArgument: undefined },
  browseBackups: { validArgument: undefined },
  inspectBackup: { validArgument: { file: '/none', code: null } },
  restoreSite: { validArgument: { unseen: [{ event: 'match', n: 3 }], choices } },
  printInitialEmergencySheet: { validArgument: undefined },
  saveInitialEmergencySheet: { validArgument: undefined },
  startSelling: { validArgument: undefined },
};

/** A length that exceeds the limit of every schema. */
const HUGE_LENGTH = 5 * 1024 * 1024;

const EMPTY_OBJECT_CASES: ReadonlySet<string> = new Set(['nothing in it', 'a date']);

/** Invalid arguments that a compromised page could send over IPC, each with a name. */
export function hostileArguments({
  validArgument,
  optional = [],
  anyText,
}: RouteCase<unknown>): readonly (readonly [name: string, argument: unknown])[] {
  const cases: (readonly [string, unknown])[] = [
    ['null', null],
    ['a number', -1],
    ['not a number', Number.NaN],
    ['infinity', Number.POSITIVE_INFINITY],
    ['a huge text', 'x'.repeat(HUGE_LENGTH)],
    ['a truth', true],
    ['a list', []],
    ['a long list', Array.from({ length: 10_000 }, () => null)],
    ['nothing in it', {}],
    ['a date', new Date(0)],
    ['bytes', new Uint8Array(100)],
    ['prototypes', JSON.parse('{"__proto__":{"op":"show","sale":"2.1"},"constructor":{"prototype":{"ok":true}}}')],
    ['deep', JSON.parse(`${'{"items":'.repeat(500)}{}${'}'.repeat(500)}`)],
  ];
  if (validArgument !== undefined) cases.push(['nothing', undefined]);
  if (!anyText) cases.push(['a text', '../../../etc/passwd']);
  if (typeof validArgument !== 'object' || validArgument === null) return cases;
  const fields = Object.entries(validArgument);
  // If all fields are optional, an empty argument is valid.
  if (fields.every(([field]) => optional.includes(field)))
    cases.splice(0, cases.length, ...cases.filter(([name]) => !EMPTY_OBJECT_CASES.has(name)));
  for (const [field] of fields) {
    if (!optional.includes(field)) cases.push([`without ${field}`, Object.fromEntries(fields.filter(([other]) => other !== field))]);
    for (const [name, value] of [
      ['a huge text', 'x'.repeat(HUGE_LENGTH)],
      ['a number that is none', Number.NaN],
      ['a part of a number', 0.5],
      ['a method', { toString: 'x', valueOf: 'x' }],
      ['lists', [[], []]],
    ] as const)
      cases.push([`${field}: ${name}`, { ...validArgument, [field]: value }]);
  }
  cases.push(['one more member', { ...validArgument, more: 1 }]);
  cases.push([
    'a prototype of its own',
    JSON.parse(JSON.stringify(validArgument).replace('{', '{"__proto__":{"more":1},"constructor":1,')),
  ]);
  return cases;
}
