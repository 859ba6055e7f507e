import { expect, it } from 'vitest';
import { newSiteSchema } from '../../api/assistant';
import { DEMO_CLERK } from '../../constants';
import { isTrivialPin } from './trivialPin';

const range = (count: number) => Array.from({ length: count }, (_, index) => index);

it('repeats and runs of every length are trivial', () => {
  const runs = range(9).flatMap((extra) =>
    range(100).map((n) => range(4 + extra).map((index) => (Math.floor(n / 10) + index * (n % 10)) % 10)),
  );
  expect(runs.map((digits) => digits.join('')).filter((pin) => !isTrivialPin(pin))).toEqual([]);
});

it.each([
  ['patterns', '1212 1122 1221 1000 0007 6969 123123 112233 111222 121212 123321 12321 007007 12341234 111222333 12340 91234 00001'],
  ['keypad shapes', '2580 0852 1470 3690 7410 1230 1478 3698 1379 1397 2486 147258 159753 789456 123654 741852963 147258369'],
  ['years', '1900 1969 1984 1999 2000 2001 2026 2030 19841984'],
  ['favourites', '1004 1313 0815 5683 1337 1342 102030 696969 654321 1234567890'],
])('%s are trivial', (_, pins) => {
  expect(pins.split(' ').filter((pin) => !isTrivialPin(pin))).toEqual([]);
});

it('leaves most PINs to choose from', () => {
  expect([DEMO_CLERK.pin, '4711', '7294', '583920', '718293645'].filter(isTrivialPin)).toEqual([]);
  expect(range(10_000).filter((n) => !isTrivialPin(String(n).padStart(4, '0'))).length).toBeGreaterThan(8_000);
});

it('a new site refuses a trivial PIN for its first manager', () => {
  const accepts = (pin: string) => newSiteSchema.shape.manager.safeParse({ id: 'mia', name: 'Mia', pin }).success;
  expect(['1234', '0000', '4711'].map(accepts)).toEqual([false, false, true]);
});
