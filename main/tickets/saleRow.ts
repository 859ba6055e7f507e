import type { SaleStatus } from '../../shared/api/service';

/** The status of a row. `never` marks a request that was cancelled before it made a sale. */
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
 * Byte offsets of the fields in a sale's row. The fields are: slot (8), index (2), kiosk (1), status and receipt claims (1), time (8),
 * remaining (4), kind of payment (1), cash given (4), shift (4), secret (4), request id, clerk, one byte of print claims per ticket, and
 * the lines. An offline sale ends with its sale id.
 */
export const ROW = { index: 8, kiosk: 10, status: 11, at: 12, payment: 24, shift: 29, id: 37 } as const;
