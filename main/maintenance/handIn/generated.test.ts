/** The rule: a site that has done nothing since its recovery ends with what the lost log had. */
import { expect, it } from 'vitest';
import { LOGGED_COMMANDS } from '../../../shared/commands';
import { byDepth } from '../../../shared/testing/depth';
import { HAND_IN_TABLE, ShopState } from '../../core/tickets';
import { recovery } from '../../core/tickets/fixtures';
import { unpackHeader } from '../../core/tickets/snapshotHeader';
import { ALPHA } from '../../paxos';
import { Random } from '../../simulator/random';
import { summarizeHandIn } from '.';
import { TestLog } from './testing/log';
import { KIOSK_OPS, observe, openOffice, work } from './testing/office';

/** To repeat one log, set `QK_FIRST_SEED` to its seed and `QK_SEEDS` to 1. */
const SEED_COUNT = Number(process.env.QK_SEEDS ?? byDepth({ quick: 2, all: 20, nightly: 1_000 }));
/** These have a new round after an exit, a check that is cancelled after its closing, and a second exit. */
const RARE_SEEDS = process.env.QK_SEEDS === undefined ? [5153, 5180, 5202] : [];
const SEEDS = [...Array.from({ length: SEED_COUNT }, (_, index) => Number(process.env.QK_FIRST_SEED ?? 1) + index), ...RARE_SEEDS];

/** Returns a recovered site, and two logs that it has lost. `long` goes on where `short` ends. */
function loseLogs(seed: number) {
  const random = new Random(seed);
  const site = openOffice();
  work(site, random, random.int(0, 40));
  const short = site.fork();
  work(short, random, random.int(1, 40));
  const long = short.fork();
  work(long, random, random.int(1, 40));
  // Holds end with the time, whichever log has them.
  site.apply({ ...recovery(site.shop.inventory.ids.map((event) => ({ event, n: random.pick([0, 20]) }))), at: long.shop.now });
  site.skip(ALPHA);
  return { site, short, long };
}

function expectSame(site: TestLog, lost: TestLog): void {
  expect(observe(new ShopState(site.shop.snapshot()), lost.shop)).toEqual(observe(lost.shop, lost.shop));
}

/** Returns the parts of the state that a hand-in must leave alone. Every entry changes the first few. */
function readOwnParts({ shop }: TestLog) {
  const { slot, time, hash, firstRows, reserves, ...header } = unpackHeader(shop.snapshot());
  return Object.entries(header).filter(([part]) => HAND_IN_TABLE[part] === 'never');
}

it('the generated logs have every command that is not about the kiosks', () => {
  const ops = new Set([1, 2, 3].flatMap((seed) => work(openOffice(), new Random(seed), 200)));
  const covered = new Set<string>([...ops, ...KIOSK_OPS]);
  expect(LOGGED_COMMANDS.map(({ op }) => op).filter((op) => !covered.has(op))).toEqual([]);
});

it.for(SEEDS)('a hand-in enters all that its log had, and nothing when it is repeated: seed %i', async (seed) => {
  const { site, long } = loseLogs(seed);
  const [handIn, own] = [await long.handIn(), readOwnParts(site)];
  expect(await site.enter(handIn)).toMatchObject({ ok: true });
  expectSame(site, long);
  expect(readOwnParts(site)).toEqual(own);
  const { applied } = site.shop;
  expect((await summarizeHandIn(handIn, site)).changes).toBeUndefined();
  await site.enter(handIn);
  expect(site.shop.applied).toBe(applied);
});

it.for(SEEDS)('of two hand-ins from one log, the longer one wins in either order: seed %i', async (seed) => {
  const { site, short, long } = loseLogs(seed);
  const handIns = [await short.handIn(), await long.handIn()];
  for (const order of [handIns, handIns.toReversed()]) {
    const copy = site.fork();
    for (const handIn of [...order, ...order]) expect(await copy.enter(handIn)).toMatchObject({ ok: true });
    expectSame(copy, long);
  }
});

it.for(SEEDS.slice(0, Math.ceil(SEED_COUNT / 4)))('a hand-in that is killed after any command can be repeated: seed %i', async (seed) => {
  const { site, long } = loseLogs(seed);
  const handIn = await long.handIn();
  for (let commands = 0, isDone = false; !isDone; commands += 1) {
    const copy = site.fork();
    isDone = (await copy.enter(handIn, commands)).ok;
    copy.shop = new ShopState(copy.shop.snapshot());
    expect(await copy.enter(handIn)).toMatchObject({ ok: true });
    expectSame(copy, long);
  }
});

it.for(SEEDS)('what the site alone has changed stays, and is not shown: seed %i', async (seed) => {
  const { site } = loseLogs(seed);
  const lost = new TestLog(site.entries.slice(0, site.shop.logTags.all[0]!.slot - 1).map(({ value }) => value));
  lost.skip(1);
  const [handIn, random] = [await lost.handIn(), new Random(seed)];
  // Each command is tried alone too, because a site that has only sold is compared in a shorter way.
  for (let step = 0; step < 8; step += 1) {
    const copy = site.fork();
    work(copy, random, step === 0 ? 40 : 1);
    const { changes, shiftNotes } = await summarizeHandIn(handIn, copy);
    expect([changes, shiftNotes]).toEqual([undefined, undefined]);
  }
});
