import { expect, it, vi } from 'vitest';
import { makeView, render, texts } from '../testing';
import { ReportsScreen } from './ReportsScreen';

it('has each figure in its place, after refunds', async () => {
  // happy-dom has no canvas for the chart.
  vi.spyOn(HTMLCanvasElement.prototype, 'getContext').mockReturnValue(new Proxy({}, { get: () => () => ({ width: 0 }) }) as never);
  const sold = { sales: 7, tickets: 20, cents: 19_000, refundedSales: 1, refundedTickets: 3, refundedCents: 2_900 };
  const totals = { ...sold, freeTickets: 2, cash: 10_005, card: 6_100, rounding: 5 };
  const names = ['A', 'B'];
  const rows = {
    events: names.map((name) => ({ ...totals, event: name, name, capacity: 100, remaining: 83, categories: [] })),
    categories: names.map((name) => ({ ...totals, name })),
    clerks: names.map((name) => ({ ...totals, clerk: name, name })),
    packages: names.map((name) => ({ ...sold, package: name, name })),
  };
  const report = { applied: 9, totals, ...rows, kiosks: [], attendance: [], refundsDue: [], comps: [], hours: [], days: [] };
  await render(<ReportsScreen view={makeView()} />, { report });
  expect(texts('.tile')).toEqual([
    expect.stringMatching(/^Net revenue \$161\.00 after \$29\.00/),
    expect.stringMatching(/^Cash \$100\.05 .*\$0\.05/),
    'Card $61.00',
    'Tickets sold 20 in 7 sales',
    'Tickets refunded 3 1 whole sale · net sold: 17',
    'Free tickets 2',
  ]);
  expect(texts('.tables tbody tr:first-child')).toEqual([
    expect.stringMatching(/^A .*83.* 17 \$161\.00$/),
    'A 17 $161.00',
    'A $190.00 20 tickets $29.00 3 tickets $161.00 17 tickets',
    'A 7 20 tickets 1 3 tickets $161.00',
  ]);
});
