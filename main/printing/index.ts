export { CupsSpooler } from './cups';
export { type DocumentPrinter, type PageDeps, type PageSize, printOnPaper, renderJob, renderTicketPreviews } from './pages';
export { PrintQueue } from './queue';
export type { SavedQueue } from './records';
export { drawRecoverySheet, drawTestPage, printPage } from './singlePages';
export type { SpooledState, Spooler, Submission, SubmitResult as Submitted } from './spooler';
export type { TicketSite } from './ticket';
