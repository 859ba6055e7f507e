import { expect, it } from 'vitest';
import { createRefundShiftFinder, listPaidRefunds } from '../../core/tickets';
import { recovery } from '../../core/tickets/fixtures';
import { compareStates } from './differences';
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
  site.refund(sales[0]!, 1, { kiosk: 3, shift: 3, clerk: 'ben' });
  const sale = site.tickets.sale(sales[0]!)!;
  expect(sale.reversals.map((refund) => createRefundShiftFinder(site.tickets)(sale, refund))).toEqual([2, null, 3]);
  expect(listPaidRefunds(site.tickets, site.tickets.shifts.view(3)!)).toMatchObject([{ clerk: 'ben' }]);
});

it('a hand-in lists a recount that the site lacks', async () => {
  const site = new TestLog();
  site.execute({ op: 'shift', action: { kind: 'open', float: 17_000 } });
  site.execute({ op: 'shift', action: { kind: 'close', shift: 1, counted: 170_000 } });
  const other = site.fork();
  other.execute({ op: 'recount', shift: 1, counted: 17_000, reason: 'Mistyped', clerk: 'mia' });
  const { log } = await other.handIn();
  expect(compareStates(site.tickets, log).join()).toMatch(/^recount of shift 1 .* there: counted 170.00 by mia, Mistyped, +here: +none$/);
  expect(compareStates(other.tickets, log)).toEqual([]);
});
