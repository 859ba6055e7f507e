import { expect, it } from 'vitest';
import { member } from '../../../paxos/fixtures';
import { DivergenceCheck } from './divergence';

/** The check of kiosk 1, among three members. Kiosk 4 has no vote. */
function startCheck() {
  let now = 0;
  const check = new DivergenceCheck({
    config: { self: member(1) },
    replica: { voters: [1, 2, 3].map((id) => member(id)) },
    now: () => now,
  } as never);
  for (const slot of [64, 128]) check.onApplied(slot, 'mine');
  const judge = (afterMs: number) => {
    check.update();
    now += afterMs;
    check.update();
    return check.isOutvoted ? 'outvoted' : check.disputedBy.join();
  };
  return { check, judge };
}

it.each([
  ['a majority has another state', { 2: [128, 'other'], 3: [128, 'other'] }, 'outvoted'],
  ['a majority has this state', { 2: [128, 'other'], 3: [128, 'mine'] }, ''],
  ['the third member is away', { 2: [128, 'other'] }, '2'],
  ['the third member agrees only on an earlier slot', { 2: [128, 'other'], 3: [64, 'mine'] }, '2'],
  ['all three differ', { 2: [128, 'other'], 3: [128, 'third'] }, '2,3'],
  ['only a kiosk without a vote takes sides', { 2: [128, 'other'], 4: [128, 'other'] }, '2'],
  ['only a kiosk without a vote differs', { 4: [128, 'other'] }, ''],
] as const)('%s', (_, hashes, verdict) => {
  const { check, judge } = startCheck();
  for (const [id, [slot, hash]] of Object.entries(hashes)) check.onHash(member(Number(id)), { slot, hash });
  expect(judge(1_000)).toBe(verdict);
});

it('a dispute begins after a few heartbeats, and ends with the link', () => {
  const { check, judge } = startCheck();
  check.onHash(member(2), { slot: 64, hash: 'other' });
  expect([judge(100), judge(1_000)]).toEqual(['', '2']);
  check.onDisconnected(2);
  expect(judge(0)).toBe('');
});
