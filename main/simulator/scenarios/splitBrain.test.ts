// @slow: it runs for seconds.

import { describe, expect, it } from 'vitest';
import { CUT_OFF_MS } from '../../core/engine/health/progress';
import type { Standing } from '../../core/engine/trust/rights';
import { OTHER_LOG_TTL_MS } from '../../core/engine/trust/splitBrainGuard';
import type { Site } from '../site';
import { sellDuringDispute } from './dispute';
import { awaitConvergence, awaitResult, execute, openSite, SEEDS, sell, startOver, waitUntil } from './harness';
import { addLeftBehindKiosk, meetOtherLog, openRecoveredSite, startOldMinority } from './recovery';

/** Restarts a kiosk without its data and its network, and waits until it is cut off. */
function emptyAlone(site: Site, kiosk: number): void {
  site.crash(kiosk);
  site.wipe(kiosk, true);
  site.isolate(kiosk, true);
  site.start(kiosk);
  site.run(CUT_OFF_MS + 1_000);
}

describe.each(SEEDS)('the split-brain guard, seed %i', (seed) => {
  it('stops offline sales during a dispute, and after a restart without a network', () => {
    const { site, sale } = sellDuringDispute(seed);
    expect(site.kiosk(1).engine!.problem?.code).toBe('states_differ');
    expect(sale.result).toBeNull();
    for (const kiosk of [1, 2]) site.crash(kiosk);
    site.start(1);
    const laterSale = site.buy(1);
    site.run(3_000);
    expect(site.kiosk(1).engine!.findFenceReason()?.code).toBe('states_differ');
    expect(laterSale).toMatchObject({ result: null, failure: 'no_majority' });
  });

  it('tells a new kiosk who was retired or stolen, even if only the keyring of the recovered kiosk knew', () => {
    const site = openSite(seed, { initialMembers: 4, kiosks: 6 });
    awaitConvergence(site);
    for (const kiosk of [2, 3, 4, 5, 6]) site.crash(kiosk);
    site.run(3_000);
    const { keyring } = site.kiosk(1);
    keyring.add([{ enrolment: keyring.get(4)!, state: 'retired' }]);
    keyring.markStolen([6]);
    site.recover(1);
    const newcomers = startOver(site, 1, [2]);
    awaitConvergence(site);
    for (const kiosk of [1, ...newcomers])
      expect([3, 4, 5, 6].map((peer) => site.kiosk(kiosk).shop.roster.stateOf(peer)).join(' ')).toBe(
        'left_behind retired left_behind stolen',
      );
  });

  it('keeps a kiosk left behind at an emptied kiosk, cut off or at any slot of its replay', () => {
    const site = openRecoveredSite(seed, { snapshotEvery: 1_000 });
    const [kiosk] = startOver(site, 1, [2, 3]) as [number];
    const standings = new Set<Standing>();
    const note = () => standings.add(site.kiosk(kiosk).engine!.trust.standing(3, site.kiosk(1).engine!.trust.epochs));
    emptyAlone(site, kiosk);
    note();
    site.onApplied = (id) => id === kiosk && note();
    site.heal();
    waitUntil(site, () => site.kiosk(kiosk).shop.applied === site.kiosk(1).shop.applied);
    expect([...standings]).toEqual(['revoked']);
  });

  it('never takes back a kiosk that was left behind', () => addLeftBehindKiosk(seed));

  it('is not stopped by an old machine without a majority', () => startOldMinority(seed));

  it.each(['switched off', 'retired', 'stolen'] as const)('stops two logs that see each other, until the others are %s', (remedy) => {
    const { site, earlierSale } = meetOtherLog(seed);
    // The log goes on, and an earlier request gets its answer again.
    execute(site, 1, { op: 'void', sale: sell(site, 1, 1, earlierSale).sale });
    if (remedy === 'stolen') execute(site, 1, { op: 'stolen', kiosks: [2, 3] });
    for (const kiosk of [2, 3]) {
      if (remedy === 'retired') execute(site, 1, { op: 'change', change: { kind: 'retire', kiosk } });
      if (remedy === 'switched off') site.crash(kiosk);
    }
    waitUntil(site, () => site.kiosk(1).engine!.otherLog === null, remedy === 'switched off' ? OTHER_LOG_TTL_MS + 1_000 : 1_000);
    expect(awaitResult(site, site.buy(1))).toMatchObject({ ok: true });
  });
});
