import { isInProgress, needsClerk, type PrintJobView, type PrintReason } from '../../shared/api/printing';

/** The stage of a print request. `look` means that the printer does not report results, so the clerk has to check the pages. */
export type PrintStage = 'ready' | 'under_way' | 'look' | 'printed' | 'trouble';

/**
 * Returns the overall stage of a print request from the states of its jobs. A job that is no longer in the queue counts as finished,
 * because either a clerk has resolved the job or its sale was undone.
 * @param jobCount how many jobs the request created
 */
export function printStage(jobs: readonly PrintJobView[], jobCount: number): PrintStage {
  if (jobCount === 0) return 'ready';
  const blockedJobs = jobs.filter(needsClerk);
  if (blockedJobs.some(({ reason }) => reason !== 'not_told')) return 'trouble';
  if (jobs.some(isInProgress)) return 'under_way';
  return blockedJobs.length > 0 ? 'look' : 'printed';
}

/** The reasons that leave a job's outcome uncertain: it reached the printer, but may or may not have been printed. */
const UNCERTAIN_REASONS: readonly (PrintReason | null)[] = ['cancelled', 'aborted', 'vanished', 'not_told'];

/** Whether a job may have been printed, which only the clerk can confirm. */
export function mayHavePrinted(job: PrintJobView): boolean {
  return needsClerk(job) && UNCERTAIN_REASONS.includes(job.reason);
}

export type PrintProgress = 'notPrinted' | 'printing' | 'printed' | 'savedPdf';

/**
 * Returns the print progress of a sale of `n` tickets. It is based on this kiosk's print jobs rather than on the log, which does not
 * advance without a majority.
 */
export function printProgress(jobs: readonly PrintJobView[], n: number, inProgress: boolean): PrintProgress {
  const printedTickets = jobs.flatMap(({ state, tickets }) => (state === 'done' ? tickets : []));
  if (new Set(printedTickets.map(({ event, number }) => `${event}/${number}`)).size >= n)
    return jobs.some(({ state, file }) => state === 'done' && file === null) ? 'printed' : 'savedPdf';
  return inProgress && !jobs.some(needsClerk) ? 'printing' : 'notPrinted';
}
