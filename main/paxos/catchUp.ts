import { type Ballot, type KioskId, type Slot, sameBallot } from '../../shared/ballot';
import type { Core } from './core';
import type { Election } from './election';
import { type MessageOf, page } from './messages';
import { Pace } from './pace';
import type { Progress, SnapshotExchange } from './snapshots';
import { HEARTBEAT_MS, type Millis, PROPOSE_LAG_SLOTS } from './timing';
import type { Identity } from './values';

/**
 * Learns what is chosen: from the leader's chosen mark for entries accepted in that leader's ballot, and by pages of chosen
 * entries, from any kiosk, for all others.
 */
export class CatchUp {
  private request: { readonly kiosk: KioskId; readonly at: Millis } | null = null;
  private readonly pace: Pace;
  private checkedAt: Millis = Number.NEGATIVE_INFINITY;
  private commitIndexAtCheck: Slot = 0;

  constructor(
    private readonly core: Core,
    private readonly election: Election,
    private readonly snapshots: SnapshotExchange,
  ) {
    this.pace = new Pace(core.config.pageBytes);
  }

  /**
   * The leader of `ballot` says that everything up to `chosen` is chosen. Requests the entries that this kiosk lacks or holds in
   * another ballot.
   */
  onCommit(from: Identity, ballot: Ballot, commitIndex: Slot): void {
    const { log } = this.core;
    if (this.core.installing) return;
    while (log.commitIndex < commitIndex) {
      const next = log.get(log.commitIndex + 1);
      if (next === undefined || !this.core.rules.commitCounts(next.ballot, ballot)) break;
      log.choose(log.commitIndex + 1);
    }
    if (log.commitIndex < commitIndex) this.requestPage(from.kiosk);
  }

  /** Requests entries from a kiosk that knows more of them, unless an answer is on its way. */
  requestPage(kiosk: KioskId): void {
    const { request: asked, core } = this;
    if (this.snapshots.busy) return;
    if (asked !== null) {
      if (!this.pace.isLate(core.now - asked.at, this.election.responseMs(asked.kiosk))) return;
      this.pace.onTimeout();
    }
    this.request = { kiosk, at: core.now };
    core.out.send(kiosk, { t: 'log-request', from: core.log.commitIndex + 1, bytes: this.pace.bytes });
  }

  onRequest(from: Identity, { from: start, bytes }: MessageOf<'log-request'>): void {
    const { log } = this.core;
    if (start > log.commitIndex || start < 1) return;
    if (start <= log.base) {
      this.core.out.send(from.kiosk, { t: 'log-page', entries: [], chosen: log.commitIndex, base: log.base, ...this.core.logId });
      return;
    }
    const { entries } = page(log.range(start, log.commitIndex), Math.min(bytes, this.core.config.pageBytes));
    this.core.out.send(from.kiosk, { t: 'log-page', entries, chosen: log.commitIndex, ...this.core.logId });
  }

  onPage(from: Identity, message: MessageOf<'log-page'>): void {
    const { core } = this;
    if (core.installing || !this.isOfThisLog(message)) return;
    if (this.request?.kiosk === from.kiosk) this.pace.onArrival(core.now - this.request.at, this.election.responseMs(from.kiosk));
    if (message.base !== undefined && message.base > core.log.commitIndex) {
      this.request = null;
      this.snapshots.start(from.kiosk);
      return;
    }
    const before = core.log.commitIndex;
    for (const { slot, ballot, value } of message.entries) {
      if (slot !== core.log.commitIndex + 1) continue;
      // The founding of another site. Kiosks of different sites should never link.
      if (value.kind === 'founding' && value.uid !== core.config.uid) return;
      const stored = core.log.get(slot);
      if (stored === undefined || !sameBallot(stored.ballot, ballot)) {
        core.log.put(slot, ballot, value);
        core.write({ t: 'learn', slot, ballot, value });
      }
      core.log.choose(slot);
    }
    // A duplicate or late page: the next request is already on its way.
    if (core.log.commitIndex === before) return;
    this.request = null;
    if (message.chosen > core.log.commitIndex) this.requestPage(from.kiosk);
  }

  /**
   * A recovered site may have two logs with a common beginning, and a new kiosk may be linked to both. It keeps to the log of its
   * first page; mixing them would make a third.
   */
  private isOfThisLog({ generation, recovery }: MessageOf<'log-page'>): boolean {
    const { core } = this;
    if (!core.bootstrapped && !this.snapshots.busy) core.follow({ generation, recovery });
    const log = core.learnedLog;
    return log.generation === generation && log.recovery === recovery;
  }

  /** How many slots this kiosk is behind the leader; 0 if so few that it can sell meanwhile. */
  get lag(): number {
    const missing = (this.election.servingNeighbour()?.status?.chosen ?? 0) - this.core.log.commitIndex;
    return missing > PROPOSE_LAG_SLOTS ? missing : 0;
  }

  /** Progress in parts of a snapshot or slots of the log; null unless far behind. */
  get progress(): Progress | null {
    const { lag } = this;
    const { commitIndex } = this.core.log;
    return this.snapshots.progress ?? (lag === 0 ? null : { have: commitIndex, of: commitIndex + lag });
  }

  onDisconnected(kiosk: KioskId): void {
    if (this.request?.kiosk === kiosk) this.request = null;
  }

  /** Once per heartbeat: if this kiosk is behind and made no progress, it asks a peer again. */
  tick(): void {
    const { core } = this;
    if (core.now - this.checkedAt < HEARTBEAT_MS) return;
    const stalled = core.log.commitIndex === this.commitIndexAtCheck;
    this.checkedAt = core.now;
    this.commitIndexAtCheck = core.log.commitIndex;
    if (!stalled) return;
    const ahead = this.election
      .all()
      .filter(({ status }) => status !== null && status.chosen > core.log.commitIndex)
      .sort((a, b) => b.status!.chosen - a.status!.chosen);
    // Prefer a peer other than the one that did not answer.
    const best = ahead.find(({ peer }) => peer.kiosk !== this.request?.kiosk) ?? ahead[0];
    if (best !== undefined) this.requestPage(best.peer.kiosk);
  }
}
