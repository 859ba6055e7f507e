/**
 * A kiosk's life: keys, votes, recoveries and *Start over*.
 *
 * `paxos.ts` is taken for granted here: a leader that has a majority adds one entry after the other to its log. But every recovery starts
 * another log, and a kiosk may have any old prefix of its own. Nobody has to take a step, so a kiosk that is off needs no state: it is one
 * that takes none. Nobody lies. `lifeGoals.ts` says what must stay possible, whichever machines are running.
 */
import type { Action, Specification } from './specification';

export type Key = number;
/** A kiosk with one particular data folder. */
export type Incarnation = number;

/** What a kiosk or a log holds of a key. It only ever moves up this list. The last three are *revoked*. */
export const [UNKNOWN, KNOWN, LEFT_BEHIND, RETIRED, STOLEN] = [0, 1, 2, 3, 4] as const;
/** The standing of each key. One that is missing is unknown. */
export type Keyring = readonly number[];

export interface Voter {
  readonly key: Key;
  readonly incarnation: Incarnation;
}

/** A log up to one of its entries, and what it says there. */
export interface Prefix {
  /** Which log has this entry. The entries before a recovery are those of the old log. */
  readonly log: number;
  readonly slot: number;
  readonly before: Prefix | null;
  readonly keys: Keyring;
  /** Prefixes share this very list until an entry changes the voters. */
  readonly voters: readonly Voter[];
  /** The keys that have had a vote, and those of slot 1, which everybody knows from the start. */
  readonly introduced: readonly Key[];
  /** Those whose vote went to another incarnation with the same key. */
  readonly replaced: readonly Incarnation[];
}

export interface Kiosk extends Voter {
  readonly machine: string;
  readonly keyring: Keyring;
  /** What it has on disk and knows to be committed. A kiosk without data has only slot 1. */
  readonly prefix: Prefix;
}

export interface State {
  readonly kiosks: readonly Kiosk[];
  /** All that is committed in each log. Perhaps no kiosk knows that much. */
  readonly logs: readonly Prefix[];
  readonly slot1: Prefix;
  /** The next number for a key or an incarnation. */
  readonly unused: number;
  /** The keys that a manager has retired, started over or marked as stolen, anywhere. No rule reads this. */
  readonly dismissed: readonly Key[];
}

/** Returns a site whose site file has these machines' keys. The first `voterCount` of them vote. */
export function createState(machines: readonly string[], voterCount: number): State {
  const all = machines.map((_, key) => ({ key, incarnation: key }));
  const keys = all.map(() => KNOWN);
  const slot1 = {
    log: 0,
    slot: 1,
    before: null,
    keys,
    voters: all.slice(0, voterCount),
    introduced: all.map(({ key }) => key),
    replaced: [],
  };
  const kiosks = all.map((voter) => ({ ...voter, machine: machines[voter.key]!, keyring: keys, prefix: slot1 }));
  return { kiosks, logs: [slot1], slot1, unused: all.length, dismissed: [] };
}

type At = { readonly kiosk: Kiosk };
type ByLeader = { readonly leader: Kiosk };
type OfKey = { readonly key: Key };
type OnMachine = { readonly machine: string };
interface Details {
  learn: At & { readonly peer: Kiosk };
  elect: At;
  pair: ByLeader & OnMachine;
  giveVote: ByLeader & At;
  takeVote: ByLeader & OfKey;
  retire: ByLeader & OfKey & { readonly isLinked: boolean };
  markStolen: At & OfKey;
  logTheft: ByLeader & At & OfKey;
  loseData: At;
  clone: At & OnMachine;
  regainVote: ByLeader & At;
  recover: At;
  restore: OnMachine & OfKey & { readonly backup: Prefix };
  startOver: ByLeader & At & OfKey;
  sell: At;
  offerStartOver: At;
}
export type Step = { [Name in keyof Details]: { readonly action: Name } & Details[Name] }[keyof Details];
type LifeAction<Name extends keyof Details> = Action<State, Details[Name]>;

// Definitions

export const standingOf = (keyring: Keyring, key: Key): number => keyring[key] ?? UNKNOWN;
export const endOf = ({ logs }: State, { prefix }: Kiosk): Prefix => logs[prefix.log]!;
export const isIn = (voters: readonly Voter[], { incarnation }: Voter): boolean => voters.some((one) => one.incarnation === incarnation);
export const hasVote = ({ voters }: Prefix, key: Key): boolean => voters.some((voter) => voter.key === key);
export const isPrefixOf = (prefix: Prefix, of: Prefix | null): boolean => of !== null && (of === prefix || isPrefixOf(prefix, of.before));
export const isRevoked = ({ keyring, key }: Kiosk): boolean => standingOf(keyring, key) > KNOWN;

/** Only keys decide. The logs' ids must not: a kiosk that loads a recovered log has a prefix of the old log at first. */
export const canLink = (a: Kiosk, b: Kiosk): boolean => a.key !== b.key && accepts(a, b) && accepts(b, a);
const accepts = (kiosk: Kiosk, peer: Kiosk): boolean => standingOf(kiosk.keyring, peer.key) === KNOWN && !isRevoked(kiosk);
export const reaches = (a: Kiosk, b: Kiosk): boolean => (a === b ? !isRevoked(a) : canLink(a, b));

export function isMajority({ kiosks }: State, voters: readonly Voter[], isTrueOf: (kiosk: Kiosk) => boolean): boolean {
  let count = 0;
  for (const kiosk of kiosks) if (isIn(voters, kiosk) && isTrueOf(kiosk)) count += 1;
  return 2 * count > voters.length;
}
const reachesMajority = (state: State, kiosk: Kiosk, voters = kiosk.prefix.voters): boolean =>
  isMajority(state, voters, (voter) => reaches(kiosk, voter));

/** Whether it could lead. Which of several does is left open. */
export const leads = (state: State, kiosk: Kiosk): boolean =>
  kiosk.prefix === endOf(state, kiosk) && isIn(kiosk.prefix.voters, kiosk) && reachesMajority(state, kiosk);

/**
 * What a kiosk tells whoever asks, beside its log's id. The leader must be of that log. Otherwise a kiosk that is loading a recovered log
 * would report a leader on the old one, and stop its own site.
 */
export const hasLeader = (state: State, kiosk: Kiosk): boolean =>
  state.kiosks.some((leader) => leader.prefix.log === kiosk.prefix.log && reaches(kiosk, leader) && leads(state, leader));

/** The barrier of `paxos.ts`: every majority of the voters has somebody who knows who they are. */
export const isInForce = (state: State, { voters }: Prefix): boolean =>
  !isMajority(state, voters, ({ prefix }) => prefix.voters !== voters);

/** The rules for every entry. A stop by `sell`'s rules is not among them: the log goes on, or nobody could start over. */
const COMMIT = {
  leader: (state: State, { leader }: ByLeader) => leads(state, leader),
  barrier: (state: State, { leader }: ByLeader) => isInForce(state, leader.prefix),
};
const isNewKey = ({ unused }: State, { key }: OfKey) => key === unused;

// Catching up

const learn: LifeAction<'learn'> = {
  rules: {
    /** The peer need not be a voter. A voter that was off takes later voters for kiosks without a vote. */
    linked: (_, { kiosk, peer }) => canLink(kiosk, peer),
    ahead: (_, { kiosk, peer }) => isPrefixOf(kiosk.prefix, peer.prefix.before),
  },
  next: (state, { kiosk, peer }) => withKiosk(state, apply(kiosk, peer.prefix)),
};

/** Phase 1 finds what is chosen, even if nobody who runs knows that it is. */
const elect: LifeAction<'elect'> = {
  rules: {
    behind: (state, { kiosk }) => kiosk.prefix !== endOf(state, kiosk),
    'knows who chose': (state, { kiosk }) => kiosk.prefix.voters === endOf(state, kiosk).before?.voters,
    majority: (state, { kiosk }) => isIn(kiosk.prefix.voters, kiosk) && reachesMajority(state, kiosk),
  },
  next: (state, { kiosk }) => withKiosk(state, apply(kiosk, endOf(state, kiosk))),
};

// Keys and votes

/** *Add kiosk*. */
const pair: LifeAction<'pair'> = {
  rules: COMMIT,
  next: (state, { leader, machine }) => enrol(state, leader, leader.prefix.keys, machine, state.unused),
};

const CANDIDATE = {
  linked: (_: State, { leader, kiosk }: ByLeader & At) => canLink(leader, kiosk),
  'not replaced': (_: State, { leader, kiosk }: ByLeader & At) => !leader.prefix.replaced.includes(kiosk.incarnation),

  /** It has all the log's keys in its keyring, on disk. Those that no machine has any more make no difference here. */
  'knows all keys': ({ kiosks }: State, { leader, kiosk }: ByLeader & At) =>
    kiosks.every(({ key }) => standingOf(leader.prefix.keys, key) !== KNOWN || standingOf(kiosk.keyring, key) !== UNKNOWN),
};

const giveVote: LifeAction<'giveVote'> = {
  rules: {
    ...COMMIT,
    ...CANDIDATE,
    'no vote yet': (_, { leader, kiosk }) => !hasVote(leader.prefix, kiosk.key),

    /** Only for a first vote. Whoever has become a voter since then knew all keys. */
    'known to all voters': ({ kiosks }, { leader: { prefix }, kiosk: { key } }) =>
      prefix.introduced.includes(key) ||
      prefix.voters.every((voter) => kiosks.some((one) => one.incarnation === voter.incarnation && standingOf(one.keyring, key) === KNOWN)),
  },
  next: (state, { leader, kiosk: { key, incarnation } }) =>
    commit(state, leader, { voters: [...leader.prefix.voters, { key, incarnation }], introduced: [...leader.prefix.introduced, key] }),
};

const takeVote: LifeAction<'takeVote'> = {
  rules: {
    ...COMMIT,
    voter: (_, { leader, key }) => hasVote(leader.prefix, key),
    'majority stays': (state, { leader, key }) => reachesMajority(state, leader, votersWithout(leader.prefix, key)),
  },
  next: (state, { leader, key }) => commit(state, leader, { voters: votersWithout(leader.prefix, key) }),
};

/** A kiosk reads of its retirement only if it is linked at that moment. */
const retire: LifeAction<'retire'> = {
  rules: {
    ...COMMIT,
    'not yet': (_, { leader, key }) => isHeeded(leader.prefix.keys, key),

    /** With the barrier, this says that its removal is in force. Until then the others may need its vote, and so its link. */
    'vote taken first': (_, { leader, key }) => !hasVote(leader.prefix, key),
  },
  next(state, { leader, key, isLinked }) {
    const next = dismiss(commit(state, leader, { keys: raise(leader.prefix.keys, key, RETIRED) }), key);
    const leaving = state.kiosks.find((kiosk) => isLinked && kiosk.key === key && canLink(kiosk, leader));
    return leaving === undefined ? next : withKiosk(next, apply(leaving, endOf(next, leader)));
  },
};

/** *Stolen* needs no majority, and may cost the site its own. The manager may be wrong, so the machine goes on. */
const markStolen: LifeAction<'markStolen'> = {
  rules: { 'a peer': (_, { kiosk, key }) => key !== kiosk.key && standingOf(kiosk.keyring, key) !== UNKNOWN },
  next: (state, { kiosk, key }) => dismiss(withKiosk(state, { ...kiosk, keyring: raise(kiosk.keyring, key, STOLEN) }), key),
};

const logTheft: LifeAction<'logTheft'> = {
  rules: {
    news: (_, { leader, kiosk, key }) => standingOf(kiosk.keyring, key) === STOLEN && standingOf(leader.prefix.keys, key) !== STOLEN,
    linked: (_, { leader, kiosk }) => reaches(leader, kiosk),
    ...COMMIT,
  },
  next: (state, { leader, key }) => commit(state, leader, { keys: raise(leader.prefix.keys, key, STOLEN) }),
};

// Lost data

/** The keyring is not among the data. */
const loseData: LifeAction<'loseData'> = {
  rules: {},
  next: (state, { kiosk }) => withEmptyKiosk(state, kiosk),
};

/** The copy notices that it is one, and sets its data aside. */
const clone: LifeAction<'clone'> = {
  rules: {},
  next: (state, { kiosk, machine }) => withEmptyKiosk(state, { ...kiosk, machine }),
};

/** It waits while the incarnation that has the vote is linked. That is no rule here, because any kiosk may be off. */
const regainVote: LifeAction<'regainVote'> = {
  rules: {
    'key has a vote': (_, { leader, kiosk }) => hasVote(leader.prefix, kiosk.key) && !isIn(leader.prefix.voters, kiosk),
    ...COMMIT,
    ...CANDIDATE,
  },
  next(state, { leader, kiosk: { key, incarnation } }) {
    const replaced = [...leader.prefix.replaced, leader.prefix.voters.find((voter) => voter.key === key)!.incarnation];
    return commit(state, leader, { voters: [...votersWithout(leader.prefix, key), { key, incarnation }], replaced });
  },
};

// New logs

/** It goes by the keyring, which may have keys and revocations that the kiosk's prefix lacks. */
const recover: LifeAction<'recover'> = {
  rules: { 'not revoked': (_, { kiosk }) => !isRevoked(kiosk) },
  next: (state, { kiosk }) => startLog(state, kiosk),
};

/** A machine that has a keyring keeps it. Otherwise a backup from before a theft would undo that theft. */
const restore: LifeAction<'restore'> = {
  rules: { 'new key': isNewKey },
  next(state, { machine, key, backup }) {
    const keyring = state.kiosks.find((kiosk) => kiosk.machine === machine)?.keyring ?? [];
    const kiosk = { machine, key, incarnation: state.unused, keyring, prefix: backup };
    return startLog({ ...state, unused: state.unused + 1 }, apply(kiosk, backup));
  },
};

/**
 * The leader stands for the kiosk that shows the code. Its own key is not retired when a clone of it starts over: a site with one voter
 * could never take that clone back.
 */
const startOver: LifeAction<'startOver'> = {
  rules: {
    ...COMMIT,
    'another machine': (_, { leader, kiosk }) => leader !== kiosk,
    'new key': isNewKey,
    'vote taken first': (_, { leader, kiosk }) => kiosk.key === leader.key || !hasVote(leader.prefix, kiosk.key),
  },
  next(state, { leader, kiosk, key }) {
    const keys = handIn(leader.prefix.keys, kiosk);
    if (kiosk.key === leader.key) return enrol(state, leader, keys, kiosk.machine, key);
    return enrol(dismiss(state, kiosk.key), leader, raise(keys, kiosk.key, RETIRED), kiosk.machine, key);
  },
};

/**
 * Keys that the site lacks are left behind, not retired, because their log may still be selling. Revocations keep their reason. A key that
 * the site has as known stays so, even if the hand-in has it as stolen: only the manager can say who is right, and has to be told.
 */
function handIn(keys: Keyring, kiosk: Kiosk): Keyring {
  if (standingOf(keys, kiosk.key) === STOLEN) return keys;
  return merge(keys, leaveBehind(kiosk.keyring)).map((standing, key) => (keys[key] === KNOWN ? KNOWN : standing));
}

// What a kiosk does, without changing anything here

const sell: LifeAction<'sell'> = {
  rules: {
    'caught up': (state, { kiosk }) => kiosk.prefix === endOf(state, kiosk),
    'not replaced': (_, { kiosk }) => !kiosk.prefix.replaced.includes(kiosk.incarnation),
    leader: (state, { kiosk }) => hasLeader(state, kiosk),

    /** The kiosk's own key counts as well, because a clone may have recovered. */
    'no other log': (state, { kiosk }) =>
      !state.kiosks.some((peer) => peer.prefix.log !== kiosk.prefix.log && isHeeded(kiosk.keyring, peer.key) && hasLeader(state, peer)),
  },
  next: (state) => state,
};

export const isHeeded = (keyring: Keyring, key: Key): boolean => keyring[key] === KNOWN || keyring[key] === LEFT_BEHIND;

const offerStartOver: LifeAction<'offerStartOver'> = {
  rules: {
    /**
     * It has no leader, but somebody reports one, whatever their key. That covers a kiosk that was revoked while it was off, and one that
     * knows none of the voters. It is not enough to ask whether it links with anybody: two such kiosks link with each other.
     */
    'shut out': (state, { kiosk }) =>
      kiosk.prefix.replaced.includes(kiosk.incarnation) ||
      (!hasLeader(state, kiosk) && state.kiosks.some((peer) => hasLeader(state, peer))),
  },
  next: (state) => state,
};

// What the rules achieve

export const LIFE: Specification<State, Step> = {
  actions: {
    ...{ learn, elect, pair, giveVote, takeVote, retire, markStolen, logTheft, loseData, clone, regainVote },
    ...{ recover, restore, startOver, sell, offerStartOver },
  },
  invariants: {
    /** No entry takes anything back, not even a recovery. Neither does a keyring, until its machine joins a log with a new key. */
    'revoked keys never return': (state, before) =>
      state.logs.every((end) => covers(end.keys, end.before?.keys ?? [])) &&
      before.kiosks.every((old) => {
        const kiosk = state.kiosks.find(({ machine }) => machine === old.machine)!;
        return covers(kiosk.keyring, old.keyring) || (kiosk.key !== old.key && state.logs.length === before.logs.length);
      }),

    /** *Start over* empties a keyring, but forgets a theft only if the site has that key as known, or the machine itself is stolen. */
    'thefts are handed in': (state, before) =>
      before.kiosks.every((old) => {
        const { keyring } = state.kiosks.find(({ machine }) => machine === old.machine)!;
        return (
          keyring[old.key] === STOLEN || old.keyring.every((was, key) => was < STOLEN || keyring[key] === STOLEN || keyring[key] === KNOWN)
        );
      }),

    /** A voter without a link could cost the site its majority. */
    'only a theft revokes a voter': ({ logs }) =>
      logs.every(({ keys, voters }) => voters.every(({ key }) => keys[key] === KNOWN || keys[key] === STOLEN)),

    /** So a link needs no check of the logs. */
    'linked kiosks have one history': ({ kiosks }) =>
      kiosks.every((a) => kiosks.every((b) => !canLink(a, b) || isPrefixOf(a.prefix, b.prefix) || isPrefixOf(b.prefix, a.prefix))),

    /** A key that is retired or stolen can't stop the sales, however many tickets its log sells. */
    'only a manager silences a key': ({ logs, dismissed }) =>
      logs.every(({ keys }) => keys.every((standing, key) => standing < RETIRED || dismissed.includes(key))),
  },
};

function combine(a: Keyring, length: number, standingFor: (key: Key) => number): Keyring {
  const keyring: number[] = [];
  for (let key = 0; key < Math.max(a.length, length); key += 1) keyring.push(standingFor(key));
  return keyring;
}

const covers = (keyring: Keyring, old: Keyring): boolean => keyring === old || old.every((was, key) => standingOf(keyring, key) >= was);
export const merge = (a: Keyring, b: Keyring): Keyring => combine(a, b.length, (key) => Math.max(standingOf(a, key), standingOf(b, key)));
const set = (keyring: Keyring, key: Key, to: number): Keyring =>
  combine(keyring, key + 1, (one) => (one === key ? to : standingOf(keyring, one)));
const raise = (keyring: Keyring, key: Key, to: number): Keyring => set(keyring, key, Math.max(to, standingOf(keyring, key)));
const leaveBehind = (keyring: Keyring): Keyring => keyring.map((standing) => (standing === KNOWN ? LEFT_BEHIND : standing));
const votersWithout = ({ voters }: Prefix, key: Key): readonly Voter[] => voters.filter((voter) => voter.key !== key);
const dismiss = (state: State, key: Key): State => ({ ...state, dismissed: [...state.dismissed, key] });
const apply = (kiosk: Kiosk, prefix: Prefix): Kiosk => ({ ...kiosk, prefix, keyring: merge(kiosk.keyring, prefix.keys) });

export function withKiosk(state: State, kiosk: Kiosk): State {
  const index = state.kiosks.findIndex(({ machine }) => machine === kiosk.machine);
  return { ...state, kiosks: index < 0 ? [...state.kiosks, kiosk] : state.kiosks.with(index, kiosk) };
}

function withEmptyKiosk(state: State, kiosk: Pick<Kiosk, 'machine' | 'key' | 'keyring'>): State {
  return withKiosk({ ...state, unused: state.unused + 1 }, { ...kiosk, incarnation: state.unused, prefix: state.slot1 });
}

/** At first only the leader knows that the entry is committed. */
function commit(state: State, leader: Kiosk, changes: Partial<Prefix>): State {
  const end = { ...leader.prefix, slot: leader.prefix.slot + 1, before: leader.prefix, ...changes };
  return withKiosk({ ...state, logs: state.logs.with(end.log, end) }, apply(leader, end));
}

/** The welcome gives the machine the leader's keyring. */
function enrol(state: State, leader: Kiosk, keys: Keyring, machine: string, key: Key): State {
  const next = commit(state, leader, { keys: set(keys, key, KNOWN) });
  return withEmptyKiosk(next, { machine, key, keyring: merge(leader.keyring, endOf(next, leader).keys) });
}

function startLog(state: State, kiosk: Kiosk): State {
  const { key, incarnation, prefix: before } = kiosk;
  const keys = set(leaveBehind(kiosk.keyring), key, KNOWN);
  const end = {
    log: state.logs.length,
    slot: before.slot + 1,
    before,
    keys,
    voters: [{ key, incarnation }],
    introduced: [key],
    replaced: [],
  };
  return withKiosk({ ...state, logs: [...state.logs, end] }, { ...kiosk, keyring: keys, prefix: end });
}
