export { CupsSpooler } from './cups';
export { ReceiptSpooler } from './escpos/spooler';
export { type DocumentRenderer, type PageDeps, renderJob, renderSlips, renderTicketPreviews } from './pages';
export { PrintQueue } from './queue';
export { layOutShiftReport } from './shiftReport';
export { layOutRecoverySheet, layOutTestPage, type PageTarget, printPage } from './singlePages';
export type { Slip } from './slip';
export type { Printout, SpooledState, Spooler, Submission, SubmitResult } from './spooler';
export type { SavedQueue } from './store';
