import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { localized } from '../../shared/i18n/messages';
import type { FencesByKind } from '../storage';
import { Fences } from './fences';
import { recoveryAfter, SplitBrainGuard, type SplitBrainGuardDeps } from './splitBrainGuard';
import { HELD_BACK_MS } from './timing';

const HOUR = 3_600_000;

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['Date', 'performance'] });
});
afterEach(() => {
  vi.useRealTimers();
});

it('the age of a recovery is right even if the wall clock was ahead when it was made', () => {
  const memberships = [
    { kind: 'founding', members: [{ kiosk: 1, incarnation: 'zero' }] },
    { kind: 'recovery', members: [{ kiosk: 1, incarnation: 'one' }], at: Date.now() + HOUR },
  ];
  const engine = { view: () => ({ generation: 2, recovery: 'one' }), tickets: { memberships } };
  const guard = new SplitBrainGuard({ kiosk: 1, engine } as unknown as SplitBrainGuardDeps, []);
  expect(guard.logStatus.recoveries).toEqual([{ incarnation: 'one', ms: 0 }]);
  vi.advanceTimersByTime(HOUR / 2);
  expect(guard.logStatus.recoveries).toEqual([{ incarnation: 'one', ms: HOUR / 2 }]);
});

it('a recovery is dated after the last sale, even if the wall clock is behind', () => {
  expect(recoveryAfter(null)).toBe(Date.now());
  expect(recoveryAfter(Date.now() - HOUR)).toBe(Date.now());
  expect(recoveryAfter(Date.now() + HOUR)).toBeGreaterThan(Date.now() + HOUR);
});

/** The guard of kiosk 1, which has just started with these fences and reaches nobody. */
async function started(found: FencesByKind, members: readonly number[]) {
  const view = {
    generation: 1,
    recovery: '',
    commitIndex: 5,
    peers: [],
    members,
    disputedBy: [] as number[],
    canPropose: false,
    diskMs: 0,
  };
  const fences = new Fences(found, {
    progress: () => view,
    isMember: () => true,
    write: vi.fn(),
    onSaved: () => guard.tick(),
    onFault: vi.fn(),
  });
  const engine = { view: () => view, tickets: { memberships: [] }, fencedFrom: () => null };
  const deps = { kiosk: 1, engine, fences, history: { lastSoldAt: () => null }, isRunning: () => true, holdBack: vi.fn(), log: vi.fn() };
  const guard: SplitBrainGuard = new SplitBrainGuard(deps as unknown as SplitBrainGuardDeps, []);
  await guard.open();
  return { guard, fences, view, holdBack: deps.holdBack };
}

it('a dispute is reported only when it is durable, and stops offline sales also after the other kiosk has gone', async () => {
  const { guard, fences, view } = await started({}, [1, 2, 3]);
  view.disputedBy = [2];
  guard.tick();
  expect([guard.obstacle, fences.isFenced]).toEqual([null, true]);
  await fences.flush();
  expect(guard.obstacle?.code).toBe('states_differ');
  view.disputedBy = [];
  guard.tick();
  expect([guard.obstacle, fences.isFenced]).toEqual([null, true]);
});

it('a kiosk that was offline during a recovery stops its offline sales as soon as it hears of it', async () => {
  const { guard, fences, holdBack } = await started({}, [1, 2, 3]);
  guard.opened();
  vi.advanceTimersByTime(1_000);
  const status = { generation: 2, recovery: 'two', openMs: 0, soldMs: null, recoveries: [{ incarnation: 'two', ms: 0 }] };
  guard.onStatus({ kiosk: 2, incarnation: 'two' }, status);
  guard.tick();
  expect(fences.isFenced).toBe(true);
  expect(holdBack).not.toHaveBeenCalled();
});

it.each([
  { reason: localized('older_generation', 2, 2, 1), members: [1], isFinal: false },
  { reason: localized('recovery_was_needless', [2, 3], 1), members: [1, 4, 5], isFinal: false },
  { reason: localized('recovery_was_needless', [2, 3], 1), members: [1], isFinal: true },
  { reason: localized('recovered_twice', 2, 1), members: [1], isFinal: true },
])(
  'holding back for $reason.code survives a restart; with members $members it is final: $isFinal',
  async ({ reason, members, isFinal }) => {
    const { guard, holdBack } = await started({ other_log: { reason } }, members);
    expect(guard.obstacle).toEqual(reason);
    expect(holdBack).toHaveBeenLastCalledWith(true);
    vi.advanceTimersByTime(HELD_BACK_MS);
    guard.tick();
    expect(holdBack).toHaveBeenLastCalledWith(isFinal);
  },
);
