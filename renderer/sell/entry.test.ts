import { expect, it } from 'vitest';
import { getLineQuantity } from './cart';
import { beginLine, enterHold, enterNumber, enterPrice, stepToPrice } from './entry';

const toPrice = (category: string) => ({ event: 'game', category, price: 100 });

/** Taps numbers and prices, with `adult` selected at first. A price behind > is reached with an arrow key. A hold has 4. */
function tap(taps: readonly string[]) {
  let [entry, selected] = [beginLine([]), toPrice('adult')];
  for (const label of taps)
    if (label === 'hold') entry = enterHold(entry.cart, selected, 4);
    else if (/\d/.test(label)) entry = enterNumber(entry, selected, Number(label));
    else if (label.startsWith('>')) [entry, selected] = [stepToPrice(entry, selected, toPrice(label.slice(1))), toPrice(label.slice(1))];
    else [entry, selected] = [enterPrice(entry, selected, toPrice(label)), toPrice(label)];
  return { cart: entry.cart, selected };
}

it.each([
  ['2', '2 adult'],
  ['youth', '1 youth'],
  ['2 youth', '2 youth'],
  ['youth 2', '2 youth'],
  ['adult 2 youth', '2 adult, 1 youth'],
  ['adult 2 youth 3', '2 adult, 3 youth'],
  ['2 adult 3 youth', '2 adult, 3 youth'],
  ['2 adult youth 3', '2 adult, 3 youth'],
  ['2 3 youth', '3 youth'],
  ['adult youth', '1 adult, 1 youth'],
  ['adult adult youth', '2 adult, 1 youth'],
  ['youth senior 2', '1 youth, 2 senior'],
  ['>youth >senior 2', '2 senior'],
  ['adult 2 >youth >senior', '2 adult, 1 senior'],
  ['youth 2 3 adult', '3 youth, 1 adult'],
  ['youth 2 adult 3 youth 4', '4 youth, 3 adult'],
  ['youth 2 adult 3 youth senior', '3 youth, 3 adult, 1 senior'],
  ['adult youth adult', '2 adult, 1 youth'],
  ['adult 2 >youth >adult', '2 adult'],
  ['hold youth', '4 youth'],
  ['hold adult 2 youth 2', '2 adult, 2 youth'],
  ['hold youth 3 senior', '3 youth, 1 senior'],
  ['hold 2 adult 2 youth', '2 adult, 2 youth'],
  ['hold 3 youth 1 senior', '3 youth, 1 senior'],
  ['0 youth', '1 youth'],
])('the taps "%s" make %s', (taps, lines) => {
  const { cart } = tap(taps.split(' '));
  expect(cart.map(({ n, category }) => `${n} ${category}`).join(', ')).toBe(lines);
});

it('sells what is selected, after any six taps', () => {
  const LABELS = ['2', '3', 'adult', 'youth', 'senior'];
  const extend = (taps: readonly string[]) => {
    for (const label of LABELS) {
      const next = [...taps, label];
      const { cart, selected } = tap(next);
      const n = getLineQuantity(cart, selected.event, selected.category);
      if (/\d/.test(label)) expect(n, next.join(' ')).toBe(Number(label));
      else expect(n, next.join(' ')).toBeGreaterThan(0);
      if (next.length < 6) extend(next);
    }
  };
  extend([]);
});
