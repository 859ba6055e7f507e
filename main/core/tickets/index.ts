export { type Choices, findChoices } from './choices';
export { checkResetCode } from './clerks/commands/clerk';
export type { PoolReader } from './events/pool';
export { digestCode } from './gate/codeDigests';
export { findVisit, hasUnknownSecret, identifySoldTicket, listUnreportedAdmissions, type Scan } from './gate/commands/admit';
export { checkListPlan, listUsedNumbers } from './gate/commands/list';
export { countEntries, listIndexes } from './gate/countedEntries';
export { isListExpired, listEventIds } from './gate/guestLists';
export {
  encodeTicketId,
  findLastEntry,
  identifyTicket,
  listArrivals,
  orderValidScans,
  type RecordedScan,
  type TicketId,
} from './gate/scans';
export * from './handIn';
export { commandFingerprint } from './handlers';
export { chainHash, INITIAL_HASH } from './hashChain';
export { findOpenedShift, Ledger, listFollowUps, listSubjects, withoutFirstPrints } from './ledger';
export { listChecks, listInvoices, toReferencedSale } from './money/bankChecks';
export { type Booking, bookRefund, bookSale, sumTakings } from './money/bookings';
export { listUndeposited, summarizeDeposit } from './money/commands/bank';
export { findShiftNumber } from './money/commands/merge';
export { sumLateCash, toDepositAmounts } from './money/deposits';
export {
  createRefundShiftFinder,
  type FindRefundShift,
  listCancellations,
  listPaidRefunds,
  listUnpaidSinceClosing,
  spansRecovery,
  toCancellation,
  toShiftRefund,
} from './money/shiftRefunds';
export { toBookedRefund, toRefund, toShiftView, toTransaction } from './money/shifts';
export { checkOnSale, type Refused, refuse, unknownEventMessage } from './refusals';
export type { RecallingCommand } from './reserves/commands/recall';
export { findSellable, planWithholding } from './reserves/commands/withhold';
export { deriveReserveId, listEventNumbers, listReserveNumbers, parseSaleSlot } from './reserves/reserves';
export type { StoredResult } from './resultTable';
export { resolvePayment } from './sales/commands/buy';
export { findNewHistory } from './sales/commands/handIn';
export { findCancelTarget } from './sales/commands/reversal';
export { findPickedUp, findRest, isClaimedHere } from './sales/pickUps';
export { isUndo, listShares, markUnpaid, mayUndo, type Reversal } from './sales/reversals';
export { SaleMatcher, type SaleReportFields } from './sales/saleRow';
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
} from './sales/sales';
export type { ShopReader } from './shopReader';
export { EXPIRY_SLOTS, RESULTS_KEPT_SLOTS, ShopState } from './shopState';
export { checkTheftReport, REVOCATION_MESSAGES } from './site/commands/roster';
export { readUpdates } from './site/commands/update';
export { checkSigner, findFrozenReserve, findSignerStanding, toSignerStanding } from './site/signers';
