import { describe, expect, it } from 'vitest';
import { byDepth } from '../../../../shared/testing/depth';
import { bootstrap, event, recovery } from '../../../core/tickets/fixtures';
import { Random } from '../../../simulator/random';
import { TestLog } from '../testing/log';

/** Both logs have a sale of six tickets. */
function fork(version: number, reentry: boolean, isCountShared: boolean) {
  const site = new TestLog([{ ...bootstrap({ ...event('match', 100), reentry }), version }]);
  const sale = site.sell(6)!;
  const secret = site.shop.ticketSecrets({ sale, event: 'match', number: 1 }).at(-1);
  const [tickets, spares] = [
    [1, 2, 3],
    [4, 5, 6],
  ].map((numbers) => numbers.map((number) => ({ number, secret })));
  const group = { tickets: tickets!, spares: spares!, count: 3, byCount: true } as const;
  const countThree = (log: TestLog) =>
    log.execute({ op: 'admit', action: 'in', sale, event: 'match', gate: 'match', number: 1, secret, manual: true, group });
  if (isCountShared) countThree(site);
  const other = site.fork();
  site.apply(recovery());
  const handIn = async () => {
    for (const _ of ['first', 'again']) await site.enter(await other.handIn());
    return [site.shop.inventory.get('match')!.insideCount, site.shop.reserves.alarms.length];
  };
  const admitAll = () => [1, 2, 3, 4, 5, 6].filter((number) => site.admit(sale, number).ok);
  return { site, other, sale, countThree, handIn, admitAll };
}

it('keeps the entries of a lost log counted, once the update is finished', async () => {
  for (const [version, admitted] of [
    [5, [1, 2, 3]],
    [4, [4, 5, 6]],
  ] as const) {
    const { other, countThree, handIn, admitAll } = fork(version, false, false);
    other.apply({ kind: 'version', version: 5 });
    countThree(other);
    expect([await handIn(), admitAll()]).toEqual([[3, 0], admitted]);
  }
});

it.each([false, true])('follows an entry that has moved in the lost log (re-entry: %s)', async (reentry) => {
  const { other, sale, handIn, admitAll } = fork(5, reentry, true);
  for (const number of [6, 2]) other.admit(sale, number);
  expect([await handIn(), admitAll()]).toEqual([[5, 0], [1]]);
});

it('follows an entry that has moved to an exit in the lost log', async () => {
  const { other, sale, handIn, admitAll } = fork(5, true, true);
  other.admit(sale, 5, 'out');
  expect([await handIn(), admitAll().length]).toEqual([[2, 0], 4]);
});

it('moves an entry that was counted here for a guest whom the lost log has scanned', async () => {
  const { site, other, sale, countThree, handIn } = fork(5, false, false);
  other.admit(sale, 2);
  countThree(site);
  expect(await handIn()).toEqual([4, 0]);
});

describe('generated scans and counts of one sale', () => {
  const NUMBERS = [1, 2, 3, 4, 5, 6, 7, 8];
  const SEEDS = Array.from({ length: byDepth({ quick: 100, all: 400, nightly: 3_000 }) }, (_, index) => index + 1);

  function open(seed: number) {
    const site = new TestLog([bootstrap({ ...event('match', 100), reentry: seed % 2 === 0 })]);
    const sale = site.sell(NUMBERS.length)!;
    const count = (log: TestLog, n: number) => {
      const { states } = log.shop.sale(sale)!.items[0]!;
      const secret = log.shop.ticketSecrets({ sale, event: 'match', number: 1 }).at(-1);
      const free = NUMBERS.filter((number) => states[number - 1] === 'good').map((number) => ({ number, secret }));
      const group = { tickets: free.slice(0, n), spares: free.slice(n), count: n, byCount: true } as const;
      const scan = { op: 'admit', action: 'in', sale, event: 'match', gate: 'match', manual: true } as const;
      return free.length >= n && log.execute({ ...scan, ...free[0]!, group }).ok;
    };
    const split = () => {
      const other = site.fork();
      site.apply(recovery());
      return other;
    };
    const handIn = async (other: TestLog) => {
      for (const _ of ['first', 'again']) await site.enter(await other.handIn());
    };
    /** Returns how many are inside, how many alarms there are, and how many more get in. */
    const close = (log: TestLog) => [
      log.shop.inventory.get('match')!.insideCount,
      log.shop.reserves.alarms.length,
      NUMBERS.filter((number) => log.admit(sale, number).ok).length,
    ];
    return { site, sale, count, split, handIn, close, random: new Random(seed) };
  }

  it('end as in the lost log if the site has scanned nothing since', async () => {
    for (const seed of SEEDS) {
      const { site, sale, count, split, handIn, close, random } = open(seed);
      const work = (log: TestLog, steps: number) => {
        for (let step = 0; step < steps; step += 1) {
          const [action, number] = [random.pick(['count', 'in', 'in', 'undo', 'out'] as const), random.pick(NUMBERS)];
          const trial = action === 'out' ? log.fork().admit(sale, number, action) : null;
          if (action === 'count') count(log, random.int(1, 3));
          // An exit without an entry is not handed in.
          else if (!(trial !== null && 'unmatched' in trial)) log.admit(sale, number, action);
        }
      };
      if (random.chance(0.7)) count(site, 3);
      work(site, random.int(0, 3));
      const other = split();
      work(other, random.int(1, 6));
      await handIn(other);
      expect(close(site), `seed ${seed}`).toEqual(close(other));
    }
  });

  it('count each guest once if both logs have let some in', async () => {
    for (const seed of SEEDS) {
      const { site, sale, count, split, handIn, close, random } = open(seed);
      const waiting = [...NUMBERS];
      const admit = (log: TestLog, steps: number) => {
        for (let step = 0; step < steps && waiting.length > 0; step += 1) {
          const guests = waiting.splice(random.int(0, waiting.length - 1), random.int(1, 2));
          expect(guests.length === 1 ? log.admit(sale, guests[0]!).ok : count(log, guests.length), `seed ${seed}`).toBe(true);
        }
      };
      admit(site, random.int(0, 2));
      const other = split();
      for (const log of [other, site]) admit(log, random.int(1, 2));
      await handIn(other);
      const inside = NUMBERS.length - waiting.length;
      expect(close(site), `seed ${seed}`).toEqual([inside, 0, waiting.length]);
    }
  });
});
