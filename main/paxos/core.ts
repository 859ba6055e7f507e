import { type Ballot, compareBallots, type KioskId, type Slot } from '../../shared/ballot';
import type { ReplicaConfig } from './config';
import { isMember, type LogId } from './configurations';
import type { Lsn } from './io';
import type { DurableState, JournalRecord } from './journal';
import type { Log } from './log';
import { Outbox } from './outbox';
import { PeerMemory } from './peerMemory';
import type { Rules } from './rules';
import { type Millis, SLOW_DISK_MS } from './timing';
import type { Bootstrap, Command, Member, RequestId } from './values';

/** State shared by the parts of a replica. `promised` never falls, in memory or on disk; applied <= log.chosen. */
export class Core {
  /** Collects what has to be done: records to write and messages to send. */
  readonly out = new Outbox();
  readonly log: Log;
  /** Time of the current input. */
  now: Millis = 0;
  /** The application has applied the log up to here. */
  applied: Slot = 0;
  signed: Bootstrap | null;
  /** This kiosk is shutting down: it must not lead again. */
  leaving = false;
  /** The site has another log, which may be the right one. */
  suspendedByApp = false;
  /** Members whose state differs, while it is unclear who is right. */
  disputedBy: readonly KioskId[] = [];
  /** The journal says that everything up to here is chosen and held. */
  savedCommitIndex: Slot;
  /** Unanswered commands of this kiosk's clients that have left the kiosk; kept over a restart. */
  readonly pending: Map<RequestId, Command>;
  /** Sales that this kiosk proposed as leader and never answered, because it lost its majority first. */
  readonly unacknowledged: Set<RequestId>;
  readonly peers: PeerMemory;
  /** This kiosk has the history from this slot on; 1 means all of it. */
  firstSlot: Slot = 1;
  /** A snapshot is replacing the log: nothing may be chosen meanwhile. */
  installing = false;
  /** The log of the first page that this kiosk got; null before that. */
  private followed: LogId | null;
  /** What was on disk when this run began. */
  readonly atStartup: { readonly ballot: Ballot; readonly slot: Slot };
  /** Highest slot that this run has voted in. */
  lastVoted: Slot = 0;
  private highestPromise: Ballot;
  private highestRound: number;

  constructor(
    readonly config: Required<ReplicaConfig>,
    readonly rules: Rules,
    durable: DurableState,
  ) {
    this.log = durable.log;
    this.signed = durable.signed;
    this.highestPromise = durable.promised;
    this.highestRound = durable.promised.round;
    this.savedCommitIndex = durable.savedCommitIndex;
    this.applied = durable.log.base;
    this.atStartup = { ballot: durable.promised, slot: durable.log.last };
    this.pending = durable.pending;
    this.unacknowledged = new Set(durable.pending.keys());
    this.peers = new PeerMemory(durable.peers);
    this.followed = durable.followed;
  }

  get promised(): Ballot {
    return this.highestPromise;
  }

  write(record: JournalRecord): Lsn {
    return this.out.write(record, this.now);
  }

  /** Promises a ballot. The promise is durable before any message tells of it. */
  promise(ballot: Ballot): void {
    this.raisePromise(ballot);
    this.write({ t: 'promise', ballot });
  }

  /** The promise that an acceptance of this ballot implies. */
  raisePromise(ballot: Ballot): void {
    if (compareBallots(ballot, this.highestPromise) > 0) this.highestPromise = ballot;
    this.observeRound(ballot);
  }

  observeRound(ballot: Ballot): void {
    if (ballot.round > this.highestRound) this.highestRound = ballot.round;
  }

  nextBallot(): Ballot {
    const { kiosk, incarnation, priority } = this.config.self;
    return { round: this.rules.nextRound(this.highestRound), priority, kiosk, incarnation };
  }

  /** Slot 1 is known here. Nobody votes before that. */
  get bootstrapped(): boolean {
    return this.log.commitIndex > 0;
  }

  /** The log that this kiosk has. Generation 0 means none. */
  get logId(): LogId {
    return this.bootstrapped ? this.learnedLog : { generation: 0, recovery: '' };
  }

  /** The log that this kiosk learns. It may not have reached the recovery that began it. */
  get learnedLog(): LogId {
    const { generation, recovery } = this.log.configurations;
    return this.followed !== null && this.followed.generation > generation ? this.followed : { generation, recovery };
  }

  /** From now on learns only from this log, also after a restart. */
  follow({ generation, recovery }: LogId): void {
    if (this.followed?.generation === generation && this.followed.recovery === recovery) return;
    this.followed = { generation, recovery };
    this.write({ t: 'follow', generation, recovery });
  }

  /** This kiosk's log may be wrong: it doesn't vote, and sends nobody its entries. */
  get suspended(): boolean {
    return this.suspendedByApp || this.disputedBy.length > 0;
  }

  /** The members that decide a slot; none before the founding. */
  electorate(slot: Slot): readonly Member[] {
    return this.rules.electorate(this.log.configurations, slot) ?? [];
  }

  /** The members that decide the next open slot. */
  get voters(): readonly Member[] {
    return this.electorate(this.log.commitIndex + 1);
  }

  get isVoter(): boolean {
    return isMember(this.voters, this.config.self);
  }

  /** The disk is too slow for a leader. */
  get hasSlowDisk(): boolean {
    return this.out.diskDelayMs(this.now) > SLOW_DISK_MS;
  }

  /** This incarnation was a member and no longer is. */
  get removed(): boolean {
    return this.removedFrom !== null;
  }

  get removedFrom(): Slot | null {
    return this.bootstrapped && !this.isVoter ? this.log.configurations.removedFrom(this.config.self) : null;
  }

  /** The newest configuration has this kiosk in another incarnation: it lost its data, and does not vote. */
  get lostData(): boolean {
    const { kiosk, incarnation } = this.config.self;
    const members = this.log.configurations.newest?.members ?? [];
    return members.some((member) => member.kiosk === kiosk && member.incarnation !== incarnation);
  }
}
