import type { PendingSale } from '../../shared/api/checkout';
import type { Refusal } from '../../shared/api/responses';
import type { KioskSummary, SaleView } from '../../shared/api/service';
import { listUnprintedTickets } from '../../shared/api/unprinted';
import type { KioskId } from '../../shared/ballot';
import type { BuyResponse } from '../../shared/commands/sales/buy.format';
import type { Refund } from '../../shared/domain/money/takings';
import { getReplicationState } from '../features/cluster/AgreementDots';
import { listValidItems } from '../features/sold-tickets/TicketChoice';

/** A completed sale as the screen shows it. It is recorded in the log or, if it was made offline, in the kiosk's own ledger. */
export type CompletedSale = Pick<
  BuyResponse,
  'sale' | 'slot' | 'tickets' | 'items' | 'packages' | 'total' | 'payment' | 'unreported' | 'pickUp'
>;

export interface Pending {
  /** `checking`: the kiosk retries until the log responds. `cancelling`: the sale may go through until the cancellation is in the log. */
  readonly kind: 'selling' | 'checking' | 'cancelling';
  readonly pending: PendingSale;
  /** Set if the sale has outlasted a reload or a lock. */
  readonly isResumed?: true;
  /** The refusal that stands unless a manager approves the sale. */
  readonly unapproved?: Refusal;
}

export interface Sold {
  readonly kind: 'sold';
  readonly sold: CompletedSale;
  /** True until the print queue or the print dialog has the sale. */
  readonly isPrintStarting: boolean;
  /** Whether the log says that all tickets have been issued. */
  readonly printed: boolean;
  /** False if no ticket counts as unprinted, for example because the guests are checked in. */
  readonly needsPaper: boolean;
  /** The kiosks that are known to have the sale in their logs, including any that have since gone offline. */
  readonly kiosksWithSlot: readonly KioskId[];
}

/** What the result panel shows. The states of the sale itself are `ACTION_STATES`. */
export type SaleState =
  /** `unpaid` is a card sale's order, which can return to the cart if it is cancelled. `lastSaleId` is being loaded after a reload. */
  | { readonly kind: 'idle'; readonly unpaid?: PendingSale; readonly lastSaleId?: string | null }
  | Pending
  | Sold
  /** The log confirms that the sale did not go through and never will. */
  | { readonly kind: 'cancelled'; readonly pending: PendingSale }
  /** The last sale has been refunded. With `refund`, this clerk has undone it, and must return that. */
  | { readonly kind: 'undone'; readonly sold: CompletedSale; readonly refund?: Refund }
  /** The order of a `returned` sale is back in the cart. That of a `refused` one is offered, and nothing is sold until the clerk answers. */
  | { readonly kind: 'refused' | 'returned'; readonly refusal: Refusal; readonly pending: PendingSale };

export const IDLE: SaleState = { kind: 'idle' };

/** Whether a sale is waiting for its response. No other can begin until then. */
export function isPending(state: SaleState): state is Pending {
  return state.kind === 'selling' || state.kind === 'checking' || state.kind === 'cancelling';
}

export function toPendingSale(state: SaleState): PendingSale | null {
  return isPending(state) ? state.pending : null;
}

export function findLastSaleId(state: SaleState): string | null {
  return state.kind === 'sold' ? state.sold.sale : state.kind === 'idle' ? (state.lastSaleId ?? null) : null;
}

export function toSold(sold: CompletedSale, isPrintStarting: boolean): Sold {
  return { kind: 'sold', sold, isPrintStarting, printed: false, needsPaper: true, kiosksWithSlot: [] };
}

/** Converts a `SaleView` to the form that the result panel shows. Refunded tickets are omitted. */
export function toCompletedSale(view: SaleView): CompletedSale {
  const { sale, slot, payment, unreported, packages, pickUp } = view;
  const items = listValidItems(view);
  const hasRefunds = view.items.some(({ states }) => states.includes('void'));
  return {
    sale,
    slot,
    ...(unreported ? { unreported } : {}),
    ...(packages && { packages }),
    ...(pickUp !== undefined && { pickUp }),
    total: items.reduce((sum, { price, tickets }) => sum + price * tickets.length, 0),
    // The change due was calculated for the whole sale, so hide it after a partial refund.
    payment: hasRefunds ? { ...payment, change: 0 } : payment,
    tickets: items.flatMap(({ tickets }) => tickets),
    items: items.map(({ event, category, categoryName, tickets }) => ({ event, category, categoryName, n: tickets.length, tickets })),
  };
}

/**
 * Updates `state` from the latest version of the sale. The sale may have been printed or refunded (partly or fully) in the meantime, and an
 * offline sale may have reached the log.
 */
export function stateAfterSaleUpdate(state: SaleState, sale: SaleView): SaleState {
  if (findLastSaleId(state) !== sale.sale) return state;
  if (state.kind !== 'sold') return sale.status === 'live' ? stateAfterSaleUpdate(toSold(toCompletedSale(sale), false), sale) : IDLE;
  if (sale.status !== 'live') return { kind: 'undone', sold: state.sold };
  const printed = sale.items.every(({ states, confirmed }) => states.every((ticket, index) => ticket === 'void' || confirmed[index]));
  const [sold, needsPaper] = [toCompletedSale(sale), listUnprintedTickets(sale).length > 0];
  const isUnchanged =
    sold.unreported === state.sold.unreported &&
    sold.tickets.length === state.sold.tickets.length &&
    sold.payment.kind === state.sold.payment.kind;
  if (printed === state.printed && needsPaper === state.needsPaper && isUnchanged) return state;
  return { ...state, printed, needsPaper, sold: isUnchanged ? state.sold : sold };
}

/** Notes the kiosks that have got the last sale. */
export function withAgreement(state: SaleState, kiosks: readonly KioskSummary[]): SaleState {
  if (state.kind !== 'sold' || state.sold.unreported) return state;
  const added = kiosks.filter((kiosk) => getReplicationState(kiosk, state.sold.slot) === 'has' && !state.kiosksWithSlot.includes(kiosk.id));
  return added.length === 0 ? state : { ...state, kiosksWithSlot: [...state.kiosksWithSlot, ...added.map(({ id }) => id)] };
}
