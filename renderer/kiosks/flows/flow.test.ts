import { expect, it } from 'vitest';
import type { KioskSummary, KioskView } from '../../../shared/api/service';
import { localized } from '../../../shared/i18n/messages';
import { findRemedy } from '../../../shared/readiness/remedies';
import { GOOD_REPORT } from '../../../shared/testing/kioskReport';
import {
  canWriteOff,
  describeVoteWait,
  findInheritedName,
  findInvitedKiosk,
  findJoinProgress,
  findKioskWithLongerLog,
  findRemedyFlow,
  findSuccessor,
  isMajorityDependentOn,
} from './flow';

function kiosk(id: number, fields: Partial<KioskSummary> = {}): KioskSummary {
  return {
    id,
    name: `Kiosk ${id}`,
    membership: 'member',
    isSelf: id === 1,
    commitIndex: 10,
    fault: null,
    isJoining: false,
    key: 'known',
    awaitedVoters: [],
    stolen: null,
    ...fields,
  } as KioskSummary;
}

function view(fields: Partial<KioskView>): KioskView {
  const defaults = {
    connection: 'selling',
    notSellingCause: null,
    problem: null,
    role: 'follower',
    reachableMemberCount: 3,
    memberCount: 3,
    applied: 10,
  };
  const result = { ...defaults, warnings: [], ...fields } as KioskView;
  return { ...result, remedy: findRemedy(result) };
}

it('offers a recovery only to a healthy member without a majority', () => {
  const cutOff = { connection: 'cut_off', reachableMemberCount: 1 } as const;
  for (const memberCount of [2, 3]) expect(findRemedyFlow(view({ ...cutOff, memberCount }))).toEqual({ kind: 'recover' });
  for (const fields of [
    { reachableMemberCount: 2 },
    { role: 'removed' },
    { problem: 'disk' },
    { memberCount: 0 },
    { connection: 'starting' },
  ] as const)
    expect(findRemedyFlow(view({ ...cutOff, ...fields })), JSON.stringify(fields)).toBeNull();
  const notSellingCause = { kind: 'no_sales' } as const;
  expect(findRemedyFlow(view({ ...cutOff, notSellingCause }))).toEqual({ kind: 'restore' });
});

it('offers to start over at a kiosk that is retired, stolen, cloned, replaced, deceived or shut out', () => {
  const clone = { kind: 'problem', said: localized('runs_twice', 1) } as const;
  const others = [localized('own_vote_replaced', 1), localized('deceived'), localized('shut_out')].map((said) => ({ ...clone, said }));
  for (const notSellingCause of [{ kind: 'removed' }, { kind: 'stolen' }, clone, ...others] as const)
    expect(findRemedyFlow(view({ connection: 'cut_off', reachableMemberCount: 1, notSellingCause }))).toEqual({ kind: 'startOver' });
});

it('sends a recovery to the kiosk with the longest log, and to a voter if the logs are equally long', () => {
  const findAmong = (...kiosks: KioskSummary[]) => findKioskWithLongerLog(view({ kiosks }))?.id;
  const noVote = { membership: 'learner' } as const;
  expect(findAmong(kiosk(1), kiosk(2, { commitIndex: 11 }), kiosk(3, { commitIndex: 12 }), kiosk(4, { ...noVote, commitIndex: 12 }))).toBe(
    3,
  );
  expect(findAmong(kiosk(1), kiosk(2, { ...noVote, commitIndex: 11 }))).toBe(2);
  expect(findAmong(kiosk(1, noVote), kiosk(2))).toBe(2);
  expect(findAmong(kiosk(1), kiosk(2), kiosk(3, { commitIndex: null }), kiosk(4, noVote))).toBeUndefined();
});

it('keeps a kiosk from starting over while the majority depends on it', () => {
  expect(isMajorityDependentOn(view({ kiosks: [kiosk(1), kiosk(2), kiosk(3)] }), [1])).toBe(false);
  expect(isMajorityDependentOn(view({ kiosks: [kiosk(1), kiosk(2), kiosk(3, { commitIndex: null })] }), [1])).toBe(true);
  expect(isMajorityDependentOn(view({ kiosks: [kiosk(1)], memberCount: 1 }), [1])).toBe(true);
  expect(isMajorityDependentOn(view({ kiosks: [kiosk(1)], memberCount: 1, connection: 'cut_off' }), [1])).toBe(false);
});

it('knows when locking kiosks out would take the majority away', () => {
  const three = view({ kiosks: [kiosk(1), kiosk(2), kiosk(3), kiosk(4, { membership: 'learner' })] });
  expect([[2], [4], [2, 3]].map((ids) => isMajorityDependentOn(three, ids))).toEqual([false, false, true]);
  const oneOff = view({ kiosks: [kiosk(1), kiosk(2), kiosk(3, { commitIndex: null })] });
  expect([[2], [3]].map((ids) => isMajorityDependentOn(oneOff, ids))).toEqual([true, false]);
  expect(isMajorityDependentOn(view({ kiosks: [kiosk(1), kiosk(2, { membership: 'joining' })], memberCount: 2 }), [2])).toBe(true);
});

it('finds the machine that replaces a kiosk by its name, so that a replacement can be resumed', () => {
  const old = kiosk(2, { name: 'North' });
  const successor = (fields: Partial<KioskSummary>) =>
    findSuccessor(view({ kiosks: [kiosk(1, { name: 'North' }), old, kiosk(3), kiosk(4, { name: 'North', ...fields })] }), old)?.id;
  expect([successor({}), successor({ membership: 'none' })]).toEqual([4, 4]);
  expect([successor({ key: 'retired' }), successor({ key: 'stolen' })]).toEqual([undefined, undefined]);
});

it('passes a chosen name on to a replacement, but not a default name', () => {
  expect([kiosk(2, { name: 'North gate' }), kiosk(2)].map(findInheritedName)).toEqual(['North gate', undefined]);
});

it('recognises a kiosk that has just joined with a code of this kiosk', () => {
  const joined = (id: number, by: number) => kiosk(id, { enrolment: { by, clerk: null, at: 0 } });
  const earlier = [kiosk(1), joined(2, 1)];
  const invited = (...added: KioskSummary[]) => findInvitedKiosk(view({ kiosk: kiosk(1), kiosks: [...earlier, ...added] }), earlier)?.id;
  expect([invited(), invited(joined(3, 2)), invited(joined(3, 1), joined(4, 2))]).toEqual([undefined, undefined, 3]);
});

it('follows a new kiosk until it sells', () => {
  const stages = [
    kiosk(1),
    kiosk(4, { membership: 'learner', commitIndex: 5 }),
    kiosk(4, { membership: 'learner', report: GOOD_REPORT }),
    kiosk(4, { commitIndex: null }),
  ];
  expect(stages.map((stage) => findJoinProgress(view({ kiosks: [stage] }), 4))).toEqual([
    { progress: 'contacting', percent: 0 },
    { progress: 'catching_up', percent: 50 },
    null,
    { progress: 'contacting', percent: 0 },
  ]);
});

it('says what the vote of a new kiosk waits for', () => {
  const describe = (voterCount: number, fields: Partial<KioskSummary>) => {
    const newcomer = kiosk(20, { membership: 'learner', isJoining: true, ...fields });
    const voters = Array.from({ length: voterCount }, (_, index) => kiosk(index + 1));
    return describeVoteWait(view({ kiosks: [...voters, newcomer] }), newcomer);
  };
  expect(describe(5, { awaitedVoters: [2, 3] })).toContain('kiosks 2, 3 are switched on or retired');
  expect(describe(9, {})).toContain('Nine kiosks vote already');
  expect([describe(8, {}), describe(9, { isJoining: false, awaitedVoters: [2] })]).toEqual([null, null]);
});

it('offers to write off an open reserve only at the kiosk that has lost track of it', () => {
  const warnings = [localized('own_reserve_lost', '3.1')];
  expect([view({}), view({ warnings })].map((each) => canWriteOff(each, { id: '3.1', state: 'open' }))).toEqual([false, true]);
  expect(canWriteOff(view({}), { id: '3.1', state: 'stolen' })).toBe(false);
});
