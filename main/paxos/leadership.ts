import { type Ballot, compareBallots, type KioskId, type Slot, sameBallot } from '../../shared/ballot';
import { invariant } from '../../shared/invariant';
import { type Configuration, isMember, type VoterKey, voterKey } from './configurations';
import type { Core } from './core';
import type { Election } from './election';
import type { Lsn } from './io';
import { entryBytes, type Message, type MessageOf } from './messages';
import type { PromiseState } from './rules';
import { ALPHA, CAMPAIGN_MS, HAND_OVER_MS, type Millis, RESEND_MS } from './timing';
import { commandsIn, type Entry, type Identity, type Member, NO_OP, type Value } from './values';

/** Gives the next batch or configuration to propose, or null. */
export interface WorkSource {
  next(): Value | null;
}

interface ReceivedPromise extends PromiseState {
  readonly identity: Identity;
  /** Entries below this slot have arrived; Infinity with the last page. */
  coveredTo: number;
  complete: boolean;
  commitIndex: Slot;
}

interface Proposal {
  readonly slot: Slot;
  readonly value: Value;
}

interface InFlight {
  readonly value: Value;
  readonly acks: Set<VoterKey>;
  readonly ownLsn: Lsn;
  sentAt: Millis;
}

/**
 * The proposer of one ballot: phase 1 for all open slots at once, then phase 2 slot by slot (Lamport, "Paxos Made Simple", section
 * 3). It lasts from the start of a campaign until a higher ballot, a lost majority or a hand-over ends it. Each slot needs promises
 * from a majority of the configuration that governs that slot. So a stable leader skips Prepare only while the configuration stays
 * the same.
 */
export class Leadership {
  readonly startedAt: Millis;
  /** The last slot to take over from earlier ballots. */
  private lastAdoptedSlot: Slot;
  private serving = false;
  /** The first slot that was not chosen when the campaign began. */
  private readonly from: Slot;
  /** The journal record of this kiosk's own promise. */
  private readonly promiseLsn: Lsn;
  private readonly promises = new Map<VoterKey, ReceivedPromise>();
  /** Values that earlier ballots may have chosen. They are proposed again. */
  private readonly adopted = new Map<Slot, { ballot: Ballot; value: Value }>();
  private readonly inFlight = new Map<Slot, InFlight>();
  private nextSlot: Slot;
  private prepareAt: Millis;
  /** Slot of the newest configuration whose members were asked for promises. */
  private preparedConfiguration: Slot;
  /** A majority of these members has promised. */
  private preparedMembers: readonly Member[] | null = null;
  /** Members that durably hold everything below `heldBelow` as chosen. */
  private readonly barrierAcks = new Set<VoterKey>();
  private barrierSlot: Slot = 0;
  private barrierLsn: Lsn | null = null;
  private barrierSentAt: Millis = Number.NEGATIVE_INFINITY;
  /** `announceChosen` has looked at the slots up to here. */
  private scannedTo: Slot;
  /** The chosen mark last sent to each kiosk, and the kiosks that wait for a newer one. */
  private readonly announced = new Map<KioskId, Slot>();
  private readonly awaiting = new Set<KioskId>();
  /** The chosen mark at the last tick. */
  private commitIndexAtTick: Slot = 0;
  private successor: { readonly kiosk: KioskId; askedAt: Millis | null } | null = null;

  constructor(
    private readonly core: Core,
    private readonly election: Election,
    private readonly work: WorkSource,
    readonly ballot: Ballot,
  ) {
    const { log } = core;
    this.startedAt = core.now;
    this.prepareAt = core.now;
    this.from = log.commitIndex + 1;
    this.nextSlot = this.from;
    this.lastAdoptedSlot = log.commitIndex;
    this.scannedTo = log.commitIndex;
    this.preparedConfiguration = log.configurations.newest?.slot ?? 0;
    core.promise(ballot);
    this.promiseLsn = core.out.lastLsn;
    for (const entry of log.range(this.from, log.last)) this.adopt(entry);
    this.sendPrepares();
  }

  /** It has finished phase 1 and accepts new work. */
  get serves(): boolean {
    return this.serving;
  }

  /**
   * All values that it found are chosen, and the members that decide the next slot have promised. If a majority of them then
   * confirms the ballot, every sale answered so far is below the chosen mark.
   */
  get isUpToDate(): boolean {
    return this.adopted.size === 0 && this.preparedFor(this.core.voters);
  }

  /** A configuration is proposed or chosen, and not yet in force. */
  get changePending(): boolean {
    const { newest } = this.core.log.configurations;
    if (newest !== null && this.core.log.commitIndex < newest.from && newest.slot > 1) return true;
    // Looks at all proposed slots above the chosen mark. One of them may be chosen before a lower slot, and is then no longer in
    // flight.
    for (let slot = this.core.log.commitIndex + 1; slot < this.nextSlot; slot += 1) {
      if (this.core.log.get(slot)?.value.kind === 'configuration') return true;
    }
    return false;
  }

  /** Everything proposed is chosen. */
  get idle(): boolean {
    return this.inFlight.size === 0;
  }

  /** This request is proposed and not yet applied. */
  isProposing(requestId: string): boolean {
    return this.someProposed((value) => commandsIn(value).some((command) => command.requestId === requestId));
  }

  /** A cancel of this request is proposed and not yet applied. */
  isCancelling(requestId: string): boolean {
    return this.someProposed((value) => commandsIn(value).some((command) => this.core.config.cancels(command) === requestId));
  }

  /** An entry of this kind is proposed and not yet applied. */
  isProposingKind(kind: Value['kind']): boolean {
    return this.someProposed((value) => value.kind === kind);
  }

  /** Hands leadership to this kiosk once everything proposed is chosen. If it doesn't take over in time, this leader continues. */
  handOverTo(kiosk: KioskId): void {
    this.successor = { kiosk, askedAt: null };
  }

  /** Asks a kiosk to start a campaign now. */
  sendHandOver(kiosk: KioskId): void {
    this.core.out.send(kiosk, { t: 'hand-over', ballot: this.ballot, chosen: this.core.log.commitIndex });
  }

  onPromise(from: Identity, message: MessageOf<'promise'>): void {
    if (!sameBallot(message.ballot, this.ballot)) return;
    const voter = voterKey(from);
    const known = this.promises.get(voter) ?? { identity: from, voter, coveredTo: this.from, complete: false, commitIndex: 0 };
    // A late page of a promise that `onDisconnected` has discarded.
    if (message.from > known.coveredTo) return;
    known.commitIndex = Math.max(known.commitIndex, message.chosen);
    known.coveredTo = Math.max(known.coveredTo, message.more ?? Number.POSITIVE_INFINITY);
    known.complete = known.coveredTo === Number.POSITIVE_INFINITY;
    this.promises.set(voter, known);
    for (const entry of message.entries) this.adopt(entry);
    if (!known.complete) this.sendPrepare(from.kiosk, known.coveredTo);
  }

  onAccepted(from: Identity, message: MessageOf<'accepted'>): void {
    if (!this.core.rules.acceptanceCounts(this.ballot, message.ballot)) return;
    for (const slot of message.slots) this.acknowledge(slot, voterKey(from));
  }

  /** Ignores answers to another ballot or to an earlier, lower Hold. */
  onBarrierAck(from: Identity, message: MessageOf<'held'>): void {
    if (sameBallot(message.ballot, this.ballot) && message.slot + 1 >= this.barrierSlot) this.barrierAcks.add(voterKey(from));
  }

  /** This kiosk's own votes count once they are durable. */
  onDurable(): void {
    const self = voterKey(this.core.config.self);
    if (this.ownCounts(this.promiseLsn) && !this.promises.has(self)) {
      this.promises.set(self, {
        identity: this.core.config.self,
        voter: self,
        coveredTo: Number.POSITIVE_INFINITY,
        complete: true,
        commitIndex: this.from - 1,
      });
    }
    for (const [slot, { ownLsn }] of this.inFlight) if (this.ownCounts(ownLsn)) this.acknowledge(slot, self);
    if (this.barrierLsn !== null && this.core.out.isDurable(this.barrierLsn)) this.barrierAcks.add(self);
  }

  /** Discards promises that don't count yet: a peer that is gone can't send the missing entries. */
  onDisconnected(kiosk: KioskId): void {
    for (const [voter, promise] of this.promises) {
      if (promise.identity.kiosk !== kiosk || voter === voterKey(this.core.config.self)) continue;
      if (!this.counts(promise)) this.promises.delete(voter);
    }
  }

  /** Sends a returning peer everything that it may have missed. */
  onConnected(kiosk: KioskId): void {
    const entries = [...this.inFlight].map(([slot, { value }]) => ({ slot, value }));
    this.sendAccepts([kiosk], entries);
    if (this.wantsPromise(kiosk)) this.sendPrepare(kiosk, this.from);
  }

  tick(): void {
    const { now } = this.core;
    const resendMs = Math.max(RESEND_MS, this.election.responseMs());
    if (now - this.prepareAt >= resendMs) this.sendPrepares();
    // Announce what was chosen by the last tick. Under load an Accept has done so already.
    for (const { peer } of this.election.all())
      if ((this.announced.get(peer.kiosk) ?? 0) < this.commitIndexAtTick) this.awaiting.add(peer.kiosk);
    this.commitIndexAtTick = this.core.log.commitIndex;
    for (const [slot, flight] of this.inFlight) {
      if (now - flight.sentAt < resendMs) continue;
      flight.sentAt = now;
      for (const member of this.core.electorate(slot)) {
        if (!flight.acks.has(voterKey(member))) this.sendAccepts([member.kiosk], [{ slot, value: flight.value }]);
      }
    }
  }

  /** The campaign takes too long and should start again with a higher round. */
  get timedOut(): boolean {
    return !this.serving && this.core.now - this.startedAt >= CAMPAIGN_MS + 4 * this.election.responseMs();
  }

  /** Proposes everything possible now. Runs after every input. */
  advance(): void {
    if (!this.core.rules.mayChoose(this.core.installing)) return;
    this.skipChosen();
    this.prepareNewMembers();
    this.advanceBarrier();
    const proposals: Proposal[] = [];
    for (;;) {
      const slot = this.nextSlot;
      if (!this.core.rules.withinWindow(slot, this.core.applied, ALPHA)) break;
      const members = this.core.electorate(slot);
      if (!this.preparedFor(members)) break;
      this.startServing(slot);
      const configuration = this.core.log.configurations.governing(slot);
      invariant(configuration !== null, `slot ${slot} is proposed before the bootstrap`);
      if (!this.mayPropose(configuration)) break;
      const value = this.valueFor(slot, configuration);
      if (value === null) break;
      this.propose(slot, value);
      proposals.push({ slot, value });
      this.nextSlot += 1;
      this.skipChosen();
    }
    this.advanceHandOver();
    if (proposals.length > 0) this.sendToElectorates(proposals);
    this.announceCommits();
  }

  private sendToElectorates(proposals: readonly Proposal[]): void {
    const peers = new Set<KioskId>();
    for (const { slot } of proposals) for (const member of this.core.electorate(slot)) peers.add(member.kiosk);
    this.sendAccepts([...peers], proposals);
    // Accepts carry the chosen mark.
    for (const kiosk of peers) this.announced.set(kiosk, this.core.log.commitIndex);
  }

  /** Whether the test holds for an entry that is proposed and not yet applied. */
  private someProposed(test: (value: Value) => boolean): boolean {
    for (let slot = this.core.applied + 1; slot < this.nextSlot; slot += 1) {
      const value = this.core.log.get(slot)?.value;
      if (value !== undefined && test(value)) return true;
    }
    return false;
  }

  private advanceHandOver(): void {
    const { successor, core } = this;
    if (successor === null) return;
    if (successor.askedAt !== null) {
      if (core.now - successor.askedAt > HAND_OVER_MS + 2 * this.election.responseMs(successor.kiosk)) this.successor = null;
      return;
    }
    if (!this.idle || core.log.commitIndex + 1 < this.nextSlot) return;
    successor.askedAt = core.now;
    this.sendHandOver(successor.kiosk);
  }

  private adopt(entry: Entry): void {
    if (this.core.log.isChosen(entry.slot)) return;
    const before = this.adopted.get(entry.slot);
    if (before === undefined || this.core.rules.replaces(before, entry)) {
      this.adopted.set(entry.slot, { ballot: entry.ballot, value: entry.value });
    }
  }

  private ownCounts(lsn: Lsn): boolean {
    return this.core.rules.ownVoteCounts(this.core.out.isDurable(lsn));
  }

  private counts(promise: PromiseState): boolean {
    return this.core.rules.promiseCounts(promise, this.core.log.commitIndex);
  }

  private preparedFor(members: readonly Member[]): boolean {
    // A promise that counts stays valid: it is never withdrawn, and the log only grows.
    if (this.preparedMembers === members) return true;
    const voters = new Set<VoterKey>();
    for (const promise of this.promises.values()) if (this.counts(promise)) voters.add(promise.voter);
    if (!this.core.rules.quorum(members, voters)) return false;
    this.preparedMembers = members;
    return true;
  }

  /** The leader serves from its first prepared slot on, but first proposes every value that it found. */
  private startServing(slot: Slot): void {
    for (const found of this.adopted.keys()) if (found >= slot && found > this.lastAdoptedSlot) this.lastAdoptedSlot = found;
    if (this.serving) return;
    this.serving = true;
    this.election.announce();
  }

  private valueFor(slot: Slot, configuration: Configuration): Value | null {
    if (slot <= this.lastAdoptedSlot) return this.core.rules.valueToRepropose(this.adopted.get(slot)?.value, NO_OP);
    const fresh = this.core.leaving || this.successor !== null || this.isPipelineFull(slot) ? null : this.work.next();
    if (fresh !== null) return fresh;
    // A chosen configuration comes into force without traffic: no-ops fill the slots before it, and its first slot.
    const { newest } = this.core.log.configurations;
    const changing = newest !== null && newest.slot > 1 && slot <= newest.from && this.core.log.commitIndex < newest.from;
    return changing && configuration.from <= slot ? NO_OP : null;
  }

  /** Enough batches are in flight: new commands share the next one. More slots would cost messages and wait for the same disks. */
  private isPipelineFull(slot: Slot): boolean {
    return slot - 1 - Math.max(this.core.log.commitIndex, this.lastAdoptedSlot) >= this.core.config.batchesInFlight;
  }

  private propose(slot: Slot, value: Value): void {
    const { core, ballot } = this;
    invariant(sameBallot(core.promised, ballot), `a leader proposes in ${ballot.round} after it promised ${core.promised.round}`);
    core.log.put(slot, ballot, value);
    const ownLsn = core.write({ t: 'accept', slot, ballot, value, chosen: core.log.commitIndex });
    this.inFlight.set(slot, { value, acks: new Set(), ownLsn, sentAt: core.now });
    if (value.kind === 'batch') for (const command of value.commands) core.out.markInFlight(command.requestId);
    if (value.kind === 'configuration') core.out.markInFlight(value.command.requestId);
  }

  private acknowledge(slot: Slot, voter: VoterKey): void {
    const flight = this.inFlight.get(slot);
    if (flight === undefined) return;
    flight.acks.add(voter);
    if (!this.core.rules.quorum(this.core.electorate(slot), flight.acks)) return;
    this.inFlight.delete(slot);
    this.core.log.choose(slot);
  }

  private skipChosen(): void {
    while (this.core.log.isChosen(this.nextSlot)) this.nextSlot += 1;
    for (const slot of this.inFlight.keys()) if (this.core.log.isChosen(slot)) this.inFlight.delete(slot);
    for (const slot of this.adopted.keys()) if (slot <= this.core.log.commitIndex) this.adopted.delete(slot);
  }

  /**
   * Whether the slots of this configuration may be proposed: its first slot waits until a majority of the new members holds
   * everything before it.
   */
  private mayPropose(configuration: Configuration): boolean {
    if (configuration.slot === 1 || this.core.log.commitIndex >= configuration.from) return true;
    if (!isMember(configuration.members, this.core.config.self)) return false;
    return this.core.rules.mayGovern(this.core.applied >= configuration.from - 1, this.isBarrierComplete(configuration));
  }

  private isBarrierComplete(configuration: Configuration): boolean {
    return this.barrierSlot === configuration.from && this.core.rules.quorum(configuration.members, this.barrierAcks);
  }

  /** This leader is not a member from the next slot on, and the new members hold the log: it hands over. */
  get removed(): boolean {
    const configuration = this.core.log.configurations.governing(this.core.log.commitIndex + 1);
    if (configuration === null || isMember(configuration.members, this.core.config.self)) return false;
    return this.isBarrierComplete(configuration) || this.core.log.commitIndex >= configuration.from;
  }

  private advanceBarrier(): void {
    const { commitIndex, configurations } = this.core.log;
    const { newest } = configurations;
    if (newest === null || newest.slot === 1 || commitIndex !== newest.from - 1 || !this.serving) return;
    if (this.barrierSlot !== newest.from) {
      this.barrierSlot = newest.from;
      this.barrierAcks.clear();
      this.barrierSentAt = Number.NEGATIVE_INFINITY;
      this.barrierLsn = this.core.write({ t: 'chosen', slot: commitIndex });
      this.core.savedCommitIndex = commitIndex;
    }
    if (this.core.now - this.barrierSentAt < Math.max(RESEND_MS, this.election.responseMs())) return;
    this.barrierSentAt = this.core.now;
    for (const member of newest.members) {
      if (!this.barrierAcks.has(voterKey(member))) this.sendToMember(member, { t: 'hold', ballot: this.ballot, slot: commitIndex });
    }
  }

  /** Asks the members of a newly chosen configuration for promises, long before its first slot. */
  private prepareNewMembers(): void {
    const newest = this.core.log.configurations.newest?.slot ?? 0;
    if (newest === this.preparedConfiguration) return;
    this.preparedConfiguration = newest;
    this.sendPrepares();
  }

  private sendPrepares(): void {
    this.prepareAt = this.core.now;
    const asked = new Set<KioskId>();
    for (const { members } of this.core.log.configurations.governingFrom(this.core.log.commitIndex + 1)) {
      for (const member of members) {
        if (asked.has(member.kiosk) || !this.wantsPromise(member.kiosk)) continue;
        asked.add(member.kiosk);
        const promise = this.promises.get(voterKey(member));
        this.sendPrepare(member.kiosk, promise === undefined || promise.complete ? this.from : promise.coveredTo);
      }
    }
  }

  /** A linked member that decides an open slot, and whose promise does not count yet. */
  private wantsPromise(kiosk: KioskId): boolean {
    const neighbour = this.election.neighbour(kiosk);
    if (neighbour === undefined) return false;
    const open = this.core.log.configurations.governingFrom(this.core.log.commitIndex + 1);
    if (!open.some(({ members }) => isMember(members, neighbour.peer))) return false;
    const promise = this.promises.get(voterKey(neighbour.peer));
    return promise === undefined || !this.counts(promise);
  }

  private sendPrepare(kiosk: KioskId, from: Slot): void {
    // Only after this kiosk's own promise is durable: a ballot round must never be used twice.
    this.core.out.sendAfter(this.promiseLsn, kiosk, { t: 'prepare', ballot: this.ballot, from });
  }

  private sendAccepts(kiosks: readonly KioskId[], entries: readonly Proposal[]): void {
    if (entries.length === 0) return;
    const pages: Proposal[][] = [[]];
    let bytes = 0;
    for (const entry of entries) {
      const size = entries.length === 1 ? 0 : entryBytes(entry.value);
      if (bytes + size > this.core.config.pageBytes && bytes > 0) {
        pages.push([]);
        bytes = 0;
      }
      pages.at(-1)!.push(entry);
      bytes += size;
    }
    const messages = pages.map((page): Message => ({ t: 'accept', ballot: this.ballot, chosen: this.core.log.commitIndex, entries: page }));
    for (const kiosk of kiosks) {
      if (kiosk === this.core.config.self.kiosk || this.election.neighbour(kiosk) === undefined) continue;
      for (const message of messages) this.core.out.send(kiosk, message);
    }
  }

  /** Sends a kiosk the chosen mark, if it is new to it. */
  announceTo(kiosk: KioskId): void {
    const { commitIndex } = this.core.log;
    if (!this.serving || (this.announced.get(kiosk) ?? 0) >= commitIndex) return;
    this.announced.set(kiosk, commitIndex);
    this.core.out.send(kiosk, { t: 'commit', ballot: this.ballot, chosen: commitIndex });
  }

  /**
   * Sends the new chosen mark to linked kiosks, members or not. A kiosk whose client waits for a sale hears of it at once, the
   * others by the next Accept or at a later tick. A message to everyone for each slot would double the traffic of a quiet site.
   */
  private announceCommits(): void {
    const { log } = this.core;
    for (; this.scannedTo < log.commitIndex; this.scannedTo += 1) {
      const value = log.get(this.scannedTo + 1)?.value;
      if (value === undefined || value.kind === 'no-op') continue;
      // Everybody hears of cancels, voids and changes at once: a client may repeat the sale at any kiosk.
      const recipients =
        value.kind === 'batch' && value.commands.every(this.core.config.notifiesOriginOnly)
          ? value.commands
          : this.election.all().map(({ peer }) => peer);
      for (const { kiosk } of recipients) if (kiosk !== this.core.config.self.kiosk) this.awaiting.add(kiosk);
    }
    if (this.awaiting.size === 0) return;
    for (const { peer } of this.election.all()) if (this.awaiting.has(peer.kiosk)) this.announceTo(peer.kiosk);
    this.awaiting.clear();
  }

  private sendToMember(member: Member, message: Message): void {
    if (this.election.linked(member) !== undefined) this.core.out.send(member.kiosk, message);
  }

  /** True if this ballot ends the leadership. */
  isBelow(ballot: Ballot): boolean {
    return compareBallots(this.ballot, ballot) < 0;
  }
}
