import { hashKey } from '@tanstack/react-query';
import { type CSSProperties, useMemo, useRef, useState } from 'react';
import { findSchoolPrefix } from '../../shared/calendar/games';
import { isOver } from '../../shared/domain/eventTimes';
import { notify } from '../api/call';
import { getSiteTime } from '../api/clock';
import { useSaleView, windowMode } from '../api/queries';
import { DrawerDialog } from '../features/cash/DrawerDialog';
import { VoidDialog } from '../features/sold-tickets/VoidDialog';
import { getEventsWithLocalStock } from '../features/stock/offline';
import { withPackages } from '../features/stock/packages';
import { addHoldToStock, canBeSold } from '../features/stock/stock';
import { useScanUndo } from '../input/useScan';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { isDialogOpen } from '../ui/Dialog';
import { useEffect, useLayoutEffect } from '../ui/effects';
import { useOnReturn } from '../ui/Kept';
import { EmptyState } from '../ui/layout';
import { CartList } from './CartList';
import { CheckoutPanel } from './CheckoutPanel';
import { type Cart, totalPrice } from './cart';
import { EventTile } from './EventTile';
import { GuestDialog } from './GuestDialog';
import { PriceButton } from './PriceButton';
import { QuantityPad } from './QuantityPad';
import { eraseDigit, typeDigit } from './quantity';
import { ResultPanel, type ResultPanelProps } from './ResultPanel';
import { findDisabledReason, needsOtherKiosks } from './sellCheck';
import { EXACT_CASH, type Tender, toPayment, toTender } from './tender';
import { getSavedCheckout, type OrderEditor } from './useOrder';
import { canBeginSale } from './useSale';

/** The most prices that the screen keeps room for. Further ones are reached by scrolling. */
const PRICES_IN_SIGHT = 12;

/** An order that may still need the name of the guest who gets its comps. */
interface OrderDraft {
  readonly cart: Cart;
  readonly tender: Tender;
  readonly hold?: string | undefined;
  readonly guest?: string | undefined;
}

interface SellScreenProps extends Pick<ResultPanelProps, 'view' | 'sale' | 'printing' | 'queuedCount' | 'onPrint'> {
  readonly order: OrderEditor;
  /** Opens the Events screen. Undefined if this clerk may not. */
  readonly onEvents: (() => void) | undefined;
}

/** The Sell screen. A sale is confirmed only after it is recorded in the log or, while offline, in the kiosk's own ledger. */
export function SellScreen({ view, order, sale, onEvents, ...printProps }: SellScreenProps) {
  const { category, cart, hold } = order;
  const events = withPackages(addHoldToStock(getEventsWithLocalStock(view), hold?.id), view.packages);
  const event = events.find(({ id }) => id === order.event?.id) ?? null;
  const school = useMemo(() => findSchoolPrefix(view.events.map(({ name }) => name)), [view.events]);
  const { currency } = view.site;
  const disabledReason = sale.hasUnseenRefusal
    ? 'unseen'
    : findDisabledReason({ ...order, view, events, event, sale: sale.state, session: view.session, currency });
  /** The id of the sale shown in the refund dialog, or null. The dialog opens when an undo requires a reason or a manager's approval. */
  const [refundSaleId, setRefundSaleId] = useState<string | null>(null);
  const saleToRefund = useSaleView(refundSaleId);
  const [openingShift, setOpeningShift] = useState(false);
  const [compOrder, setCompOrder] = useState<OrderDraft | null>(null);
  useOnReturn(() => {
    if (hashKey(compOrder?.cart ?? []) !== hashKey(getSavedCheckout().cart)) setCompOrder(null);
  });
  const isComp = (line: Cart[number]) =>
    events.find(({ id }) => id === line.event)?.categories.some(({ id, comp }) => comp && id === line.category);
  const beginSale = (draft: OrderDraft) => {
    setCompOrder(null);
    if (draft.guest === undefined && draft.cart.some(isComp)) setCompOrder(draft);
    else sellNow(draft);
  };
  const sellNow = ({ cart: lines, tender, hold: holdId, guest }: OrderDraft) => {
    const expectedTotal = totalPrice(lines);
    sale.begin({
      items: [...lines],
      payment: toPayment(tender, expectedTotal),
      expects: expectedTotal,
      ...(holdId === undefined ? {} : { hold: holdId }),
      ...(guest === undefined ? {} : { guest }),
    });
    // Empty the cart, so that a second Enter does not sell again.
    order.setCart([]);
  };
  const sell = () => {
    if (disabledReason === null) beginSale({ cart, tender: order.tender, hold: hold?.id });
  };
  const undo = async (id: string) => {
    const needsDialog = await sale.undo(id);
    if (needsDialog) setRefundSaleId(id);
  };
  /** The last order, if it was refused or cancelled. A retry uses its payment method and hold. */
  const refusedOrder = sale.state.kind === 'refused' || sale.state.kind === 'cancelled' ? sale.state.pending.order : null;
  const retryTender = refusedOrder === null ? EXACT_CASH : toTender(refusedOrder.payment);
  const retry = (offer: Cart) => beginSale({ cart: offer, tender: retryTender, hold: refusedOrder?.hold, guest: refusedOrder?.guest });
  const restoreCart = (refusedCart: Cart) => {
    sale.dismiss();
    // A sale that was made and cancelled has used up its hold.
    const isHeld = events.some(({ holds }) => holds?.some(({ id }) => id === refusedOrder?.hold));
    order.setCart(refusedCart, sale.state.kind === 'refused' || isHeld ? refusedOrder?.hold : undefined);
    order.setTender(retryTender);
  };
  // When the cart is emptied, dismiss the previous sale's result. Otherwise that result would reappear, as if this cart had been sold.
  const clearCart = () => {
    sale.dismiss();
    order.clear();
  };
  const removeLine = (line: Cart[number]) => {
    if (cart.length === 1 && hold === null) clearCart();
    else order.removeLine(line);
  };
  const showsCart = (cart.length > 0 || hold !== null || order.hasHoldEnded) && canBeginSale(sale.state) && !sale.hasUnseenRefusal;
  // All events get the same room for their prices, so that the number keys stay in place.
  const priceCount = Math.min(PRICES_IN_SIGHT, Math.max(1, ...order.events.map(({ categories }) => categories.length)));

  // biome-ignore lint/correctness/useExhaustiveDependencies: only when the clerk comes to this screen
  useLayoutEffect(() => void order.leaveClosedEvent(), []);

  const screen = useRef<HTMLDivElement>(null);
  // Scroll the selection into view, because the arrow keys or a change of the window's size can leave it off screen.
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new observer fires at once, which scrolls a new selection into view
  useEffect(() => {
    const observer = new ResizeObserver(() => {
      for (const element of screen.current?.querySelectorAll('.event[aria-pressed="true"], .categories [aria-pressed="true"]') ?? [])
        element.scrollIntoView({ block: 'nearest', inline: 'nearest' });
    });
    observer.observe(screen.current!);
    return () => observer.disconnect();
  }, [event?.id, category?.id, order.quantity.value > 0]);

  // The demo's guide waits for a refused sale. Sell can't be pressed then, so it counts that the visitor has chosen tickets.
  // biome-ignore lint/correctness/useExhaustiveDependencies: a cart that was filled before the majority was lost is no attempt
  useEffect(() => {
    if (windowMode() === 'demo' && cart.length > 0 && needsOtherKiosks(disabledReason)) notify('noteRefusedSale');
  }, [cart]);

  useShortcuts(order, sell, () => (showsCart ? clearCart() : order.clear()));

  return (
    <div className="sell" ref={screen}>
      <h2 className="visually-hidden">{messages.sell.title}</h2>
      <section className="events" aria-label={messages.events.title}>
        {event === null && <NothingToSell events={view.events} onEvents={onEvents} />}
        {order.events.map((other) => (
          <EventTile
            key={other.id}
            event={other}
            view={view}
            school={school}
            selected={other.id === event?.id}
            onSelect={() => order.selectEvent(other.id)}
          />
        ))}
      </section>
      <div className="choose flex-column" data-many={priceCount > 3} style={{ '--prices': priceCount } as CSSProperties}>
        <fieldset className="categories">
          <legend className="label">{messages.sell.price}</legend>
          {event?.categories.map((other) => (
            <PriceButton
              key={other.id}
              offer={other}
              currency={currency}
              pressed={other.id === category?.id && order.quantity.value > 0}
              disabled={other.left === 0 || !canBeSold(event)}
              onClick={() => order.enterPrice(other)}
            />
          ))}
        </fieldset>
        <QuantityPad {...order} event={event} />
      </div>
      <div className="counter flex-column">
        {showsCart ? (
          <CartList order={order} events={events} school={school} view={view} onRemove={removeLine} onClear={clearCart} />
        ) : (
          <ResultPanel
            sale={sale}
            view={view}
            event={event}
            school={school}
            onUndo={undo}
            onRetry={retry}
            onChange={restoreCart}
            cleared={order.cleared}
            {...printProps}
          />
        )}
        <CheckoutPanel view={view} order={order} events={events} disabledReason={disabledReason}>
          {disabledReason === 'no_shift' ? (
            <button type="button" className="sell-button button-primary" onClick={() => setOpeningShift(true)}>
              {messages.shift.open}
            </button>
          ) : (
            <button
              type="button"
              className="sell-button button-primary"
              disabled={disabledReason !== null}
              aria-describedby="sell-why"
              onClick={sell}
            >
              {messages.sell.sell}
            </button>
          )}
        </CheckoutPanel>
      </div>
      {openingShift && (
        <DrawerDialog step="open" view={view} onDone={() => setOpeningShift(false)} onClose={() => setOpeningShift(false)} />
      )}
      {saleToRefund !== null && <VoidDialog sale={saleToRefund} view={view} onClose={() => setRefundSaleId(null)} />}
      {compOrder !== null && (
        <GuestDialog
          suggestion={hold?.for ?? ''}
          onGuest={(guest) => beginSale({ ...compOrder, guest })}
          onClose={() => setCompOrder(null)}
        />
      )}
    </div>
  );
}

function NothingToSell({ events, onEvents }: Pick<SellScreenProps['view'], 'events'> & Pick<SellScreenProps, 'onEvents'>) {
  const cause = events.length === 0 ? 'noEvents' : events.every((event) => isOver(event, getSiteTime())) ? 'allOver' : 'noneOpen';
  return (
    <EmptyState title={messages.sell[cause]} hint={messages.sell[cause === 'noEvents' ? 'noEventsHint' : 'allOverHint']}>
      {onEvents && <Button onClick={onEvents}>{messages.sell.toEvents}</Button>}
    </EmptyState>
  );
}

/** Installs the keyboard shortcuts: digits set the quantity, the arrow keys select, Escape empties the cart and Enter sells. */
function useShortcuts(order: OrderEditor, onSell: () => void, onClear: () => void): void {
  const { event, category } = order;
  useScanUndo(order.markTyping);

  // Use a layout effect, so that the shortcuts work from the first frame.
  useLayoutEffect(() => {
    const onKey = (keyEvent: KeyboardEvent) => {
      // Disable the shortcuts while a dialog is open.
      if (isDialogOpen()) return;
      if (keyEvent.ctrlKey || keyEvent.metaKey || keyEvent.altKey || keyEvent.defaultPrevented || isField(keyEvent.target)) return;
      if (/^\d$/.test(keyEvent.key)) order.setQuantity((old) => typeDigit(old, Number(keyEvent.key)));
      else if (keyEvent.key === 'Backspace') order.setQuantity(eraseDigit);
      else if (keyEvent.key === 'Escape' && !keyEvent.repeat) onClear();
      else if (keyEvent.key === 'ArrowDown' || keyEvent.key === 'ArrowUp') {
        const next = findAdjacent(order.events, event, keyEvent.key === 'ArrowDown' ? 1 : -1);
        if (next !== undefined) order.selectEvent(next.id);
        keyEvent.preventDefault();
      } else if (keyEvent.key === 'ArrowRight' || keyEvent.key === 'ArrowLeft') {
        const next = findAdjacent(event?.categories ?? [], category, keyEvent.key === 'ArrowRight' ? 1 : -1);
        if (next !== undefined) order.stepToPrice(next);
        keyEvent.preventDefault();
      } else if (keyEvent.key === 'Enter' && !(keyEvent.target instanceof HTMLButtonElement)) onSell();
    };
    window.addEventListener('keydown', onKey);
    return () => window.removeEventListener('keydown', onKey);
  });
}

function isField(target: EventTarget | null): boolean {
  return target instanceof HTMLInputElement || target instanceof HTMLSelectElement || target instanceof HTMLTextAreaElement;
}

function findAdjacent<T extends { readonly id: string }>(list: readonly T[], current: T | null, step: 1 | -1): T | undefined {
  return list[list.findIndex(({ id }) => id === current?.id) + step];
}
