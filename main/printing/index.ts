export { CupsSpooler } from './cups';
export { ReceiptSpooler } from './escpos/spooler';
export { type DocumentPrinter, type PageDeps, printOnPaper, renderJob, renderTicketPreviews } from './pages';
export { PrintQueue } from './queue';
export type { SavedQueue } from './records';
export { layOutShiftReport } from './shiftReport';
export { drawRecoverySheet, drawTestPage, type PageTarget, printPage } from './singlePages';
export type { Slip } from './slip';
export type { Printout, SpooledState, Spooler, Submission, SubmitResult as Submitted } from './spooler';
