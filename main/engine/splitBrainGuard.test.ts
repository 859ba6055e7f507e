import { expect, it } from 'vitest';
import type { FencesByKind } from '../../shared/domain/fences';
import { localized } from '../../shared/i18n/messages';
import type { Effect, EngineDeps } from './effects';
import { Fences } from './fences';
import { OTHER_LOG_TTL_MS, SplitBrainGuard } from './splitBrainGuard';

const OTHER_LOG = '0123456789abcdef';

/** Creates the guard of kiosk 1, which has just started with the given fences and can't reach any peer. */
function startGuard(savedFences: FencesByKind = {}, generation = 1) {
  const clock = { now: 0 };
  const view = { commitIndex: 5, disputedBy: [] as number[], diskDelayMs: 0 };
  const effects: Effect[] = [];
  const believed = new Set([2, 3]);
  const deps = {
    config: { self: { node: 1 }, uid: 'uid00000' },
    replica: { view: () => view, logId: { generation, recovery: '' }, canPropose: false },
    now: () => clock.now,
    emit: (effect: Effect) => effects.push(effect),
  } as unknown as EngineDeps;
  const fences = new Fences(deps, savedFences);
  const guard = new SplitBrainGuard(deps, fences, { believes: (kiosk) => believed.has(kiosk) });
  guard.start();
  const wait = (ms: number) => {
    clock.now += ms;
    guard.tick();
  };
  const save = () => {
    for (const effect of effects) if (effect.type === 'save-fences') fences.onSaved(effect.fences);
    guard.reevaluate();
  };
  return { guard, view, believed, wait, save };
}

it('a dispute is reported only when it is durable, and stops offline sales also after the other kiosk has gone', () => {
  const { guard, view, save } = startGuard();
  view.disputedBy = [2];
  guard.reevaluate();
  expect([guard.problem, guard.maySellOffline]).toEqual([null, false]);
  save();
  expect(guard.problem?.code).toBe('states_differ');
  view.disputedBy = [];
  guard.reevaluate();
  expect([guard.problem, guard.maySellOffline]).toEqual([null, false]);
});

it.each([
  ['a leader on another log', 2, OTHER_LOG, true, true],
  ['another log without a leader', 2, OTHER_LOG, false, false],
  ['a leader on this log', 2, startGuard().guard.logStatus.log, true, false],
  ['no log', 2, null, true, false],
  ['a leader on another log, if it is not believed', 4, OTHER_LOG, true, false],
])('a peer reports %s', (_, kiosk, log, hasLeader, stops) => {
  const { guard, save } = startGuard();
  guard.onPeerLogStatus(kiosk, { log, hasLeader });
  // The stop is shown only once it would survive a restart.
  expect([guard.otherLog, guard.maySellOffline]).toEqual([null, !stops]);
  save();
  expect([guard.otherLog, guard.maySellOffline, guard.problem]).toEqual([stops ? localized('other_log_sells', 2) : null, !stops, null]);
});

it('a kiosk without a log is stopped by none', () => {
  const { guard } = startGuard({}, 0);
  guard.onPeerLogStatus(2, { log: OTHER_LOG, hasLeader: true });
  expect(guard.maySellOffline).toBe(true);
});

it('the stop ends 15 s after the last report or a restart, or once its kiosk is no longer believed', () => {
  const { guard, wait, believed } = startGuard({ other_log: { reason: localized('other_log_sells', 2) } });
  wait(OTHER_LOG_TTL_MS);
  expect(guard.otherLog?.values).toEqual([2]);
  guard.onPeerLogStatus(3, { log: OTHER_LOG, hasLeader: true });
  wait(OTHER_LOG_TTL_MS);
  expect(guard.otherLog?.values).toEqual([3]);
  wait(1_000);
  expect(guard.otherLog).toBeNull();
  guard.onPeerLogStatus(3, { log: OTHER_LOG, hasLeader: true });
  believed.delete(3);
  wait(100);
  // The reserve stays out of sale until this kiosk has a leader.
  expect([guard.otherLog, guard.maySellOffline]).toEqual([null, false]);
});
