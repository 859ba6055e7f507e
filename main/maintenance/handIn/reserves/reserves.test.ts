import { readFile } from 'node:fs/promises';
import { describe, expect, it } from 'vitest';
import { toEnglish } from '../../../../shared/i18n/messages';
import { formatTicketRanges } from '../../../../shared/i18n/ticketText';
import { bootstrap, event, fakeKey, recovery } from '../../../core/tickets/fixtures';
import { TestBoxOffice } from '../../../core/tickets/testing/office';
import { member } from '../../../paxos/fixtures';
import {
  findMissingReserves,
  findUncertain,
  type HandIn,
  type HandInReport,
  NOTHING_UNLOGGED,
  parseHandIn,
  summarizeHandIn,
  toHandIn,
} from '..';
import { TestLog, UID } from '../testing/log';
import { lend, settle } from '../testing/reserves';

const MEMBERS = [1, 2, 3].map((kiosk) => member(kiosk));

/** Before command version 4, nothing is withheld, and the notes alone protect the numbers. */
function openSite(version = 3): TestLog {
  return new TestLog([{ ...bootstrap({ ...event('match', 100), keep: 10 }), members: MEMBERS, version }]);
}

async function enter(site: TestLog, handIn: HandIn) {
  const { reserveNotes = [], differences } = (await site.enter(handIn)) as HandInReport;
  return { lines: reserveNotes.slice(1).map(toEnglish), differences };
}

function writeOff(site: TestLog, reserve: string, upTo: number): void {
  expect(site.execute({ op: 'write-off', reserve, soldUpTo: [{ event: 'match', upTo }] })).toMatchObject({ ok: true });
}

/** Enters the sale of one number from a reserve. */
function importSale(site: TestLog, sale: string, number: number): void {
  const items = [{ event: 'match', category: 'adult', categoryName: 'Adult', price: 1_200, tickets: [number] }];
  site.execute({ op: 'import', sale: { ...new TestBoxOffice().sellOffline(sale, '1 match'), sale, kiosk: 3, items } });
}

/** Returns what a disk has beside its chosen entries, if it does not know that this log's last one is chosen. */
function withLastUndecided({ entries }: TestLog) {
  return {
    ...NOTHING_UNLOGGED,
    undecided: entries.slice(-1).flatMap(({ slot, value }) => (value.kind === 'batch' ? { slot, value } : [])),
  };
}

const CASES = [false, true].flatMap((downward) =>
  [null, 0, 30].flatMap((unseen) =>
    [4, 15].flatMap((soldUnseen) =>
      [false, true].flatMap((reusesNumbers) =>
        [true, false].map((isCertain) => ({ downward, unseen, soldUnseen, reusesNumbers, isCertain })),
      ),
    ),
  ),
);

it.each(CASES)('whoever obeys the notes sells a number of a lost reserve again only if told that it is on sale: %j', async (setting) => {
  const { downward, unseen, soldUnseen, reusesNumbers, isCertain } = setting;
  const site = openSite();
  if (downward) site.apply({ ...recovery(), members: MEMBERS, tag: 'm2m' });
  const known = lend(site, 2);
  const other = site.fork();
  other.sell(soldUnseen);
  if (reusesNumbers) settle(other, 2, known.id);
  const committed = other.fork();
  // The smaller one fits into the settled reserve.
  const lost = lend(other, 3, soldUnseen);
  const handIn = isCertain ? await other.handIn() : await toHandIn(UID, committed.shop, [], withLastUndecided(other));
  site.apply({ ...recovery(unseen === null ? undefined : [{ event: 'match', n: unseen }]), generation: 3 });

  const { lines, differences } = await enter(site, handIn);
  const missing = await findMissingReserves(site.shop, handIn.log);
  expect(missing.flatMap(({ numbers }) => numbers).sort((a, b) => a - b)).toEqual(lost.numbers);
  expect(lines).toEqual(missing.map(({ numbers }) => expect.stringContaining(`of kiosk 3: match ${formatTicketRanges(numbers)};`)));
  expect(await readFile(differences!, 'utf8')).toContain(lines.join('\n'));

  const { reserves, inventory } = site.shop;
  const advice = lines.flatMap((line) => [...line.matchAll(/enter (\d+) or (higher|lower).* write off reserve (\S+)/g)]);
  const toWriteOff = [known, ...reserves.frozen.view()];
  // Either order must do.
  for (const { id } of isCertain ? toWriteOff : toWriteOff.toReversed()) {
    const [, upTo = 0, end] = advice.find((match) => match[3] === id.replaceAll('.', '-')) ?? [];
    if (end !== undefined) expect(end).toBe(downward && id !== known.id ? 'lower' : 'higher');
    writeOff(site, id, Number(upTo));
  }
  const onSale = missing.flatMap(({ numbers }, index) => (lines[index]!.includes('are on sale here') ? numbers : []));
  expect(lost.numbers.filter((number) => inventory.get('match')!.isFree(number))).toEqual(onSale);
});

it.each<[string, (site: TestLog, reserve: string) => unknown]>([
  ['still has', () => undefined],
  ['has settled', (site, reserve) => settle(site, 3, reserve)],
  ['has written off', (site, reserve) => writeOff(site, reserve, 0)],
  ['has as stolen', (site, reserve) => site.execute({ op: 'write-off', reserve, soldUpTo: 'stolen' })],
  ['has a refunded sale of', (site) => [importSale(site, '2.1001', 1), site.refund('2.1001', 1)]],
])('an older log raises no alarm about a reserve that the site %s', async (_what, change) => {
  const site = openSite();
  const { id } = lend(site, 3);
  const handIn = await site.handIn();
  change(site, id);
  expect(await enter(site, handIn)).toEqual({ lines: [], differences: null });
  site.apply(recovery([{ event: 'match', n: 5 }]));
  expect(await enter(site, handIn)).toEqual({ lines: [], differences: null });
});

it.each([
  ['has left out its `lend`', (site: TestLog) => site.skip(2), '3-12'],
  ['has dropped the buy before its `lend`', (site: TestLog) => [site.skip(1), lend(site, 3)], '11-12'],
])('a reserve from before the recovery is named if the recovery %s', async (_what, commit, numbers) => {
  const [site, other] = [openSite(), openSite()];
  other.sell(2);
  lend(other, 3);
  commit(site);
  site.apply(recovery([{ event: 'match', n: 5 }]));
  expect((await enter(site, await other.handIn())).lines).toEqual([expect.stringContaining(`reserve 3-1 of kiosk 3: match ${numbers};`)]);
});

it('leaves out the numbers whose sales are entered, and names those that the site has sold again', async () => {
  const [site, other] = [openSite(), openSite()];
  other.skip(1);
  lend(other, 3);
  site.apply(recovery());
  importSale(site, '3.1001', 1);
  importSale(site, '9.1', 2);
  for (let left = 92; left > 0; left -= 4) site.sell(4);
  expect((await enter(site, await other.handIn())).lines).toEqual([
    'reserve 3-1 of kiosk 3: match 3-8; they are on sale here, so they may be sold twice',
    'reserve 3-1 of kiosk 3: match 9-10; this site has sold them, so they may have been sold twice',
  ]);
});

it('a restore lists a reserve that may have been lent, and none that is certain', async () => {
  const site = openSite();
  lend(site, 2);
  const other = site.fork();
  lend(other, 3);
  expect(await findUncertain(UID, site.shop, withLastUndecided(other))).toMatchObject({
    lines: ['may have happened: reserve 3-1 for match: kiosk 3 holds 11-20'],
  });
});

it.each([{ numbers: Array.from({ length: 1_000 }, (_, index) => index + 1) }, { numbers: [5, 5] }, { event: '\u001b[2J' }, { id: 'nine' }])(
  'refuses a hand-in with a forged reserve (%#)',
  async (forged) => {
    const handIn = await openSite().handIn();
    handIn.log!.reserves.push({ id: '9.1', kiosk: 3, event: 'match', numbers: [1] });
    expect(await parseHandIn(handIn)).toEqual(handIn);
    Object.assign(handIn.log!.reserves[0]!, forged);
    expect(await parseHandIn(handIn)).toBeNull();
  },
);

describe('numbers in doubt', () => {
  const listFree = ({ shop }: TestLog) =>
    Array.from({ length: 20 }, (_, index) => index + 1).filter((n) => shop.inventory.get('match')!.isFree(n));

  /** The lost log has lent 1-10 and withheld 20, and may have sold 11-12. */
  async function loseDoubts() {
    const [site, other] = [openSite(4), openSite(4)];
    other.skip(1);
    lend(other, 3);
    other.execute({
      op: 'withhold',
      action: { kind: 'take', doubt: { kind: 'uncertain', kiosk: 2 }, items: [{ event: 'match', ranges: [[20, 1]] }] },
    });
    const { shop } = other.fork();
    other.sell(2);
    site.apply(recovery([{ event: 'match', n: 5 }]));
    return { site, handIn: await toHandIn(UID, shop, [], withLastUndecided(other)) };
  }

  it('go off sale with the hand-in, and no write-off frees them', async () => {
    const { site, handIn } = await loseDoubts();
    expect(await summarizeHandIn(handIn, site)).toMatchObject({ hasDoubts: true });
    expect((await enter(site, handIn)).lines).toEqual(['reserve 3-1 of kiosk 3: match 1-10']);
    writeOff(site, '2.1.k3f', 0);
    expect(listFree(site)).toEqual([13, 14, 15, 16, 17, 18, 19]);
    expect((await summarizeHandIn(handIn, site)).hasDoubts).toBeUndefined();
  });

  it('are not withheld for a stolen kiosk', async () => {
    const { site, handIn } = await loseDoubts();
    site.shop.roster.add([fakeKey(3, 'stolen')], 2);
    await site.enter({ ...handIn, kiosk: 3 });
    writeOff(site, '2.1.k3f', 0);
    expect(listFree(site)).toHaveLength(20);
  });

  it('include those of a sale that can’t be entered', async () => {
    const [site, other] = [openSite(4), openSite(4)];
    other.execute({ op: 'event', action: { kind: 'create', event: event('gala', 5) } });
    other.sell(1, { items: ['match', 'gala'].map((id) => ({ event: id, category: 'adult', n: 2 })) });
    site.apply(recovery());
    await site.enter(await other.handIn(), undefined, 'unanswered');
    expect(listFree(site)[0]).toBe(3);
    await site.enter(await other.handIn());
    expect(site.shop.events()).toMatchObject([{ sold: 2, remaining: 98 }, { sold: 2 }]);
  });
});
