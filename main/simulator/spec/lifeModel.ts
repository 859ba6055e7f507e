import type { Model } from './explore';
import { createState, isIn, type Kiosk, LIFE, leads, type Prefix, type State, type Step, standingOf, type Voter } from './life';
import { createGoalCheck, listCatchUps } from './lifeGoals';

const ACTIONS = {
  'changes of votes': ['giveVote', 'takeVote'],
  retirements: ['retire'],
  thefts: ['markStolen'],
  losses: ['loseData', 'clone'],
  recoveries: ['recover', 'restore'],
  'start overs': ['startOver'],
} as const;
type Kind = keyof typeof ACTIONS;

/** Each machine is one letter. Kiosks catch up, log thefts and regain votes without a bound. */
export interface LifeBounds {
  readonly voters: string;
  /** In the site file, without a vote. */
  readonly spares: string;
  /** To be paired, cloned or restored onto. */
  readonly empty: string;
  /** How often each kind of thing may happen in a run. What is left out does not happen. */
  readonly limits: { readonly [Name in Kind]?: number };
  /** How many of these things may happen in all. */
  readonly total?: number;
}

export function createLifeModel({ voters, spares, empty, limits, total }: LifeBounds): Model<State, Step> {
  const kinds = Object.keys(ACTIONS) as Kind[];

  function listSteps(state: State): Step[] {
    const { kiosks, unused } = state;
    const steps = [...listCatchUps(state)];
    const machine = [...empty].find((name) => kiosks.every((kiosk) => kiosk.machine !== name));
    const keys = [...new Set(kiosks.map(({ key }) => key))];
    for (const leader of kiosks.filter((kiosk) => leads(state, kiosk))) {
      if (machine !== undefined) steps.push({ action: 'pair', leader, machine });
      for (const { key } of leader.prefix.voters) steps.push({ action: 'takeVote', leader, key });
      for (const key of keys) for (const isLinked of [false, true]) steps.push({ action: 'retire', leader, key, isLinked });
      for (const kiosk of kiosks) {
        steps.push({ action: 'giveVote', leader, kiosk }, { action: 'regainVote', leader, kiosk });
        for (const key of [unused, kiosk.key]) steps.push({ action: 'startOver', leader, kiosk, key });
        for (const key of keys) steps.push({ action: 'logTheft', leader, kiosk, key });
      }
    }
    for (const kiosk of kiosks) {
      steps.push({ action: 'recover', kiosk }, { action: 'loseData', kiosk });
      if (machine !== undefined) steps.push({ action: 'clone', kiosk, machine });
      for (const key of keys) steps.push({ action: 'markStolen', kiosk, key });
    }
    // A backup is like the data of a kiosk that has been off since.
    for (const backup of new Set([state.slot1, ...kiosks.map(({ prefix }) => prefix)])) {
      if (machine !== undefined) steps.push({ action: 'restore', machine, key: unused, backup });
      for (const kiosk of kiosks)
        for (const key of [unused, kiosk.key]) steps.push({ action: 'restore', machine: kiosk.machine, key, backup });
    }
    return steps;
  }

  const words = [
    `voters ${voters}`,
    ...(spares === '' ? [] : [`spares ${spares}`]),
    ...(empty === '' ? [] : [`empty ${empty}`]),
    ...Object.entries(limits).map(([kind, times]) => `${kind} ${times}`),
    ...(total === undefined ? [] : [`${total} in all`]),
  ];
  return {
    name: `life: ${words.join(', ')}`,
    specification: LIFE,
    initial: createState([...voters, ...spares], voters.length),
    limits: [
      ...kinds.map((kind) => ({ actions: ACTIONS[kind], times: limits[kind] ?? 0 })),
      ...(total === undefined ? [] : [{ actions: Object.values(ACTIONS).flat(), times: total }]),
    ],
    listSteps,
    toKey,
    createGoalCheck: (specification) => createGoalCheck(specification, toKey),
    describe,
  };
}

/**
 * The key leaves out all names, and what can no longer matter: keys that no machine has, logs that no kiosk has, and prefixes at which no
 * kiosk stands.
 */
function toKey(state: State): string {
  const kiosks = state.kiosks
    .map((kiosk) => ({ kiosk, rank: rankOf(state, kiosk) }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ kiosk }) => kiosk);
  const key: number[] = [kiosks.length];
  const toBits = (isTrueOf: (kiosk: Kiosk) => boolean) => kiosks.reduce((bits, kiosk) => 2 * bits + Number(isTrueOf(kiosk)), 0);
  const toDigits = (keyring: readonly number[]) => kiosks.reduce((digits, kiosk) => 5 * digits + standingOf(keyring, kiosk.key), 0);
  const addVoters = (voters: readonly Voter[]) =>
    key.push(
      voters.length,
      toBits((kiosk) => isIn(voters, kiosk)),
      toBits((kiosk) => voters.some((voter) => voter.key === kiosk.key)),
    );
  const logs = [...new Set(kiosks.map(({ prefix }) => prefix.log))];
  key.push(toDigits(state.slot1.keys));
  for (const { key: own, keyring, prefix } of kiosks) {
    const end = state.logs[prefix.log]!;
    const place = [
      prefix === state.slot1,
      prefix === end,
      prefix.voters === end.voters,
      prefix.voters === end.before?.voters && prefix !== end,
    ];
    key.push(
      toBits((other) => other.key === own),
      toBits((other) => other.prefix.log === prefix.log && other.prefix.slot <= prefix.slot),
      place.reduce((bits, isSo) => 2 * bits + Number(isSo), 0),
      toDigits(keyring),
      toDigits(prefix.keys),
    );
  }
  for (const log of logs) {
    const end = state.logs[log]!;
    key.push(
      toDigits(end.keys),
      toBits((kiosk) => end.introduced.includes(kiosk.key)),
      toBits((kiosk) => end.replaced.includes(kiosk.incarnation)),
    );
    addVoters(end.voters);
    addVoters(kiosks.some(({ prefix }) => prefix !== end && prefix.voters === end.before?.voters) ? end.before!.voters : []);
  }
  return String.fromCharCode(...key);
}

/** Any number that does not depend on names will do. The fewer kiosks share one, the more states are found to be alike. */
function rankOf({ kiosks, logs, slot1 }: State, kiosk: Kiosk): number {
  const end = logs[kiosk.prefix.log]!;
  let rank = 0;
  for (const other of kiosks) {
    const { keys, voters } = logs[other.prefix.log]!;
    const isBehind = other.prefix.log === kiosk.prefix.log && other.prefix.slot < kiosk.prefix.slot;
    const views = 25 * standingOf(kiosk.keyring, other.key) + 5 * standingOf(other.keyring, kiosk.key) + standingOf(keys, kiosk.key);
    rank += (1 + 4 * views + 2 * Number(isBehind) + Number(isIn(voters, kiosk))) ** 3;
  }
  return 8 * rank + 4 * standingOf(slot1.keys, kiosk.key) + 2 * Number(kiosk.prefix === end) + Number(end.introduced.includes(kiosk.key));
}

/** For example "giveVote leader=a kiosk=d". The machines of the site file have the keys 0, 1, and so on. */
function describe({ action, ...details }: Step): string {
  const toText = (value: Kiosk | Prefix | string | number | boolean) =>
    typeof value !== 'object' ? value : 'machine' in value ? value.machine : `log ${value.log}, slot ${value.slot}`;
  return [action, ...Object.entries(details).map(([name, value]) => `${name}=${toText(value)}`)].join(' ');
}
