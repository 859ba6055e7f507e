import type { SaleStatus } from '../../shared/api/service';

/** `never`: the request was cancelled before it could be sold. */
export type Status = SaleStatus | 'never';
export const STATUSES: readonly Status[] = ['live', 'cancelled', 'void', 'never'];
/** Low bits of the status byte that hold the status. The others count the print claims of the receipt. */
const STATUS_BITS = 2;
export const RECEIPTS_MAX = 63;

export function packStatus(status: Status, receipts: number): number {
  return STATUSES.indexOf(status) | (receipts << STATUS_BITS);
}

export function statusIn(byte: number): Status {
  return STATUSES[byte & (2 ** STATUS_BITS - 1)]!;
}

export function receiptsIn(byte: number): number {
  return byte >> STATUS_BITS;
}

/**
 * Offsets of fields in a row: slot (8), index (2), kiosk (1), status and receipt claims (1), time (8), remaining (4), kind of payment
 * (1), cash given (4), shift (4), secret (4), request id, clerk, one byte of claims per ticket, lines. A sale from a
 * reserve ends with its name.
 */
export const ROW = { index: 8, kiosk: 10, status: 11, at: 12, payment: 24, shift: 29, id: 37 } as const;
