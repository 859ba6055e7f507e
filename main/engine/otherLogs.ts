import type { Incarnation, KioskId } from '../../shared/ballot';
import { type LocalizedMessage, localized } from '../../shared/i18n/messages';
import type { LogStatus } from '../log/messages';
import type { Millis } from '../paxos';

/** A kiosk with another log counts as running for this long after it was last heard. */
export const HELD_BACK_MS = 15_000;
/** A site that has been open this long continues to sell when it meets a kiosk that was recovered meanwhile. */
export const JUST_OPENED_MS = 10_000;

/** When a log was in use, by the monotonic clock. */
interface LogUsage {
  /** When the site started selling from this log; null if it has not started. */
  readonly openSince: number | null;
  /** When the site last sold from it before this run; null for never. */
  readonly soldAt: number | null;
}

interface RecoveryInfo {
  readonly incarnation: Incarnation;
  readonly at: number;
}

export interface OwnLog extends LogUsage {
  readonly kiosk: KioskId;
  /** Oldest first, each with the previous members, including the recovered kiosk. */
  readonly recoveries: readonly (RecoveryInfo & { readonly before: readonly KioskId[] })[];
}

interface OtherLog extends LogUsage {
  readonly recoveries: readonly RecoveryInfo[];
  readonly heardAt: number;
}

/**
 * Detects a split brain after a forced recovery. If the majority was not lost after all, the site has two logs. Kiosks with different logs
 * refuse to link, but learn of each other in the handshake, and one side stops selling until the other is gone. The first recovery that
 * only one side has decides which: a majority that has sold since then continues, and one that has only just returned stops.
 */
export class OtherLogs {
  private readonly peerLogs = new Map<KioskId, OtherLog>();

  record(kiosk: KioskId, { openMs, soldMs, recoveries }: LogStatus, now: Millis): void {
    this.peerLogs.set(kiosk, {
      openSince: openMs === null ? null : now - openMs,
      soldAt: soldMs === null ? null : now - soldMs,
      recoveries: recoveries.map(({ incarnation, ms }) => ({ incarnation, at: now - ms })),
      heardAt: now,
    });
  }

  /** Returns why this kiosk must stop selling, or null if it may sell. */
  holdsBack(localLog: OwnLog, now: Millis): LocalizedMessage | null {
    const survivors = localLog.recoveries.map((): KioskId[] => []);
    let reason: LocalizedMessage | null = null;
    for (const { kiosk, other, fork, localRecovery, peerRecovery } of this.listForks(localLog, now)) {
      if (localRecovery !== undefined && peerRecovery !== undefined) {
        if (peerRecovery.at < localRecovery.at) reason = localized('recovered_twice', kiosk, localLog.kiosk);
      } else if (localRecovery !== undefined) {
        if (localRecovery.before.includes(kiosk) && usedSince(other, localRecovery.at, other.heardAt)) survivors[fork]!.push(kiosk);
      } else if (peerRecovery !== undefined && !usedSince(localLog, peerRecovery.at, now)) {
        reason = localized('older_generation', kiosk, other.recoveries.length + 1, localLog.kiosk);
      }
    }
    const needlessIndex = localLog.recoveries.findIndex(({ before }, index) => 2 * survivors[index]!.length > before.length);
    if (needlessIndex === -1) return reason;
    const kiosks = survivors[needlessIndex]!.sort((a, b) => a - b);
    return localized('recovery_was_needless', kiosks, localLog.kiosk);
  }

  /** Returns a message that names a kiosk at which the site continues in a newer generation; null if none is heard. */
  findSuccessor(localLog: OwnLog, now: Millis): LocalizedMessage | null {
    const newerLog = this.listForks(localLog, now).find(
      ({ localRecovery, peerRecovery }) => localRecovery === undefined && peerRecovery !== undefined,
    );
    return newerLog === undefined
      ? null
      : localized('older_generation', newerLog.kiosk, newerLog.other.recoveries.length + 1, localLog.kiosk);
  }

  /** The kiosks with another log, each with the first recovery that differs. */
  private listForks(localLog: OwnLog, now: Millis) {
    for (const [kiosk, { heardAt }] of this.peerLogs) if (now - heardAt > HELD_BACK_MS) this.peerLogs.delete(kiosk);
    return [...this.peerLogs].map(([kiosk, other]) => {
      const fork = firstDifference(localLog.recoveries, other.recoveries);
      return { kiosk, other, fork, localRecovery: localLog.recoveries[fork], peerRecovery: other.recoveries[fork] };
    });
  }
}

/** Reports whether two kiosks have different logs. A kiosk that has no log yet can learn either, so it differs from none. */
export function isOtherLog(a: LogStatus, b: LogStatus): boolean {
  return a.generation > 0 && b.generation > 0 && (a.generation !== b.generation || a.recovery !== b.recovery);
}

function firstDifference(a: readonly RecoveryInfo[], b: readonly RecoveryInfo[]): number {
  const at = a.findIndex(({ incarnation }, index) => incarnation !== b[index]?.incarnation);
  return at === -1 ? a.length : at;
}

/** Whether a log was still in use after a recovery. One that was only just opened again does not count. */
function usedSince({ openSince, soldAt }: LogUsage, recovery: number, now: number): boolean {
  if (soldAt !== null && soldAt > recovery) return true;
  return openSince !== null && (openSince < recovery || now - openSince >= JUST_OPENED_MS);
}
