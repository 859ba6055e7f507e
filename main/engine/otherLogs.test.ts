import { describe, expect, it } from 'vitest';
import type { LogStatus } from '../log/messages';
import { HELD_BACK_MS, JUST_OPENED_MS, OtherLogs, type OwnLog } from './otherLogs';

const HOUR = 3_600_000;
const FIRST = { generation: 1, recovery: '', openMs: null, soldMs: null, recoveries: [] };

/** Returns the log status of a kiosk that was recovered `ms` ago. `earlier` lists any previous recoveries. */
function recoveredLog(ms: number, incarnation = 'one', ...earlier: LogStatus['recoveries']): LogStatus {
  const recoveries = [...earlier, { incarnation, ms }];
  return { generation: recoveries.length + 1, recovery: incarnation, openMs: ms, soldMs: null, recoveries };
}

/** Kiosk 1 was recovered half an hour ago. Its site had the kiosks 1, 2 and 3. */
const RECOVERED: OwnLog = { kiosk: 1, openSince: 0, soldAt: null, recoveries: [{ incarnation: 'one', at: 0, before: [1, 2, 3] }] };
const OLD_MEMBER: OwnLog = { kiosk: 2, openSince: null, soldAt: null, recoveries: [] };

/** Returns the detector of a kiosk that has received these log statuses from its peers. */
function withPeerLogs(...others: readonly (readonly [kiosk: number, LogStatus])[]) {
  const clock = { now: HOUR / 2 };
  const logs = new OtherLogs();
  for (const [kiosk, status] of others) logs.record(kiosk, status, clock.now);
  return { holdsBack: (own: OwnLog) => logs.holdsBack(own, clock.now), clock };
}

describe('if a site has two logs', () => {
  it('the recovered kiosk holds back if a majority of the old members was never gone', () => {
    const alive = { ...FIRST, openMs: HOUR };
    expect(withPeerLogs([2, alive]).holdsBack(RECOVERED)).toBeNull();
    const { holdsBack, clock } = withPeerLogs([2, alive], [3, alive], [4, alive]);
    expect(holdsBack(RECOVERED)).toMatchObject({ code: 'recovery_was_needless', values: [[2, 3], 1] });
    clock.now += HELD_BACK_MS + 1;
    expect(holdsBack(RECOVERED)).toBeNull();
  });

  it('a majority that was restarted after the recovery continues if it has sold since then', () => {
    const restarted = { ...FIRST, soldMs: HOUR / 4 };
    expect(withPeerLogs([2, restarted], [3, restarted]).holdsBack(RECOVERED)).toMatchObject({ code: 'recovery_was_needless' });
    const { holdsBack, clock } = withPeerLogs([1, recoveredLog(HOUR / 2)]);
    expect(holdsBack({ ...OLD_MEMBER, soldAt: clock.now - HOUR / 4 })).toBeNull();
    expect(holdsBack({ ...OLD_MEMBER, soldAt: clock.now - HOUR })).toMatchObject({ code: 'older_generation', values: [1, 2, 2] });
  });

  it('exactly one side holds back, whenever the old members came back', () => {
    for (const openMs of [0, 5_000, JUST_OPENED_MS - 1, JUST_OPENED_MS, HOUR / 4, HOUR]) {
      const returnedStatus = { ...FIRST, openMs };
      const recovered = withPeerLogs([2, returnedStatus], [3, returnedStatus]).holdsBack(RECOVERED);
      const { holdsBack, clock } = withPeerLogs([1, recoveredLog(HOUR / 2)]);
      const old = holdsBack({ ...OLD_MEMBER, openSince: clock.now - openMs });
      const sellingSides = [recovered, old].filter((why) => why === null);
      expect(sellingSides, String(openMs)).toHaveLength(1);
      expect(old === null).toBe(openMs >= JUST_OPENED_MS);
    }
  });

  it('a second recovery on the same side changes nothing', () => {
    const alive = { ...FIRST, openMs: HOUR };
    const secondRecovery = { incarnation: 'four', at: 1_000, before: [1, 4] };
    expect(
      withPeerLogs([2, alive], [3, alive]).holdsBack({ ...RECOVERED, recoveries: [...RECOVERED.recoveries, secondRecovery] }),
    ).toMatchObject({ code: 'recovery_was_needless', values: [[2, 3], 1] });
  });

  it('the kiosk that was recovered later holds back, if two were recovered separately', () => {
    expect(withPeerLogs([2, recoveredLog(HOUR, 'two')]).holdsBack(RECOVERED)).toMatchObject({ code: 'recovered_twice', values: [2, 1] });
    const later = recoveredLog(0, 'three', { incarnation: 'two', ms: HOUR / 4 });
    expect(withPeerLogs([2, later]).holdsBack(RECOVERED)).toBeNull();
  });
});
