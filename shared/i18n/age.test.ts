import { expect, it } from 'vitest';
import { formatAge } from './age';

it('shows seconds, then minutes, then hours, then days', () => {
  expect([0, 59, 60, 7_199, 7_200, 100_000, 900_000].map(formatAge)).toEqual(['0 s', '59 s', '1 min', '119 min', '2 h', '27 h', '10 d']);
});
