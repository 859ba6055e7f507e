import { expect, it } from 'vitest';
import { PIN, recovery } from '../../main/core/tickets/fixtures';
import { formatLogEntry } from '../../main/io/client/showText';
import { toLogEntryView } from '../../main/io/history/logEntryView';
import type { TestLog } from '../../main/maintenance/handIn/testing/log';
import { LIST, openOffice, work } from '../../main/maintenance/handIn/testing/office';
import { Random } from '../../main/simulator/random';
import { describeLoggedCommand, describeOutcome } from '../../shared/api/commandText';
import { CATALOGUES } from '../../shared/i18n';
import { messages } from '../messages';
import { describeEntry } from './entryText';
import { matchesFilter } from './useLogFilter';

const toSite = ({ shop }: TestLog) => ({ ...shop.venueSettings!, events: shop.events(), clerks: [], messages });

/** Both logs have the sale 10-1 of the tickets 1 to 3. Returns the entries of the lost log, and those that its hand-in has made. */
async function handIn(change: (log: TestLog) => unknown) {
  const site = openOffice();
  site.skip(9 - site.shop.applied);
  site.sell(3, { shift: 1 });
  const other = site.fork();
  const { length } = site.entries;
  site.apply(recovery());
  change(other);
  await site.enter(await other.handIn());
  return { site, lost: other.entries.slice(length).map(toLogEntryView), entered: site.entries.slice(length + 1).map(toLogEntryView) };
}

const until = '2040-01-01T00:00:00Z';
const family = { id: 'family', name: 'Family', price: 3_000, tickets: [{ category: 'adult', n: 2 }] };
/** The client keeps the ids. */
const WITH_IDS: Readonly<Record<string, string>> = {
  'Package Family created: $30.00': 'Package family created: name Family; $30.00',
  'Clerk Bo added: no permissions': 'Clerk bo added: name Bo',
};

it.each<[string, string[], object | ((log: TestLog) => unknown)]>([
  ['Event Event gala cancelled', ['gala', 'kind:refunds', 'kind:setup'], { op: 'event', action: { kind: 'cancel', event: 'gala' } }],
  ['Event Event gala closed', ['gala'], { op: 'event', action: { kind: 'close', event: 'gala' } }],
  ['Event Event gala postponed', ['gala'], { op: 'event', action: { kind: 'postpone', event: 'gala' } }],
  [
    'Event Derby changed: name Derby; 300 tickets',
    [],
    { op: 'event', action: { kind: 'change', event: 'gala', name: 'Derby', capacity: 300 } },
  ],
  [
    'Hold for Taʻufo: 4 tickets',
    ['match', 'kind:sales'],
    { op: 'hold', action: { kind: 'make', event: 'match', n: 4, for: 'Taʻufo', until } },
  ],
  ['Package Family created: $30.00', ['kind:setup'], { op: 'package', action: { kind: 'create', ...family } }],
  [
    'Clerk Bo added: no permissions',
    ['kind:setup'],
    { op: 'clerk', action: { kind: 'add', target: 'bo', name: 'Bo', permissions: [], pin: PIN } },
  ],
  ['Guest list Presale erased', ['kind:setup'], { op: 'list', list: LIST, name: 'Presale', action: { kind: 'erase' } }],
  ['Site changed: name Hall', ['kind:setup'], { op: 'site', place: 'Hall' }],
  ['$15.00 paid out (Ice)', ['kind:shifts'], { op: 'shift', action: { kind: 'out', shift: 1, cents: 1_500, reason: 'Ice' } }],
  ['Shift 1 closed with $70.00 counted', ['kind:shifts'], { op: 'shift', action: { kind: 'close', shift: 1, counted: 7_000 } }],
  ['Correct the payment of sale 10-1', ['kind:sales', 'kind:shifts'], { op: 'payment', sale: '10.1', payment: { kind: 'card' } }],
  ['Refund 1 ticket of sale 10-1 (Rain)', ['match', 'kind:refunds'], (log) => log.refund('10.1', 2, { reason: 'Rain' })],
  ['Check-in: ticket 2 of Event match, sale 10-1', ['match', 'kind:gate'], (log) => log.admit('10.1', 2)],
  ['Buy 2 × Event match, Adult; For pick-up: Lee', ['match', 'kind:sales'], (log) => log.sell(2, { pickUp: 'Lee' })],
])('words and finds a handed-in change like that of a manager: %s', async (text, scopes, change) => {
  const { site, lost, entered } = await handIn((log) => (typeof change === 'function' ? change(log) : log.execute(change as never)));
  const context = toSite(site);
  for (const entries of [lost, entered])
    for (const scope of [null, ...scopes]) {
      const found = entries.filter((entry) => matchesFilter(entry, { scope, search: text, guestSales: [] }, context));
      expect(found.map(({ commands }) => describeLoggedCommand(commands[0]!, context))).toEqual([expect.stringContaining(text)]);
    }
  const shown = entered.map((entry) => formatLogEntry(entry, context)).find((line) => line.includes(WITH_IDS[text] ?? text));
  expect(shown).toContain('(handed in)');
});

it.each([1, 2, 3])('words all that a hand-in has entered, in each language and without a secret: seed %i', async (seed) => {
  const { site, entered } = await handIn((log) => work(log, new Random(seed), 150));
  expect(JSON.stringify(entered)).not.toMatch(/secret|digest|salt/i);
  for (const catalogue of Object.values(CATALOGUES))
    for (const command of entered.flatMap(({ commands }) => commands)) {
      const context = { ...toSite(site), messages: catalogue };
      expect(`${describeLoggedCommand(command, context)} → ${describeOutcome(command, context)}`).not.toMatch(/undefined|NaN|^ |:\s*[;(→]/);
    }
});

it('names the changes that the log could not take', async () => {
  const { site } = await handIn(() => {});
  const closing = (event: string) => ({ kind: 'sales', event, value: 'closed' }) as const;
  site.execute({ op: 'merge', from: null, facts: [closing('gala'), closing('none')] });
  const entry = toLogEntryView(site.entries.at(-1)!);
  expect(describeOutcome(entry.commands[0]!, toSite(site))).toBe('not entered: Event none closed');
  expect(matchesFilter(entry, { scope: 'kind:refused', search: '', guestSales: [] }, toSite(site))).toBe(true);
});

it('says that unsold numbers go back on sale, also if they first pass to a recovery', () => {
  const site = openOffice();
  const lent = site.execute({ op: 'lend', kiosk: 3, incarnation: 'incarnation3', after: null, wanted: [{ event: 'match', n: 3 }] });
  site.apply(recovery([{ event: 'match', n: 5 }]));
  const writeOff = (reserve: string, upTo: number) => {
    site.execute({ op: 'write-off', reserve, soldUpTo: [{ event: 'match', upTo }] });
    return formatLogEntry(toLogEntryView(site.entries.at(-1)!), toSite(site));
  };
  const { reserve } = lent as { reserve: string };
  expect(writeOff(reserve, 1)).toMatch(/sold as far as ticket 1\) -> Event match 2-3 back on sale, once .*; Event match 1 out of sale/);
  expect(writeOff(reserve, 0)).toMatch(/\(Event match: none sold\) -> Event match 1 back on sale, once [^;]*$/);
  expect(writeOff(site.shop.reserves.frozen.all[0]!.id, 0)).toMatch(/\(Event match: none sold\) -> \d+ tickets back on sale \[/);
});

it('finds an entry without commands by its words, and lets no refused change come into force', async () => {
  const { site } = await handIn(() => {});
  const found = site.entries
    .map(toLogEntryView)
    .filter((entry) => matchesFilter(entry, { scope: null, search: 'recovery', guestSales: [] }, toSite(site)));
  expect(found.map(({ kind }) => kind)).toEqual(['recovery']);
  expect(describeEntry({ slot: 9, ballot: '1.0.1', kind: 'configuration', commands: [], members: [1] })).toBeNull();
});
