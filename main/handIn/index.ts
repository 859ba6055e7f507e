export { enterHandIn, type HandInReport, hasDataOfSite, summarizeHandIn } from './enter';
export { type HandIn, handInSchema } from './handIn';
export { importRecords, isOfSite, readLedgerIfRegularFile } from './ledgers';
export type { Receiver } from './plan';
export { readHandIn, readLedgerHandIn, toHandIn } from './read';
export { countNews, type HandInSummary } from './summary';
