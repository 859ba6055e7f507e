import { describe, expect, it } from 'vitest';
import { DEPTH } from '../../../shared/testing/depth';
import { slowIt } from '../../../shared/testing/slow';
import { QUICK_LIFE_BOUNDS } from './bounds';
import { explore, type Model, replaceRules } from './explore';
import {
  canLink,
  hasLeader,
  isHeeded,
  isIn,
  type Kiosk,
  KNOWN,
  LEFT_BEHIND,
  LIFE,
  leads,
  RETIRED,
  reaches,
  STOLEN,
  type State,
  type Step,
  withKiosk,
} from './life';
import { createLifeModel, type LifeBounds } from './lifeModel';

it.each(QUICK_LIFE_BOUNDS.slice(0, DEPTH === 'quick' ? 1 : undefined).map(createLifeModel))(
  'keeps its invariants and goals in every state of $name',
  (model) => {
    const { states, ...result } = explore(model);
    console.log(`${model.name}: ${states} states`);
    expect(result).toMatchObject({ isComplete: true, counterExample: null });
  },
);

const listOrders = (kiosks: readonly Kiosk[]): Kiosk[][] =>
  kiosks.length === 0
    ? [[]]
    : kiosks.flatMap((first) => listOrders(kiosks.filter((kiosk) => kiosk !== first)).map((rest) => [first, ...rest]));

slowIt('has keys that lose nothing: without them, the search finds states with the same keys', () => {
  const limits = { 'changes of votes': 2, retirements: 1, thefts: 1, losses: 1, recoveries: 2, 'start overs': 1 };
  const { createGoalCheck: _, ...model } = createLifeModel({ voters: 'ab', spares: '', empty: 'c', limits, total: 2 });
  const listKeys = (toKey: (state: State) => string) => {
    const keys = new Set<string>();
    explore({
      ...model,
      toKey(state) {
        // Kiosks of one rank keep their order in a key, so one state may have several.
        keys.add(
          listOrders(state.kiosks)
            .map((kiosks) => model.toKey({ ...state, kiosks }))
            .sort()[0]!,
        );
        return toKey(state);
      },
    });
    return [...keys].sort().map((key) => JSON.stringify(key));
  };
  expect(listKeys(model.toKey)).toEqual(listKeys((state) => JSON.stringify(state)));
});

type Life = Model<State, Step>;
type Actions = typeof LIFE.actions;

const always = () => true;
const site = (voters: string, empty: string, limits: LifeBounds['limits'], spares = '') =>
  createLifeModel({ voters, spares, empty, limits });

/** Plants a mistake in what an action does. */
function replaceNext<Name extends keyof Actions>(model: Life, name: Name, next: Actions[Name]['next']): Life {
  return { ...model, specification: { ...LIFE, actions: { ...LIFE.actions, [name]: { ...LIFE.actions[name], next } } } };
}

/** Plants a mistake in rule 6: which peers on another log stop a kiosk's sales. */
const stopFor = (model: Life, isRival: (state: State, kiosk: Kiosk, peer: Kiosk) => boolean): Life =>
  replaceRules(model, 'sell', {
    'no other log': (state, { kiosk }) => !state.kiosks.some((peer) => peer.prefix.log !== kiosk.prefix.log && isRival(state, kiosk, peer)),
  });

/** Plants a mistake in the keyring that a machine hands in. */
const handInAs = (model: Life, change: (standing: number) => number): Life =>
  replaceNext(model, 'startOver', (state, step) =>
    LIFE.actions.startOver.next(state, { ...step, kiosk: { ...step.kiosk, keyring: step.kiosk.keyring.map(change) } }),
  );

const RETURNS = 'revoked keys never return';
const REVOKES_VOTER = 'only a theft revokes a voter';
const LINKS = 'a majority links';
const BOTH_SELL = 'two logs do not sell in sight of each other';
const STOPS = 'only a log with a majority stops another';
const ONE_SITE = 'the procedures lead to one site';

/** A mistake, with the invariant or goal that it breaks and the steps that this takes. */
type Mistake = readonly [name: string, model: Life, broken: string, actions: string];

const MISTAKES: readonly Mistake[] = [
  // Keys
  [
    'a revoked kiosk recovers',
    replaceRules(site('a', '', { retirements: 1, recoveries: 1 }, 'b'), 'recover', { 'not revoked': always }),
    RETURNS,
    'retire recover',
  ],
  [
    'a restore uses the old key',
    replaceRules(site('ab', '', { recoveries: 2 }), 'restore', { 'new key': always }),
    RETURNS,
    'recover restore',
  ],
  [
    'a machine starts over with its old key',
    replaceRules(site('ab', '', { recoveries: 1, 'start overs': 1 }), 'startOver', { 'new key': always }),
    RETURNS,
    'recover startOver',
  ],
  [
    'the keyring is lost with the data',
    replaceNext(site('ab', '', { thefts: 1, losses: 1 }), 'loseData', (state, { kiosk }) =>
      LIFE.actions.loseData.next(state, { action: 'loseData', kiosk: { ...kiosk, keyring: state.slot1.keys } }),
    ),
    RETURNS,
    'markStolen loseData',
  ],
  [
    'a recovery goes by the log, not by the keyring',
    replaceNext(site('ab', '', { thefts: 1, recoveries: 1 }), 'recover', (state, { kiosk }) =>
      LIFE.actions.recover.next(state, { action: 'recover', kiosk: { ...kiosk, keyring: kiosk.prefix.keys } }),
    ),
    RETURNS,
    'markStolen recover',
  ],
  [
    'a restore goes by the backup alone',
    replaceNext(site('ab', '', { thefts: 1, recoveries: 1 }), 'restore', (state, step) =>
      LIFE.actions.restore.next({ ...state, kiosks: state.kiosks.filter(({ machine }) => machine !== step.machine) }, step),
    ),
    RETURNS,
    'markStolen restore',
  ],
  [
    'a recovery leaves only the voters behind',
    replaceNext(site('a', '', { recoveries: 2 }, 'bc'), 'recover', (state, { kiosk }) => {
      const next = LIFE.actions.recover.next(state, { action: 'recover', kiosk });
      const recovered = next.kiosks.find(({ machine }) => machine === kiosk.machine)!;
      const keys = recovered.keyring.map((standing, key) =>
        kiosk.prefix.voters.some((voter) => voter.key === key) ? standing : kiosk.keyring[key]!,
      );
      const end = { ...recovered.prefix, keys };
      return withKiosk({ ...next, logs: next.logs.with(end.log, end) }, { ...recovered, keyring: keys, prefix: end });
    }),
    'linked kiosks have one history',
    'recover recover',
  ],

  // Votes
  [
    'a first vote does not wait for every voter',
    replaceRules(site('ab', 'c', { 'changes of votes': 1 }), 'giveVote', { 'known to all voters': always }),
    LINKS,
    'pair giveVote learn',
  ],
  [
    'a kiosk gets a vote without all keys',
    replaceRules(site('a', 'c', { 'changes of votes': 2 }, 'b'), 'giveVote', { 'knows all keys': always }),
    LINKS,
    'pair giveVote giveVote learn',
  ],
  [
    'a voter is retired with its vote',
    replaceRules(site('ab', '', { retirements: 1 }), 'retire', { 'vote taken first': always }),
    REVOKES_VOTER,
    'retire',
  ],
  [
    'a voter starts over with its vote',
    replaceRules(site('ab', '', { 'start overs': 1 }), 'startOver', { 'vote taken first': always }),
    REVOKES_VOTER,
    'startOver',
  ],
  [
    'a key is retired before its removal is in force',
    replaceRules(site('abcd', '', { 'changes of votes': 1, retirements: 1 }), 'retire', { barrier: always }),
    LINKS,
    'takeVote retire',
  ],
  [
    'a voter takes pages only from voters',
    replaceRules(site('ab', '', { 'changes of votes': 1 }, 'c'), 'learn', {
      linked: (_, { kiosk, peer }) => canLink(kiosk, peer) && (isIn(kiosk.prefix.voters, peer) || !isIn(kiosk.prefix.voters, kiosk)),
    }),
    LINKS,
    'giveVote learn',
  ],
  [
    'kiosks link only if they report the same log',
    replaceRules(site('a', 'b', { recoveries: 1 }), 'learn', {
      linked: (_, { kiosk, peer }) => canLink(kiosk, peer) && kiosk.prefix.log === peer.prefix.log,
    }),
    ONE_SITE,
    'restore',
  ],

  // Two logs
  [
    'a left-behind key stops nobody',
    stopFor(site('a', 'b', { recoveries: 1 }), (state, { keyring }, peer) => keyring[peer.key] === KNOWN && hasLeader(state, peer)),
    BOTH_SELL,
    'restore',
  ],
  [
    "a kiosk's own key does not stop it",
    stopFor(
      site('a', 'b', { losses: 1, recoveries: 1 }),
      (state, kiosk, peer) => peer.key !== kiosk.key && isHeeded(kiosk.keyring, peer.key) && hasLeader(state, peer),
    ),
    BOTH_SELL,
    'clone recover',
  ],
  [
    'an old machine without a majority stops the site',
    stopFor(site('ab', '', { recoveries: 1 }), (_, { keyring }, peer) => isHeeded(keyring, peer.key)),
    STOPS,
    'recover',
  ],
  [
    'a kiosk that is loading a recovered log reports a leader on the old one',
    stopFor(
      site('a', 'b', { recoveries: 1 }),
      (state, { keyring }, peer) =>
        isHeeded(keyring, peer.key) && state.kiosks.some((leader) => reaches(peer, leader) && leads(state, leader)),
    ),
    STOPS,
    'recover pair',
  ],

  // Start over
  [
    'a hand-in retires its signers',
    handInAs(site('abc', '', { recoveries: 1, 'start overs': 1 }), (standing) => Math.max(standing, RETIRED)),
    'only a manager silences a key',
    'recover startOver',
  ],
  [
    'a hand-in leaves its thefts out',
    handInAs(site('abc', '', { thefts: 1, recoveries: 1, 'start overs': 1 }), (standing) => (standing === STOLEN ? LEFT_BEHIND : standing)),
    'thefts are handed in',
    'recover markStolen startOver',
  ],
  [
    "a clone's key is always retired",
    replaceRules(site('a', 'b', { losses: 1 }), 'startOver', {
      'vote taken first': (_, { leader, kiosk }) => leader.prefix.voters.every(({ key }) => key !== kiosk.key),
    }),
    ONE_SITE,
    'clone',
  ],
  [
    'a kiosk offers to start over only if it links with nobody',
    replaceRules(site('a', '', { retirements: 2 }, 'bc'), 'offerStartOver', {
      'shut out': ({ kiosks }, { kiosk }) => !kiosks.some((peer) => canLink(kiosk, peer)),
    }),
    ONE_SITE,
    'retire retire',
  ],
];

const SLOW_MISTAKES: readonly Mistake[] = [
  [
    'a copy regains the vote without all keys',
    replaceRules(site('ab', 'cd', { losses: 1, 'changes of votes': 1 }), 'regainVote', { 'knows all keys': always }),
    LINKS,
    'pair clone learn giveVote learn regainVote',
  ],
];

describe('a planted mistake gives a shortest counter-example:', () => {
  it.each([...MISTAKES, ...(DEPTH === 'quick' ? [] : SLOW_MISTAKES)])('%s', (_, model, invariant, actions) => {
    const { counterExample } = explore(model);
    expect([counterExample?.invariant, counterExample?.steps.map((step) => step.split(' ')[0]).join(' ')]).toEqual([invariant, actions]);
  });
});
