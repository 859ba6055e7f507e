import type { LocalizedMessage } from '../../../shared/i18n/messages';
import type { ProgressMonitor } from './health/progress';
import type { OfflineHandler } from './offline/offlineHandler';
import type { SplitBrainGuard } from './trust/splitBrainGuard';

/**
 * The answer to "may this kiosk sell?". The first mode that applies is the kiosk's.
 *
 * - `faulty`: it has a `problem`, and takes no command.
 * - `barred`: another log is in sight. It sells nothing, but takes other commands.
 * - `online`: it sells through the log.
 * - `offline`: it has lost the log, and sells from its reserve.
 * - `waiting`: it sells nothing until the log is back. An election is under way, or it has no reserve, or a fence bars it from the reserve.
 */
export type SellingMode = 'faulty' | 'barred' | 'online' | 'offline' | 'waiting';

/** The selling mode, and the findings behind it. */
export interface Selling {
  readonly mode: SellingMode;
  /** Why this kiosk must not take any command, apart from network problems; null if there is no reason. */
  readonly problem: LocalizedMessage | null;
  /** Names a kiosk that has a leader on another log, or is null. */
  readonly otherLog: LocalizedMessage | null;
  /** Whether this kiosk has no `problem`, reaches a leader, and sees the log make progress. A `barred` kiosk may be online too. */
  readonly isOnline: boolean;
  /** Whether this kiosk may print and admit from its ledger while it is not online. */
  readonly mayWorkOffline: boolean;
}

/**
 * Works out the selling mode, at the end of every step. The guard has already taken the fences and the divergence check into account.
 * Within a step, the engine's parts ask the guard instead, because a fence must stop an offline sale in the very step that raises it.
 */
export function assessSelling(
  { problem, otherLog, mayWorkOffline }: Pick<SplitBrainGuard, 'problem' | 'otherLog' | 'mayWorkOffline'>,
  progress: Pick<ProgressMonitor, 'isOnline'>,
  offline: Pick<OfflineHandler, 'isSellingOffline'>,
): Selling {
  const isOnline = problem === null && progress.isOnline;
  const findMode = (): SellingMode => {
    if (problem !== null) return 'faulty';
    if (otherLog !== null) return 'barred';
    if (isOnline) return 'online';
    return offline.isSellingOffline ? 'offline' : 'waiting';
  };
  return { mode: findMode(), problem, otherLog, isOnline, mayWorkOffline };
}
