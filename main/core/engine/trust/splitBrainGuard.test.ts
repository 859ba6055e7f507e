import { expect, it } from 'vitest';
import type { FencesByKind } from '../../../../shared/domain/site/fences';
import type { KeyState } from '../../../../shared/domain/site/keys';
import { localized } from '../../../../shared/i18n/messages';
import { Keyring } from '../../../io/site/keyring';
import type { LogStatus } from '../../formats/messages';
import { fakeEnrolment } from '../../tickets/fixtures';
import type { Effect, EngineDeps } from '../effects';
import { Fences } from './fences';
import { OTHER_LOG_TTL_MS, SplitBrainGuard } from './splitBrainGuard';

const OTHER_LOG = '0123456789abcdef';
const enrol = (kiosk: number) => fakeEnrolment(kiosk, `machine${kiosk}`, null).enrolment;

/** Creates the guard of kiosk 1, which has just started with the given fences and can't reach any peer. */
function startGuard(savedFences: FencesByKind = {}, commitIndex = 5) {
  const clock = { now: 0 };
  const view = { disputedBy: [] as number[], diskDelayMs: 0 };
  const effects: Effect[] = [];
  const keyring = new Keyring('uid00000', [1, 2, 3, 4].map(enrol));
  keyring.markStolen([4]);
  const deps = {
    config: { self: { node: 1 }, uid: 'uid00000', keyring },
    shop: () => ({ isReplaced: () => false }),
    statuses: { divergence: view, clusterTime: { isKnown: true } },
    replica: { health: view, commitIndex, canPropose: false },
    progress: { isCutOff: true },
    now: () => clock.now,
    emit: (effect: Effect) => effects.push(effect),
  } as unknown as EngineDeps;
  const fences = new Fences(deps, savedFences);
  const guard = new SplitBrainGuard(deps, fences, { hasDissenterWithLeader: false }, { isAccused: false });
  guard.start();
  const wait = (ms: number) => {
    clock.now += ms;
    guard.tick();
  };
  const save = () => {
    for (const effect of effects) if (effect.type === 'save-fences') fences.onSaved(effect.fences);
    guard.reevaluate();
  };
  const greet = (kiosk: number, status: LogStatus, yourKey: KeyState | 'unknown' = 'known') =>
    guard.onGreeting(enrol(kiosk).link, { ...status, yourKey }, `10.0.0.${kiosk}`);
  return { guard, fences, view, keyring, wait, save, greet };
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
  ['a leader on another log, if it is stolen', 4, OTHER_LOG, true, false],
  ['a leader on another log, if it is unknown', 5, OTHER_LOG, true, false],
])('a peer reports %s', (_, kiosk, log, hasLeader, stops) => {
  const { guard, save, greet } = startGuard();
  greet(kiosk, { log, hasLeader });
  // The stop is shown only once it would survive a restart.
  expect([guard.otherLog, guard.maySellOffline, guard.mayWorkOffline]).toEqual([null, !stops, true]);
  save();
  expect([guard.otherLog, guard.maySellOffline, guard.problem]).toEqual([stops ? localized('other_log_sells', 2) : null, !stops, null]);
});

it('a kiosk without a log is stopped by none', () => {
  const { guard, greet } = startGuard({}, 0);
  greet(2, { log: OTHER_LOG, hasLeader: true });
  expect(guard.maySellOffline).toBe(true);
});

it('the stop ends 15 s after the last report or a restart, or once its kiosk is stolen', () => {
  const { guard, wait, keyring, greet } = startGuard({ other_log: { reason: localized('other_log_sells', 2) } });
  wait(OTHER_LOG_TTL_MS);
  expect(guard.otherLog?.values).toEqual([2]);
  greet(3, { log: OTHER_LOG, hasLeader: true });
  wait(OTHER_LOG_TTL_MS);
  expect(guard.otherLog?.values).toEqual([3]);
  wait(1_000);
  expect(guard.otherLog).toBeNull();
  greet(3, { log: OTHER_LOG, hasLeader: true });
  keyring.markStolen([3]);
  wait(100);
  // The reserve stays out of sale until this kiosk has a leader.
  expect([guard.otherLog, guard.maySellOffline]).toEqual([null, false]);
});

it.each([
  ['reports another log', OTHER_LOG, 'known'],
  ['calls this kiosk stolen', null, 'stolen'],
] as const)('the fence of a peer that %s ends when that peer is marked as stolen, and another can raise it again', (_, log, yourKey) => {
  const { guard, fences, keyring, greet, save } = startGuard();
  const hear = (kiosk: number) => {
    greet(kiosk, { log, hasLeader: true }, yourKey);
    save();
    return guard.maySellOffline;
  };
  expect(hear(2)).toBe(false);
  keyring.markStolen([2]);
  expect([hear(2), fences.reason, fences.reasonFor('revoked')]).toEqual([true, null, null]);
  expect(hear(3)).toBe(false);
});

it.each([
  ['a known kiosk that does not know this one', 2, true],
  ['a stolen kiosk', 4, false],
  ['a stranger', 5, false],
])('%s that reports a leader replaces the advice to check the network only if it is believed', (_, kiosk, isBelieved) => {
  const { guard, wait } = startGuard();
  guard.onGreeting(enrol(kiosk).link, { log: guard.logStatus.log, hasLeader: true, yourKey: 'unknown' }, '10.0.0.9');
  expect([guard.isShutOut, guard.hearsStrangers]).toEqual([isBelieved, !isBelieved]);
  wait(OTHER_LOG_TTL_MS + 1);
  expect([guard.isShutOut, guard.hearsStrangers]).toEqual([false, false]);
});

it.each([
  ['an unknown key that has left this kiosk behind', 5, OTHER_LOG, true, 'left_behind', '10.0.0.5'],
  ['the same without a leader', 5, OTHER_LOG, false, 'left_behind', null],
  ['the same without a log', 5, null, true, 'left_behind', null],
  ['a kiosk of another site', 5, OTHER_LOG, true, 'unknown', null],
  ['a stolen kiosk', 4, OTHER_LOG, true, 'left_behind', null],
] as const)('whether %s may be a restore is said, and stops nothing', (_, kiosk, log, hasLeader, yourKey, address) => {
  const { guard, wait, greet, save } = startGuard();
  greet(kiosk, { log, hasLeader }, yourKey);
  save();
  expect([guard.restoredAt, guard.otherLog, guard.maySellOffline]).toEqual([address, null, true]);
  wait(OTHER_LOG_TTL_MS + 1);
  expect(guard.restoredAt).toBeNull();
});
