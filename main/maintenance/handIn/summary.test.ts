import { expect, it } from 'vitest';
import { summarizeHandIn } from '.';
import { TestLog } from './testing/log';

it('the question about a hand-in leaves refunded tickets out of the new sales, and counts them apart', async () => {
  const site = new TestLog();
  const other = site.fork();
  const sale = other.sell(3)!;
  expect(other.refund(sale, 2).ok).toBe(true);
  const handIn = await other.handIn();
  expect(await summarizeHandIn(handIn, site)).toMatchObject({ sales: 1, tickets: 2, cents: 2_400, refunded: 1 });
});
