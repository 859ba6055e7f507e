// @slow: it runs for seconds.

import { describe, expect, it } from 'vitest';
import type { Command } from '../../../shared/commands';
import { PERMISSIONS } from '../../../shared/constants';
import { DEPTH, moreAtNight } from '../../../shared/testing/depth';
import { createSession, hashTestPin } from '../../service/signIn/testing/session';
import { EPOCH_MS } from '../kiosk';
import { awaitConvergence, awaitResult, execute, leaderFirst, openSite, SEEDS, sell, waitUntil } from './harness';
import { reconnect, sellThree } from './offline';
import { fromNow, HOUR_MS, jumpAndReturn, sellOfflineWithWrongClock, YEAR_MS } from './wrongClocks';

describe.each(SEEDS)('clocks, seed %i', (seed) => {
  it('a leader with a wrong clock keeps leading if no other kiosk reaches a majority', () => {
    const site = openSite(seed, { kiosks: 5 });
    for (const kiosk of [4, 5]) awaitResult(site, site.changeMembership(1, 'add', kiosk));
    awaitConvergence(site);
    const leader = site.leader()!;
    const others = [1, 2, 3, 4, 5].filter((kiosk) => kiosk !== leader);
    for (const kiosk of others) for (const other of others) if (kiosk < other) site.cut(kiosk, other);
    site.run(3_000);
    site.kiosk(leader).wallClockErrorMs = 13 * HOUR_MS;
    site.run(3_000);
    expect(awaitResult(site, site.buy(leader, 1))).toMatchObject({ ok: true });
    expect(site.leader()).toBe(leader);
  });

  it('sales end at the agreed time, without a sale', () => {
    const site = openSite(seed);
    for (const kiosk of [1, 2, 3]) site.kiosk(kiosk).wallClockErrorMs = kiosk === 2 ? 5 * HOUR_MS : 0;
    site.run(1_000);
    const salesEnd = new Date(EPOCH_MS + site.now + 20_000).toISOString();
    execute(site, 1, { op: 'event', action: { kind: 'change', event: 'demo', salesEnd } });
    site.run(10_000);
    expect(awaitResult(site, site.buy(3, 1))).toMatchObject({ ok: true });
    const isClosed = (kiosk: number) => !site.kiosk(kiosk).shop.events()[0]!.open;
    waitUntil(site, () => [1, 2, 3].every(isClosed), 20_000);
    expect(awaitResult(site, site.buy(3, 1))).toMatchObject({ ok: false, reason: 'closed' });
  });
});

/** By day: clocks that are behind and ahead, by a possible and by an impossible time. */
const CLOCK_ERRORS_MS = moreAtNight([-70 * YEAR_MS, -YEAR_MS, 13 * HOUR_MS, 100 * YEAR_MS], [-10 * YEAR_MS, -13 * HOUR_MS, 10 * YEAR_MS]);

describe.each(CLOCK_ERRORS_MS)('a clock that is off by %i ms', (errorMs) => {
  const isPossible = errorMs >= -YEAR_MS && errorMs <= 10 * YEAR_MS;
  const seed = 1 + (Math.abs(errorMs / HOUR_MS) % 7);

  it.each(['leader', 'follower', 'power cut'])('neither leads nor stops the only other kiosk that runs: %s', (fault) => {
    const site = openSite(seed);
    execute(site, 1, { op: 'event', action: { kind: 'change', event: 'demo', salesEnd: fromNow(site, HOUR_MS) } });
    awaitConvergence(site);
    const [leader, follower, dead] = leaderFirst(site);
    const [wrong, healthy] = fault === 'leader' ? [leader, follower] : [follower, leader];
    site.crash(dead);
    site.kiosk(wrong).wallClockErrorMs = errorMs;
    if (fault === 'power cut') {
      for (const id of [wrong, healthy]) site.crash(id);
      for (const id of [wrong, healthy]) site.start(id);
    }
    for (const id of [healthy, wrong, healthy, healthy]) {
      site.run(3_000);
      expect(awaitResult(site, site.buy(id, 1), 1_500)).toMatchObject({ ok: true });
      expect(Math.abs(site.kiosk(id).shop.now - EPOCH_MS - site.now)).toBeLessThan(5_000);
    }
    expect(site.leader()).toBe(healthy);
    expect(site.view(healthy).clockDispute?.wrong).toEqual(isPossible ? [] : [wrong]);
  });

  // Of five members, a minority and all have the wrong clock. One error is enough for them by day.
  const ofFive = DEPTH === 'nightly' || errorMs === 13 * HOUR_MS ? [2, 5] : [];
  it.each([[1, 1], [3, 2], ...ofFive.map((wrongCount) => [5, wrongCount])] as [number, number][])(
    'does no lasting harm to %i members if %i have it for a while',
    (initialMembers, wrongCount) => {
      expect(jumpAndReturn(seed, { initialMembers }, wrongCount, errorMs)).toBe(isPossible && 2 * wrongCount > initialMembers);
    },
  );

  // A kiosk that starts alone with an impossible clock sells nothing.
  const restarts = isPossible ? ([[], ['before'], ['before', 'after']] as const) : ([[]] as const);
  it.each(restarts.map((when) => [when]))('does not date an offline sale, with restarts %j', (when) => {
    sellOfflineWithWrongClock(seed, errorMs, when);
  });
});

it.each([1, 2])('a refund needs a manager while kiosk %i is a week slow, and only one other kiosk runs', async (slow) => {
  const site = openSite(1);
  const inDays = (days: number) => fromNow(site, days * 24 * HOUR_MS);
  execute(site, 1, { op: 'event', action: { kind: 'change', event: 'demo', starts: inDays(8), ends: inDays(9) } });
  for (const [target, permissions] of [
    ['mia', PERMISSIONS],
    ['ann', ['sell', 'void']],
  ] as const)
    execute(site, 1, {
      op: 'clerk',
      action: { kind: 'add', target, name: target, permissions: [...permissions], pin: hashTestPin('4711') },
    });
  for (const id of [1, 2]) execute(site, id, { op: 'shift', action: { kind: 'open', float: 9_000 } });
  const { sale } = sell(site, 1);
  awaitConvergence(site);
  for (const id of [1, 2, 3]) site.crash(id);
  for (const id of [1, 2, 3]) site.kiosk(id).wallClockErrorMs = (id === slow ? 3 : 10) * 24 * HOUR_MS;
  for (const id of [1, 2]) site.start(id);
  site.awaitLeader();
  site.run(2_000);
  for (const id of [1, 2]) {
    const { shop, engine } = site.kiosk(id);
    const session = createSession(shop, { engine: engine! });
    await session.signIn('ann', '4711');
    expect(await session.authorize({ op: 'void', sale }, null)).toMatchObject({ needs: 'clerks', said: { code: 'refund_in_doubt' } });
  }
  site.start(3);
  waitUntil(site, () => [1, 2, 3].every((id) => !site.kiosk(id).engine!.isTimeInDoubt), 3_000);
});

it.each([1, 3, 5])('a start leaves no doubt about the time at %i members and a kiosk without a vote', (initialMembers) => {
  const site = openSite(initialMembers, { initialMembers, kiosks: initialMembers + 1 });
  const ids = [...site.kiosks.keys()];
  site.run(2_000);
  for (const restarted of [ids, [1], ids.slice(-1)]) {
    for (const id of restarted) site.crash(id);
    for (const id of restarted) site.start(id);
    const reads = restarted.map((id) => site.read(id));
    waitUntil(site, () => reads.every(({ confirmed }) => confirmed));
    // A read may overtake the first heartbeat, but no clerk can.
    waitUntil(site, () => ids.every((id) => !site.kiosk(id).engine!.isTimeInDoubt), 300);
  }
});

it('four seconds of a wrong clock at every kiosk change nothing', () => {
  expect(jumpAndReturn(1, { keep: 10 }, 3, YEAR_MS, 4_000)).toBe(false);
});

it('the reserves are lent again after a wrong clock had ended all sales', () => {
  const site = openSite(1, { keep: 10 });
  execute(site, 1, { op: 'event', action: { kind: 'change', event: 'demo', salesEnd: fromNow(site, HOUR_MS) } });
  for (const [errorMs, reserveCount] of [
    [YEAR_MS, 0],
    [0, 3],
  ] as const) {
    for (const kiosk of site.kiosks.values()) kiosk.wallClockErrorMs = errorMs;
    waitUntil(site, () => site.kiosk(1).shop.reserves.open.length === reserveCount);
    site.run(1_000);
  }
  site.isolate(3, true);
  sell(site, 3);
});

it('four months of break pass without a question', () => {
  const site = openSite(1);
  execute(site, 1, { op: 'event', action: { kind: 'change', event: 'demo', salesEnd: fromNow(site, HOUR_MS) } });
  awaitConvergence(site);
  for (const id of [1, 2, 3]) site.crash(id);
  for (const id of [1, 2, 3]) {
    site.kiosk(id).wallClockErrorMs = YEAR_MS / 3;
    site.start(id);
  }
  waitUntil(site, () => site.kiosk(1).shop.events()[0]!.ended === true, 3_000);
  expect([1, 2, 3].map((id) => site.view(id).clockDispute)).toEqual([null, null, null]);
});

it.each([1, -1])('a cut-off gate whose clock jumps by %i weeks dates its scans as the clerk says', (weeks) => {
  const { site, scan } = sellThree(1);
  const gate = site.kiosk(3);
  site.isolate(3, true);
  site.run(1_000);
  const before = gate.engine!.siteTime;
  gate.wallClockErrorMs = weeks * 7 * 24 * HOUR_MS;
  site.run(100);
  expect(gate.engine!.clockJumpMs).not.toBeNull();
  gate.input({ type: 'clock-chosen', right: 'machine' });
  scan(3);
  const [{ at }] = gate.engine!.ledger.unreportedCommands() as [Command];
  expect(Math.abs(at - before - gate.wallClockErrorMs)).toBeLessThan(60_000);
  reconnect(site);
  expect(Math.abs(gate.engine!.siteTime - before)).toBeLessThan(60_000);
  expect(scan(1)).toMatchObject({ reason: 'already_used' });
});
