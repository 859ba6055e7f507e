import { expect, it } from 'vitest';
import { recovery } from '../../core/tickets/fixtures';
import { TestLog } from './testing/log';

it('a hand-in is booked to the shifts that both logs have, and not to one that only has the same number', async () => {
  const open = (log: TestLog, kiosk: number) => log.execute({ op: 'shift', kiosk, action: { kind: 'open', float: 5_000 } });
  const site = new TestLog();
  for (const kiosk of [1, 2]) open(site, kiosk);
  const other = site.fork();
  site.apply(recovery());
  for (const log of [site, other]) open(log, 3);
  const sales = [1, 2, 3].map((kiosk) => other.sell(3, { kiosk, shift: kiosk })!);
  for (const kiosk of [2, 3]) expect(other.refund(sales[0]!, kiosk, { kiosk, shift: kiosk })).toMatchObject({ ok: true });
  await site.enter(await other.handIn());
  expect(sales.map((sale) => site.tickets.sale(sale)?.shift)).toEqual([1, 2, null]);
  expect([1, 2, 3].map((shift) => site.tickets.shifts.view(shift)?.expected)).toEqual([8_600, 7_400, 5_000]);
});
