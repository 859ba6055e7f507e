import { expect, it } from 'vitest';
import { bootstrap, event, recovery } from '../../core/tickets/fixtures';
import { TestLog } from './testing/log';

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
