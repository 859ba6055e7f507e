/**
 * What must be possible in every state of `life.ts`, whichever of its machines are running. Those that run all see each other, and the
 * others may be gone for good. The goals try the steps of the specification that they are given, so a planted mistake affects them too.
 */
import {
  isHeeded,
  isIn,
  isInForce,
  isMajority,
  isPrefixOf,
  type Key,
  type Kiosk,
  leads,
  type Prefix,
  reaches,
  STOLEN,
  type State,
  type Step,
} from './life';
import { findBrokenRule, getAction, type Specification } from './specification';

type Life = Specification<State, Step>;

/**
 * Returns a check that names the first goal that a state misses, or gives null.
 * @param toKey is the same for states that are alike, so that each is tried only once
 */
export function createGoalCheck(life: Life, toKey: (state: State) => string): (state: State) => string | null {
  const tried = new Set<string>();
  const isNew = (key: string) => tried.size < tried.add(key).size;
  return (state) => {
    for (let bits = 1; bits < 2 ** state.kiosks.length; bits += 1) {
      const running = { ...state, kiosks: state.kiosks.filter((_, index) => (bits >> index) & 1) };
      if (state.logs.some((end) => isMajorityRunning(state, running, end) && !canAllLead(life, running, end))) return 'a majority links';
      if (!isNew(toKey(running))) continue;
      if (doTwoLogsSell(life, running)) return 'two logs do not sell in sight of each other';
      if (isOnlyLogStopped(life, running)) return 'only a log with a majority stops another';
      const settled = repeat(life, running, listAutomaticSteps);
      if (settled === null) return 'the kiosks come to rest';
      if (isNew(`settled ${toKey(settled)}`) && !canKeepAnyLog(life, settled)) return 'the procedures lead to one site';
    }
    return null;
  };
}

/**
 * Whether the running kiosks are of this log, and a majority of its voters. Until a change of the voters is in force, that takes a majority
 * of the earlier voters too. None of them may have recovered, and nobody may have one of them as stolen.
 */
function isMajorityRunning(state: State, running: State, end: Prefix): boolean {
  const isStolen = (key: Key) => end.keys[key] === STOLEN || state.kiosks.some(({ keyring }) => keyring[key] === STOLEN);
  const areRunning = ({ voters }: Prefix) => isMajority(running, voters, () => true);
  return (
    areRunning(end) &&
    running.kiosks.every(({ key, prefix }) => isPrefixOf(prefix, end) && !isStolen(key)) &&
    (isInForce(state, end) || areRunning(end.before!))
  );
}

/** Whether the running voters catch up by themselves, and all link with each other. */
function canAllLead(life: Life, running: State, end: Prefix): boolean {
  const state = repeat(life, running, listCatchUps)!;
  const voters = state.kiosks.filter((kiosk) => isIn(end.voters, kiosk));
  return voters.every((a) => a.prefix === end && voters.every((b) => reaches(a, b)));
}

/** It is enough that one of the two has the other's key: old kiosks don't know the keys of a restored site. */
function doTwoLogsSell(life: Life, state: State): boolean {
  const sellers = state.kiosks.filter((kiosk) => sells(life, state, kiosk));
  return sellers.some((a) => sellers.some((b) => a.prefix.log !== b.prefix.log && isHeeded(a.keyring, b.key)));
}

function isOnlyLogStopped(life: Life, state: State): boolean {
  const leaders = state.kiosks.filter((kiosk) => leads(state, kiosk));
  return new Set(leaders.map(({ prefix }) => prefix.log)).size === 1 && leaders.some((leader) => !sells(life, state, leader));
}

/** The manager may choose any log, and any of its kiosks to recover at. */
function canKeepAnyLog(life: Life, state: State): boolean {
  const choices = new Set(state.kiosks.map((kiosk) => findLeader(state, kiosk.prefix.log) ?? kiosk));
  return [...choices].every((kiosk) => keep(life, state, kiosk));
}

/**
 * The manager. They recover only if the log has no leader, and restore only if that is refused. They then take the votes of those who are
 * missing, start over the other logs' machines, clones, and those that offer it, and give votes. In the end all must sell, and vote.
 */
function keep(life: Life, state: State, kiosk: Kiosk): boolean {
  const { machine, prefix: backup } = kiosk;
  const restore = { action: 'restore', machine, key: state.unused, backup } as const;
  const start = leads(state, kiosk) ? state : takeFirst(life, state, [{ action: 'recover', kiosk }, restore]);
  if (start === null) return false;
  const { log } = start.kiosks.find((one) => one.machine === machine)!.prefix;

  function* listRemedies(now: State): Iterable<Step> {
    yield* listAutomaticSteps(now);
    const leader = findLeader(now, log);
    if (leader === undefined) return;
    const isMissing = (key: number) =>
      !now.kiosks.some((one) => one.key === key && isIn(leader.prefix.voters, one) && one.prefix === leader.prefix);
    for (const { key } of leader.prefix.voters) if (isMissing(key)) yield { action: 'takeVote', leader, key };
    for (const other of now.kiosks) {
      if (other === leader) continue;
      const isClone = now.kiosks.some((one) => one !== other && one.key === other.key);
      if (isClone || other.prefix.log !== log || allows(life, now, { action: 'offerStartOver', kiosk: other })) {
        yield { action: 'startOver', leader, kiosk: other, key: now.unused };
        if (other.key !== leader.key) yield { action: 'takeVote', leader, key: other.key };
      }
    }
    for (const other of now.kiosks) yield { action: 'giveVote', leader, kiosk: other };
  }

  const end = repeat(life, start, listRemedies);
  if (end === null) return false;
  return end.kiosks.every((one) => one.prefix.log === log && sells(life, end, one) && isIn(one.prefix.voters, one));
}

export function* listCatchUps({ kiosks, logs }: State): Iterable<Step> {
  for (const kiosk of kiosks) {
    for (const peer of kiosks) if (peer.prefix.slot > kiosk.prefix.slot) yield { action: 'learn', kiosk, peer };
    if (kiosk.prefix !== logs[kiosk.prefix.log]) yield { action: 'elect', kiosk };
  }
}

/** What kiosks do without a manager. */
function* listAutomaticSteps(state: State): Iterable<Step> {
  yield* listCatchUps(state);
  for (const leader of state.kiosks) {
    if (!leads(state, leader)) continue;
    for (const kiosk of state.kiosks) {
      for (const { key } of state.kiosks) if (kiosk.keyring[key] === STOLEN) yield { action: 'logTheft', leader, kiosk, key };
      const isVoterLinked = state.kiosks.some((one) => one.key === kiosk.key && isIn(leader.prefix.voters, one) && reaches(leader, one));
      if (!isVoterLinked) yield { action: 'regainVote', leader, kiosk };
    }
  }
}

const findLeader = (state: State, log: number) => state.kiosks.find((kiosk) => kiosk.prefix.log === log && leads(state, kiosk));
const allows = (life: Life, state: State, step: Step): boolean => findBrokenRule(getAction(life, step), state, step) === null;
const sells = (life: Life, state: State, kiosk: Kiosk): boolean => allows(life, state, { action: 'sell', kiosk });

/** Returns the state after the first step that is allowed, or null if none is. */
function takeFirst(life: Life, state: State, steps: Iterable<Step>): State | null {
  for (const step of steps) if (allows(life, state, step)) return getAction(life, step).next(state, step);
  return null;
}

/** Far more than any bounds need. */
const STEPS_MAX = 100;

/** Takes steps until none is allowed. Returns null if they go round in a circle. */
function repeat(life: Life, start: State, listSteps: (state: State) => Iterable<Step>): State | null {
  let state = start;
  for (let count = 0; count < STEPS_MAX; count += 1) {
    const next = takeFirst(life, state, listSteps(state));
    if (next === null) return state;
    state = next;
  }
  return null;
}
