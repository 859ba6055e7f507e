import type { KioskId, Slot } from '../../../../shared/ballot';
import { UNDO_WINDOW_MS } from '../../../../shared/constants';
import { isPaper } from '../../../../shared/domain/money/paymentKinds';
import { RowReader, type Rows, RowWriter } from '../collections/rows';
import { RowIndex } from './rowIndex';
import type { SaleReportFields } from './saleRow';

/** A refund or cancellation of some tickets of a sale: who made it, when and why. */
export interface Reversal {
  /** The sale's row number in the sales table. */
  readonly sale: number;
  /** The tickets, by their indexes in the sale. */
  readonly ticketIndexes: readonly number[];
  /** `void` for a refund, and `cancelled` for a sale that was cancelled before the customer got a ticket. */
  readonly status: 'cancelled' | 'void';
  /** Set for a refund of a sale whose payment failed, or whose check was handed back. Like a cancellation, it is booked to the sale's own shift. */
  readonly unpaid?: true | undefined;
  /** Set with `unpaid` if only the card has failed. The part in cash was paid back, and is booked like any refund. */
  readonly cashTaken?: true | undefined;
  /**
   * True if the sale was cancelled, or refunded as `unpaid`, after its shift had closed. The shift's closing report still counts the sale, and lists the cancellation
   * separately.
   */
  readonly afterClose: boolean;
  readonly slot: Slot;
  /** The log's time, in ms since 1970. */
  readonly at: number;
  readonly kiosk: KioskId;
  readonly clerk: string;
  /** Who approved the reversal with a PIN; null if no approval was needed. */
  readonly approver: string | null;
  readonly reason: string | null;
}

type Stamp = Pick<Reversal, 'clerk' | 'kiosk' | 'at'>;

/** Reports whether a refund is made by the seller, at the same kiosk and within the minute. */
export function mayUndo(sale: Stamp, { clerk, kiosk, at }: Stamp): boolean {
  return sale.clerk === clerk && sale.kiosk === kiosk && Math.abs(at - sale.at) <= UNDO_WINDOW_MS;
}

/** Reports whether a refund is an undo: it has no reason, and was made by the seller at that kiosk within the minute. */
export function isUndo(
  sale: Stamp & Pick<SaleReportFields, 'payment'>,
  refund: Stamp & Pick<Reversal, 'reason' | 'unpaid' | 'cashTaken'>,
): boolean {
  return refund.reason === null && !refund.cashTaken && (!refund.unpaid || isPaper(sale.payment)) && mayUndo(sale, refund);
}

/** Tells the two meanings of `unpaid` apart, for views. A whole check that leaves an open drawer is handed back, whatever the reason. */
export function markUnpaid(
  sale: Stamp & Pick<SaleReportFields, 'payment' | 'shift'> & { readonly returned: readonly boolean[] },
  reversal: Reversal,
): { readonly unpaid?: true; readonly cashTaken?: true; readonly isHandedBack?: true } {
  const { unpaid, cashTaken, afterClose, ticketIndexes } = reversal;
  if (!unpaid) return {};
  const wasAtHand = sale.shift === null ? isUndo(sale, reversal) : !afterClose;
  if (isPaper(sale.payment) && wasAtHand && ticketIndexes.length === sale.returned.length) return { isHandedBack: true };
  return cashTaken ? { unpaid, cashTaken } : { unpaid };
}

/** Returns a refund once for each shift that bears a part of it. The part of the sale's own shift is the one that is `unpaid`. */
export function listShares(refund: Reversal): Reversal[] {
  return refund.cashTaken ? [refund, { ...refund, unpaid: undefined, afterClose: false }] : [refund];
}

type Standing = Pick<Reversal, 'status' | 'afterClose' | 'unpaid' | 'cashTaken'>;

/** What each value of the status byte in a reversal's row stands for. */
const STANDINGS: readonly Standing[] = [
  { status: 'cancelled', afterClose: false },
  { status: 'void', afterClose: false },
  { status: 'cancelled', afterClose: true },
  { status: 'void', afterClose: false, unpaid: true },
  { status: 'void', afterClose: true, unpaid: true },
  { status: 'void', afterClose: false, unpaid: true, cashTaken: true },
  { status: 'void', afterClose: true, unpaid: true, cashTaken: true },
];

function toStatusByte({ status, afterClose, ...marks }: Standing): number {
  // A hand-in may bring marks that mean nothing for its status.
  const unpaid = status === 'void' ? marks.unpaid : undefined;
  const cashTaken = unpaid && marks.cashTaken;
  return STANDINGS.findIndex(
    (one) => one.status === status && one.afterClose === afterClose && one.unpaid === unpaid && one.cashTaken === cashTaken,
  );
}

/** The table of cancellations and refunds, in log order. */
export class Reversals {
  /** Maps the row of a sale to the rows of its reversals. */
  private readonly bySale = new Map<number, number[]>();
  /** The reversals by the events of their sales, and by the time at which reports count them: a cancellation's is that of its sale. */
  readonly rowIndex = new RowIndex<number>();
  /** The refunds of sales whose payment failed, oldest first. They are rare. */
  readonly unpaid: Reversal[] = [];

  constructor(
    private readonly rows: Rows,
    private readonly readSale: (row: number) => SaleReportFields | null,
  ) {
    for (let row = rows.first; row < rows.count; row += 1) this.index(row);
  }

  /** Yields the row numbers of the sales that were cancelled after their shift was closed. */
  *listCancelledAfterClose(): Iterable<number> {
    for (let row = this.rows.first; row < this.rows.count; row += 1) {
      const reader = new RowReader(this.rows.read(row));
      const sale = reader.u32();
      const { status, afterClose } = STANDINGS[reader.u8()]!;
      if (status === 'cancelled' && afterClose) yield sale;
    }
  }

  /** Yields the reversals from slot `from` to slot `to`, both included, in log order. */
  *listBetween(from: Slot, to: Slot): Iterable<Reversal> {
    let row = this.rows.first;
    for (let end = this.rows.count; row < end;) {
      const middle = (row + end) >>> 1;
      if (this.read(middle).slot < from) row = middle + 1;
      else end = middle;
    }
    for (; row < this.rows.count; row += 1) {
      const reversal = this.read(row);
      if (reversal.slot > to) return;
      yield reversal;
    }
  }

  get count(): number {
    return this.rows.count;
  }

  add(reversal: Reversal): void {
    const { sale, ticketIndexes, slot, at, kiosk, clerk, approver, reason } = reversal;
    const writer = new RowWriter().u32(sale).u8(toStatusByte(reversal)).u53(slot).u53(at).u8(kiosk);
    for (const text of [clerk, approver ?? '', reason ?? '']) writer.text(text);
    writer.u8(ticketIndexes.length);
    for (const ticketIndex of ticketIndexes) writer.u8(ticketIndex);
    this.index(writer.addTo(this.rows));
  }

  /** Returns the reversals of the sale with this row number, oldest first. */
  findBySale(sale: number): readonly Reversal[] {
    return (this.bySale.get(sale) ?? []).map((row) => this.read(row));
  }

  read(row: number): Reversal {
    const reader = new RowReader(this.rows.read(row));
    const sale = reader.u32();
    const standing = STANDINGS[reader.u8()]!;
    const [slot, at, kiosk] = [reader.u53(), reader.u53(), reader.u8()];
    const [clerk, approver, reason] = [reader.text(), reader.text() || null, reader.text() || null];
    const ticketIndexes = Array.from({ length: reader.u8() }, () => reader.u8());
    return { sale, ticketIndexes, ...standing, slot, at, kiosk, clerk, approver, reason };
  }

  private index(row: number): void {
    const reader = new RowReader(this.rows.read(row));
    const [sale, statusByte, , at] = [reader.u32(), reader.u8(), reader.u53(), reader.u53()];
    const [sold, { status, unpaid }] = [this.readSale(sale), STANDINGS[statusByte]!];
    for (const { event } of sold?.lines ?? []) this.rowIndex.add(row, status === 'void' ? at : sold!.at, event);
    if (unpaid) this.unpaid.push(this.read(row));
    this.bySale.set(sale, [...(this.bySale.get(sale) ?? []), row]);
  }
}
