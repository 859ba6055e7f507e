import { expect, it } from 'vitest';
import { recovery } from '../../core/tickets/fixtures';
import { TestLog } from './testing/log';

it('a hand-in takes exactly the tickets that the lost log has handed over from those that wait', async () => {
  const site = new TestLog();
  const sale = site.sell(3, { pickUp: 'Elm School' })!;
  const handOver = (log: TestLog, kiosk: number, number: number, after?: number) =>
    log.execute({ op: 'print', kiosk, sale, tickets: [{ event: 'match', number }], handOver: true, after });
  handOver(site, 1, 1);
  const other = site.fork();
  site.apply(recovery());
  expect(handOver(other, 2, 2, 1)).toMatchObject({ copies: [0] });
  for (let round = 0; round < 2; round += 1) await site.enter(await other.handIn());
  expect(site.shop.sale(sale)).toMatchObject({ rest: { tickets: [{ number: 3 }], after: 2 }, items: [{ printed: [1, 1, 0] }] });
});

it.each([false, true])('a handed-in card sale may be unpaid unless the lost log had its approval (%s)', async (isPaid) => {
  const site = new TestLog();
  const other = site.fork();
  site.apply(recovery());
  const sale = other.sell(1, { pickUp: 'Kim', payment: { kind: 'card' }, unapproved: true })!;
  if (isPaid) other.execute({ op: 'paid', sale });
  await site.enter(await other.handIn());
  expect(site.shop.sale(sale)!.mayBeUnpaid).toBe(isPaid ? undefined : true);
});
