import { describe, expect, it } from 'vitest';
import type { LogStatus } from '../log/messages';
import { type LocalLog, MIN_SELLING_MS, OTHER_LOG_TTL_MS, OtherLogs } from './otherLogs';

const HOUR = 3_600_000;
const NEVER_RECOVERED = { generation: 1, recovery: '', openMs: null, soldMs: null, recoveries: [] };

/** Returns the log status of a kiosk that was recovered `ageMs` ago. `earlier` lists any previous recoveries. */
function recoveredLog(ageMs: number, incarnation = 'one', ...earlier: LogStatus['recoveries']): LogStatus {
  const recoveries = [...earlier, { incarnation, ms: ageMs }];
  return { generation: recoveries.length + 1, recovery: incarnation, openMs: ageMs, soldMs: null, recoveries };
}

/** Kiosk 1 was recovered half an hour ago. Its site had the kiosks 1, 2 and 3. */
const RECOVERED: LocalLog = {
  kiosk: 1,
  sellingSince: 0,
  lastCommandAt: null,
  recoveries: [{ incarnation: 'one', at: 0, before: [1, 2, 3] }],
};
const OLD_MEMBER: LocalLog = { kiosk: 2, sellingSince: null, lastCommandAt: null, recoveries: [] };

/** Returns the detector of a kiosk that has received these log statuses from its peers. */
function withPeerLogs(...others: readonly (readonly [kiosk: number, LogStatus])[]) {
  const clock = { now: HOUR / 2 };
  const logs = new OtherLogs();
  for (const [kiosk, status] of others) logs.record(kiosk, status, clock.now);
  return { findReasonToStop: (own: LocalLog) => logs.findReasonToStop(own, clock.now), clock };
}

describe('if a site has two logs', () => {
  it('the recovered kiosk holds back if a majority of the old members was never gone', () => {
    const aliveStatus = { ...NEVER_RECOVERED, openMs: HOUR };
    expect(withPeerLogs([2, aliveStatus]).findReasonToStop(RECOVERED)).toBeNull();
    const { findReasonToStop, clock } = withPeerLogs([2, aliveStatus], [3, aliveStatus], [4, aliveStatus]);
    expect(findReasonToStop(RECOVERED)).toMatchObject({ code: 'recovery_was_needless', values: [[2, 3], 1] });
    clock.now += OTHER_LOG_TTL_MS + 1;
    expect(findReasonToStop(RECOVERED)).toBeNull();
  });

  it.each([[[2, 4]], [[2]], [[2, 3, 4, 5, 6]]])(
    'one kiosk is enough if it sells with the members %j, which the recovered one has missed',
    (members) => {
      const findReason = (status: Partial<LogStatus>) => withPeerLogs([2, { ...NEVER_RECOVERED, ...status }]).findReasonToStop(RECOVERED);
      expect(findReason({ openMs: HOUR, sellingWith: members })).toMatchObject({ code: 'recovery_was_needless', values: [[2], 1] });
      // A site that has only just come back stops by itself.
      expect([findReason({ openMs: 0, sellingWith: members }), findReason({ openMs: HOUR, sellingWith: [3, 2, 1] })]).toEqual([null, null]);
    },
  );

  it('a majority that was restarted after the recovery continues if it has sold since then', () => {
    const restartedStatus = { ...NEVER_RECOVERED, soldMs: HOUR / 4 };
    expect(withPeerLogs([2, restartedStatus], [3, restartedStatus]).findReasonToStop(RECOVERED)).toMatchObject({
      code: 'recovery_was_needless',
    });
    const { findReasonToStop, clock } = withPeerLogs([1, recoveredLog(HOUR / 2)]);
    expect(findReasonToStop({ ...OLD_MEMBER, lastCommandAt: clock.now - HOUR / 4 })).toBeNull();
    expect(findReasonToStop({ ...OLD_MEMBER, lastCommandAt: clock.now - HOUR })).toMatchObject({
      code: 'older_generation',
      values: [1, 2, 2],
    });
  });

  it('exactly one side holds back, whenever the old members came back', () => {
    for (const openMs of [0, 5_000, MIN_SELLING_MS - 1, MIN_SELLING_MS, HOUR / 4, HOUR]) {
      const returnedStatus = { ...NEVER_RECOVERED, openMs };
      const recoveredReason = withPeerLogs([2, returnedStatus], [3, returnedStatus]).findReasonToStop(RECOVERED);
      const { findReasonToStop, clock } = withPeerLogs([1, recoveredLog(HOUR / 2)]);
      const oldMemberReason = findReasonToStop({ ...OLD_MEMBER, sellingSince: clock.now - openMs });
      const sellingSides = [recoveredReason, oldMemberReason].filter((reason) => reason === null);
      expect(sellingSides, String(openMs)).toHaveLength(1);
      expect(oldMemberReason === null).toBe(openMs >= MIN_SELLING_MS);
    }
  });

  it('a second recovery on the same side changes nothing', () => {
    const aliveStatus = { ...NEVER_RECOVERED, openMs: HOUR };
    const secondRecovery = { incarnation: 'four', at: 1_000, before: [1, 4] };
    expect(
      withPeerLogs([2, aliveStatus], [3, aliveStatus]).findReasonToStop({
        ...RECOVERED,
        recoveries: [...RECOVERED.recoveries, secondRecovery],
      }),
    ).toMatchObject({ code: 'recovery_was_needless', values: [[2, 3], 1] });
  });

  it('the kiosk that was recovered later holds back, if two were recovered separately', () => {
    expect(withPeerLogs([2, recoveredLog(HOUR, 'two')]).findReasonToStop(RECOVERED)).toMatchObject({
      code: 'recovered_twice',
      values: [2, 1],
    });
    const laterLog = recoveredLog(0, 'three', { incarnation: 'two', ms: HOUR / 4 });
    expect(withPeerLogs([2, laterLog]).findReasonToStop(RECOVERED)).toBeNull();
  });
});
