import { describe, expect, it } from 'vitest';
import { CATALOGUES } from '../i18n';
import { COMMAND_TEXTS, describeCommand, describePrintRun, describeResult } from './commandText';
import type { CommandView, LoggedCommand, ResultView } from './log';

const SITE = { currency: 'EUR', timeZone: 'Europe/Berlin', region: 'IE', events: [], clerks: [], messages: CATALOGUES.en };
const COMMON_FIELDS = { requestId: 'r1', kiosk: 1, clerk: 'ann', at: 0 };
type LoggedAction = Extract<CommandView, { action: unknown }>['action'];
const CREATE_EVENT: LoggedAction = {
  op: 'event',
  action: {
    kind: 'create',
    event: {
      id: 'gala',
      name: 'Gala',
      capacity: 1,
      categories: [
        { id: 'adult', name: 'Adult', price: 1_250 },
        { id: 'child', name: 'Child', price: 0 },
      ],
    },
  },
};

const ACTIONS: readonly LoggedAction[] = [
  { op: 'event', action: { kind: 'close', event: 'e7005' } },
  { op: 'package', action: { kind: 'change', id: 'p7005', name: 'n7007', tickets: [{ category: 'adult', n: 7008 }], events: null } },
  { op: 'clerk', action: { kind: 'change', target: 'c7006', name: 'n7007', newPin: true } },
  { op: 'shift', action: { kind: 'close', shift: 7008, counted: 0 } },
  { op: 'bank', action: { kind: 'take-back', deposit: 7008, reason: 'r7006' } },
  { op: 'hold', action: { kind: 'make', event: 'e7003', n: 7008, for: 'Smith', until: '2026-12-18T09:30:00Z' } },
];
/** A fixture with the fields of every kind of command. Each value contains a unique number, so that it can be found in the text. */
const FULL_COMMAND = {
  step: 'take-turn',
  ...COMMON_FIELDS,
  n: 7001,
  sale: '7002',
  event: 'e7003',
  number: 7004,
  target: 'r7005',
  reason: 'r7006',
  reserve: '7011.1',
  change: 'add 7',
  kiosks: [7012],
  items: [{ n: 7001, event: 'e7003', category: 'c7007' }],
};
const FULL_RESULT = {
  ok: true,
  deposit: { name: '7008', sums: { total: 0 } },
  sale: '7002',
  tickets: [7009],
  items: [{ event: 'e7003', tickets: [7009] }],
  copies: [0, 1],
  hold: '7010.1',
  count: 7014,
  added: 7015,
  removed: 7016,
  total: 714,
  refund: { cash: 714, card: 0 },
  payment: { kind: 'card' },
  shift: 7008,
  sales: [],
  notes: [],
  freed: [],
  heldBack: [],
  reserves: ['7013.1'],
};

/** Returns the numbers in a text. They are sorted, because each language may mention them in a different order. */
function extractNumbers(text: string): readonly string[] {
  return (text.match(/\d+/g) ?? []).sort();
}

describe('the words for a command in the log', () => {
  it.each([
    ['en', CREATE_EVENT, 'Event gala created: 1 ticket; Adult €12.50, Child Free'],
    ['de', CREATE_EVENT, 'Veranstaltung gala angelegt: 1 Ticket; Adult 12,50 €, Child Gratis'],
    [
      'de',
      { op: 'event', action: { kind: 'change', event: 'gala', starts: null, capacity: 3 } },
      'Veranstaltung gala geändert: ohne Termin; 3 Tickets',
    ],
    [
      'en',
      { op: 'event', action: { kind: 'change', event: 'gala', prices: [{ category: 'adult', price: 900 }] } },
      'Event gala changed: adult €9.00',
    ],
    ['de', { op: 'event', action: { kind: 'close', event: 'gala' } }, 'Veranstaltung gala geschlossen'],
    [
      'de',
      { op: 'clerk', action: { kind: 'change', target: 'tom', permissions: ['sell', 'void'], newPin: true, active: false } },
      'Mitarbeiter tom geändert: Berechtigungen: Verkaufen, Erstatten; neue PIN; darf sich nicht mehr anmelden',
    ],
    [
      'en',
      { op: 'clerk', action: { kind: 'add', target: 'tom', name: 'Tom', permissions: [], newPin: false } },
      'Clerk Tom added: no permissions',
    ],
    ['de', { op: 'shift', action: { kind: 'open', float: 10_000 } }, 'Schicht mit 100,00 € geöffnet'],
    ['de', { op: 'shift', action: { kind: 'out', shift: 1, cents: 5_000, reason: 'Tresor' } }, '50,00 € entnommen (Tresor)'],
  ] as const)('in %s', (language, action, expected) => {
    // Intl puts a no-break space between the currency and the amount.
    const description = describeCommand({ ...COMMON_FIELDS, op: action.op, action } as CommandView, {
      ...SITE,
      region: language === 'de' ? 'DE' : 'IE',
      messages: CATALOGUES[language],
    });
    expect(description.replaceAll(/[\u00a0\u202f]/g, ' ')).toBe(expected);
  });

  const match = (...tickets: number[]) => ({ event: 'match', tickets });
  it.each([
    [
      { op: 'buy', result: { ok: true, sale: '7', items: [match(1), { event: 'cup', tickets: [1] }, match(2)], total: 0 } },
      'sale 7, Free, tickets 1-2 + 1',
    ],
    [
      { op: 'payment', result: { ok: true, total: 6_000, payment: { kind: 'split', given: 2_000 } } },
      'now €20.00 in cash + €40.00 by card',
    ],
    [{ op: 'shift', result: { ok: true, closed: { z: 3, difference: -200 } } }, 'Z report 3 · Difference €2.00 short'],
    [
      {
        op: 'settle',
        result: { ok: true, sales: [7, 8].map((n) => ({ total: 1_950, items: [{ event: 'match', tickets: [n] }] })), notes: [] },
      },
      '2 sales reported, tickets 7-8, €39.00',
    ],
    [{ op: 'cancel', result: { ok: true } }, 'never sold'],
    [{ op: 'cancel', result: { ok: true, sale: '7', items: [match(3)] } }, 'sale 7 undone, ticket 3 back in the pool'],
    [
      { op: 'void', result: { ok: true, items: [match(1, 2)], refund: { cash: 400, card: 2_000 } } },
      '€4.00 in cash + €20.00 by card refunded: tickets 1-2 (match)',
    ],
    [{ op: 'print', result: { ok: true, copies: [0] } }, 'original cleared for printing'],
    [{ op: 'print', result: { ok: true, copies: [0, 0] } }, 'originals cleared for printing'],
    [{ op: 'print', result: { ok: true, copies: [0, 1] } }, '1 original, 1 copy cleared for printing'],
    [{ op: 'print', result: { ok: true, copies: [1, 2, 2], replacements: 1 } }, '1 replacement, 2 copies cleared for printing'],
    [{ op: 'print', receipt: true, result: { ok: true, copies: [2] } }, 'COPY 2 cleared for printing'],
    [{ op: 'confirm', result: { ok: true } }, 'recorded'],
  ] as const)('say what came of it: %o', (command, expected) => {
    expect(describeResult({ ...FULL_COMMAND, ...command } as CommandView, command.result as ResultView<CommandView['op']>, SITE)).toBe(
      expected,
    );
  });

  it('name the event of an order once', () => {
    const items = [
      { event: 'gala', category: 'adult', n: 2 },
      { event: 'gala', category: 'child', n: 3 },
    ];
    expect(describeCommand({ ...FULL_COMMAND, op: 'buy', items } as CommandView, SITE)).toBe('Buy 5 × gala (2 × adult + 3 × child)');
    const twoEvents = [...items, { n: 1, event: 'cup', category: 'adult' }];
    expect(describeCommand({ ...FULL_COMMAND, op: 'buy', items: twoEvents } as CommandView, SITE)).toMatch(
      /^Buy 6 tickets for 2 events: 5 × gala/,
    );
  });

  it('call a run of prints issued only when all of it is confirmed', () => {
    const claims = [1, 1].map((n) => ({ op: 'print', sale: '7.1', n }));
    const sumUp = (n: number) => describePrintRun([...claims, { op: 'confirm', sale: '7.1', n }] as LoggedCommand[], SITE);
    expect(sumUp(2)).toEqual({ text: 'Print 2 tickets of sale 7-1', outcome: 'originals sent to print' });
    expect(sumUp(1).outcome).toBe('originals cleared for printing');
  });

  it('name a receipt that did not come out', () => {
    const command = { ...COMMON_FIELDS, op: 'confirm', sale: '7.1', n: 0, receipt: true, missing: true } as const;
    expect(describeCommand(command, SITE)).toBe('Receipt of sale 7-1 not printed');
  });

  it.each(Object.keys(COMMAND_TEXTS) as CommandView['op'][])('of %s are translated, with the same values', (op) => {
    const action = ACTIONS.find((other) => other.op === op);
    const command = {
      ...FULL_COMMAND,
      op,
      action,
      ...(op === 'admit' && { change: 'in' }),
      ...(op === 'list' && { change: 'import', name: 'n7007' }),
    } as CommandView;
    const [english, german] = (['en', 'de'] as const).map((language) => {
      const site = { ...SITE, messages: CATALOGUES[language] };
      return [describeCommand(command, site), describeResult(command, { ...FULL_RESULT, withheld: '7.1' } as ResultView<typeof op>, site)];
    });
    for (const [index, text] of english!.entries()) {
      expect(german![index]).not.toBe(text);
      expect(extractNumbers(german![index]!)).toEqual(extractNumbers(text));
    }
  });
});
