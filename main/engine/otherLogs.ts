import type { Incarnation, KioskId } from '../../shared/ballot';
import { type LocalizedMessage, localized } from '../../shared/i18n/messages';
import type { LogStatus } from '../log/messages';
import type { Millis } from '../paxos';

/** A kiosk with another log counts as running for this long after it was last heard. */
export const HELD_BACK_MS = 15_000;
/** A site that has been open this long continues to sell when it meets a kiosk that was recovered meanwhile. */
export const JUST_OPENED_MS = 10_000;

/** When a log was in use, by the monotonic clock. */
interface Use {
  /** Since when the site sells from it; null if it does not yet. */
  readonly openSince: number | null;
  /** When the site last sold from it before this run; null for never. */
  readonly soldAt: number | null;
}

interface Recovered {
  readonly incarnation: Incarnation;
  readonly at: number;
}

/** Which log this kiosk has. */
export interface OwnLog extends Use {
  readonly kiosk: KioskId;
  /** Oldest first, each with the previous members, including the recovered kiosk. */
  readonly recoveries: readonly (Recovered & { readonly before: readonly KioskId[] })[];
}

interface OtherLog extends Use {
  readonly recoveries: readonly Recovered[];
  readonly heardAt: number;
}

/**
 * After a recovery a site may have two logs, if the majority was not lost after all. Kiosks with different logs refuse to link, and
 * so hear of each other. One side holds back until the other is gone. Both compare their recoveries and judge by the first one that
 * only one side has: a majority that has sold since then continues; one that has just returned holds back.
 */
export class OtherLogs {
  private readonly heard = new Map<KioskId, OtherLog>();

  /** Records what a kiosk has just said about its log. */
  hear(kiosk: KioskId, { openMs, soldMs, recoveries }: LogStatus, now: Millis): void {
    this.heard.set(kiosk, {
      openSince: openMs === null ? null : now - openMs,
      soldAt: soldMs === null ? null : now - soldMs,
      recoveries: recoveries.map(({ incarnation, ms }) => ({ incarnation, at: now - ms })),
      heardAt: now,
    });
  }

  /** Returns why this kiosk has to hold back; null if it may sell. */
  holdsBack(own: OwnLog, now: Millis): LocalizedMessage | null {
    const stillAlive = own.recoveries.map((): KioskId[] => []);
    let reason: LocalizedMessage | null = null;
    for (const { kiosk, other, fork, mine, theirs } of this.others(own, now)) {
      if (mine !== undefined && theirs !== undefined) {
        if (theirs.at < mine.at) reason = localized('recovered_twice', kiosk, own.kiosk);
      } else if (mine !== undefined) {
        if (mine.before.includes(kiosk) && usedSince(other, mine.at, other.heardAt)) stillAlive[fork]!.push(kiosk);
      } else if (theirs !== undefined && !usedSince(own, theirs.at, now)) {
        reason = localized('older_generation', kiosk, other.recoveries.length + 1, own.kiosk);
      }
    }
    const needless = own.recoveries.findIndex(({ before }, index) => 2 * stillAlive[index]!.length > before.length);
    if (needless === -1) return reason;
    return localized(
      'recovery_was_needless',
      stillAlive[needless]!.sort((a, b) => a - b),
      own.kiosk,
    );
  }

  /** Returns a message that names a kiosk at which the site continues in a newer generation; null if none is heard. */
  successor(own: OwnLog, now: Millis): LocalizedMessage | null {
    const found = this.others(own, now).find(({ mine, theirs }) => mine === undefined && theirs !== undefined);
    return found === undefined ? null : localized('older_generation', found.kiosk, found.other.recoveries.length + 1, own.kiosk);
  }

  /** The kiosks with another log, each with the first recovery that differs. */
  private others(own: OwnLog, now: Millis) {
    for (const [kiosk, { heardAt }] of this.heard) if (now - heardAt > HELD_BACK_MS) this.heard.delete(kiosk);
    return [...this.heard].map(([kiosk, other]) => {
      const fork = firstDifference(own.recoveries, other.recoveries);
      return { kiosk, other, fork, mine: own.recoveries[fork], theirs: other.recoveries[fork] };
    });
  }
}

/** Reports whether two kiosks have different logs. A kiosk that has no log yet can learn either, so it differs from none. */
export function isOtherLog(a: LogStatus, b: LogStatus): boolean {
  return a.generation > 0 && b.generation > 0 && (a.generation !== b.generation || a.recovery !== b.recovery);
}

function firstDifference(a: readonly Recovered[], b: readonly Recovered[]): number {
  const at = a.findIndex(({ incarnation }, index) => incarnation !== b[index]?.incarnation);
  return at === -1 ? a.length : at;
}

/** Whether a log was still in use after a recovery. One that was only just opened again does not count. */
function usedSince({ openSince, soldAt }: Use, recovery: number, now: number): boolean {
  if (soldAt !== null && soldAt > recovery) return true;
  return openSince !== null && (openSince < recovery || now - openSince >= JUST_OPENED_MS);
}
