export { listLedgers, peekAtLog, readHistory, readStoredLog, type StoredHistory } from './dataFolder';
export { writeList } from './differences';
export { enterHandIn, type HandInReport, hasDataOfSite, summarizeHandIn } from './enter';
export { type HandIn, handInSchema } from './handIn';
export { importRecords, isOfSite, readLedgerIfRegularFile } from './ledgers';
export type { Receiver } from './plan';
export { NOTHING_UNLOGGED, readHandIn, readLedgerHandIn, toHandIn, type Unlogged } from './read';
export { countNews, type HandInSummary } from './summary';
export { findUncertain } from './uncertain';
