export { digestCode } from './codeDigests';
export { hasUnknownSecret, listUnreportedAdmissions } from './commands/admit';
export { checkResetCode } from './commands/clerk';
export { findNewHistory } from './commands/handIn';
export type { RecallingCommand } from './commands/recall';
export { findCancelTarget } from './commands/reversal';
export { checkTheftReport } from './commands/roster';
export { readUpdates } from './commands/update';
export { chainHash, INITIAL_HASH } from './hashChain';
export { deriveSubject, Ledger } from './ledger';
export { generateLogTag } from './logTags';
export { type Refused, refuse, unknownEventMessage } from './refusals';
export { deriveReserveId, listEventNumbers, listReserveNumbers, parseSaleSlot } from './reserves';
export type { Reversal } from './reversals';
export { SaleMatcher, type SaleReportFields } from './saleRow';
export { findTicketIndex, formatSaleId, needsPrinting, type Sale, selectTickets, toSoldItems, toTicketSaleId } from './sales';
export { toShiftView } from './shifts';
export {
  checkSigner,
  type Departures,
  findHeldBackReserve,
  findSignerStanding,
  listDepartures,
  listMemberKeys,
  listRetiredKiosks,
} from './signers';
export { commandFingerprint, EXPIRY_SLOTS, RESULTS_KEPT_SLOTS, Tickets } from './tickets';
