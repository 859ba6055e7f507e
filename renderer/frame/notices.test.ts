import { expect, it } from 'vitest';
import { notesText } from './notices';

it('groups the notes of a report by their cause, and names each sale that somebody has to look at', () => {
  const sales = ['4.1001', '4.1002', '4.1003'];
  expect(notesText(sales.map((sale) => ({ kind: 'price_changed', sale })))).toBe(
    'The price has changed meanwhile; sale 4.1001 keeps the price that was paid (likewise 2 more sales).',
  );
  const text = notesText(sales.map((sale) => ({ kind: 'request_cancelled', sale })));
  for (const sale of sales) expect(text).toContain(sale);
});
