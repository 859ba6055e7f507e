import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { LogEntryView, LoggedCommand } from '../../../shared/api/log';
import type { ShowResponse } from '../../../shared/api/responses';
import type { ShowRequest } from '../../../shared/commands/site/show';
import type { EventState } from '../../../shared/domain/events/events';
import { localized, toEnglish } from '../../../shared/i18n/messages';
import { LINE_WIDTH } from '../../../shared/terminal/typedText';
import { makeBuyResult } from '../../../shared/testing/sale';
import { VENUE_SETTINGS } from '../../../shared/testing/venue';
import { formatLogEntry, ShowText } from './showText';

const BASE = { requestId: 'r', kiosk: 1, clerk: 'operator', at: 0 } as const;
const LEND: LoggedCommand = { ...BASE, op: 'lend', result: { ok: true, reserve: '2.1', lent: [{ event: 'gala', tickets: [1, 2] }] } };
const LONG_ID = '2027-01-06-long-beach-state-university';
const ADD: LoggedCommand = { ...BASE, kiosk: 3, op: 'change', change: 'add 4', result: { ok: true } };

function buy(sale: string, event = 'match', overrides: Partial<LoggedCommand<'buy'>> = {}): LoggedCommand {
  return {
    ...BASE,
    op: 'buy',
    n: 3,
    event,
    items: [{ event, category: 'adult', n: 3 }],
    result: makeBuyResult(sale, [1, 2, 3]),
    ...overrides,
  };
}

function event(id: string, name: string, overrides: Partial<EventState> = {}): EventState {
  return {
    id,
    name,
    capacity: 100,
    categories: [{ id: 'adult', name: 'Adult', price: 1_200 }],
    open: true,
    sold: 3,
    remaining: 97,
    ...overrides,
  };
}

function entry(slot: number, commands: readonly LoggedCommand[] | null, overrides: Partial<LogEntryView> = {}): LogEntryView {
  return { slot, ballot: '1.0.2', kind: commands === null ? 'no-op' : 'batch', commands: commands ?? [], ...overrides };
}

const SHOW: ShowResponse = {
  ok: true,
  op: 'show',
  confirmed: true,
  state: {
    events: [event('match', 'Match'), event('gala', 'Gala', { lent: 2 })],
    reserves: [{ id: '2.1', kiosk: 1, since: 0, state: 'open', items: [{ event: 'gala', tickets: [1, 2] }] }],
    members: [1, 2, 3],
    leader: 2,
    applied: 9,
    hash: 'abc',
    timeZone: 'America/New_York',
  },
  log: [
    entry(1, [], { kind: 'founding', ballot: '0.0.1', members: [1, 2, 3], events: [{ id: 'match', capacity: 100 }] }),
    entry(2, [LEND]),
    entry(3, null),
    entry(4, [buy('4.1'), LEND, buy('4.3', 'gala', { kiosk: 2 })]),
    entry(5, [buy('', 'match', { result: { ok: false, reason: 'sold_out' } })]),
    entry(6, [ADD], { kind: 'configuration', members: [1, 2, 3, 4], inForce: 22 }),
    entry(7, null),
    entry(8, null),
    entry(9, null, { ballot: '2.0.1' }),
  ],
  firstSlot: 1,
};

function format(response: ShowResponse, request: Omit<ShowRequest, 'op'> = {}, pages = [response.log]): readonly string[] {
  const text = new ShowText({ op: 'show', ...request }, response, { ...VENUE_SETTINGS, timeZone: response.state.timeZone });
  return [...text.formatState(), ...pages.flatMap((page) => text.formatEntries(page)), ...text.finish()];
}

it('has one line of state, and folds the housekeeping', () => {
  expect(format(SHOW)).toEqual([
    'Match: 97 of 100 left (and 1 more event) | members 1 2 3, leader 2',
    'slot  ballot  kiosk  entry',
    '1     0.0.1          site opened by kiosks 1 2 3',
    '2-3   1.0.2          housekeeping (show --all)',
    '4     1.0.2   1      buy 3 -> tickets 1-3 (sale 4-1)',
    '4     1.0.2   2      buy 3 gala -> tickets 1-3 (sale 4-3)',
    '5     1.0.2   1      buy 3 -> refused: sold out',
    '6     1.0.2   3      add_kiosk 4 -> members 1 2 3 4 from slot 22',
    '7-8   1.0.2          housekeeping (show --all)',
    '      2.0.1          (kiosk 1 is the leader from here on)',
    '9     2.0.1          housekeeping (show --all)',
  ]);
});

it('has everything with --all', () => {
  expect(format(SHOW, { all: true })).toEqual([
    'Match: 97 of 100 left (and 1 more event) | members 1 2 3, leader 2',
    'Match: 97 of 100 left',
    '  match: adult $12.00',
    'Gala: 97 of 100 left (2 in reserves)',
    '  gala: adult $12.00',
    'reserve 2-1: kiosk 1 holds 2 of gala (1-2) since 12/31/1969, 7:00 PM',
    'slot  ballot  kiosk  entry',
    '1     0.0.1          site opened by kiosks 1 2 3',
    '1     0.0.1          event match: 100 tickets',
    '2     1.0.2   1      Take a reserve -> reserve 2-1: Gala 1-2 [r]',
    '3     1.0.2          no-op',
    '4     1.0.2   1      buy 3 match -> tickets 1-3 (sale 4-1) [r]',
    '4     1.0.2   1      Take a reserve -> reserve 2-1: Gala 1-2 [r]',
    '4     1.0.2   2      buy 3 gala -> tickets 1-3 (sale 4-3) [r]',
    '5     1.0.2   1      buy 3 match -> refused: sold out [r]',
    '6     1.0.2   3      add_kiosk 4 -> members 1 2 3 4 from slot 22 [r]',
    '7-8   1.0.2          no-op',
    '      2.0.1          (kiosk 1 is the leader from here on)',
    '9     2.0.1          no-op',
  ]);
});

it.each<[string, Partial<ShowResponse['state']>, Partial<ShowResponse>]>([
  [
    'Match: 97 of 100 left | members 1 2 3, not confirmed, 12 s old',
    { events: [event('m', 'Match')] },
    { confirmed: false, ageSeconds: 12 },
  ],
  ['no events yet | members none, no leader', { events: [], members: [], leader: null }, {}],
  [
    'B: 0 of 100 left (and 2 more events) | ',
    { events: [event('a', 'A', { open: false }), event('b', 'B', { remaining: 0 }), event('c', 'C')] },
    {},
  ],
  ['A: 97 of 100 left, 2 inside, postponed | ', { events: [event('a', 'A', { open: false, postponed: true, inside: 2 })] }, {}],
])('begins with: %s', (text, state, fields) => {
  expect(format({ ...SHOW, ...fields, state: { ...SHOW.state, ...state } })[0]!.slice(0, text.length)).toBe(text);
});

it("describes other commands as the window does, in the site's time zone", () => {
  const action = { op: 'hold', action: { kind: 'make', event: 'gala', n: 2, for: 'Smith', until: '2099-01-06T00:30:00Z' } };
  const hold = { ...BASE, op: 'hold', action, result: { ok: true, hold: '2.1' } } as LoggedCommand;
  expect(format({ ...SHOW, log: [entry(2, [hold])] }).at(-1)).toMatch(
    /Hold for Smith: 2 tickets, Gala, until Jan 5, 2099, 7:30\sPM -> hold 2-1$/,
  );
});

it('hides no alarm, and says if the event does not exist', () => {
  const alarms = ['sold twice', toEnglish(localized('reserve_without_vote', '12345.1', 5))];
  expect(format({ ...SHOW, state: { ...SHOW.state, alarms } })).toEqual([...format(SHOW), ...alarms.map((alarm) => `alarm: ${alarm}`)]);
  const empty = { ...SHOW, state: { ...SHOW.state, events: [] }, log: [] };
  expect(format(empty, { event: 'opera' })).toEqual(['there is no event "opera"; show --all lists them']);
});

it('accounts for every slot in order, under its own ballot, wherever the pages end', async () => {
  const commands = fc.option(
    fc.array(fc.constantFrom(LEND, buy('4.1'), buy('4.2', LONG_ID, { requestId: LONG_ID }), ADD), { maxLength: 3 }),
  );
  const step = fc.record({ commands, isNewBallot: fc.nat(5), isNewPage: fc.boolean(), skipped: fc.constantFrom(0, 0, 0, 2) });
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 40, size: 'max' }), fc.nat(1e7), fc.boolean(), (steps, firstSlot, all) => {
      const pages: LogEntryView[][] = [[]];
      let [slot, round] = [firstSlot, 1];
      for (const { commands, isNewBallot, isNewPage, skipped } of steps) {
        slot += 1 + skipped;
        if (isNewBallot === 0) round += 1;
        if (isNewPage) pages.push([]);
        pages.at(-1)!.push(entry(slot, commands, { ballot: `${round}.0.2` }));
      }
      const lines = format({ ...SHOW, state: { ...SHOW.state, applied: slot } }, all ? { all } : {}, pages);
      const listed = lines.flatMap((line) => {
        const [, from, to = from, ballot] = /^(\d+)(?:-(\d+))? +(\S+)/.exec(line) ?? [];
        return Array.from({ length: Number(to) - Number(from) + 1 }, (_, index) => `${Number(from) + index} ${ballot}`);
      });
      expect([...new Set(listed)]).toEqual(pages.flat().map((other) => `${other.slot} ${other.ballot}`));
      expect(lines.filter((line) => line.includes('buy 3'))).toHaveLength(
        steps.flatMap((s) => s.commands ?? []).filter(({ op }) => op === 'buy').length,
      );
      expect(lines.flatMap((line) => line.split('\n')).filter((line) => line.length > LINE_WIDTH)).toEqual([]);
    }),
  );
});

it('puts an entry on one line for the audit, and names the events of a sale that has several', () => {
  const items = [
    { event: 'match', category: 'adult', categoryName: 'Adult', n: 2, tickets: [3, 4] },
    { event: 'gala', category: 'adult', categoryName: 'Adult', n: 1, tickets: [1] },
  ];
  const mixed = buy('2.1', 'match', { items, result: { ...makeBuyResult('2.1', [3, 4, 1]), items, duplicate: true } });
  expect(formatLogEntry(entry(2, [mixed, ADD]), { ...VENUE_SETTINGS, ...SHOW.state })).toBe(
    '2  1.0.2  kiosk 1: buy 2 match + 1 gala -> match tickets 3-4, gala ticket 1 (sale 2-1), a repeat without effect [r]; kiosk 3: add_kiosk 4 -> members unchanged [r]',
  );
});
