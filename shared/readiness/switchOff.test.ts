import { expect, it } from 'vitest';
import { AWAY, createSite, type Differences } from './fixtures';
import { isMember, isOnline } from './members';
import type { SiteFacts } from './readyChecks';
import { assessSwitchOff, listDependentKiosks } from './switchOff';

/**
 * Every state that a kiosk can be in. `seat` means that the kiosk is a member, `vote` that it can vote now, and `history` that it has the
 * whole log.
 */
const STATES: readonly { name: string; kiosk: Differences; seat: boolean; vote: boolean; history: boolean }[] = [
  { name: 'well', kiosk: {}, seat: true, vote: true, history: true },
  { name: 'no history', kiosk: { report: { hasHistory: false } }, seat: true, vote: true, history: false },
  { name: 'unreported', kiosk: { report: { unreported: 2 } }, seat: true, vote: true, history: true },
  { name: 'away', kiosk: AWAY, seat: true, vote: false, history: false },
  { name: 'behind', kiosk: { lag: 900 }, seat: true, vote: false, history: false },
  { name: 'lost', kiosk: { membership: 'lost' }, seat: true, vote: false, history: true },
  { name: 'learner', kiosk: { membership: 'learner' }, seat: false, vote: false, history: false },
];

const YEAR_MS = 365 * 86_400_000;
const BEHIND = { report: { clockOffMs: -YEAR_MS } };
const AHEAD = { report: { clockOffMs: YEAR_MS } };
const CHANGE = { requestId: 'r', op: 'change', at: 0, target: null } as const;

function combinations<T>(choices: readonly T[], length: number): T[][] {
  return length === 0 ? [[]] : combinations(choices, length - 1).flatMap((rest) => choices.map((choice) => [...rest, choice]));
}

function judge(site: SiteFacts, id: number) {
  return assessSwitchOff(site, site.kiosks[id - 1]!);
}

it.each([1, 2, 3, 4, 5])('says yes exactly if the others outvote all absent members and lack nothing, for all states of %i kiosks', (n) => {
  const mistakes: string[] = [];
  for (const states of combinations(STATES, n)) {
    const site = createSite(states.map(({ kiosk }) => kiosk));
    for (const [index, own] of states.entries()) {
      const others = states.toSpliced(index, 1);
      const votes = others.filter(({ vote }) => vote).length;
      const absent = states.filter(({ seat }) => seat).length - votes;
      const sellsOn = !own.seat || own.name === 'lost' || votes > absent;
      const keepsHistory = !own.seat || own.name === 'no history' || others.some(({ history }) => history);
      const isSafe = own.name !== 'away' && sellsOn && keepsHistory && own.name !== 'unreported';
      const isAllowed = judge(site, index + 1).kind === 'yes';
      const isAllowedInChange = judge({ ...site, pending: [CHANGE] }, index + 1).kind === 'yes';
      if (isAllowed !== isSafe || isAllowedInChange === own.seat)
        mistakes.push(`kiosk ${index + 1} of ${states.map(({ name }) => name).join(', ')}`);
    }
  }
  expect(mistakes.slice(0, 5)).toEqual([]);
});

it.each([3, 4, 5])('says yes exactly if one of the others can still lead, for all ways to link %i kiosks', (n) => {
  const ids = Array.from({ length: n }, (_, index) => index + 1);
  const pairs = ids.flatMap((a) => ids.filter((b) => a < b).map((b) => [a, b]));
  for (const isUp of combinations([true, false], pairs.length)) {
    const links = pairs.filter((_, index) => isUp[index]);
    const site = createSite(
      ids.map((id) => ({ reachablePeers: links.filter((link) => link.includes(id)).map(([a, b]) => (a === id ? b! : a!)) })),
    );
    const ends = links.filter((link) => !link.includes(1)).flat();
    const hasLeader = ids.some((id) => 2 * (1 + ends.filter((end) => end === id).length) > n);
    expect(judge(site, 1).kind, links.join(' ')).toBe(hasLeader ? 'yes' : 'weakLinks');
  }
});

it.each<[string, readonly Differences[], object]>([
  ['a site of one', [{}], { kind: 'onlyKiosk' }],
  ['a slow disk at one of the others', [{}, { fault: 'disk' }, {}], { kind: 'majority', blockingKiosks: [2] }],
  ['a slow link between the others', [{}, { report: { slowLinks: [3] } }, {}], { kind: 'weakLinks' }],
  ['a site of two, with a third that is no member yet', [{}, {}, { membership: 'learner' }], { kind: 'twoKiosks' }],
  ['four members, one of them off', [{}, {}, {}, AWAY], { kind: 'majority', blockingKiosks: [4] }],
  [
    'three members and two that were retired',
    [{}, {}, {}, { ...AWAY, membership: 'none' }, { ...AWAY, membership: 'none' }],
    { kind: 'yes' },
  ],
  ['a kiosk that hangs with its link open', [{}, { commitIndex: null }, {}], { kind: 'majority', blockingKiosks: [2] }],
  ['a hanging disk', [{}, {}, { report: { disk: 'silent' } }], { kind: 'majority', blockingKiosks: [3] }],
  ['a full disk', [{}, {}, { report: { disk: 0 } }], { kind: 'majority', blockingKiosks: [3] }],
  ['a disk that is not measured yet', [{}, {}, { report: { disk: null } }], { kind: 'yes' }],
  ['one of two remaining clocks being wrong', [{}, {}, BEHIND], { kind: 'yes' }],
  ['the only correct clock', [{}, AHEAD, BEHIND], { kind: 'wrongClock', blockingKiosks: [2, 3] }],
  ['a wrong clock that stays outvoted', [{}, {}, {}, BEHIND], { kind: 'yes' }],
  ['the kiosk with the wrong clock', [BEHIND, {}, {}], { kind: 'yes' }],
  ['a kiosk that does not sell', [{}, {}, { report: { isSelling: false } }], { kind: 'majority', blockingKiosks: [3] }],
  ['a kiosk that has not reported yet', [{}, {}, { report: null }], { kind: 'majority', blockingKiosks: [3] }],
  ['a busy site', [{}, { lag: 12 }, { lag: 30 }], { kind: 'yes' }],
  ['a link in one direction', [{}, { reachablePeers: [1] }, {}], { kind: 'weakLinks' }],
  ['a change that is not in force', [{}, {}, { membership: 'joining' }], { kind: 'changing' }],
  ['a newcomer that is about to add itself', [{}, {}, {}, { membership: 'learner', isJoining: true }], { kind: 'changing' }],
  ['a newcomer that waits for a free vote', [...Array(9).fill({}), { membership: 'learner', isJoining: true }], { kind: 'yes' }],
  ['a newcomer that waits for a voter', [{ membership: 'learner', isJoining: true, awaitedVoters: [4] }, {}, {}, AWAY], { kind: 'yes' }],
  ['offline work without a vote', [{ membership: 'learner', report: { unreported: 1 } }, {}], { kind: 'unreported' }],
  ['a newcomer that never came', [{}, {}, {}, { ...AWAY, membership: 'none', isJoining: true }], { kind: 'yes' }],
  ['a stolen member', [{}, {}, {}, {}, { ...AWAY, stolen: 'logged' }], { kind: 'changing' }],
  ['the only history', [{}, { report: { hasHistory: false } }, { report: { hasHistory: false } }], { kind: 'onlyHistory' }],
  ['offline sales', [{ report: { unreported: 1 } }, {}, {}], { kind: 'unreported' }],
  ['a kiosk that is unreachable', [AWAY, {}, {}], { kind: 'unreachable' }],
])('gives the reason for %s', (_name, kiosks, expected) => {
  expect(judge(createSite(kiosks), 1)).toEqual(expected);
});

it.each<[string, Differences[], number[], number[]]>([
  ['none while the others are a majority', [{}, {}, {}], [1, 2, 3], []],
  ['the others with a shift, also one that is away', [{}, AWAY, {}], [1, 2, 3], [2, 3]],
  ['none without a shift', [{}, AWAY, {}], [1], []],
  ['the other of two voters', [{}, {}], [2], [2]],
  ['a kiosk without a vote', [{}, { membership: 'learner' }], [2], [2]],
  ['none if it has no vote itself', [{ membership: 'learner' }, {}], [2], []],
  ['none that is retired', [{}, { ...AWAY, membership: 'none', key: 'retired' }], [2], []],
  ['none once the majority is gone', [{}, AWAY, AWAY], [2], []],
  ['one that reaches only this kiosk', [{}, { reachablePeers: [1] }, { reachablePeers: [1] }], [3], [3]],
])('the shifts that need kiosk 1: %s', (_, differences, shifts, dependent) => {
  const site = createSite(differences);
  const members = site.kiosks.filter(isMember);
  const view = { ...site, memberCount: members.length, reachableMemberCount: members.filter(isOnline).length };
  const openShifts = shifts.map((kiosk) => ({ kiosk }));
  expect(listDependentKiosks(view, openShifts)).toEqual(dependent);
});
