import type { KioskId } from '../../../../shared/ballot';
import type { FenceKind } from '../../../../shared/domain/site/fences';
import type { KeyState } from '../../../../shared/domain/site/keys';
import { formatClockTime } from '../../../../shared/i18n/formatters';
import { type LocalizedMessage, localized, toEnglish } from '../../../../shared/i18n/messages';
import { sha256 } from '../../../lib/hash';
import type { Millis } from '../../../paxos';
import { areOtherLogs, type Greeting, LOG_ID_LENGTH, type LogStatus } from '../../formats/messages';
import type { EngineDeps } from '../effects';
import type { Accusations } from './accusations';
import type { Fences } from './fences';
import type { Peers } from './peers';

/** If a disk write takes longer than this, the kiosk stops selling and reports the problem until the write completes. */
export const DISK_STALL_MS = 800;
/** How long a report of a leader on another log counts. Kiosks that can't link dial each other about every two seconds. */
export const OTHER_LOG_TTL_MS = 15_000;
/** The minimum interval between routine checks of whether this kiosk may sell. A peer's report or a new fence triggers a check at once. */
const REEVALUATE_INTERVAL_MS = 100;

/**
 * Decides whether this kiosk may sell. It has a `problem`, and takes no command, while any of these holds:
 * - The members disagree on the application's state.
 * - No clock shows a possible time.
 * - The disk is not responding.
 * - Its vote has gone to another incarnation.
 *
 * Two logs don't sell in sight of each other. While a known or left-behind key reports a leader on another log, this kiosk sells nothing,
 * but its log goes on. Only a manager can tell which log is to be kept, so both sides stop. All times are on the monotonic clock.
 */
export class SplitBrainGuard {
  /** The engine also sets it if the kiosk fails. */
  problem: LocalizedMessage | null = null;
  /** Names a kiosk that has a leader on another log, or is null. */
  otherLog: LocalizedMessage | null = null;
  /** When each kiosk has last reported a leader on another log. */
  private readonly rivals = new Map<KioskId, Millis>();
  /** When a known kiosk that refuses this one, and when an unknown or revoked key, has last reported a leader. */
  private refuserLedAt: Millis = Number.NEGATIVE_INFINITY;
  private strangerLedAt: Millis = Number.NEGATIVE_INFINITY;
  /** When and from where an unknown key has last claimed that its log has left this kiosk behind, and sells. */
  private restoreClaim: { readonly at: Millis; readonly address: string } | null = null;
  private evaluatedAt: Millis = 0;
  private isLeaving = false;

  constructor(
    private readonly deps: EngineDeps,
    private readonly fences: Fences,
    private readonly peers: Pick<Peers, 'hasDissenterWithLeader'>,
    private readonly accusations: Pick<Accusations, 'isAccused'>,
  ) {}

  /** Whether this kiosk may print and admit from its ledger. That of an accused kiosk may be about to be set aside. */
  get mayWorkOffline(): boolean {
    return this.problem === null && !this.accusations.isAccused && !this.fences.isFullyFenced;
  }

  get maySellOffline(): boolean {
    return this.mayWorkOffline && !this.fences.isFenced;
  }

  /** Whether this kiosk has no leader, while known kiosks that it can't follow have one. That only changes the advice. */
  get isShutOut(): boolean {
    const { progress, now } = this.deps;
    return progress.isCutOff && (now() - this.refuserLedAt <= OTHER_LOG_TTL_MS || this.peers.hasDissenterWithLeader);
  }

  /** Whether this kiosk has no leader, while an unknown or revoked key reports one. Anybody can do that, so it only adds a warning. */
  get hearsStrangers(): boolean {
    return this.deps.progress.isCutOff && this.deps.now() - this.strangerLedAt <= OTHER_LOG_TTL_MS;
  }

  /**
   * The address of a machine that claims to have restored the site, or null. A restore makes new keys, so this kiosk can't tell it from a
   * liar. The claim therefore only adds a warning.
   */
  get restoredAt(): string | null {
    const claim = this.restoreClaim;
    return claim !== null && this.deps.now() - claim.at <= OTHER_LOG_TTL_MS ? claim.address : null;
  }

  /** The id comes from the keyring, because a kiosk that loads a recovered log passes through the old one. Strangers get only a hash. */
  get logStatus(): LogStatus {
    const { replica, config } = this.deps;
    const hash = sha256(`${config.uid} ${config.keyring.log?.id ?? ''}`);
    return { log: replica.commitIndex === 0 ? null : hash.slice(0, LOG_ID_LENGTH), hasLeader: replica.canPropose };
  }

  /** Makes the initial decision on whether this kiosk may sell. Call it before the replica's first step. */
  start(): void {
    // A restart must not end the stop before the other log has had time to report again.
    const reason = this.fences.reasonFor('other_log');
    if (reason !== null) this.rivals.set(reason.values[0] as KioskId, this.deps.now());
    this.reevaluate();
  }

  /** Stops re-evaluating whether this kiosk may sell, because it is shutting down. */
  onLeave(): void {
    this.isLeaving = true;
  }

  onGreeting(link: string, greeting: Greeting, address: string): void {
    const { config, replica, now } = this.deps;
    const { hasLeader, yourKey } = greeting;
    const key = config.keyring.findByLink(link);
    if (hasLeader && key?.state !== 'known') this.strangerLedAt = now();
    else if (hasLeader && yourKey !== 'known') this.refuserLedAt = now();
    if (key === undefined && hasLeader && yourKey === 'left_behind' && areOtherLogs(greeting, this.logStatus))
      this.restoreClaim = { at: now(), address };
    // One kiosk's word does not count against a kiosk that the majority still sells with.
    if (key?.state === 'known' && (yourKey === 'retired' || yourKey === 'stolen') && !replica.canPropose)
      this.fences.raise(
        'revoked',
        localized(yourKey === 'stolen' ? 'own_certificate_revoked' : 'own_key_retired', config.self.node, key.enrolment.kiosk),
        key.enrolment.kiosk,
      );
    if (key === undefined || !isHeeded(key.state) || !hasLeader || !areOtherLogs(greeting, this.logStatus)) return;
    this.rivals.set(key.enrolment.kiosk, now());
    this.reevaluate();
  }

  tick(): void {
    if (this.deps.now() - this.evaluatedAt >= REEVALUATE_INTERVAL_MS) this.reevaluate();
  }

  /** Updates `problem` and `otherLog`, and raises fences as needed. */
  reevaluate(): void {
    if (this.isLeaving) return;
    const { config, replica, statuses, emit } = this.deps;
    const { node: kiosk } = config.self;
    const now = this.deps.now();
    const previousReason = this.problem ?? this.otherLog;
    const { disputedBy } = statuses.divergence;
    const formatClock = () => formatClockTime(config.clock(), this.deps.shop().venueSettings ?? config.venueSettings);
    this.evaluatedAt = now;
    // A rival's word ends as soon as it is retired or stolen.
    for (const [rival, at] of this.rivals)
      if (now - at > OTHER_LOG_TTL_MS || !isHeeded(config.keyring.stateOf(rival))) this.rivals.delete(rival);
    // The fence keeps the reserve out of sale if this kiosk is cut off or restarted, and hears no more reports.
    const rival = Math.min(...this.rivals.keys());
    this.otherLog = this.rivals.size === 0 ? null : this.raiseFence('other_log', localized('other_log_sells', rival), rival);
    this.problem =
      // If the members' states differ and neither side has a majority, nobody knows whose is right, so even offline sales stop.
      (disputedBy.length > 0 ? this.raiseFence('states_differ', localized('states_differ', kiosk, disputedBy)) : null) ??
      (this.deps.shop().isReplaced(config.self) ? localized('own_vote_replaced', kiosk) : null) ??
      (statuses.clusterTime.isKnown ? null : localized('not_valid_now', kiosk, formatClock())) ??
      (replica.health.diskDelayMs > DISK_STALL_MS ? localized('disk_silent', config.dataFolder) : null);
    const reason = this.problem ?? this.otherLog;
    if ((previousReason === null) === (reason === null)) return;
    emit({ type: 'log', line: `kiosk ${kiosk} ${reason === null ? 'may sell again' : `sells nothing: ${toEnglish(reason)}`}` });
  }

  /** Raises a fence. Returns its reason once the fence is durable, and otherwise null. */
  private raiseFence(kind: FenceKind, reason: LocalizedMessage, by?: KioskId): LocalizedMessage | null {
    this.fences.raise(kind, reason, by);
    return this.fences.reasonFor(kind) === null ? null : reason;
  }
}

/** Reports whether a key can stop the sales. One that was left behind can, because its log may still be selling. */
function isHeeded(state: KeyState | 'unknown'): boolean {
  return state === 'known' || state === 'left_behind';
}
