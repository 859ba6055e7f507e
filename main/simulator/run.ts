import { COMMANDS_VERSION, PAGE_BYTES } from '../../shared/constants';
import { ALPHA } from '../paxos';
import { type Faults, randomFaults } from './faults';
import { checkFlapping, FLAP_PATTERNS } from './flapping';
import { checkIdle } from './idle';
import { Random } from './random';
import { checkRecoveries, type RecoveryCounts } from './recoveryRun';
import { randomBuy, randomRequest } from './requests';
import { addOfflineCustomer, checkManyEvents, checkReserves, cutPowerAfterSettles, injectReserveFaults, RESERVE_SIZES } from './reserveRun';
import { checkRoster } from './rosterRun';
import { type ClientRequest, Site } from './site';
import { assertRule } from './violation';
import { hasDoubts, injectDoubts } from './withheldRun';

/** The simulated duration of the phase with faults, and the time that the site is given to converge afterwards. */
const SAFETY_MS = 15_000;
const LIVENESS_MS = 60_000;
/** The simulated duration of the phase with flapping links, which some runs have at the end. */
const FLAPPING_MS = 40_000;
/** The run injects faults and sends requests at this interval. */
const STEP_MS = 50;
const DOWN_MS = { min: 50, max: 4_000 };
const PAUSE_MS = { min: 100, max: 3_000 };
const JUMP_MS = { min: 100, max: 5_000 };
const CUT_MS = { min: 100, max: 4_000 };
/** The probabilities, in each step, of a sale, a retry at another kiosk, and a read. */
const BUY_CHANCE = 0.5;
const RETRY_CHANCE = 0.08;
const READ_CHANCE = 0.1;
/** The share of clients that make only one attempt. TIMEOUT_MS is how long such a client waits. */
const IMPATIENT_CHANCE = 0.3;
const TIMEOUT_MS = { min: 10, max: 3_000 };

export interface RunOptions {
  readonly seed: number;
  readonly kiosks: number;
  /** If true, the kiosks keep reserves and are cut off more often. */
  readonly reserves?: boolean;
  readonly trace?: (line: string) => void;
  readonly faults?: Partial<Faults>;
  /** Called before each step of the phase with faults. */
  readonly onStep?: () => void;
}

export interface RunResult extends Readonly<RecoveryCounts> {
  readonly seed: number;
  readonly steps: number;
  readonly slots: number;
  /** The number of tickets sold for the first event. */
  readonly sold: number;
  /** The number of sales from reserves, and the number of commands that had to recall reserves. */
  readonly soldOffline: number;
  readonly recalls: number;
  /** The number of print claims, scans and shift openings that kiosks served offline, from their ledgers. */
  readonly servedOffline: number;
  readonly messages: ReadonlyMap<string, number>;
  readonly crashPoints: Site['crashPoints'];
}

/**
 * Performs a random run: a phase with faults and clients, then a quiet one in which the site must converge and sell (like
 * TigerBeetle's safety and liveness modes). Throws at the first broken rule.
 */
export function runRandomSimulation(options: RunOptions): RunResult {
  const random = new Random(options.seed ^ 0x5eed);
  const faults: Faults = { ...randomFaults(random), ...options.faults };
  const ids = Array.from({ length: options.kiosks }, (_, index) => index + 1);
  const initialMembers = options.kiosks <= 3 ? options.kiosks : random.pick([3, options.kiosks]);
  const site = new Site({
    ...options,
    initialMembers,
    capacity: random.pick([20, 200, 2_000]),
    faults,
    snapshotEvery: random.pick([5, 20, 60, 1_000_000]),
    keptSlots: random.scale(0, 100),
    pageBytes: random.scale(1, PAGE_BYTES),
    batchesInFlight: random.pick([random.int(1, ALPHA), ALPHA]),
    // In some runs all kiosks support a newer command version than the log starts with, and the update is finished.
    supports: new Map(random.chance(0.2) ? ids.map((id) => [id, COMMANDS_VERSION + 1]) : []),
    priorities: new Map(ids.map((id) => [id, random.chance(0.3) ? random.int(0, 3) : 0])),
    ...(options.reserves ? { keep: random.pick(RESERVE_SIZES), capacity: random.pick([60, 200, 400, 1_000]) } : {}),
  });
  site.onAlarm = (kiosk, blamed) => assertRule(false, 'no false alarm', `kiosk ${kiosk} blames the honest kiosk ${blamed}`);
  const requests: ClientRequest[] = [];
  const { supports: version } = site.kiosk(ids[0]!);
  if (version > COMMANDS_VERSION) site.submit(ids[0]!, { op: 'update', action: { kind: 'finish', version } });
  const diskRestorers = new Map<number, () => void>();
  if (options.reserves) site.runUntil(() => site.checker.reserves.commands.length > 0, SAFETY_MS);
  const end = site.now + SAFETY_MS;
  if (options.reserves) cutPowerAfterSettles(site, random, end);
  site.drawTimeout = () => (site.now < end && random.chance(IMPATIENT_CHANCE) ? random.int(TIMEOUT_MS.min, TIMEOUT_MS.max) : null);
  while (site.now < end) {
    options.onStep?.();
    site.run(STEP_MS);
    injectFaults(site, random, faults, ids, diskRestorers);
    if (options.reserves) injectReserveFaults(site, random, ids, () => mayLoseData(site, ids));
    if (options.reserves) addOfflineCustomer(site, random, ids, requests);
    if (options.reserves && hasDoubts(options.seed)) injectDoubts(site, random, ids);
    if (random.chance(BUY_CHANCE)) requests.push(randomBuy(site, random, ids, requests));
    if (requests.length > 0 && random.chance(RETRY_CHANCE)) requests.push(site.retry(random.pick(ids), random.pick(requests.slice(-20))));
    if (requests.length > 0 && random.chance(faults.otherRequestChance)) requests.push(randomRequest(site, random, ids, requests));
    if (random.chance(READ_CHANCE)) {
      const kiosk = random.pick(ids);
      if (site.kiosk(kiosk).isAlive) site.read(kiosk);
    }
  }
  let survivors = converge(site, random, ids);
  if (options.reserves) checkReserves(site, random, survivors);
  if (options.reserves && survivors.length >= 3 && random.chance(0.1)) checkFlapping(site, random, random.pick(FLAP_PATTERNS), FLAPPING_MS);
  if (random.chance(0.15)) survivors = recover(site, random, ids, survivors);
  checkIdle(site);
  checkVotesRegained(site, survivors);
  for (const id of survivors) checkOnline(site, id);
  if (options.reserves) checkManyEvents(site, random);
  if (random.chance(0.5)) checkRoster(site, random, faults);
  const result = {
    seed: options.seed,
    steps: site.steps,
    slots: site.checker.length,
    sold: site.soldCount(survivors[0]!),
    soldOffline: site.checker.reserves.answered.size,
    servedOffline: site.checker.reserves.servedOffline,
    recalls: site.checker.reserves.recalls,
    messages: site.messageCounts,
    crashPoints: site.crashPoints,
  };
  return { ...result, ...checkRecoveries(site, random, faults) };
}

function injectFaults(site: Site, random: Random, faults: Faults, ids: readonly number[], diskRestorers: Map<number, () => void>): void {
  const happens = (rate: number) => random.chance((rate * STEP_MS) / 1_000);
  const kiosk = random.pick(ids);
  if (happens(faults.crashRate)) {
    site.crash(kiosk);
    site.runLater(random.int(DOWN_MS.min, DOWN_MS.max), () => site.start(kiosk));
  }
  if (happens(faults.pauseRate) && site.kiosk(kiosk).isAlive) site.pause(kiosk, random.int(PAUSE_MS.min, PAUSE_MS.max));
  if (happens(faults.cutRate)) {
    const other = random.pick(ids.filter((id) => id !== kiosk));
    const loud = random.chance(0.5);
    if (random.chance(0.15)) site.stall(kiosk, random.int(CUT_MS.min, CUT_MS.max));
    else if (random.chance(0.2)) site.isolate(kiosk, loud);
    else if (random.chance(0.4)) site.cutOneWay(kiosk, other, loud);
    else site.cut(kiosk, other, loud);
    site.runLater(random.int(CUT_MS.min, CUT_MS.max), () => site.heal());
  }
  if (happens(faults.jumpRate)) site.kiosk(kiosk).jumpClocks(random.int(JUMP_MS.min, JUMP_MS.max));
  if (happens(faults.wipeRate)) diskRestorers.set(kiosk, site.backUpDisk(kiosk));
  if (happens(faults.wipeRate)) wipe(site, random, ids, diskRestorers);
  if (happens(faults.diskRate)) {
    site.failDisk(kiosk);
    site.runLater(random.int(DOWN_MS.min, DOWN_MS.max), () => site.repairDisk(kiosk));
  }
  if (happens(faults.changeRate)) {
    const members = site.checker.members.map((member) => member.node);
    const nonMembers = ids.filter((id) => !members.includes(id));
    if (members.length > 0 && random.chance(0.3)) site.changeMembership(random.pick(ids), 'leader', random.pick(members));
    else if (members.length > 0 && random.chance(0.1)) site.move(random.pick(ids), random.pick(members), random.int(7_500, 7_600));
    else if (nonMembers.length > 0 && random.chance(0.6)) site.changeMembership(random.pick(ids), 'add', random.pick(nonMembers));
    // Remove members only in runs without data loss, because the two together might leave no majority.
    else if (members.length > 1 && faults.wipeRate === 0)
      site.changeMembership(
        random.pick(ids),
        random.pick(['remove', 'remove', 'retire']),
        random.chance(0.7) ? random.pick(members) : random.pick(ids),
      );
  }
}

/** Makes a random member lose its data, unless another is still without its vote. */
function wipe(site: Site, random: Random, ids: readonly number[], diskRestorers: Map<number, () => void>): void {
  if (!mayLoseData(site, ids)) return;
  const victim = random.pick(site.checker.members).node;
  // The folder is deleted, damaged, or replaced by an older copy.
  const restoreCopy = diskRestorers.get(victim);
  site.crash(victim);
  if (restoreCopy !== undefined && random.chance(0.5)) restoreCopy();
  else site.wipe(victim, random.chance(0.5));
  diskRestorers.clear();
  site.runLater(random.int(DOWN_MS.min, DOWN_MS.max), () => site.start(victim));
}

function findLostMember(site: Site) {
  return site.checker.members.find((member) => {
    const kiosk = site.kiosk(member.node);
    return kiosk.hasLostData || kiosk.member.incarnation !== member.incarnation;
  });
}

function mayLoseData(site: Site, ids: readonly number[]): boolean {
  const { members, inForce } = site.checker;
  // Wait until every kiosk has applied the bootstrap entry. Losing a data folder before then would force the site to start over.
  return findLostMember(site) === undefined && members.length >= 3 && inForce && ids.every((id) => site.kiosk(id).shop.applied > 0);
}

/** Ends all faults, except perhaps one dead kiosk or cut link. Returns the surviving kiosks once they have converged and can sell. */
function converge(site: Site, random: Random, ids: readonly number[]): readonly number[] {
  site.faults = {
    ...site.faults,
    loss: 0,
    duplication: 0,
    delayMin: 1,
    delayMax: 10,
    lateChance: 0,
    syncMin: 1,
    syncMax: 5,
    crashPointChance: 0,
  };
  site.cancelScheduled();
  for (const id of ids) site.repairDisk(id);
  site.heal();
  // Let pending membership changes finish first, so that the next step can tell which kiosk is not needed for a majority.
  if (site.faults.changeRate + site.faults.wipeRate > 0) site.run(SAFETY_MS / 3);
  const listMembers = () => site.checker.members.map(({ node }) => node).join();
  const members = listMembers();
  let survivors = injectLastingFault(site, random, ids);
  site.run(SAFETY_MS / 3);
  // A client may have repeated its change. The new members may need the very kiosk or link that the old ones could spare.
  if (listMembers() !== members) {
    site.heal();
    for (const id of ids) site.start(id);
    survivors = ids;
    site.run(SAFETY_MS / 3);
  }
  checkSellsEverywhere(site, survivors);
  return survivors;
}

/** May kill a kiosk that the others don't need, or cut its link to one of them. Returns the remaining kiosks. */
function injectLastingFault(site: Site, random: Random, ids: readonly number[]): readonly number[] {
  const spareKiosk = random.pick(ids);
  const survivors = ids.filter((id) => id !== spareKiosk);
  if (random.chance(0.5) || !site.checker.canDecide(survivors.map((id) => site.kiosk(id)))) return ids;
  if (random.chance(0.5)) {
    site.crash(spareKiosk);
    return survivors;
  }
  // Cut the link only if the two kiosks can still reach each other through a third member.
  const other = random.pick(survivors);
  if (site.checker.members.some(({ node: kiosk }) => kiosk !== spareKiosk && kiosk !== other)) site.cut(spareKiosk, other);
  return ids;
}

/** Simulates the permanent loss of all kiosks but one. The survivor is recovered, and the others start over. Returns the running kiosks. */
function recover(site: Site, random: Random, ids: readonly number[], survivors: readonly number[]): readonly number[] {
  const survivor = random.pick(survivors);
  if (site.checker.isRevoked(survivor)) return survivors;
  site.heal();
  const others = ids.filter((id) => id !== survivor);
  for (const id of others) site.crash(id);
  site.run(SAFETY_MS / 3);
  site.recover(survivor);
  checkSellsEverywhere(site, [survivor]);
  const kiosks = [survivor, ...others.map((id) => site.startOver(id, survivor))];
  if (!site.runUntil(() => site.checker.members.length === kiosks.length && site.view(survivor).areMembersEffective, LIVENESS_MS))
    throw new Error('liveness: not all machines have joined the recovered site');
  checkSellsEverywhere(site, kiosks);
  return kiosks;
}

/** A member that has lost its data must have its vote back, if it has a link with the leader. */
function checkVotesRegained(site: Site, survivors: readonly number[]): void {
  const lost = findLostMember(site)?.node;
  const leader = site.leader();
  const isStuck = lost !== undefined && leader !== null && survivors.includes(lost) && !site.isCut(lost, leader);
  assertRule(!isStuck, 'liveness', `kiosk ${lost} does not get its vote back`);
}

function checkOnline(site: Site, id: number): void {
  const { canPropose, isStalled } = site.view(id);
  assertRule(!canPropose || !isStalled, 'liveness', `kiosk ${id} of an idle site takes the log for stalled`);
}

function checkSellsEverywhere(site: Site, ids: readonly number[]): void {
  const buyRequests = ids.filter((id) => !site.checker.isRevoked(id)).map((id) => site.buy(id, 1));
  const isDone = site.runUntil(() => buyRequests.every(({ result }) => result !== null) && site.hasConverged(), LIVENESS_MS);
  if (!isDone) {
    const unansweredKiosks = buyRequests.filter(({ result }) => result === null).map(({ command }) => `kiosk ${command.kiosk}`);
    throw new Error(
      `liveness: ${LIVENESS_MS / 1000} s after the faults stopped, ${unansweredKiosks.length > 0 ? `no answer at ${unansweredKiosks.join(', ')}` : 'the kiosks have not converged'}`,
    );
  }
}
