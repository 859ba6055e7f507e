import { expect, it } from 'vitest';
import { formatGroupedCode } from './codes';

it.each([
  ['', 4, ''],
  ['47p6', 4, '47P6'],
  ['47P6-', 4, '47P6'],
  ['47P6q', 4, '47P6-Q'],
  ['4P6-QWVR-7J', 4, '4P6Q-WVR7-J'],
  [' 47p6q wvr7j 79', 5, '47P6Q-WVR7J-79'],
])('"%s" in groups of %i is "%s"', (typed, groupLength, shown) => {
  expect(formatGroupedCode(typed, groupLength)).toBe(shown);
});
