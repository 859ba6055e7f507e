import type { ListedReduction, Reduction } from '../../../shared/api/drawers';
import type { KioskId } from '../../../shared/ballot';
import { isReferencedKind } from '../../../shared/domain/money/bankChecks';
import { sumPrice } from '../../../shared/domain/money/takings';
import {
  type Booking,
  isUndo,
  type Reversal,
  type SaleReportFields,
  type ShopReader,
  sumTakings,
  toCancellation,
} from '../../core/tickets';
import { fromCancellation } from './reductions';

/** Money that a clerk has taken or paid back on one day, in cents. `day` is its start, in ms since 1970. */
export interface Takings {
  readonly day: number;
  readonly kiosk: KioskId;
  readonly clerk: string;
  /** Both are negative for a refund. `cash` includes the rounding. */
  readonly cash: number;
  readonly card: number;
}

interface PeriodRefund extends Takings, Reduction {
  readonly reversal: Reversal;
}

/** The money of a period's sales and refunds, at one moment. */
export interface PeriodMoney {
  readonly sales: readonly (Takings & { readonly shift: number | null })[];
  /** One by one, because a refund's row does not name its shift. */
  readonly refunds: readonly PeriodRefund[];
  /** The rows of the sales by check or on invoice. */
  readonly referencedRows: readonly number[];
  /** Those of the period's sales that had cash or a check. */
  readonly cancellations: readonly ListedReduction[];
}

/** Keeps track of where a period's money went, while its sales and refunds are being added up. */
export class PeriodTakings {
  private readonly sales = new Map<string, PeriodMoney['sales'][number]>();
  private readonly referencedRows = new Set<number>();
  private readonly refunds: PeriodRefund[] = [];
  private readonly cancellations: ListedReduction[] = [];

  /** Adds a sale, or subtracts it if `sign` is -1. */
  addSale(day: number, row: number, { kiosk, clerk, shift, payment }: SaleReportFields, bookings: readonly Booking[], sign: 1 | -1): void {
    if (isReferencedKind(payment.kind)) this.referencedRows[sign === 1 ? 'add' : 'delete'](row);
    const key = `${day} ${kiosk} ${shift} ${clerk}`;
    const [{ cash, card }, sum = { cash: 0, card: 0 }] = [sumTakings(bookings), this.sales.get(key)];
    this.sales.set(key, { day, kiosk, clerk, shift, cash: sum.cash + sign * cash, card: sum.card + sign * card });
  }

  addRefund(day: number, sale: SaleReportFields, reversal: Reversal, bookings: readonly Booking[]): void {
    const takings = sumTakings(bookings);
    const { cash, card } = takings;
    const { kiosk, clerk } = reversal;
    const kind = isUndo(sale, reversal) ? 'undo' : 'refund';
    this.refunds.push({ day, kiosk, clerk, cash: -cash, card: -card, kind, cents: sumPrice(takings), reversal });
  }

  addCancellation(shop: ShopReader, reversal: Reversal): void {
    const cancellation = toCancellation(shop, reversal);
    if (cancellation !== null) this.cancellations.push(...fromCancellation(cancellation));
  }

  list(): PeriodMoney {
    return {
      sales: [...this.sales.values()],
      refunds: [...this.refunds],
      referencedRows: [...this.referencedRows],
      cancellations: [...this.cancellations],
    };
  }
}
