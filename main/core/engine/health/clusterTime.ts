import type { NodeId } from '../../../../shared/ballot';
import { doClocksAgree, isClearlyAfter, isPossibleTime } from '../../../../shared/clocks';
import type { ClockRequest } from '../../../../shared/commands/site/clock';
import { HOUR_MS } from '../../../../shared/constants';
import { type Identity, isMember, type Millis, ROUND_TRIP_MAX_MS } from '../../../paxos';
import type { ShopStatus } from '../../formats/messages';
import type { EngineState } from '../config';

/** If a majority of the wall clocks jump, the cluster time follows them only after this long. */
export const CLOCK_JUMP_WAIT_MS: Millis = 10_000;

/** A wall-clock time minus this node's monotonic clock. It stays the same while the wall clock runs steadily, and changes if it jumps. */
type Offset = number;

/** How many settings of the local clock are remembered as confirmed, so that a clock that jumps and returns is trusted again. */
const CONFIRMED_OFFSETS_MAX = 4;
/** The choice is made again between two ticks if the local clock has moved by more than this. */
const RECHOOSE_AFTER_MS: Millis = 1_000;

/** A smaller jump changes little at a gate, and is not worth a question. */
const QUESTIONED_JUMP_MS: Millis = HOUR_MS;

interface Reading {
  readonly peer: Identity;
  readonly readAt: Millis;
  readonly offset: Offset;
  readonly confirmedOffset: Offset | null;
}

/** What the members' clocks show. */
interface Tally {
  /** The possible clocks, ordered by how many agree with each, most first. Among equals the earlier comes first. */
  readonly ranked: readonly { readonly offset: Offset; readonly count: number }[];
  /** The time that a majority of the members' clocks show, or null if there is none. */
  readonly majority: Offset | null;
  /** Whether this node knows the clocks of a majority, possible or not. */
  readonly hearsMajority: boolean;
}

interface Choice {
  readonly localOffset: Offset;
  /** The readings of the other members that the choice is based on. */
  readonly readings: readonly Reading[];
  /** The time that a majority of the members' clocks show, or null if there is none. */
  readonly majority: Offset | null;
  /** The times that a majority has agreed on at some point, as this node and its peers remember them. */
  readonly confirmed: readonly Offset[];
  /** The cluster time, or null if nothing tells the time. */
  readonly chosen: Offset | null;
}

/** The clocks of this node and of the members that it hears, if any of them is impossible or differs from the cluster time. */
export interface ClockDispute {
  /** What each clock shows, in milliseconds since 1970, ordered by node. */
  readonly clocks: readonly { readonly node: NodeId; readonly time: number }[];
  /** The nodes whose clocks are wrong. It is empty unless this is clear for every clock that differs. */
  readonly wrong: readonly NodeId[];
}

/**
 * The time on which the cluster agrees. The leader stamps batches with it. An impossible clock never counts. The first rule that applies
 * decides:
 *
 * 1. The time that a majority of the members' clocks show. It is then *confirmed*, and each node carries it forward on its monotonic clock.
 *    If the majority jumps, the confirmed time stays in force for CLOCK_JUMP_WAIT_MS, so that a short fault changes nothing.
 * 2. A clock that still shows a confirmed time.
 * 3. The confirmed time itself, if this node hears no majority or no possible clock.
 * 4. The time that most clocks show, preferring one that is not behind the log's time.
 * 5. This node's own clock, if it is possible, and otherwise the time that was chosen last.
 *
 * Among equals the earlier time wins, because a time that is too late would let deadlines pass. A time that a clerk has chosen (see `jumpMs`)
 * comes before rule 2.
 */
export class ClusterTime {
  private readonly readings = new Map<NodeId, Reading>();
  /** The latest confirmed time, or null if there has been none since this node started or slept. */
  private agreedOffset: Offset | null = null;
  /** The settings of the local clock that a majority has confirmed, oldest first. */
  private confirmedLocalOffsets: readonly Offset[] = [];
  /** Since when a majority has contradicted `agreedOffset`, or null if it does not. */
  private contradictedSince: Millis | null = null;
  /** The setting of the local clock when a majority or a clerk last told the time, or null if none has. */
  private checkedLocalOffset: Offset | null = null;
  /** The time that a clerk has chosen since a majority last told it. It is never reported to the peers. */
  private clerkOffset: Offset | null = null;
  private cachedChoice: Choice | null = null;

  constructor(private readonly deps: EngineState) {}

  /** The cluster time in milliseconds since 1970. It is the local clock if that agrees with it, and the log's time if it is not known. */
  get now(): number {
    const clock = this.deps.config.clock();
    return Math.round(clock - this.computeSkewMs(clock));
  }

  /** Whether anything tells the time. It is false if all clocks are impossible, and have been since this node started. */
  get isKnown(): boolean {
    return this.getChoice().chosen !== null;
  }

  get isLocalClockWrong(): boolean {
    return this.skewMs !== 0;
  }

  /** How far the local clock is ahead of the cluster time, or 0 if they agree. */
  get skewMs(): Millis {
    return this.computeSkewMs(this.deps.config.clock());
  }

  /**
   * How far the local clock is ahead of the cluster time, if it has jumped and no other clock says which of the two is right; otherwise null.
   * Either the clock is wrong, or the machine has slept unnoticed while the monotonic clock stood still. Only a person can tell.
   */
  get jumpMs(): Millis | null {
    const { localOffset, readings, majority, chosen } = this.getChoice();
    if (majority !== null || chosen === null || this.checkedLocalOffset === null || !this.isPossible(localOffset)) return null;
    const hasJumped = [this.checkedLocalOffset, chosen].every((offset) => Math.abs(localOffset - offset) >= QUESTIONED_JUMP_MS);
    return hasJumped && !readings.some(({ offset }) => doClocksAgree(offset, chosen)) ? localOffset - chosen : null;
  }

  get isChosenByClerk(): boolean {
    return this.clerkOffset !== null;
  }

  /**
   * Whether the cluster time may be wrong: no majority has confirmed it, as far as this node and its peers remember, or the clocks differ
   * and it is not clear which is right. A clock that a majority outvotes raises no doubt.
   */
  get isInDoubt(): boolean {
    const { majority, confirmed, chosen } = this.getChoice();
    const isConfirmed = chosen !== null && !this.isChosenByClerk && (chosen === majority || agreesWithAny(chosen, confirmed));
    return !isConfirmed || this.dispute?.wrong.length === 0;
  }

  /** The confirmed time that this node reports to its peers, in milliseconds since 1970, or undefined if it knows none. */
  get confirmedTime(): number | undefined {
    const offset = this.findConfirmedOffset(this.getChoice().localOffset);
    return offset === null ? undefined : Math.round(offset + this.deps.now());
  }

  /** Returns the clocks for display, or null if they all agree with the cluster time. */
  get dispute(): ClockDispute | null {
    const { config } = this.deps;
    const now = this.deps.now();
    const { localOffset, readings, majority, confirmed, chosen } = this.getChoice();
    const clocks = [{ peer: config.self, offset: localOffset }, ...readings].sort((a, b) => a.peer.node - b.peer.node);
    const differing = clocks.filter(({ offset }) => chosen === null || !this.isPossible(offset) || !doClocksAgree(offset, chosen));
    if (differing.length === 0) return null;
    // A clock that a majority once confirmed is never called wrong: the others may be the ones that have jumped.
    const isWrong = ({ offset }: { offset: Offset }) =>
      !this.isPossible(offset) || (majority === chosen && !agreesWithAny(offset, confirmed));
    return {
      clocks: clocks.map(({ peer, offset }) => ({ node: peer.node, time: Math.round(offset + now) })),
      wrong: differing.every(isWrong) ? differing.map(({ peer }) => peer.node) : [],
    };
  }

  /** Stores the clock of a peer that has responded to a heartbeat. */
  onStatus(peer: Identity, { clock, confirmedTime }: Pick<ShopStatus, 'clock' | 'confirmedTime'>): void {
    const now = this.deps.now();
    const confirmedOffset = confirmedTime === undefined ? null : confirmedTime - now;
    this.readings.set(peer.node, { peer, readAt: now, offset: clock - now, confirmedOffset });
    this.update();
    // A tick must not do this: after an unnoticed sleep, the readings from before it still look fresh.
    const { majority, localOffset } = this.getChoice();
    if (majority !== null) this.checkedLocalOffset = localOffset;
  }

  /** Goes by the time that a clerk has chosen, until a majority tells the time again. */
  onChosen(right: ClockRequest['right']): void {
    const { localOffset, chosen } = this.getChoice();
    this.clerkOffset = right === 'machine' ? localOffset : chosen;
    this.checkedLocalOffset = localOffset;
    this.update();
  }

  onDisconnected(node: NodeId): void {
    this.readings.delete(node);
    this.update();
  }

  /** Forgets everything that relies on the monotonic clock, which may have stopped while the machine slept. */
  onSlept(): void {
    this.readings.clear();
    this.agreedOffset = null;
    this.clerkOffset = null;
    this.confirmedLocalOffsets = [];
    this.cachedChoice = null;
    this.update();
  }

  /** Chooses the time again, and confirms it if a majority shows it. Call it on every tick. */
  update(): void {
    const { config } = this.deps;
    const now = this.deps.now();
    this.cachedChoice = this.choose(config.clock() - now);
    const { localOffset, majority, chosen } = this.cachedChoice;
    this.contradictedSince = majority === null || majority === chosen ? null : (this.contradictedSince ?? now);
    if (majority === null || majority !== chosen) return;
    this.agreedOffset = majority;
    this.clerkOffset = null;
    if (doClocksAgree(localOffset, majority) && !this.wasConfirmed(localOffset))
      this.confirmedLocalOffsets = [...this.confirmedLocalOffsets, localOffset].slice(-CONFIRMED_OFFSETS_MAX);
  }

  private computeSkewMs(clock: number): Millis {
    const now = this.deps.now();
    const { chosen } = this.getChoice(clock);
    if (chosen === null) return clock - this.deps.shop().now;
    return isPossibleTime(clock) && doClocksAgree(clock, chosen + now) ? 0 : clock - (chosen + now);
  }

  private getChoice(clock = this.deps.config.clock()): Choice {
    const localOffset = clock - this.deps.now();
    if (this.cachedChoice === null || Math.abs(localOffset - this.cachedChoice.localOffset) > RECHOOSE_AFTER_MS)
      this.cachedChoice = this.choose(localOffset);
    return this.cachedChoice;
  }

  private choose(localOffset: Offset): Choice {
    const readings = this.listFreshReadings();
    const remembered = [this.findConfirmedOffset(localOffset), ...readings.map(({ confirmedOffset }) => confirmedOffset)];
    const confirmed = remembered.filter((offset) => offset !== null);
    const tally = this.tallyClocks(localOffset, readings);
    const chosen =
      this.followMajority(tally) ??
      this.clerkOffset ??
      this.findConfirmedClock(tally, confirmed) ??
      this.carryConfirmedTime(tally, confirmed) ??
      this.findMostShownTime(tally) ??
      this.findLastResort(localOffset);
    return { localOffset, readings, majority: tally.majority, confirmed, chosen };
  }

  private listFreshReadings(): readonly Reading[] {
    const { voters } = this.deps.replica;
    const now = this.deps.now();
    return [...this.readings.values()].filter(({ peer, readAt }) => now - readAt <= ROUND_TRIP_MAX_MS && isMember(voters, peer));
  }

  private tallyClocks(localOffset: Offset, readings: readonly Reading[]): Tally {
    const { voters } = this.deps.replica;
    const votes = [...(isMember(voters, this.deps.config.self) ? [localOffset] : []), ...readings.map(({ offset }) => offset)];
    const possible = votes.filter((offset) => this.isPossible(offset));
    const countVotes = (offset: Offset) => possible.filter((other) => doClocksAgree(offset, other)).length;
    const isMajority = (count: number) => 2 * count > voters.length;
    const ranked = possible
      .map((offset) => ({ offset, count: countVotes(offset) }))
      .sort((a, b) => b.count - a.count || a.offset - b.offset);
    return {
      ranked,
      majority: isMajority(ranked[0]?.count ?? 0) ? ranked[0]!.offset : null,
      hearsMajority: isMajority(votes.length),
    };
  }

  /** Rule 1. Like the other rules, it returns null if it does not apply. */
  private followMajority({ majority }: Tally): Offset | null {
    if (majority === null) return null;
    const { agreedOffset, clerkOffset, contradictedSince } = this;
    const now = this.deps.now();
    const hasJumped = agreedOffset !== null && !doClocksAgree(majority, agreedOffset);
    const isRecent = now - (contradictedSince ?? now) < CLOCK_JUMP_WAIT_MS;
    return hasJumped && isRecent && clerkOffset === null ? agreedOffset : majority;
  }

  /** Rule 2. */
  private findConfirmedClock({ ranked }: Tally, confirmed: readonly Offset[]): Offset | null {
    return ranked.find(({ offset }) => agreesWithAny(offset, confirmed))?.offset ?? null;
  }

  /** Rule 3. */
  private carryConfirmedTime({ ranked, hearsMajority }: Tally, confirmed: readonly Offset[]): Offset | null {
    return hearsMajority && ranked.length > 0 ? null : (confirmed[0] ?? null);
  }

  /** Rule 4. */
  private findMostShownTime({ ranked }: Tally): Offset | null {
    const mostShown = ranked.filter(({ count }) => count === ranked[0]!.count).map(({ offset }) => offset);
    const isBehindLog = (offset: Offset) => isClearlyAfter(this.deps.shop().now, offset + this.deps.now());
    return mostShown.find((offset) => !isBehindLog(offset)) ?? mostShown[0] ?? null;
  }

  /** Rule 5. But a node without a vote goes by its own clock, which is all that it has until it hears a member. */
  private findLastResort(localOffset: Offset): Offset | null {
    return this.isPossible(localOffset) ? localOffset : (this.cachedChoice?.chosen ?? null);
  }

  private findConfirmedOffset(localOffset: Offset): Offset | null {
    return this.wasConfirmed(localOffset) ? localOffset : this.agreedOffset;
  }

  private wasConfirmed(localOffset: Offset): boolean {
    return agreesWithAny(localOffset, this.confirmedLocalOffsets);
  }

  private isPossible(offset: Offset): boolean {
    return isPossibleTime(offset + this.deps.now());
  }
}

function agreesWithAny(offset: Offset, others: readonly Offset[]): boolean {
  return others.some((other) => doClocksAgree(offset, other));
}
