// @slow: it runs for seconds.

import { readFile } from 'node:fs/promises';
import * as fc from 'fast-check';
import { assert, expect, it } from 'vitest';
import { importWords } from '../../../shared/terminal/handIn/import';
import { inviteWords } from '../../../shared/terminal/site/invite';
import { byDepth } from '../../../shared/testing/depth';
import { tempPath } from '../../../shared/testing/folder';
import { VENUE_SETTINGS } from '../../../shared/testing/venue';
import { commandsIn } from '../../core/formats/values';
import { type PartialCommand, recovery } from '../../core/tickets/fixtures';
import { ballot } from '../../paxos/fixtures';
import { openStore } from '../operator/testing/sold';
import { countNews, type HandIn, handInSchema, readHandIn, summarizeHandIn } from '.';
import { TestLog, UID } from './testing/log';

const TICKET = { event: 'match', number: 1 };
const SCAN = { op: 'admit', sale: '3.1', ...TICKET, gate: 'match', manager: true };
/** Every kind of command that a ledger's schema lets through, and what the question must say of it. Null means that it is never entered. */
const COMMANDS = [
  [{ ...SCAN, action: 'in' }, 'used tickets: 1'],
  [{ ...SCAN, action: 'out' }, 'exits: 1'],
  [{ ...SCAN, action: 'undo' }, 'undone scans: 1'],
  [{ op: 'print', sale: '3.1', tickets: [TICKET] }, 'printed tickets: [12]'],
  [{ op: 'print', sale: '3.1', tickets: [], receipt: true }, 'printed tickets: [12]'],
  [{ op: 'confirm', sale: '3.1', tickets: [TICKET], missing: [0] }, 'printed tickets: [12]'],
  [{ op: 'shift', action: { kind: 'open', float: 5_000 } }, 'opened shifts: 1, with floats of .50.00'],
  [{ op: 'shift', action: { kind: 'out', shift: 1, cents: 40_000, reason: 'x' } }, null],
  [{ op: 'shift', action: { kind: 'in', shift: 1, cents: 100, reason: 'x' } }, null],
  [{ op: 'shift', action: { kind: 'float', shift: 1, float: 0 } }, null],
  [{ op: 'shift', action: { kind: 'close', shift: 1, counted: 0 } }, null],
] as const;

it("enters only its own kiosk's offline work from a ledger, and the question has all of that", async () => {
  const picks = fc.uniqueArray(fc.tuple(fc.nat(COMMANDS.length - 1), fc.constantFrom(1, 2)), { selector: String, maxLength: 4 });
  const property = fc.property(picks, async (picked) => {
    const site = new TestLog();
    site.execute({ op: 'shift', action: { kind: 'open', float: 50_000 } });
    site.sell(1);
    site.admit('3.1', 1);
    const { applied } = site.shop;
    const drawer = site.shop.shifts.view(1);
    const toId = (pick: readonly number[]) => `offline-${pick.join('-')}`;
    const records = picked.map(([index, kiosk]) => {
      const requestId = toId([index, kiosk]);
      const stamp = { requestId, offline: requestId, kiosk, clerk: 'eve', issued: applied, at: 1_000 };
      return { t: 'command', command: { ...COMMANDS[index]![0], ...stamp }, result: {} };
    });
    const ledger = { file: 'ledger.db', records: [{ t: 'begun', uid: UID }, ...records], missingRecords: [], missingSales: [] };
    const handIn = { ...handInSchema.parse({ log: null, ledgers: [ledger, ledger], keys: [], unread: [] }), kiosk: 2 };

    const asking = await summarizeHandIn(handIn, site);
    const report = await site.enter(handIn);
    const allowed = picked.filter(([index, kiosk]) => kiosk === 2 && COMMANDS[index]![1] !== null);
    const entered = site.entries.slice(applied).flatMap(({ value }) => commandsIn(value).map(({ requestId }) => requestId));
    expect(entered.sort()).toEqual(allowed.map(toId).sort());
    expect(countNews(asking) > 0).toBe(entered.length > 0);
    const invitation = { state: 'starting_over', kiosk: 2, name: null, asking } as const;
    const question = inviteWords.formatResponse({ ok: true, op: 'invite', invitation }, VENUE_SETTINGS);
    for (const [index] of allowed) expect(question).toMatch(new RegExp(COMMANDS[index]![1]!));
    expect(report).toMatchObject({ ok: true, differences: allowed.length < picked.length ? expect.any(String) : null });
    expect(site.shop.shifts.view(1)).toEqual(drawer);
  });
  const examples = [...COMMANDS.keys()].flatMap((index) => ([1, 2] as const).map((kiosk): [[number, 1 | 2][]] => [[[index, kiosk]]]));
  await fc.assert(property, { numRuns: byDepth({ quick: 40, all: 100, nightly: 1_000 }), examples });
});

/** Returns the hand-in of a disk that has accepted a log's entries, and has saved only this commit index. */
async function readDisk({ entries }: TestLog, commitIndex: number, missingSlot = 0): Promise<HandIn> {
  const folder = tempPath(`disk-${commitIndex}-${missingSlot}`);
  const store = await openStore(folder);
  await store.append(
    entries
      .filter(({ slot }) => slot !== missingSlot)
      .map(({ slot, value }) => ({ t: 'accept', slot, ballot: ballot(1), value, commitIndex: Math.min(slot - 1, commitIndex) })),
  );
  await store.close();
  return handInSchema.parse(await readHandIn(folder));
}

/** The other log sells 3.1, and then refunds one ticket of 2.1 and admits the other. */
function fork() {
  const site = new TestLog();
  site.sell(2);
  const other = site.fork();
  other.sell(3);
  other.refund('2.1', 1);
  other.admit('2.1', 2);
  return { site, other };
}

it('the question counts the refunded seats that stay off sale, and a total that is so much higher sells every seat', async () => {
  const step = fc.tuple(fc.constantFrom('sell', 'refund', 'admit'), fc.integer({ min: 1, max: 4 }));
  const property = fc.property(fc.array(step, { maxLength: 6 }), async (steps) => {
    const site = new TestLog();
    site.sell(4);
    const other = site.fork();
    for (const [op, n] of steps) {
      if (op === 'sell') other.sell(n);
      else other[op]('2.1', n);
    }
    const handIn = await other.handIn();
    const { offSale } = await summarizeHandIn(handIn, site);
    await site.enter(handIn);
    const [[own], [there]] = [site.shop.events(), other.shop.events()];
    expect(own!.remaining + (offSale[0]?.n ?? 0)).toBe(there!.remaining);
  });
  await fc.assert(property, { numRuns: byDepth({ quick: 50, all: 300, nightly: 3_000 }), examples: [[[['refund', 1]]]] });
});

it.each([
  [2, { sales: 1, cents: 3_600, refunded: 1, used: 1 }],
  [3, { sales: 0, cents: 0, refunded: 1, used: 1 }],
  [4, { sales: 0, cents: 0, refunded: 0, used: 1 }],
])('what lies above the commit index %i is counted and listed, and never entered', async (commitIndex, uncertain) => {
  const { site, other } = fork();
  const handIn = await readDisk(other, commitIndex);
  const summary = await summarizeHandIn(handIn, site);
  expect(summary).toMatchObject({ uncertain, sales: 1 - uncertain.sales, refunded: 1 - uncertain.refunded, used: 0 });
  expect(countNews(summary)).toBe(3);
  const report = await site.enter(handIn);
  expect(report).toMatchObject({ ok: true, uncertain });
  // The last entry withholds the numbers of the sale, or else ends the hand-in.
  expect(site.shop.applied).toBe(commitIndex + 1);
  const lines = (await readFile(report.ok ? report.differences! : '', 'utf8')).match(/^may have happened: .*/gm);
  const all = [/match 1 of sale 2-1 was refunded/, /match 2 of sale 2-1 was used/, /sale 3-1 .*: match 3-5, \$36.00 cash/];
  expect(lines).toEqual(
    all.filter((_, index) => [uncertain.refunded, uncertain.used, uncertain.sales][index]).map((line) => expect.stringMatching(line)),
  );
});

it.each<[PartialCommand, RegExp]>([
  [{ op: 'shift', action: { kind: 'out', shift: 1, cents: 40_000, reason: 'x' } }, /shift 1, kiosk 1: paid out \$400/],
  [{ op: 'payment', sale: '3.1', payment: { kind: 'card' } }, /sale 3-1: payment edited by ann, to card/],
  [{ op: 'replace', sale: '3.1', tickets: [TICKET], seed: '0'.repeat(32) }, /1 ticket replaced/],
  [{ op: 'event', action: { kind: 'cancel', event: 'match' } }, /Event match is called off/],
])('a change is only listed if it lies above the commit index: %j', async (command, line) => {
  const site = new TestLog();
  site.execute({ op: 'shift', action: { kind: 'open', float: 50_000 } });
  site.sell(1, { shift: 1 });
  const other = site.fork();
  expect(other.execute(command)).toMatchObject({ ok: true });
  const report = await site.enter(await readDisk(other, 3));
  expect(await readFile(report.ok ? report.differences! : '', 'utf8')).toMatch(new RegExp(`may have happened.*\n  ${line.source}`));
});

it('an entry after a gap in the journal may have happened too', async () => {
  const { site, other } = fork();
  expect((await summarizeHandIn(await readDisk(other, 2, 3), site)).uncertain).toEqual({ sales: 0, cents: 0, refunded: 1, used: 1 });
});

it.each<[string, (site: TestLog, other: TestLog) => unknown]>([
  ['has chosen', (site, other) => other.entries.slice(2).map(({ value }) => site.apply(value))],
  ['has chosen in other slots', (site, other) => [site.skip(1), other.entries.slice(2).map(({ value }) => site.apply(value))]],
  ['has got from another disk', async (site, other) => site.enter(await other.handIn())],
])('nothing is uncertain that the site %s', async (_what, prepare) => {
  const { site, other } = fork();
  await prepare(site, other);
  expect(countNews(await summarizeHandIn(await readDisk(other, 2), site))).toBe(0);
});

it.each<[string, (site: TestLog) => unknown]>([
  ['Not on sale: Event match 3-5.', () => {}],
  [
    'Still on sale: Event match 3-5.',
    (site) => [
      site.execute({ op: 'event', action: { kind: 'change', event: 'match', keep: 10 } }),
      expect(site.execute({ op: 'lend', incarnation: 'incarnation1', after: null, wanted: [{ event: 'match', n: 10 }] })).toMatchObject({
        lent: [{}],
      }),
    ],
  ],
  ['Sold to somebody else: Event match 3.\nNot on sale: Event match 4-5.', (site) => site.sell(1)],
  ['Not on sale: Event match 3-5.', (site) => site.apply(recovery([{ event: 'match', n: 2 }]))],
])('says what has become of the numbers of a sale that may have happened: %j', async (text, prepare) => {
  const { site, other } = fork();
  prepare(site);
  const report = await site.enter(await readDisk(other, 2));
  assert(report.ok);
  const response = importWords.formatResponse({ ...report, op: 'import', requestId: 'r', slot: 1 }, VENUE_SETTINGS);
  for (const told of [response, await readFile(report.differences!, 'utf8')]) expect(told).toContain(`\n${text}\nIf a customer has paid`);
});

it.each(['cash', 'card'])('the advice for a customer who has paid by %s lets them in, and both Z reports balance', async (kind) => {
  const site = new TestLog();
  for (const kiosk of [1, 2]) site.execute({ op: 'shift', kiosk, action: { kind: 'open', float: 5_000 } });
  const other = site.fork();
  const sale = other.sell(3, { shift: 1, payment: { kind }, secret: 7 })!;
  site.apply(recovery());
  const handIn = await readDisk(other, 3);
  await site.enter(handIn);
  const scan = site.execute({ op: 'admit', action: 'in', sale, ...TICKET, secret: 7, signer: 1, gate: 'match' });
  expect(scan).toMatchObject({ message: expect.stringContaining('if that is done, to sell a new ticket for the old payment') });

  expect(site.admit(site.sell(3, { kiosk: 2, shift: 2, payment: { kind } })!, 100)).toMatchObject({ ok: true });
  await site.enter(handIn);
  const cash = kind === 'cash' ? 3_600 : 0;
  for (const [shift, counted] of [
    [1, 5_000],
    [2, 5_000 + cash],
  ] as const)
    expect(site.execute({ op: 'shift', action: { kind: 'close', shift, counted } })).toMatchObject({ closed: { difference: 0 } });
  expect(site.shop.shifts.list(null, 2).map(({ totals }) => totals.sold.card.cents)).toEqual([3_600 - cash, 0]);
});
