export { countNews, enterHandIn, type HandInReport, type HandInSummary, hasDataOfSite, type Receiver, summarizeHandIn } from './enter';
export { type HandIn, handInSchema } from './handIn';
export { importRecords, isOfSite, readLedgerIfRegularFile } from './ledgers';
export { readHandIn, readLedgerHandIn, toHandIn } from './read';
