import { expect, it } from 'vitest';
import { isCutOff } from './cutOff';

it.each([
  ['alone', 'cut_off', 1, 3, true],
  ['on the smaller side of a partition', 'waiting', 2, 5, true],
  ['in one half of a site', 'waiting', 2, 4, true],
  ['in an election', 'waiting', 2, 3, false],
  ['starting', 'starting', 1, 3, false],
] as const)('a kiosk that is %s (%s, %d of %d) has old figures: %s', (_, connection, reachableMemberCount, memberCount, expected) => {
  expect(isCutOff({ reserve: null, connection, reachableMemberCount, memberCount })).toBe(expected);
});
