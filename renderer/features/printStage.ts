import { isInProgress, needsClerk, type PrintJobView, type PrintReason } from '../../shared/api/printing';

/** The stage `look` means that the printer does not report results, so the clerk has to check the pages. */
export type PrintStage = 'ready' | 'under_way' | 'look' | 'printed' | 'trouble';

/**
 * Summarizes the jobs of a print request. A job that has left the queue counts as finished: a clerk has resolved it, or its sale was undone.
 * @param ordered how many jobs the request created
 */
export function printStage(jobs: readonly PrintJobView[], ordered: number): PrintStage {
  if (ordered === 0) return 'ready';
  const asking = jobs.filter(needsClerk);
  if (asking.some(({ reason }) => reason !== 'not_told')) return 'trouble';
  if (jobs.some(isInProgress)) return 'under_way';
  return asking.length > 0 ? 'look' : 'printed';
}

/** The reasons for which it is unknown whether a job that reached the printer came out. */
const UNCERTAIN_REASONS: readonly (PrintReason | null)[] = ['cancelled', 'aborted', 'vanished', 'not_told'];

/** Whether a job may have been printed, which only the clerk can confirm. */
export function mayHavePrinted(job: PrintJobView): boolean {
  return needsClerk(job) && UNCERTAIN_REASONS.includes(job.reason);
}

export type PrintProgress = 'notPrinted' | 'printing' | 'printed';

/** Print progress of a sale of `n` tickets. It comes from the local jobs, because the log lags without a majority. */
export function printProgress(jobs: readonly PrintJobView[], n: number, underWay: boolean): PrintProgress {
  const printed = jobs.flatMap(({ state, tickets }) => (state === 'done' ? tickets : []));
  if (new Set(printed.map(({ event, number }) => `${event}/${number}`)).size >= n) return 'printed';
  return underWay && !jobs.some(needsClerk) ? 'printing' : 'notPrinted';
}
