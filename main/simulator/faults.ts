import type { Random } from './random';

/** The faults of one run. Network probabilities are per message, and times are in simulated ms. */
export interface Faults {
  readonly loss: number;
  /** The probability that a message arrives several times, up to `copiesMax`. */
  readonly duplication: number;
  readonly copiesMax: number;
  /** The probability that each of some messages of earlier links and runs arrives on a new link; see `Transit`. */
  readonly staleChance: number;
  readonly delayMin: number;
  readonly delayMax: number;
  /** The probability that a message is delayed by up to `lateMax`, which is long enough to span elections and restarts. */
  readonly lateChance: number;
  readonly lateMax: number;
  /** The bandwidth in bytes per ms in each direction of a link; 0 for no limit. */
  readonly bandwidth: number;
  readonly syncMin: number;
  readonly syncMax: number;
  /** The probability of a crash when a kiosk reaches a rarely reached crash point (see CRASH_POINTS). Common points use a lower one. */
  readonly crashPointChance: number;
  /** This and the other `Rate` fields say how many times per second, on average, each kind of fault occurs. */
  readonly crashRate: number;
  readonly cutRate: number;
  readonly pauseRate: number;
  readonly changeRate: number;
  readonly jumpRate: number;
  /** The rate at which kiosks lose their data. */
  readonly wipeRate: number;
  readonly diskRate: number;
  /** The probability, in each step of a run, that a client sends a request other than a buy. */
  readonly otherRequestChance: number;
}

/** The settings for a run without faults: a fast, reliable network and healthy disks. */
export const NO_FAULTS: Faults = {
  loss: 0,
  duplication: 0,
  copiesMax: 2,
  staleChance: 0,
  delayMin: 1,
  delayMax: 3,
  lateChance: 0,
  lateMax: 0,
  bandwidth: 0,
  syncMin: 1,
  syncMax: 3,
  crashPointChance: 0,
  crashRate: 0,
  cutRate: 0,
  pauseRate: 0,
  changeRate: 0,
  jumpRate: 0,
  wipeRate: 0,
  diskRate: 0,
  otherRequestChance: 0,
};

/**
 * Picks a random subset of the faults, each with a random strength. This is swarm testing (Groce et al., ISSTA 2012): enabling all
 * faults in every run would hide the bugs that appear only when some are absent.
 */
export function randomFaults(random: Random): Faults {
  const maybeUpTo = (max: number) => (random.chance(0.5) ? random.next() * max : 0);
  const delayMin = random.int(0, 5);
  const syncMin = random.int(0, 5);
  return {
    loss: maybeUpTo(0.3),
    duplication: maybeUpTo(random.chance(0.2) ? 1 : 0.2),
    copiesMax: random.scale(2, 8),
    staleChance: maybeUpTo(1),
    delayMin,
    delayMax: delayMin + random.int(1, random.chance(0.3) ? 200 : 15),
    lateChance: maybeUpTo(0.02),
    lateMax: random.int(500, 8_000),
    bandwidth: random.chance(0.2) ? random.int(60, 250) : 0,
    syncMin,
    syncMax: syncMin + random.int(1, random.chance(0.2) ? 300 : 20),
    crashPointChance: maybeUpTo(0.3),
    crashRate: maybeUpTo(0.6),
    cutRate: maybeUpTo(1),
    pauseRate: maybeUpTo(0.3),
    changeRate: maybeUpTo(0.4),
    jumpRate: maybeUpTo(0.2),
    wipeRate: random.chance(0.25) ? random.next() * 0.3 : 0,
    otherRequestChance: maybeUpTo(0.3),
    diskRate: maybeUpTo(0.2),
  };
}
