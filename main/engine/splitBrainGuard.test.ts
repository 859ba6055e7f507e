import { expect, it } from 'vitest';
import type { FencesByKind } from '../../shared/domain/fences';
import { localized } from '../../shared/i18n/messages';
import type { Input } from '../paxos';
import type { Effect, EngineDeps } from './effects';
import { Fences } from './fences';
import { OTHER_LOG_TTL_MS } from './otherLogs';
import { chooseRecoveryTime, SplitBrainGuard } from './splitBrainGuard';

const HOUR = 3_600_000;
const EPOCH = 1_000 * HOUR;

/** Creates the guard of kiosk 1, which has just started with the given fences and can't reach any peer. */
function startGuard(savedFences: FencesByKind, members: readonly number[], memberships: readonly object[] = []) {
  const clock = { now: 0, errorMs: 0 };
  const disputedBy: number[] = [];
  const view = { generation: 1, recovery: '', commitIndex: 5, peers: [], members, disputedBy, canPropose: false, diskDelayMs: 0 };
  const inputs: Input[] = [];
  const effects: Effect[] = [];
  const keyring = { stolen: [] as number[], trustLevel: (kiosk: number) => (keyring.stolen.includes(kiosk) ? 'stolen' : 'pinned') };
  const deps = {
    config: { self: { node: 1 }, keyring },
    replica: {
      view: () => view,
      get clusterTime() {
        return EPOCH + clock.now + clock.errorMs;
      },
    },
    progress: { isOnline: false },
    tickets: () => ({ memberships, isMember: () => members.includes(1) }),
    now: () => clock.now,
    enqueueInput: (input: Input) => inputs.push(input),
    emit: (effect: Effect) => effects.push(effect),
  } as unknown as EngineDeps;
  const fences = new Fences(deps, savedFences);
  const guard = new SplitBrainGuard(deps, fences, []);
  guard.start();
  return { guard, fences, view, clock, inputs, effects, keyring };
}

it('the age of a recovery is right even if the wall clock was ahead when it was made', () => {
  const memberships = [
    { kind: 'bootstrap', members: [{ node: 1, incarnation: 'zero' }] },
    { kind: 'recovery', members: [{ node: 1, incarnation: 'one' }], at: EPOCH + HOUR },
  ];
  const { guard, clock } = startGuard({}, [1], memberships);
  expect(guard.logStatus(clock.now).recoveries).toEqual([{ incarnation: 'one', ms: 0 }]);
  clock.now += HOUR / 2;
  expect(guard.logStatus(clock.now).recoveries).toEqual([{ incarnation: 'one', ms: HOUR / 2 }]);
});

it('a recovery is dated after the last sale, even if the wall clock is behind', () => {
  const now = Date.UTC(2026, 0, 1);
  expect(chooseRecoveryTime(null, now)).toBe(now);
  expect(chooseRecoveryTime(Number.MAX_SAFE_INTEGER, now)).toBe(now);
  expect(chooseRecoveryTime(now - HOUR, now)).toBe(now);
  expect(chooseRecoveryTime(now + HOUR, now)).toBeGreaterThan(now + HOUR);
});

it('a blocker stops all sales, also from the reserve, only for as long as it lasts', () => {
  const { guard, effects } = startGuard({}, [1]);
  const reason = localized('lost_kiosk_runs', 2);
  guard.setBlocker(reason);
  expect([guard.problem, guard.maySellOffline]).toEqual([reason, false]);
  guard.setBlocker(null);
  expect([guard.problem, guard.maySellOffline]).toEqual([null, true]);
  expect(effects.map(({ type }) => type)).toEqual(['log', 'log']);
});

it('a dispute is reported only when it is durable, and stops offline sales also after the other kiosk has gone', () => {
  const { guard, fences, view, effects } = startGuard({}, [1, 2, 3]);
  view.disputedBy = [2];
  guard.reevaluate();
  expect([guard.problem, guard.maySellOffline]).toEqual([null, false]);
  for (const effect of effects) if (effect.type === 'save-fences') fences.onSaved(effect.fences);
  guard.reevaluate();
  expect(guard.problem?.code).toBe('states_differ');
  view.disputedBy = [];
  guard.reevaluate();
  expect([guard.problem, guard.maySellOffline]).toEqual([null, false]);
});

it('a kiosk that was offline during a recovery stops its offline sales as soon as it hears of it', () => {
  const { guard, fences, clock, inputs } = startGuard({}, [1, 2, 3]);
  guard.onSelling();
  clock.now += 1_000;
  const status = { generation: 2, recovery: 'two', openMs: 0, soldMs: null, recoveries: [{ incarnation: 'two', ms: 0 }] };
  guard.onPeerLogStatus({ node: 2, incarnation: 'two' }, status);
  expect(fences.isFenced).toBe(true);
  expect(inputs).toEqual([]);
});

it.each([
  { reason: localized('older_generation', 2, 2, 1), members: [1], isFinal: false },
  { reason: localized('recovery_was_needless', [2, 3], 1), members: [1, 4, 5], isFinal: false },
  { reason: localized('recovery_was_needless', [2, 3], 1), members: [4], isFinal: false },
  { reason: localized('recovery_was_needless', [2, 3], 1), members: [1], isFinal: true },
  { reason: localized('recovered_twice', 2, 1), members: [1], isFinal: true },
])('holding back for $reason.code survives a restart; with members $members it is final: $isFinal', ({ reason, members, isFinal }) => {
  const { guard, clock, inputs } = startGuard({ other_log: { reason } }, members);
  expect(guard.problem).toEqual(reason);
  expect(inputs.at(-1)).toEqual({ type: 'suspend', on: true });
  clock.now += OTHER_LOG_TTL_MS;
  guard.tick();
  expect(inputs.at(-1)).toEqual({ type: 'suspend', on: isFinal });
});

it.each([
  { reason: localized('recovered_twice', 2, 1), stolen: [2], isFinal: false },
  { reason: localized('recovered_twice', 2, 1), stolen: [3], isFinal: true },
  { reason: localized('recovery_was_needless', [2, 3], 1), stolen: [2, 3], isFinal: false },
  { reason: localized('recovery_was_needless', [2, 3], 1), stolen: [3], isFinal: true },
])('holding back for $reason.code is still final after $stolen is marked as stolen: $isFinal', ({ reason, stolen, isFinal }) => {
  const { guard, clock, inputs, keyring } = startGuard({ other_log: { reason } }, [1]);
  keyring.stolen.push(...stolen);
  clock.now += OTHER_LOG_TTL_MS;
  guard.tick();
  expect(inputs.at(-1)).toEqual({ type: 'suspend', on: isFinal });
});

it('a wrong clock never makes an old command look new', () => {
  const { guard, clock } = startGuard({}, [1, 2, 3]);
  guard.ownCommandAt = EPOCH - 2 * HOUR;
  clock.errorMs = -24 * HOUR;
  expect(guard.logStatus(clock.now).soldMs).toBeNull();
  clock.errorMs = 24 * HOUR;
  guard.onLinked({ ...guard.logStatus(clock.now), soldMs: HOUR });
  clock.errorMs = 0;
  expect([guard.logStatus(clock.now).soldMs, guard.lastCommandAt]).toEqual([HOUR, EPOCH - HOUR]);
});
