import { expect, it } from 'vitest';
import type { KioskSummary } from '../../shared/api/service';
import { getReplicationState } from '../features/cluster/AgreementDots';
import { diffKiosks } from './useKioskActivity';

const kiosk = (id: number, overrides: Partial<KioskSummary> = {}) =>
  ({ id, membership: 'member', isConnected: true, commitIndex: 7, ...overrides }) as KioskSummary;
const listChanges = (before: KioskSummary[], after: KioskSummary[]) =>
  diffKiosks(before, after, 0).map((item) => `${item.kiosk} ${item.kind}`);

it('tells of a dead leader, and then of the next one', () => {
  expect(listChanges([kiosk(1), kiosk(2, { isLeader: true })], [kiosk(1, { isLeader: true }), kiosk(2, { commitIndex: null })])).toEqual([
    '2 offline',
    '1 leader',
  ]);
});

it('tells once of a kiosk that gets or loses its vote, and not of one without a vote that comes or goes', () => {
  const withLearner = [kiosk(1), kiosk(4, { membership: 'learner' })];
  const withJoiner = [1, 4].map((id) => kiosk(id, { membership: 'joining' }));
  expect(listChanges([kiosk(1)], withLearner)).toEqual([]);
  expect(listChanges(withLearner, [kiosk(1), kiosk(4, { membership: 'none', commitIndex: null })])).toEqual([]);
  expect(listChanges(withLearner, withJoiner)).toEqual(['4 joined']);
  expect(listChanges(withJoiner, [kiosk(1), kiosk(4)])).toEqual([]);
  expect(listChanges([kiosk(1), kiosk(4)], withLearner)).toEqual(['4 removed']);
  expect(listChanges([], [kiosk(1)])).toEqual(['1 online']);
});

it('a kiosk agrees once it has the slot, and is away if it is linked but silent', () => {
  expect([8, 7, 6, null].map((commitIndex) => getReplicationState(kiosk(1, { commitIndex }), 7))).toEqual(['has', 'has', 'behind', 'away']);
});
