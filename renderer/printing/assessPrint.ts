import type { TicketPreview } from '../../shared/api/ipc';
import { isAwaitingDecision, isInProgress, type PrintJob, type PrintQueueView } from '../../shared/api/printing';
import type { PickUpRest } from '../../shared/domain/sales/willCall';
import { countTickets, findBlockingPrinter, findPrintOutcome, findPrintStage, mayHavePrinted } from '../features/print-jobs/printStage';
import { ticketKey } from '../features/sold-tickets/TicketChoice';

export interface PrintFacts {
  readonly sale: string;
  readonly isRefunded: boolean;
  readonly tickets: readonly TicketPreview[] | undefined;
  /** The tickets that still wait, if the sale was picked up in part. */
  readonly rest?: PickUpRest['tickets'] | undefined;
  readonly queue: Pick<PrintQueueView, 'jobs' | 'printers'>;
  /** The jobs that the dialog has started. */
  readonly jobIds: readonly string[];
  readonly hasQueuedTickets: boolean;
  /** The tickets that the clerk has ticked (true) or unticked (false), by their key. */
  readonly ticks: Readonly<Record<string, boolean>>;
}

export type PrintAssessment = ReturnType<typeof assessPrint>;

export function isAmong(tickets: PickUpRest['tickets'], { event, number }: PickUpRest['tickets'][number]): boolean {
  return tickets.some((other) => other.event === event && other.number === number);
}

/** Says which tickets the print dialog selects, how it marks them, and what its main button does. */
export function assessPrint({ sale, isRefunded, tickets, rest, queue, jobIds, hasQueuedTickets, ticks }: PrintFacts) {
  const jobs = queue.jobs.filter(({ id }) => jobIds.includes(id));
  const stage = findPrintStage(jobs, jobIds.length);
  const isStalled = stage === 'in_progress' && jobs.some((job) => findBlockingPrinter(job, queue.printers) !== undefined);
  const lacksMajority = jobs.some(({ reason }) => reason === 'no_majority');

  const saleJobs = queue.jobs.filter((job) => job.sale === sale);
  // Ignore finished jobs that this dialog did not start, because their tickets may have been replaced since they were printed.
  const recentJobs = saleJobs.filter((job) => isInProgress(job) || jobs.includes(job));
  const findJobs = ({ event, number, isPrinted }: TicketPreview): readonly PrintJob[] =>
    (isPrinted ? saleJobs : recentJobs).filter((job) => job.tickets.some((other) => other.number === number && other.event === event));
  const needsPaper = (ticket: TicketPreview) => (rest ? isAmong(rest, ticket) : !ticket.isPrinted && !ticket.isUsedUp);
  // The log records a printed ticket slightly later than the queue does.
  const unprinted = tickets?.filter((ticket) => needsPaper(ticket) && findJobs(ticket).every(isAwaitingDecision)) ?? [];
  // Pages that may have come out are asked about first, and then those that have not.
  const blocked = stage === 'in_progress' ? [] : jobs.filter(isAwaitingDecision);
  const first = blocked.find(mayHavePrinted) ?? blocked[0];
  const asked = blocked.filter((job) => job.kind === first?.kind && mayHavePrinted(job) === mayHavePrinted(first));
  // An answer is about whole pages: those that still have a ticked ticket.
  const answered = asked.filter((job) => job.kind === 'receipt' || job.tickets.some((ticket) => ticks[ticketKey(ticket)] !== false));
  const isTicked = (ticket: TicketPreview) =>
    first
      ? findJobs(ticket).some((job) => answered.includes(job))
      : (ticks[ticketKey(ticket)] ?? (unprinted.length === 0 || unprinted.includes(ticket)));
  const selection = isRefunded ? [] : (tickets?.filter(isTicked) ?? []);
  const outcomes = (tickets ?? []).map((ticket) => {
    if (isStalled && findJobs(ticket).some(isInProgress)) return 'waiting';
    const outcome = findPrintOutcome(findJobs(ticket));
    // Without a majority, the mark of an earlier print would suggest that this one is done.
    return !lacksMajority && (ticket.isPrinted || outcome !== 'issued') ? outcome : null;
  });
  // The dialog's status says what has become of all tickets alike.
  const isSaidByStatus = stage === 'finished' && countTickets(jobs) === tickets?.length && new Set(outcomes).size === 1;
  const marks = isSaidByStatus ? outcomes.map(() => null) : outcomes;

  // A receipt does not finish a sale whose tickets are still to be printed.
  const needsTickets = !hasQueuedTickets && !isRefunded && !lacksMajority && tickets?.some(needsPaper);
  const isDone = (stage === 'finished' || stage === 'in_progress') && !needsTickets;
  const main = first ? 'ask' : isStalled ? 'wait' : isDone ? 'done' : 'print';
  const isOnPaper = stage === 'finished' && jobs.every(({ printer }) => printer !== null) && countTickets(jobs) === tickets?.length;
  return { tickets, isRefunded, jobs, stage, selection, marks, main, lacksMajority, asked, answered, isOnPaper } as const;
}
