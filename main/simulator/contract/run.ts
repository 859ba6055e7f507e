/** Random runs of the Paxos library alone, on a network that is as harsh as `main/paxos/README.md` allows. */
import { isMember, type Member, type NodeId, type Value } from '../../paxos';
import { type Faults, NO_FAULTS, randomFaults } from '../faults';
import { Random } from '../random';
import { assertRule } from '../violation';
import { Cluster } from './cluster';
import type { Notes } from './node';

const STEP_MS = 50;
/** The simulated duration of a phase with faults, and the time in which the cluster must work again afterwards. */
const FAULTS_MS = { min: 500, max: 8_000 };
const PROGRESS_MS = 60_000;
const PHASE_COUNT = 3;
const OUTAGE_MS = { min: 1, max: 5_000 };
/** A command is at most this long, and a step has at most this many. */
const TEXT_LENGTH_MAX = 20_000;
const COMMANDS_PER_STEP_MAX = 12;

/**
 * Alternates phases with faults and phases in which a majority is connected, and must make progress.
 * @returns the number of chosen slots
 * @throws Violation at the first broken rule, or what the replica throws
 */
export function runContract(seed: number, trace?: (line: string) => void): number {
  return new ContractRun(new Random(seed), trace).run();
}

class ContractRun {
  private readonly ids: readonly NodeId[];
  private readonly cluster: Cluster;
  private readonly textLengthMax: number;
  private readonly proposedMembers: (readonly Member[])[] = [];
  private commandCount = 0;
  /** Counts the phases, so that the end of an outage can be cancelled. */
  private phase = 0;

  constructor(
    private readonly random: Random,
    trace?: (line: string) => void,
  ) {
    this.ids = [...new Set(Array.from({ length: random.pick([1, 2, 3, 3, 3, 4, 5, 5, 7]) }, () => random.int(1, 255)))];
    const initialMembers = this.ids.slice(0, random.pick([this.ids.length, random.int(1, this.ids.length)]));
    this.cluster = new Cluster(random, randomFaults(random), this.ids, initialMembers, trace);
    this.textLengthMax = random.scale(0, TEXT_LENGTH_MAX);
  }

  run(): number {
    const { cluster, random } = this;
    for (const id of this.ids) cluster.start(id);
    for (; this.phase < PHASE_COUNT; cluster.faults = randomFaults(random)) {
      cluster.log(`faults: ${JSON.stringify(cluster.faults)}`);
      const commandsMax = random.scale(1, COMMANDS_PER_STEP_MAX);
      for (let ms = random.int(FAULTS_MS.min, FAULTS_MS.max); ms > 0; ms -= STEP_MS) {
        for (let count = random.int(0, commandsMax); count > 0; count -= 1) this.propose(this.createCommand());
        const reader = cluster.nodes.get(random.pick(this.ids));
        if (reader !== undefined && random.chance(0.3)) cluster.read(reader);
        cluster.run(random.int(0, 2 * STEP_MS));
        this.injectFaults(cluster.faults);
      }
      this.phase += 1;
      this.heal();
      this.checkProgress();
      for (const id of this.ids) cluster.start(id);
    }
    return cluster.lastSlot;
  }

  private createCommand(): Value<Notes> {
    this.commandCount += 1;
    return { kind: 'note', id: this.commandCount, text: 'x'.repeat(this.random.scale(0, this.textLengthMax)) };
  }

  private propose(value: Value<Notes>): void {
    for (const node of this.cluster.nodes.values()) {
      if (node.replica.leadership === null) continue;
      node.proposals.push(value);
      node.input({ type: 'activity' });
    }
  }

  private injectFaults(faults: Faults): void {
    const { cluster, random, ids, phase } = this;
    const happens = (rate: number) => random.chance((rate * STEP_MS) / 1_000);
    const later = (end: () => void) =>
      cluster.schedule.after(random.scale(OUTAGE_MS.min, OUTAGE_MS.max), () => phase === this.phase && end());
    const [id, other] = [random.pick(ids), random.pick(ids)];
    const node = cluster.nodes.get(id);
    if (happens(faults.cutRate * 2) && id !== other) {
      const directions = random.chance(0.5) ? [`${id} ${other}`] : ids.flatMap((peer) => [`${id} ${peer}`, `${peer} ${id}`]);
      cluster.log(`cut: ${directions.join(', ')}`);
      for (const direction of directions) cluster.cuts.add(direction);
      if (random.chance(0.5)) cluster.close(id, other);
      later(() => {
        for (const direction of directions) cluster.cuts.delete(direction);
        cluster.connect(id, other);
      });
    }
    if (node === undefined) return;
    if (happens(faults.pauseRate)) node.pausedUntil = Math.max(node.pausedUntil, cluster.schedule.now + random.scale(1, OUTAGE_MS.max));
    if (happens(faults.jumpRate)) node.input({ type: 'slept' });
    if (happens(faults.changeRate)) node.input({ type: 'hand-over', to: other });
    if (happens(faults.diskRate)) node.input({ type: 'condition', isSuspended: random.chance(0.3), isReluctant: random.chance(0.5) });
    if (happens(faults.changeRate)) {
      const members = ids.filter((member) => member === id || random.chance(0.7)).map((member) => cluster.disks.get(member)!.self);
      this.proposedMembers.push(members);
      this.propose({ kind: 'configuration', members });
    }
    if (happens(faults.crashRate * 2)) {
      if (random.chance(0.2)) {
        node.input({ type: 'leave' });
        cluster.run(random.int(0, STEP_MS));
      }
      for (const victim of random.chance(0.2) ? ids : [id]) {
        cluster.crash(victim);
        later(() => cluster.start(victim));
      }
    }
  }

  /** Ends the faults, except for repeated and stale messages. Some nodes restart, and a minority may stay off or lose its disk. */
  private heal(): void {
    const { cluster, random, ids } = this;
    const { duplication, copiesMax, staleChance } = cluster.faults;
    cluster.log('the faults end');
    cluster.faults = { ...NO_FAULTS, duplication, copiesMax, staleChance, delayMax: random.scale(1, 20) };
    cluster.cuts.clear();
    for (const id of ids) if (random.chance(0.3)) cluster.crash(id);
    const off: NodeId[] = [];
    for (const id of ids) if (random.chance(0.5) && this.canSpare([...off, id])) off.push(id);
    for (const id of off) cluster.crash(id);
    if (off[0] !== undefined && random.chance(0.2)) cluster.replaceDisk(off.shift()!, false);
    for (const a of cluster.nodes.keys()) for (const b of cluster.nodes.keys()) if (a < b && !cluster.isLinked(a, b)) cluster.connect(a, b);
    for (const id of ids) if (!off.includes(id)) cluster.start(id);
    for (const node of cluster.nodes.values()) node.input({ type: 'condition', isSuspended: false, isReluctant: random.chance(0.2) });
  }

  /** Reports whether the other nodes know the members, and are a majority of every configuration that they may have to deal with. */
  private canSpare(off: readonly NodeId[]): boolean {
    const { disks, memberships } = this.cluster;
    const rest = [...disks.values()].filter(({ self }) => !off.includes(self.node));
    const isMajority = (members: readonly Member[]) => 2 * rest.filter(({ self }) => isMember(members, self)).length > members.length;
    const knowsMembers = rest.some(({ snapshot, journal }) => snapshot !== null || journal.some(({ t }) => t === 'learn'));
    return knowsMembers && [...memberships.map(({ members }) => members), ...this.proposedMembers].every(isMajority);
  }

  /** Every running node must apply a new command, and get a read confirmed. */
  private checkProgress(): void {
    const { cluster } = this;
    const deadline = cluster.schedule.now + PROGRESS_MS;
    const goal = cluster.lastSlot + 2;
    let waiting = [...cluster.nodes.values()];
    while (waiting.length > 0) {
      assertRule(
        cluster.schedule.now < deadline,
        'progress',
        `node ${waiting[0]!.disk.self.node} is stuck ${PROGRESS_MS / 1_000} s after the faults`,
      );
      if (cluster.lastSlot < goal) this.propose(this.createCommand());
      const reads = waiting.map((node) => cluster.read(node));
      cluster.run(10 * STEP_MS);
      waiting = waiting.filter(({ state }, index) => state.slot < goal || cluster.openReads.has(reads[index]!));
    }
  }
}
