import type { Incarnation, KioskId } from '../../shared/ballot';
import { type LocalizedMessage, localized } from '../../shared/i18n/messages';
import type { LogStatus } from '../log/messages';
import type { Millis } from '../paxos';

/** A kiosk with a diverged log is assumed to be running for this long after it was last heard from. */
export const OTHER_LOG_TTL_MS = 15_000;
/**
 * Applies when a kiosk learns that a peer has started a new log through a forced recovery. The kiosk keeps selling if it has already been
 * selling for this long, and stops otherwise.
 */
export const MIN_SELLING_MS = 10_000;

/** When a log was in use for selling. All times are on the monotonic clock. */
interface LogUsage {
  /** When the site started selling from this log; null if it has not started. */
  readonly sellingSince: number | null;
  /** The time of the last command logged before the kiosk started, or null if there was none. */
  readonly lastCommandAt: number | null;
}

interface RecoveryInfo {
  readonly incarnation: Incarnation;
  readonly at: number;
}

export interface LocalLog extends LogUsage {
  readonly kiosk: KioskId;
  /** The forced recoveries in this log, oldest first. `before` lists the kiosks that were members just before the recovery. */
  readonly recoveries: readonly (RecoveryInfo & { readonly before: readonly KioskId[] })[];
}

interface PeerLog extends LogUsage {
  readonly recoveries: readonly RecoveryInfo[];
  readonly sellingWith: LogStatus['sellingWith'];
  readonly heardAt: number;
}

/**
 * Detects a split brain after a forced recovery. If the majority was not lost after all, the site has two logs. Kiosks with different logs
 * refuse to link, but they learn of each other in the handshake, and one side stops selling until the other is gone.
 *
 * Which side stops depends on the first recovery in which the logs differ:
 * - If the old majority has kept selling since that recovery, the recovered kiosk stops. If it has missed a change of members, it
 *   can't count that majority, and takes one kiosk's word for it.
 * - If the old majority has only just come back, the old majority stops.
 * - If both sides were recovered, the side that was recovered later stops.
 */
export class OtherLogs {
  private readonly peerLogs = new Map<KioskId, PeerLog>();

  record(kiosk: KioskId, { openMs, soldMs, sellingWith, recoveries }: LogStatus, now: Millis): void {
    this.peerLogs.set(kiosk, {
      sellingSince: openMs === null ? null : now - openMs,
      lastCommandAt: soldMs === null ? null : now - soldMs,
      recoveries: recoveries.map(({ incarnation, ms }) => ({ incarnation, at: now - ms })),
      sellingWith,
      heardAt: now,
    });
  }

  /** Returns why this kiosk must stop selling, or null if it may sell. The message's first value names the kiosks that reported it. */
  findReasonToStop(localLog: LocalLog, now: Millis): LocalizedMessage | null {
    const survivors = localLog.recoveries.map((): KioskId[] => []);
    let reason: LocalizedMessage | null = null;
    for (const { kiosk, other, fork, localRecovery, peerRecovery } of this.listForks(localLog, now)) {
      if (localRecovery !== undefined && peerRecovery !== undefined) {
        if (peerRecovery.at < localRecovery.at) reason = localized('recovered_twice', kiosk, localLog.kiosk);
      } else if (localRecovery !== undefined) {
        const { before, at } = localRecovery;
        if (!wasUsedSince(other, at, other.heardAt)) continue;
        if (other.sellingWith !== undefined && other.sellingWith.toSorted().join() !== before.toSorted().join())
          reason = localized('recovery_was_needless', [kiosk], localLog.kiosk);
        else if (before.includes(kiosk)) survivors[fork]!.push(kiosk);
      } else if (peerRecovery !== undefined && !wasUsedSince(localLog, peerRecovery.at, now)) {
        reason = localized('older_generation', kiosk, other.recoveries.length + 1, localLog.kiosk);
      }
    }
    const needlessIndex = localLog.recoveries.findIndex(({ before }, index) => 2 * survivors[index]!.length > before.length);
    if (needlessIndex === -1) return reason;
    const kiosks = survivors[needlessIndex]!.sort((a, b) => a - b);
    return localized('recovery_was_needless', kiosks, localLog.kiosk);
  }

  /** Looks for a peer that has started a newer log through a recovery. Returns a message naming that peer, or null if there is none. */
  findNewerLog(localLog: LocalLog, now: Millis): LocalizedMessage | null {
    const newerLog = this.listForks(localLog, now).find(
      ({ localRecovery, peerRecovery }) => localRecovery === undefined && peerRecovery !== undefined,
    );
    return newerLog === undefined
      ? null
      : localized('older_generation', newerLog.kiosk, newerLog.other.recoveries.length + 1, localLog.kiosk);
  }

  /** Lists the peers whose log has diverged from ours. `fork` is the index of the first recovery in which the two logs differ. */
  private listForks(localLog: LocalLog, now: Millis) {
    for (const [kiosk, { heardAt }] of this.peerLogs) if (now - heardAt > OTHER_LOG_TTL_MS) this.peerLogs.delete(kiosk);
    return [...this.peerLogs].map(([kiosk, other]) => {
      const fork = findFirstDifference(localLog.recoveries, other.recoveries);
      return { kiosk, other, fork, localRecovery: localLog.recoveries[fork], peerRecovery: other.recoveries[fork] };
    });
  }
}

/** Reports whether two kiosks have different logs. It is false if either has no log yet, because such a kiosk can adopt any log. */
export function haveLogsDiverged(a: LogStatus, b: LogStatus): boolean {
  return a.generation > 0 && b.generation > 0 && (a.generation !== b.generation || a.recovery !== b.recovery);
}

function findFirstDifference(a: readonly RecoveryInfo[], b: readonly RecoveryInfo[]): number {
  const differingIndex = a.findIndex(({ incarnation }, index) => incarnation !== b[index]?.incarnation);
  return differingIndex === -1 ? a.length : differingIndex;
}

/**
 * Reports whether kiosks kept selling from a log after a recovery at `recoveredAt`. Kiosks that started selling after the recovery count
 * only once they have been selling for `MIN_SELLING_MS`.
 */
function wasUsedSince({ sellingSince, lastCommandAt }: LogUsage, recoveredAt: number, now: number): boolean {
  if (lastCommandAt !== null && lastCommandAt > recoveredAt) return true;
  return sellingSince !== null && (sellingSince < recoveredAt || now - sellingSince >= MIN_SELLING_MS);
}
