export { type Booking, bookRefund, bookSale, sumTakings } from './bookings';
export { listChecks, listInvoices, toReferencedSale } from './checks';
export { type Choices, findChoices } from './choices';
export { digestCode } from './codeDigests';
export { findVisit, hasUnknownSecret, identifySoldTicket, listUnreportedAdmissions, type Scan } from './commands/admit';
export { resolvePayment } from './commands/buy';
export { checkResetCode } from './commands/clerk';
export { findNewHistory } from './commands/handIn';
export { checkListPlan, listUsedNumbers } from './commands/list';
export { findShiftNumber } from './commands/mergeDrawers';
export type { RecallingCommand } from './commands/recall';
export { findCancelTarget } from './commands/reversal';
export { checkTheftReport, REVOCATION_MESSAGES } from './commands/roster';
export { readUpdates } from './commands/update';
export { findSellable, planWithholding } from './commands/withhold';
export { countEntries, listIndexes } from './countedEntries';
export { isListExpired, listEventIds } from './guestLists';
export { chainHash, INITIAL_HASH } from './hashChain';
export { findOpenedShift, Ledger, listFollowUps, listSubjects, withoutFirstPrints } from './ledger';
export { findPickedUp } from './pickUps';
export type { Pool } from './pool';
export { checkOnSale, type Refused, refuse, unknownEventMessage } from './refusals';
export { deriveReserveId, listEventNumbers, listReserveNumbers, parseSaleSlot } from './reserves';
export type { StoredResult } from './resultTable';
export { isUndo, type Reversal } from './reversals';
export { SaleMatcher, type SaleReportFields } from './saleRow';
export {
  findTicketIndex,
  formatSaleId,
  listSecrets,
  needsPrinting,
  type Sale,
  selectTickets,
  toReserveItem,
  toSoldItems,
  toTicketSaleId,
} from './sales';
export { encodeTicketId, findLastEntry, identifyTicket, listArrivals, orderValidScans, type RecordedScan, type TicketId } from './scans';
export {
  createRefundShiftFinder,
  type FindRefundShift,
  listCancellations,
  listPaidRefunds,
  listUnpaidSinceClosing,
  spansRecovery,
  toCancellation,
  toShiftRefund,
} from './shiftRefunds';
export { toRefund, toShiftView, toTransaction } from './shifts';
export { commandFingerprint, EXPIRY_SLOTS, RESULTS_KEPT_SLOTS, ShopState } from './shopState';
export { checkSigner, findHeldBackReserve, findSignerStanding, toSignerStanding } from './signers';
