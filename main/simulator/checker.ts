import type { Slot } from '../../shared/ballot';
import { type Ballot, compareBallots, formatBallot, ZERO_BALLOT } from '../../shared/ballot';
import type { Command } from '../../shared/commands';
import type { CommandResult } from '../../shared/commands/results.format';
import type { Outcome } from '../core/engine';
import type { AppliedEntry } from '../core/formats/appliedEntry';
import type { JournalRecord } from '../core/formats/journal';
import type { Message } from '../core/formats/messages';
import type { Snapshot } from '../core/formats/snapshot';
import { commandsIn, type Member, type Shop, type Value } from '../core/formats/values';
import { Model, matches } from '../core/tickets/testing/model';
import { canonicalJson } from '../lib/hash';
import type { Entry, Identity } from '../paxos';
import { ALPHA } from '../paxos';
import type { SimulatedKiosk } from './kiosk';
import { ReserveChecker } from './reserveChecker';
import { isMajority } from './spec/paxos';
import { nameOf, PaxosConformance } from './spec/paxosConformance';
import { assertRule } from './violation';

export interface ChosenEntry {
  readonly entry: Entry<Shop>;
  readonly hash: string;
  /** The members that the entry names, if any. */
  readonly members: readonly Member[];
}

interface DurableState {
  promised: Ballot;
  readonly acceptedBallots: Map<number, Ballot>;
  commitIndex: number;
}

/**
 * Observes the whole site, independently of the replica's own logic. It checks every step against the specification in `spec/`, and adds
 * the rules that the specification leaves out: those about messages, restarts, the bootstrap, the application's state and clients.
 */
export class Checker {
  private readonly paxos = new PaxosConformance();
  private readonly chosen: ChosenEntry[] = [];
  /** The kiosk that is being recovered, and therefore decides without a majority. */
  private recoveringKiosk: SimulatedKiosk | null = null;
  /**
   * For each incarnation, the records of a write that a crash cut short, and the journal's length with them. The high-water mark does not
   * cover them, so an older copy of the disk may take them back unnoticed. They become steps once the kiosk writes or votes again.
   */
  private readonly tornWrites = new Map<string, { readonly records: readonly JournalRecord[]; readonly written: number }>();
  private readonly durableStates = new Map<string, DurableState>();
  private readonly signatures = new Set<string>();
  private readonly sentPromises = new Map<string, Ballot>();
  /** The engine that campaigned in each ballot. */
  private readonly ballotOwners = new Map<string, object>();
  /** For each request id, how many attempts may still take effect. An attempt is counted until its client is told that it failed. */
  private readonly attemptCounts = new Map<string, number>();
  private version = 0;
  readonly model = new Model();
  readonly reserves = new ReserveChecker(this.model);
  /** For each ballot, the slots in which its leader proposed a membership change. */
  private readonly changeSlots = new Map<string, Set<number>>();
  /** Every membership change that any leader has proposed, with its slot. */
  private readonly proposedChanges = new Set<string>();
  private readonly votersWithLostData = new Set<string>();
  /** The requests that have reached the log, either as a command or as a reported offline sale. */
  private readonly executedIds = new Set<string>();
  /** What exposed kiosks have told their clients before any watched kiosk had applied that slot. It is checked once one has. */
  private readonly earlyResults: { readonly slot: Slot; readonly command: Command; readonly result: CommandResult }[] = [];
  private highestAcknowledgedSlot = 0;
  /** The entry of each sale that a client has got from the log, by request id. */
  readonly confirmedSales = new Map<string, ChosenEntry>();

  constructor(private readonly kiosks: ReadonlyMap<number, SimulatedKiosk>) {}

  get length(): number {
    return this.chosen.length;
  }

  get members(): readonly Member[] {
    return this.configurations.at(-1)?.members ?? [];
  }

  /** The configurations in the slots that some kiosk has applied, oldest first. */
  private get configurations() {
    return this.paxos.configurations
      .filter(({ slot }) => slot <= this.length)
      .map(({ slot, from }) => ({ slot, from, members: this.chosen[slot - 1]!.members }));
  }

  findHash(slot: number): string | null {
    return this.chosen[slot - 1]?.hash ?? null;
  }

  /** Whether the log has revoked a kiosk's key. */
  isRevoked(id: number): boolean {
    return (this.model.keyStates.get(id) ?? 'known') !== 'known';
  }

  get inForce(): boolean {
    return this.length >= (this.configurations.at(-1)?.from ?? 1);
  }

  /** Whether these kiosks are a majority in every configuration that may still decide a slot. The bootstrap needs all initial members. */
  canDecide(kiosks: readonly SimulatedKiosk[]): boolean {
    const voters = new Set(kiosks.map(voterKey));
    const activeConfigurations = this.configurations.filter(
      (_, index, all) => (all[index + 1]?.from ?? Number.POSITIVE_INFINITY) > this.length,
    );
    return this.length > 0 && activeConfigurations.every(({ members }) => isMajority(members.map(nameOf), (node) => voters.has(node)));
  }

  /** @param isTorn whether a crash has cut the write short, so that the kiosk was not told of it */
  onDurable(kiosk: SimulatedKiosk, records: readonly JournalRecord[], isTorn: boolean): void {
    const voter = voterKey(kiosk);
    const durable = this.durableState(kiosk);
    for (const record of records) {
      if (record.t === 'sign') this.signatures.add(`${voter} ${canonicalJson(record.bootstrap)}`);
      if (record.t === 'promise' || record.t === 'accept') durable.promised = maxBallot(durable.promised, record.ballot);
      if (record.t === 'commit') durable.commitIndex = Math.max(durable.commitIndex, record.commitIndex);
      if (record.t === 'accept' || record.t === 'learn') durable.acceptedBallots.set(record.slot, record.ballot);
      if (record.t === 'accept' && record.value.kind === 'configuration')
        this.proposedChanges.add(`${record.slot} ${canonicalJson(record.value)}`);
    }
    this.tornWrites.set(voter, { records: [...(this.tornWrites.get(voter)?.records ?? []), ...records], written: kiosk.disk.written });
    if (!isTorn) this.takeSteps(kiosk);
  }

  private takeSteps(kiosk: SimulatedKiosk): void {
    for (const record of this.tornWrites.get(voterKey(kiosk))?.records ?? []) this.paxos.onDurable(kiosk, record);
    this.tornWrites.delete(voterKey(kiosk));
  }

  /** Call this after each step of an engine, before its effects. */
  onStep(kiosk: SimulatedKiosk): void {
    const { paxos } = kiosk.engine!;
    if (kiosk.isExposed) this.paxos.onExposed();
    else if (kiosk !== this.recoveringKiosk)
      this.paxos.onCommitted(kiosk, paxos.commitIndex, (slot) => paxos.listEntries(slot, slot)[0]!.value);
  }

  onApplied(kiosk: SimulatedKiosk, entry: AppliedEntry): void {
    const { slot, value, results, hash } = entry;
    if (kiosk === this.recoveringKiosk) this.paxos.onRecovered(kiosk, slot, value);
    else this.paxos.onApplied(kiosk, slot, value);
    const chosenEntry = this.chosen[slot - 1];
    if (chosenEntry !== undefined) {
      assertRule(chosenEntry.hash === hash, 'equal state', `kiosk ${kiosk.id} has another state hash at slot ${slot}`);
      return;
    }
    if (value.kind === 'bootstrap') this.checkSignatures(kiosk, value);
    if ('version' in value) this.version = value.version;
    this.chosen.push({ entry: { slot, ballot: entry.ballot, value }, hash, members: 'members' in value ? value.members : [] });
    if (value.kind === 'configuration') this.checkVotersKnowEachOther(value.members);
    this.checkResults(entry, results);
    for (const early of this.earlyResults) if (early.slot === slot) this.checkResult(early.command, early.result);
    if (kiosk.shop.applied === slot) this.reserves.checkPools(kiosk.shop);
  }

  /** Any majority must be able to link, even after all its kiosks have been off. */
  private checkVotersKnowEachOther(members: readonly Member[]): void {
    const voters = members.flatMap(({ node }) => (this.isRevoked(node) ? [] : this.kiosks.get(node)!));
    for (const voter of voters) {
      const keyring = voter.loadKeyring();
      const stranger = voters.find(({ link }) => keyring.findByLink(link) === undefined);
      assertRule(stranger === undefined, 'voters know each other', `kiosk ${voter.id} lacks the key of kiosk ${stranger?.id} on its disk`);
    }
  }

  onSend(kiosk: SimulatedKiosk, to: number, message: Message): void {
    this.reserves.onSend(message);
    switch (message.t) {
      case 'promise':
      case 'prepare':
        this.checkVote(kiosk, message.t, message.ballot);
        return;
      case 'accepted': {
        this.checkVote(kiosk, message.t, message.ballot);
        const { acceptedBallots } = this.durableState(kiosk);
        for (const slot of message.slots) {
          const ballot = acceptedBallots.get(slot);
          const inSnapshot = slot <= (kiosk.disk.snapshot?.slot ?? 0);
          const isDurable =
            inSnapshot || (ballot !== undefined && (compareBallots(ballot, message.ballot) >= 0 || slot <= this.chosen.length));
          assertRule(
            isDurable,
            'durable first',
            `kiosk ${kiosk.id} sends an Accepted for slot ${slot} in ${formatBallot(message.ballot)} before it is on disk`,
          );
          if (to !== message.ballot.node) this.checkVoteHelps(kiosk, to, slot, message.ballot);
        }
        return;
      }
      case 'sign':
        assertRule(
          this.signatures.has(`${voterKey(kiosk)} ${canonicalJson(message.bootstrap)}`),
          'durable first',
          `kiosk ${kiosk.id} sends a signature that is not on its disk`,
        );
        return;
      case 'barrier-ack':
        this.takeSteps(kiosk);
        assertRule(
          Math.max(this.durableState(kiosk).commitIndex, kiosk.disk.snapshot?.slot ?? 0) >= message.slot,
          'durable first',
          `kiosk ${kiosk.id} sends barrier-ack up to slot ${message.slot} before that is on its disk`,
        );
        return;
      case 'accept':
        for (const { slot, value } of message.entries) {
          const learners = (message.learners ?? []).map((id) => this.findLearner(kiosk, id, slot, value));
          this.paxos.onProposed(kiosk, slot, message.ballot, value, learners);
          if (value.kind === 'configuration') this.checkSingleChange(kiosk, message.ballot, slot, canonicalJson(value));
        }
        return;
      default:
    }
  }

  /** Returns the member that an Accept names. It must be a buyer, in a slot that has nothing but buys. */
  private findLearner(leader: SimulatedKiosk, id: number, slot: number, value: Value): Identity {
    const member = leader.engine!.paxos.configurations.findForSlot(slot)!.members.find(({ node }) => node === id);
    const commands = commandsIn(value);
    const isBuyer = commands.every(({ op }) => op === 'buy') && commands.some(({ kiosk }) => kiosk === id);
    assertRule(member !== undefined && isBuyer, 'only buyers learn', `kiosk ${leader.id} names kiosk ${id} as a learner of slot ${slot}`);
    return member;
  }

  /** Besides the leader, only a named learner gets a vote, and only one without which it has no majority. */
  private checkVoteHelps(voter: SimulatedKiosk, to: number, slot: number, ballot: Ballot): void {
    const { members, learners } = this.paxos.describeSlot(voter, slot, ballot);
    const isNamed = learners.some((name) => name.startsWith(`${to}:`));
    const isNeeded = members.includes(voterKey(voter)) && (ballot.node === voter.id || members.length > 3);
    assertRule(
      voter.isExposed || (isNamed && isNeeded),
      'no vote in vain',
      `kiosk ${voter.id} sends its vote in slot ${slot} to kiosk ${to}`,
    );
  }

  /** Checks that an installed snapshot has the same state hash as the log had at the snapshot's slot. */
  onSnapshotInstalled(kiosk: SimulatedKiosk, snapshot: Snapshot): void {
    assertRule(
      this.chosen[snapshot.slot - 1]?.hash === snapshot.hash,
      'equal state',
      `kiosk ${kiosk.id} installed a snapshot of slot ${snapshot.slot} that differs from the site's state there`,
    );
  }

  /** Runs `recover`, which begins a new generation, and so is exempt from the specification. */
  runRecovery(kiosk: SimulatedKiosk, recover: () => void): void {
    assertRule(kiosk.shop.applied === this.length, 'recovery', `kiosk ${kiosk.id} does not have everything that was chosen`);
    this.recoveringKiosk = kiosk;
    recover();
    this.recoveringKiosk = null;
  }

  /** Records that the kiosk's disk has lost synced data, so this incarnation must not vote again. */
  onDataLoss(kiosk: SimulatedKiosk): void {
    this.votersWithLostData.add(voterKey(kiosk));
  }

  /** A kiosk may stop by itself only if its disk lost data or its program is too old. */
  onStopped(kiosk: SimulatedKiosk): void {
    const isTooOld = kiosk.supports < this.version;
    assertRule(
      isTooOld || this.votersWithLostData.has(voterKey(kiosk)),
      'amnesia',
      `kiosk ${kiosk.id} stopped, but its disk has lost nothing: ${kiosk.stopped}`,
    );
  }

  /** A restarted kiosk must remember every promise that it sent. */
  onRestart(kiosk: SimulatedKiosk): void {
    this.reserves.onLedger(kiosk);
    const torn = this.tornWrites.get(voterKey(kiosk));
    const { written } = kiosk.disk;
    if (torn !== undefined && written < torn.written)
      this.tornWrites.set(voterKey(kiosk), { records: torn.records.slice(0, written - torn.written), written });
    if (this.votersWithLostData.has(voterKey(kiosk))) return;
    const sentPromise = this.sentPromises.get(voterKey(kiosk)) ?? ZERO_BALLOT;
    const currentPromise = kiosk.engine!.view(0).ballot;
    assertRule(
      compareBallots(currentPromise, sentPromise) >= 0,
      'promise never falls',
      `kiosk ${kiosk.id} promised ${formatBallot(sentPromise)}, but after a restart ${formatBallot(currentPromise)}`,
    );
  }

  onRequest(command: Command): void {
    const { requestId } = command;
    this.reserves.onRequest(command);
    this.attemptCounts.set(requestId, (this.attemptCounts.get(requestId) ?? 0) + 1);
  }

  onResponse(kiosk: SimulatedKiosk, command: Command, outcome: Outcome): void {
    const { requestId } = command;
    if (outcome.kind === 'applied') {
      this.reserves.onResult(kiosk, command, outcome.result, outcome.fromLedger === true);
      if (outcome.fromLedger) return;
      const slot = kiosk.shop.applied;
      if (kiosk.isExposed && slot > this.length) this.earlyResults.push({ slot, command, result: outcome.result });
      else this.checkResult(command, outcome.result);
    } else if (outcome.kind !== 'timeout') {
      this.attemptCounts.set(requestId, this.attemptCounts.get(requestId)! - 1);
      if (this.executedIds.has(requestId)) this.checkNotRefused(requestId);
    }
  }

  /** Records that a request has taken effect. It is a violation if the client was told of every attempt that nothing was done. */
  private checkNotRefused(requestId: string): void {
    this.executedIds.add(requestId);
    assertRule(
      this.attemptCounts.get(requestId) !== 0,
      'nothing was done',
      `${requestId} takes effect, but its client was told that it would not`,
    );
  }

  /** A client must get the result that the log has for its request. */
  private checkResult(command: Command, result: CommandResult): void {
    // A request that was sold offline may have two sales, and so two results.
    if (this.reserves.requests.has(command.requestId)) return;
    const versions = this.model.findResults(command);
    assertRule(versions.length > 0, 'acknowledged means committed', `${command.requestId} was answered, but no slot holds it`);
    // The kiosk may lag behind the log, so accept any result that the request has had at some point.
    const version = versions.find((candidate) => matches(result, candidate.result));
    assertRule(
      version !== undefined,
      'one answer',
      `${command.requestId} was answered ${JSON.stringify(result)}, which was never its result`,
    );
    this.highestAcknowledgedSlot = Math.max(this.highestAcknowledgedSlot, version.slot);
    if (result.ok && result.op === 'buy') this.confirmedSales.set(command.requestId, this.chosen[versions[0]!.slot - 1]!);
  }

  /** Returns the highest slot whose result a client has received. A read that begins now must reflect at least that slot. */
  minReadSlot(): number {
    return this.highestAcknowledgedSlot;
  }

  onRead(kiosk: SimulatedKiosk, floor: number): void {
    assertRule(
      kiosk.applied >= floor,
      'confirmed read',
      `kiosk ${kiosk.id} confirms a read at slot ${kiosk.shop.applied}, but slot ${floor} was answered before the read began`,
    );
  }

  /**
   * Checks that a leader proposes no new membership change while another is pending, that is, proposed by the same leader or chosen
   * but not yet in force. Changes adopted from earlier leaders are exempt, because they must be proposed again. The specification
   * does not need this rule, but without it a change would be chosen only to be ignored.
   */
  private checkSingleChange(kiosk: SimulatedKiosk, ballot: Ballot, slot: number, value: string): void {
    const proposedSlots = this.changeSlots.get(ballotKey(ballot)) ?? new Set();
    this.changeSlots.set(ballotKey(ballot), proposedSlots);
    if (proposedSlots.has(slot)) return;
    const isReproposal = this.proposedChanges.has(`${slot} ${value}`);
    this.proposedChanges.add(`${slot} ${value}`);
    const overlappingSlot = [...proposedSlots].find((other) => Math.abs(other - slot) < ALPHA);
    proposedSlots.add(slot);
    if (isReproposal) return;
    assertRule(
      overlappingSlot === undefined,
      'one change at a time',
      `kiosk ${kiosk.id} proposes a change in slot ${slot} while the one in slot ${overlappingSlot} is pending`,
    );
    const newestConfiguration = this.configurations.at(-1);
    const overlapsChosenChange = newestConfiguration !== undefined && slot > newestConfiguration.slot && slot < newestConfiguration.from;
    assertRule(
      !overlapsChosenChange,
      'one change at a time',
      `kiosk ${kiosk.id} proposes a change in slot ${slot}, before slot ${newestConfiguration?.from}`,
    );
  }

  private durableState(kiosk: SimulatedKiosk): DurableState {
    const voter = voterKey(kiosk);
    const state = this.durableStates.get(voter) ?? { promised: ZERO_BALLOT, acceptedBallots: new Map(), commitIndex: 0 };
    this.durableStates.set(voter, state);
    return state;
  }

  private checkVote(kiosk: SimulatedKiosk, messageType: string, ballot: Ballot): void {
    this.takeSteps(kiosk);
    assertRule(!this.votersWithLostData.has(voterKey(kiosk)), 'amnesia', `kiosk ${kiosk.id} sends ${messageType} after its disk lost data`);
    assertRule(
      compareBallots(this.durableState(kiosk).promised, ballot) >= 0,
      'durable first',
      `kiosk ${kiosk.id} sends ${messageType} ${formatBallot(ballot)} before it is on its disk`,
    );
    const voter = voterKey(kiosk);
    const previousPromise = this.sentPromises.get(voter) ?? ZERO_BALLOT;
    if (messageType === 'prepare') {
      const owner = this.ballotOwners.get(`${voter} ${ballotKey(ballot)}`);
      assertRule(
        owner === undefined || owner === kiosk.engine,
        'ballot reuse',
        `kiosk ${kiosk.id} campaigns again in ${formatBallot(ballot)} after a restart`,
      );
      this.ballotOwners.set(`${voter} ${ballotKey(ballot)}`, kiosk.engine!);
    }
    if (compareBallots(ballot, previousPromise) > 0) this.sentPromises.set(voter, ballot);
  }

  /** Slot 1 needs the signatures of all initial members. */
  private checkSignatures(kiosk: SimulatedKiosk, entry: Shop['bootstrap']): void {
    for (const member of entry.members) {
      // The kiosk's own signature need not be on disk yet, because the last member to sign may write it together with slot 1.
      const hasSigned = this.signatures.has(`${nameOf(member)} ${canonicalJson(entry)}`) || member.node === kiosk.id;
      assertRule(hasSigned, 'founding', `slot 1 is chosen without the signature of kiosk ${member.node}`);
    }
  }

  onSnapshot(kiosk: SimulatedKiosk, slot: number): void {
    this.paxos.onSaved(kiosk, slot);
  }

  private checkResults({ slot, value }: Entry<Shop>, results: readonly CommandResult[]): void {
    for (const [index, command] of commandsIn(value).entries()) {
      const result = results[index]!;
      if (result.duplicate) continue;
      this.checkNotRefused(command.requestId);
      if (command.op === 'settle') for (const { requestId } of command.sales) this.checkNotRefused(requestId);
      this.reserves.onCommandApplied(command, result);
    }
    this.model.check(slot, value, results);
  }
}

function maxBallot(a: Ballot, b: Ballot): Ballot {
  return compareBallots(a, b) >= 0 ? a : b;
}

function voterKey(kiosk: SimulatedKiosk): string {
  return nameOf(kiosk.identity);
}

function ballotKey(ballot: Ballot): string {
  return `${ballot.round}.${ballot.priority}.${ballot.node}.${ballot.incarnation}`;
}
