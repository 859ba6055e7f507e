// @slow: it runs for seconds.

import { describe, expect, it } from 'vitest';
import { DEPTH } from '../../../shared/testing/depth';
import { LOAD_STALL_MS } from '../../core/engine/health/loadMonitor';
import { CUT_OFF_MS } from '../../core/engine/health/progress';
import { awaitConvergence, awaitResult, openSite, SEEDS, waitUntil } from './harness';
import { type Absence, admitWithoutGate, GATE } from './loading';

/** By day the gate misses less, over a line that is as much slower. */
const FAR: Absence = DEPTH === 'nightly' ? { missedSlots: 900, kbitPerSecond: 500 } : { missedSlots: 400, kbitPerSecond: 220 };
const NEAR: Absence = { missedSlots: 150, kbitPerSecond: 128 };

describe.each(SEEDS)('a gate that has just started, seed %i', (seed) => {
  it('admits no used ticket before its links have opened', () => {
    const { site, scan, comeBack } = admitWithoutGate(seed, { ...NEAR, missedSlots: 0 });
    site.isolate(GATE);
    comeBack();
    const early = scan(GATE, 1);
    early.retries = true;
    site.run(CUT_OFF_MS - 1_000);
    site.heal();
    expect(awaitResult(site, early)).toMatchObject({ reason: 'already_used' });
  });

  it('does not trust the route that it had before it was frozen', () => {
    const { site, scan, engine } = admitWithoutGate(seed, { ...NEAR, missedSlots: 0 });
    site.start(GATE);
    awaitConvergence(site);
    site.run(1_000);
    site.pause(GATE, 2 * CUT_OFF_MS);
    site.isolate(GATE);
    expect(awaitResult(site, scan(1, 4))).toMatchObject({ ok: true });
    waitUntil(site, () => engine().isLogOutdated, 2 * CUT_OFF_MS + 500, 'the gate says to wait');
    const early = scan(GATE, 4);
    early.retries = true;
    site.run(CUT_OFF_MS - 1_000);
    site.heal();
    expect(awaitResult(site, early)).toMatchObject({ reason: 'already_used' });
  });

  it('admits within a few seconds of its start if it is alone', () => {
    const { site, scan } = admitWithoutGate(seed, { ...NEAR, missedSlots: 0 });
    site.isolate(GATE);
    site.start(GATE);
    expect(awaitResult(site, scan(GATE, 4), CUT_OFF_MS + 200)).toMatchObject({ ok: true, offline: true });
  });
});

describe.each(SEEDS)('a gate that has missed a part of the log, seed %i', (seed) => {
  it.each<[string, Absence]>([
    ['many pages', FAR],
    ['a few pages, each of which takes longer than a stall', NEAR],
    ['a snapshot', { missedSlots: DEPTH === 'nightly' ? 1_000 : 400, kbitPerSecond: 64, snapshotEvery: 200 }],
    ['pages, after its cable was plugged in again', { ...NEAR, isUnplugged: true }],
    ['pages, without a vote', { ...NEAR, initialMembers: 2, kiosks: 3 }],
  ])('admits no used ticket while it loads %s', (_, absence) => {
    const { comeBack, scanUntilLoaded } = admitWithoutGate(seed, absence);
    comeBack();
    expect(scanUntilLoaded().length).toBeGreaterThan(3);
  });

  it('admits no used ticket while it loads through a relay', () => {
    const { site, comeBack, scanUntilLoaded } = admitWithoutGate(seed, NEAR);
    site.cut(GATE, site.leader()!);
    comeBack();
    scanUntilLoaded();
  });

  it('records an exit, but does not let that guest in again by its own ledger', () => {
    const { site, engine, scan, comeBack } = admitWithoutGate(seed, { missedSlots: 600, kbitPerSecond: 128 });
    comeBack();
    site.run(400);
    expect(awaitResult(site, scan(GATE, 1, 'out'), 1_500)).toMatchObject({ ok: true, offline: true });
    const entry = scan(GATE, 1);
    site.run(1_500);
    expect([engine().isLogOutdated, entry.result, entry.failure]).toEqual([true, null, 'no_majority']);
  });

  it.each(['its links close', 'its links fall silent', 'only small packets arrive'])('goes offline, and stays so, if %s', (fault) => {
    const { site, engine, scan, comeBack } = admitWithoutGate(seed, NEAR);
    comeBack();
    site.run(1_000);
    if (fault === 'only small packets arrive') site.lines.set(GATE, { bytesMax: 1_200 });
    else site.isolate(GATE, fault === 'its links close');
    waitUntil(site, () => !engine().isLogOutdated, fault === 'its links close' ? 3_500 : LOAD_STALL_MS + 1_000);
    expect(site.runUntil(() => engine().isLogOutdated, 2 * LOAD_STALL_MS)).toBe(false);
    expect(awaitResult(site, scan(GATE, 4), 1_500)).toMatchObject({ ok: true, offline: true });
  });

  it('waits again when the links return after a stalled load', () => {
    const { site, comeBack, scanUntilLoaded } = admitWithoutGate(seed, { ...NEAR, isUnplugged: true });
    comeBack();
    site.isolate(GATE, true);
    site.run(LOAD_STALL_MS + 1_000);
    comeBack();
    scanUntilLoaded();
  });
});

it.each(SEEDS)('no gate waits because it trails a busy leader, with or without a vote or a link to it, seed %i', (seed) => {
  const site = openSite(seed, { kiosks: 4, capacity: 10_000 });
  const leader = site.awaitLeader();
  const relayed = (leader % 3) + 1;
  site.cut(relayed, leader, true);
  site.lines.set(4, { delayMs: 100 });
  site.run(3_000);
  let trailed = 0;
  for (let count = 0; count < 400; count += 1) {
    site.buy(leader);
    site.run(5);
    trailed = Math.max(trailed, site.kiosk(leader).shop.applied - site.kiosk(4).shop.applied);
    expect([...site.kiosks.values()].filter(({ engine }) => engine!.isLogOutdated).map(({ id }) => id)).toEqual([]);
  }
  expect(trailed).toBeGreaterThan(10);
});
