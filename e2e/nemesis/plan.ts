import type { Random } from '../../main/simulator/random';
import type { KioskId } from '../../shared/ballot';

export type Direction = 'in' | 'out';

/** The kiosk that a fault hits: a given one, or whichever is the leader at that moment. */
export type Target = KioskId | 'leader';

export type Fault =
  /** kill -9 and a restart. */
  | { readonly kind: 'kill'; readonly target: Target }
  /** kill -9 of all kiosks at once, like a power cut of the whole site. */
  | { readonly kind: 'blackout' }
  /** SIGSTOP and later SIGCONT, as if the machine had gone to sleep. */
  | { readonly kind: 'pause'; readonly target: Target }
  /** The disk is full, which stops the kiosk. Then space is freed, and it is restarted. */
  | { readonly kind: 'full-disk' }
  /** The wall clocks are wrong by this many seconds. */
  | { readonly kind: 'clock'; readonly targets: readonly Target[]; readonly seconds: number }
  /** No fsync returns until the fault ends. */
  | { readonly kind: 'hung-disk'; readonly targets: readonly Target[] }
  | { readonly kind: 'slow-disk'; readonly targets: readonly Target[]; readonly syncMs: number }
  | { readonly kind: 'isolate'; readonly target: Target }
  | { readonly kind: 'split'; readonly side: readonly [KioskId, KioskId] }
  /** This minority is cut off from the others, in one or both directions. */
  | { readonly kind: 'cut-off'; readonly side: readonly KioskId[]; readonly directions: readonly Direction[] }
  /** Packets between the target and the kiosks in `others` are dropped, in one direction only. */
  | { readonly kind: 'one-way'; readonly target: Target; readonly others: readonly KioskId[]; readonly direction: Direction }
  | { readonly kind: 'loss'; readonly target: Target; readonly share: number }
  | { readonly kind: 'slow'; readonly target: Target }
  /** A kiosk is added or removed, or the leader changes. */
  | { readonly kind: 'members' };
export type FaultKind = Fault['kind'];

export interface PlannedFault {
  readonly fault: Fault;
  /** When the fault begins, in ms from the start of the plan. */
  readonly at: number;
  readonly lastsMs: number;
}

/** The kinds of faults that this machine can inject, apart from those that work everywhere. */
export interface Capabilities {
  readonly network: boolean;
  readonly clock: boolean;
  readonly smallDisk: boolean;
  readonly slowDisk: boolean;
}

interface FaultGenerator {
  readonly weight: number;
  readonly lastsMs: readonly [number, number];
  readonly draw: (random: Random, kiosks: readonly KioskId[]) => Fault;
}

/** The minimum and maximum pause before the first fault, and between consecutive faults in the same sequence (see `generatePlan`). */
const GAP_MS = [250, 1_000] as const;
const GAP_BETWEEN_CHANGES_MS = [700, 2_500] as const;
/** No fault lasts longer than this beyond the end of its plan. */
const OVERRUN_MAX_MS = 3_500;
const LEADER_CHANCE = 0.4;
const HOUR_S = 3_600;
const YEAR_S = 365 * 24 * HOUR_S;
/** The ranges of a clock's error: a wrong time zone or day, a flat battery, and a wrong year. */
const CLOCK_ERRORS_S = [
  [-24 * HOUR_S, 24 * HOUR_S],
  [-50 * YEAR_S, -2 * YEAR_S],
  [YEAR_S, 2 * YEAR_S],
] as const;

/** These faults must not overlap: a kiosk with a full disk can't start, and one that is not running can't be paused. */
const PROCESS_FAULTS: Readonly<Record<'kill' | 'blackout' | 'pause' | 'full-disk', FaultGenerator>> = {
  kill: { weight: 5, lastsMs: [50, 2_500], draw: (random, kiosks) => ({ kind: 'kill', target: pickTarget(random, kiosks) }) },
  blackout: { weight: 1, lastsMs: [50, 600], draw: () => ({ kind: 'blackout' }) },
  pause: { weight: 4, lastsMs: [200, 3_000], draw: (random, kiosks) => ({ kind: 'pause', target: pickTarget(random, kiosks) }) },
  'full-disk': { weight: 3, lastsMs: [600, 2_000], draw: () => ({ kind: 'full-disk' }) },
};

/** A clock takes up to a second to jump. The site follows a majority of wrong clocks after ten seconds, or at once after a restart. */
const CLOCK_FAULT: FaultGenerator = {
  weight: 1,
  lastsMs: [1_500, 15_000],
  draw: (random, kiosks) => {
    const [min, max] = random.pick(CLOCK_ERRORS_S);
    return { kind: 'clock', targets: pickTargets(random, kiosks), seconds: random.int(min, max) };
  },
};

const DISK_FAULTS: Readonly<Record<'hung-disk' | 'slow-disk', FaultGenerator>> = {
  'hung-disk': {
    weight: 2,
    lastsMs: [500, 3_500],
    draw: (random, kiosks) => ({ kind: 'hung-disk', targets: pickTargets(random, kiosks) }),
  },
  'slow-disk': {
    weight: 2,
    lastsMs: [1_000, 3_500],
    draw: (random, kiosks) => ({ kind: 'slow-disk', targets: pickTargets(random, kiosks), syncMs: random.int(50, 1_500) }),
  },
};

const NETWORK_FAULTS: Readonly<Record<'isolate' | 'split' | 'one-way' | 'loss' | 'slow', FaultGenerator>> = {
  isolate: { weight: 4, lastsMs: [500, 3_500], draw: (random, kiosks) => ({ kind: 'isolate', target: pickTarget(random, kiosks) }) },
  split: {
    weight: 2,
    lastsMs: [500, 3_000],
    draw: (random, kiosks) => {
      const first = random.pick(kiosks);
      return { kind: 'split', side: [first, random.pick(kiosks.filter((kiosk) => kiosk !== first))] };
    },
  },
  'one-way': {
    weight: 4,
    lastsMs: [500, 3_500],
    draw: (random, kiosks) => ({
      kind: 'one-way',
      target: pickTarget(random, kiosks),
      others: random.chance(0.5) ? kiosks : kiosks.filter(() => random.chance(0.5)),
      direction: random.pick(['in', 'out'] as const),
    }),
  },
  loss: {
    weight: 2,
    lastsMs: [800, 3_500],
    draw: (random, kiosks) => ({ kind: 'loss', target: pickTarget(random, kiosks), share: random.int(5, 40) / 100 }),
  },
  slow: { weight: 2, lastsMs: [800, 3_500], draw: (random, kiosks) => ({ kind: 'slow', target: pickTarget(random, kiosks) }) },
};

/** Faults in the same queue must not overlap. Returns null for a fault that may overlap with any other. */
export function findQueue({ kind }: Fault): 'process' | 'disk' | 'clock' | null {
  if (kind in PROCESS_FAULTS) return 'process';
  if (kind in DISK_FAULTS) return 'disk';
  return kind === 'clock' ? kind : null;
}

function pickTarget(random: Random, kiosks: readonly KioskId[]): Target {
  return random.chance(LEADER_CHANCE) ? 'leader' : random.pick(kiosks);
}

/** Picks one kiosk, two, or all. */
function pickTargets(random: Random, kiosks: readonly KioskId[]): readonly Target[] {
  const first = pickTarget(random, kiosks);
  return random.pick<readonly Target[]>([[first], [first, random.pick(kiosks.filter((kiosk) => kiosk !== first))], kiosks]);
}

/**
 * Picks the faults of a run at random. Faults of processes, of the network and of clocks, and membership changes, form four sequences that
 * run in parallel. Faults of disks are drawn in the first two, so they meet all others, and still leave the site time to sell. The same
 * seed on the same machine gives the same plan.
 */
export function generatePlan(
  random: Random,
  kiosks: readonly KioskId[],
  capabilities: Capabilities,
  lengthMs: number,
): readonly PlannedFault[] {
  const { network, clock, smallDisk, slowDisk } = capabilities;
  const processGenerators = Object.entries(PROCESS_FAULTS).flatMap(([kind, generator]) =>
    kind !== 'full-disk' || smallDisk ? [generator] : [],
  );
  const diskGenerators = slowDisk ? Object.values(DISK_FAULTS) : [];
  const changeGenerator: FaultGenerator = { weight: 1, lastsMs: [0, 0], draw: () => ({ kind: 'members' }) };
  const plan = [
    ...drawSequence(random, kiosks, [...processGenerators, ...diskGenerators], GAP_MS, lengthMs),
    ...drawSequence(random, kiosks, network ? [...Object.values(NETWORK_FAULTS), ...diskGenerators] : [], GAP_MS, lengthMs),
    ...drawSequence(random, kiosks, clock ? [CLOCK_FAULT] : [], GAP_MS, lengthMs),
    ...drawSequence(random, kiosks, [changeGenerator], GAP_BETWEEN_CHANGES_MS, lengthMs),
  ];
  return plan.sort((a, b) => a.at - b.at);
}

/** The minimum length of a network cut, and the pause between two cuts. */
const CUT_MS = 2_600;
export const GAP_AFTER_CUT_MS = 900;

/** Plans up to `maxCuts` cuts in random order. Each cuts off a minority, in one direction or both. */
export function planCuts(random: Random, kiosks: readonly KioskId[], maxCuts: number): readonly PlannedFault[] {
  const sides = listSubsets(kiosks).filter(({ length }) => length > 0 && length * 2 < kiosks.length);
  const faults = sides.flatMap((side) =>
    ([['in', 'out'], ['in'], ['out']] as const).map((directions): Fault => ({ kind: 'cut-off', side, directions })),
  );
  const plan: PlannedFault[] = [];
  while (faults.length > 0 && plan.length < maxCuts) {
    const [fault] = faults.splice(random.int(0, faults.length - 1), 1);
    plan.push({ fault: fault!, at: GAP_AFTER_CUT_MS + plan.length * (CUT_MS + GAP_AFTER_CUT_MS), lastsMs: CUT_MS });
  }
  return plan;
}

function listSubsets(kiosks: readonly KioskId[]): readonly (readonly KioskId[])[] {
  const [first, ...rest] = kiosks;
  if (first === undefined) return [[]];
  const restSubsets = listSubsets(rest);
  return [...restSubsets, ...restSubsets.map((side) => [first, ...side])];
}

/** Returns the length of a plan in ms, including the gap after its last fault. */
export function computeDuration(plan: readonly PlannedFault[]): number {
  return Math.max(...plan.map(({ at, lastsMs }) => at + lastsMs)) + GAP_AFTER_CUT_MS;
}

function drawSequence(
  random: Random,
  kiosks: readonly KioskId[],
  generators: readonly FaultGenerator[],
  gapMs: readonly [number, number],
  lengthMs: number,
): readonly PlannedFault[] {
  const faults: PlannedFault[] = [];
  let at = random.int(...gapMs);
  while (at < lengthMs && generators.length > 0) {
    const { draw, lastsMs } = pickWeighted(random, generators);
    const planned = { fault: draw(random, kiosks), at, lastsMs: Math.min(random.int(...lastsMs), lengthMs + OVERRUN_MAX_MS - at) };
    faults.push(planned);
    at += planned.lastsMs + random.int(...gapMs);
  }
  return faults;
}

function pickWeighted(random: Random, generators: readonly FaultGenerator[]): FaultGenerator {
  let remainingWeight = random.next() * generators.reduce((sum, { weight }) => sum + weight, 0);
  for (const generator of generators) {
    remainingWeight -= generator.weight;
    if (remainingWeight < 0) return generator;
  }
  return generators.at(-1)!;
}

export function describePlannedFault({ fault, at, lastsMs }: PlannedFault): string {
  return `${at} +${lastsMs} ${describeFault(fault)}`;
}

export function describeFault(fault: Fault): string {
  const { kind, ...parameters } = fault;
  const details = Object.values(parameters).map((value) => (Array.isArray(value) ? value.join('+') : String(value)));
  return [kind, ...details].join(' ');
}
