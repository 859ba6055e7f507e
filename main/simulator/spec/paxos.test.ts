import { describe, expect, it } from 'vitest';
import { DEPTH } from '../../../shared/testing/depth';
import { QUICK_PAXOS_BOUNDS } from './bounds';
import { explore, replaceRules } from './explore';
import { configurationOf, isMajority, isSafe, PAXOS, promiseOf, proposalsIn, type State, type Step, savedBy } from './paxos';
import { createPaxosModel } from './paxosModel';

it.each(QUICK_PAXOS_BOUNDS.slice(0, DEPTH === 'quick' ? -1 : undefined).map(createPaxosModel))(
  'keeps its invariants in every state of $name',
  (model) => {
    const { states, ...result } = explore(model);
    console.log(`${model.name}: ${states} states`);
    expect(result).toMatchObject({ isComplete: true, counterExample: null });
  },
);

const ONE_SLOT = createPaxosModel({ members: 'abc', changes: [], slots: 1, ballots: 2, alpha: 1 });
const THREE_BALLOTS = createPaxosModel({ members: 'abc', changes: [], slots: 1, ballots: 3, alpha: 1 });
const FOUR_BALLOTS = createPaxosModel({ members: 'abc', changes: [], slots: 1, ballots: 4, alpha: 1 });
const ONE_CHANGE = createPaxosModel({ members: 'a', changes: ['b'], slots: 2, ballots: 2, alpha: 1 });
const TWO_CHANGES = createPaxosModel({ members: 'a', changes: ['b', 'c'], slots: 4, ballots: 1, alpha: 2 });

const membersOf = (state: State, slot: number) => configurationOf(state, slot).members;
const always = () => true;

/** Each mistake, with the invariant that it breaks and the number of steps that this takes at least. */
const MISTAKES: readonly [string, typeof ONE_SLOT, string, number][] = [
  ['a node takes back a promise', replaceRules(ONE_SLOT, 'promise', { 'promise never falls': always }), 'agreement', 9],
  ['a node votes below its promise', replaceRules(ONE_SLOT, 'accept', { 'promise kept': always }), 'agreement', 8],
  ['a ballot is used twice', replaceRules(ONE_SLOT, 'propose', { 'one proposal per ballot': always }), 'agreement', 6],
  [
    'a leader ignores the values in its promises',
    replaceRules(ONE_SLOT, 'propose', {
      'safe value': (state, { slot, ballot }) => isMajority(membersOf(state, slot), (node) => promiseOf(state, node) >= ballot),
    }),
    'agreement',
    9,
  ],
  [
    'a leader takes any earlier value, not the highest',
    replaceRules(THREE_BALLOTS, 'propose', {
      'safe value': (state, step) =>
        isSafe(state, step, membersOf(state, step.slot)) ||
        (isMajority(membersOf(state, step.slot), (node) => promiseOf(state, node) >= step.ballot) &&
          proposalsIn(state, step.slot).some(({ value, acceptedBy }) => value.id === step.value.id && acceptedBy.length > 0)),
    }),
    'agreement',
    11,
  ],
  [
    'a leader is content with one promise',
    replaceRules(ONE_SLOT, 'propose', {
      'safe value': (state, step) => membersOf(state, step.slot).some((node) => isSafe(state, step, [node])),
    }),
    'agreement',
    7,
  ],
  [
    'votes of different ballots are added up',
    replaceRules(FOUR_BALLOTS, 'commit', {
      quorum: (state, { slot, value }) =>
        isMajority(membersOf(state, slot), (node) =>
          proposalsIn(state, slot).some((proposal) => proposal.value.id === value.id && proposal.acceptedBy.includes(node)),
        ),
    }),
    'agreement',
    12,
  ],
  ['a leader proposes beyond the window', replaceRules(ONE_CHANGE, 'propose', { window: always }), 'old members may go', 7],
  [
    'the window is one slot too wide',
    replaceRules(TWO_CHANGES, 'propose', { window: (state, { slot, known }) => slot <= known + state.alpha + 1 }),
    'old members may go',
    10,
  ],
  [
    'a leader relies on the promises of the old members',
    replaceRules(ONE_CHANGE, 'propose', { 'safe value': (state, step) => isSafe(state, step, membersOf(state, step.slot - 1)) }),
    'agreement',
    9,
  ],
  ['there is no barrier', replaceRules(ONE_CHANGE, 'propose', { barrier: always }), 'old members may go', 8],
  [
    'the old members acknowledge the barrier',
    replaceRules(ONE_CHANGE, 'propose', {
      barrier: (state, { slot }) =>
        isMajority(membersOf(state, slot - 1), (node) => savedBy(state, node) >= configurationOf(state, slot).from - 1),
    }),
    'old members may go',
    9,
  ],
];

describe('a planted mistake gives a shortest counter-example:', () => {
  it.each(MISTAKES)('%s', (_, model, invariant, length) => {
    const { counterExample } = explore(model);
    expect(counterExample?.invariant).toBe(invariant);
    expect(counterExample?.steps).toHaveLength(length);
  });

  it('which reads like this', () => {
    expect(explore(replaceRules(ONE_SLOT, 'accept', { 'promise kept': always })).counterExample?.steps).toEqual([
      'a promises ballot 2',
      'b promises ballot 2',
      'ballot 1 proposes x in slot 2, knowing slot 1',
      'c accepts ballot 1 in slot 2',
      'ballot 2 proposes y in slot 2, knowing slot 1',
      'a accepts ballot 1 in slot 2',
      'a accepts ballot 2 in slot 2',
      'b accepts ballot 2 in slot 2',
    ]);
  });

  it('unless it names no rule', () => {
    expect(() => replaceRules(ONE_SLOT, 'accept', { window: always })).toThrow('accept has no rule "window"');
  });
});

describe('the search reaches', () => {
  const reaches = (isReached: (state: State) => boolean) => {
    const specification = { ...PAXOS, invariants: { unreached: (state: State) => !isReached(state) } };
    return explore<State, Step>({ ...TWO_CHANGES, specification }).counterExample !== null;
  };
  const isAccepted = (state: State, slot: number) => proposalsIn(state, slot).some(({ acceptedBy }) => acceptedBy.includes('a'));

  it.each<[string, (state: State) => boolean]>([
    ['a slot that is chosen before the one below it', (state) => state.log.length === 1 && isAccepted(state, 3) && !isAccepted(state, 2)],
    [
      'a change that is ignored, because another is pending',
      ({ log, configurations }) => log[1]?.members !== undefined && log[2]?.members !== undefined && configurations.length === 2,
    ],
    ['a slot that new members have committed', (state) => membersOf(state, state.log.length).includes('b')],
  ])('%s', (_, isReached) => expect(reaches(isReached)).toBe(true));
});

it('has keys that lose nothing: without them, the search finds states with the same keys', () => {
  const model = createPaxosModel({ members: 'ab', changes: ['c'], slots: 2, ballots: 2, alpha: 1 });
  const keys = new Set<string>();
  const toKey = (state: State) => {
    keys.add(model.toKey(state));
    const proposals = state.proposals.map((list) => list?.map((proposal) => ({ ...proposal, acceptedBy: proposal.acceptedBy.toSorted() })));
    return JSON.stringify([state.log, proposals, Object.entries(state.promised).sort(), Object.entries(state.saved).sort()]);
  };
  expect(explore({ ...model, toKey }).states).toBeGreaterThan(keys.size);
  expect(explore(model).states).toBe(keys.size);
});
