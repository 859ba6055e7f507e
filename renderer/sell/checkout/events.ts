import type { ActionView } from '../../../shared/api/actions';
import type { CartLine, CheckoutState, PendingSale } from '../../../shared/api/checkout';
import type { Refusal, Response } from '../../../shared/api/responses';
import type { KioskView, SaleView } from '../../../shared/api/service';
import type { Refund } from '../../../shared/domain/money/takings';
import type { CompletedSale } from '../saleState';
import type { Tender } from '../tender';

/** A price of an event, and so a line of the cart. */
export type PriceRef = Pick<CartLine, 'event' | 'category'>;

/** A tap or key that edits the draft or the selection. It has no effect but saving. */
export type Edit =
  | { readonly type: 'select_event'; readonly event: string }
  | { readonly type: 'select_line' | 'add_one' | 'remove_one' | 'remove_line'; readonly price: PriceRef }
  | { readonly type: 'set_quantity'; readonly n: number; readonly isTyped?: boolean }
  | { readonly type: 'key'; readonly key: string }
  /** A burst of keys begins. With `scan`, it has turned out to be a scanner's. */
  | { readonly type: 'burst' | 'scan' }
  | { readonly type: 'set_tender'; readonly tender: Tender }
  /** Keeps the cart for pick-up under a name, or with null no longer. */
  | { readonly type: 'set_pick_up'; readonly name: string | null }
  | { readonly type: 'take_hold'; readonly event: string; readonly hold: string }
  | { readonly type: 'clear' | 'bring_back' | 'fetch_waiting' | 'accept_prices' | 'drop_hold' | 'edit_order' | 'dismiss' }
  | { readonly type: 'ask'; readonly kind: 'quantity' | 'cash' | 'reference' | 'pick_up' }
  | { readonly type: 'ask_undo' | 'open_screen' | 'close_question' };

/** The end of something that `clerk` has begun. If they have left meanwhile, it waits for them. Each `id` is a request id. */
export type Outcome = { readonly clerk: string } & (
  | { readonly type: 'response'; readonly id: string; readonly response: Response }
  | { readonly type: 'card_paid'; readonly sold: CompletedSale }
  | { readonly type: 'card_cancelled'; readonly id: string }
  /** The effect `print` has ended: the print queue or the print dialog has the sale. */
  | { readonly type: 'print_started'; readonly sale: string }
);

export type CheckoutEvent =
  | Edit
  | Outcome
  /** *Sell*. `id` is a new request id. */
  | { readonly type: 'sell'; readonly id: string }
  /** Yes to the open question, if it is of this kind. */
  | { readonly type: 'confirm'; readonly kind: 'typed' | 'over_hold' }
  | { readonly type: 'name_guest'; readonly guest: string }
  /** This clerk's *Undo* has succeeded. */
  | { readonly type: 'undone'; readonly sale: string; readonly refund: Refund }
  | { readonly type: 'cancel_card'; readonly id: string }
  /** The view or the time has changed. A lock and a change of clerk arrive this way. */
  | { readonly type: 'view'; readonly view: KioskView; readonly now: number }
  | { readonly type: 'actions'; readonly actions: readonly ActionView[] }
  | { readonly type: 'sale_changed'; readonly sale: SaleView }
  | { readonly type: 'restore'; readonly saved: CheckoutState };

export type Effect =
  /** Asks for what was saved, which comes as `restore`. */
  | { readonly type: 'load' }
  | { readonly type: 'save'; readonly saved: CheckoutState }
  | { readonly type: 'send'; readonly pending: PendingSale }
  /** Lets the outbox forget a sale. If it was delayed, that waits for the next tap, because the clerk may have walked away. */
  | { readonly type: 'acknowledge'; readonly id: string; readonly wasDelayed: boolean }
  /** `isLate` is set after a delay, a lock or a reload, when somebody else may have printed the sale. */
  | { readonly type: 'print'; readonly sale: string; readonly isLate: boolean }
  | { readonly type: 'sound'; readonly sound: 'good' | 'refused' }
  | { readonly type: 'show_refusal'; readonly refusal: Refusal }
  /** Names a sale's change, unless its result is on screen. */
  | { readonly type: 'show_change'; readonly sold: CompletedSale }
  /** Says what no result will: that the cancellation of a `waiting` sale needs the network, and the cents of its part in `cash`. */
  | { readonly type: 'show_cancelled'; readonly waiting?: 'card' | 'pending'; readonly cash: number };
