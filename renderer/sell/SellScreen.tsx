import { useRef, useState } from 'react';
import type { KioskView } from '../../shared/api/service';
import type { EventState } from '../../shared/domain/events';
import { useSaleView } from '../api/queries';
import { DrawerDialog } from '../features/DrawerDialog';
import { isOffline, localEvents } from '../features/offline';
import type { PrintProgress } from '../features/printStage';
import { includeHeld } from '../features/stock';
import { VoidDialog } from '../features/VoidDialog';
import { NO_TYPING, trackTyping } from '../input/scanner';
import { messages } from '../messages';
import { Choice } from '../ui/Button';
import { useEffect, useLayoutEffect } from '../ui/effects';
import { formatMoney, formatNarrowMoney, formatNumber } from '../ui/format';
import { CartList } from './CartList';
import { ChargeDialog } from './ChargeDialog';
import { type Cart, totalPrice } from './cart';
import { EventTile } from './EventTile';
import { QuantityPad } from './QuantityPad';
import { eraseDigit, typeDigit } from './quantity';
import { ResultPanel } from './ResultPanel';
import { cartWarning, findDisabledReason, tileWarning } from './sellCheck';
import { Till } from './Till';
import { cashPart, EXACT_CASH, type Tender, toPayment, toTender } from './tender';
import type { OrderEditor } from './useOrder';
import type { Sale } from './useSale';
import { canBegin } from './useSale';

/** Longest text in a narrow button. */
const WORD_LETTERS = 8;
const PRICE_LETTERS = 7;

interface SellScreenProps {
  readonly view: KioskView;
  readonly order: OrderEditor;
  readonly sale: Sale;
  /** Print progress of the last sale. */
  readonly printing: PrintProgress;
  readonly onPrint: (sale: string) => void;
}

/** An order that is about to be submitted. */
interface OrderDraft {
  readonly cart: Cart;
  readonly tender: Tender;
  readonly hold: string | undefined;
}

/** Choose an event and a number of tickets, then sell. A sale is only shown as sold once the log or the ledger says so. */
export function SellScreen({ view, order, sale, printing, onPrint }: SellScreenProps) {
  const { category, quantity, cart, hold } = order;
  const events = includeHeld(localEvents(view), hold?.id);
  const event = events.find(({ id }) => id === order.event?.id) ?? null;
  const total = totalPrice(cart);
  const { currency } = view.site;
  const disabledReason = sale.unseen
    ? 'unseen'
    : findDisabledReason({ ...order, view, events, event, sale: sale.state, session: view.session, currency });
  /** A sale that can't be undone without a reason or a manager. */
  const [voiding, setVoiding] = useState<string | null>(null);
  const toRefund = useSaleView(voiding);
  /** A cart that is being paid by card. */
  const [charging, setCharging] = useState<OrderDraft | null>(null);
  const [opening, setOpening] = useState(false);
  const begin = (wanted: OrderDraft) => {
    if (wanted.tender.kind === 'card' && totalPrice(wanted.cart) > 0) setCharging(wanted);
    else sellNow(wanted);
  };
  const sellNow = ({ cart: wanted, tender, hold: from }: OrderDraft) => {
    const expects = totalPrice(wanted);
    setCharging(null);
    sale.begin({ items: [...wanted], payment: toPayment(tender, expects), expects, ...(from === undefined ? {} : { hold: from }) });
    // Reset the quantity, so that a second Enter does not sell again.
    order.setCart([]);
  };
  const sell = () => {
    if (disabledReason === null) begin({ cart, tender: order.tender, hold: hold?.id });
  };
  const undo = async (id: string) => {
    const needsDialog = await sale.undo(id);
    if (needsDialog) setVoiding(id);
  };
  /** The last order, if it was refused. A retry uses its payment method and hold. */
  const refused = sale.state.kind === 'refused' ? sale.state.pending.order : null;
  const again = refused === null ? EXACT_CASH : toTender(refused.payment);
  /** The cart is shown instead of the last result. */
  const choosing = cart.length > 0 && canBegin(sale.state) && !sale.unseen;

  const screen = useRef<HTMLDivElement>(null);
  // The arrow keys can select an event that is not visible.
  // biome-ignore lint/correctness/useExhaustiveDependencies: scroll whenever the selection changes
  useEffect(() => {
    for (const chosen of screen.current?.querySelectorAll('.event[aria-pressed="true"], .categories [aria-pressed="true"]') ?? [])
      chosen.scrollIntoView({ block: 'nearest' });
  }, [event?.id, category?.id]);

  const typing = useRef(NO_TYPING);
  /** The quantity before the digits that are being typed. */
  const ordered = useRef(quantity);

  // A layout effect, so that the keys work from the first frame.
  useLayoutEffect(() => {
    const onKey = (key: KeyboardEvent) => {
      // An open dialog gets the keys.
      if (document.querySelector('dialog[open]') !== null) return;
      if (key.ctrlKey || key.metaKey || key.altKey || key.defaultPrevented || isTyping(key.target)) return;
      const before = typing.current;
      typing.current = trackTyping(before, key);
      // Ignore a scanner: its digits and Enter would sell.
      if (typing.current.scanner) {
        if (!before.scanner && typing.current.digits > 0) order.setQuantity(() => ordered.current);
        key.preventDefault();
        return;
      }
      if (typing.current.digits === 1) ordered.current = quantity;
      if (/^\d$/.test(key.key)) order.setQuantity((old) => typeDigit(old, Number(key.key)));
      else if (key.key === 'Backspace') order.setQuantity(eraseDigit);
      else if (key.key === 'Escape') order.setCart([]);
      else if (key.key === 'ArrowDown' || key.key === 'ArrowUp') {
        const next = neighbour(order.events, event?.id, key.key === 'ArrowDown' ? 1 : -1);
        if (next !== null) order.chooseEvent(next);
        key.preventDefault();
      } else if (key.key === 'ArrowRight' || key.key === 'ArrowLeft') {
        const next = neighbour(event?.categories ?? [], category?.id, key.key === 'ArrowRight' ? 1 : -1);
        if (next !== null) order.chooseCategory(next);
        key.preventDefault();
      } else if (key.key === 'Enter' && !(key.target instanceof HTMLButtonElement)) sell();
    };
    window.addEventListener('keydown', onKey);
    return () => window.removeEventListener('keydown', onKey);
  });

  return (
    <div className="sell" ref={screen}>
      <section className="events" aria-label={messages.events.title}>
        {event === null && (
          <div className="empty">
            <h2>{view.events.length === 0 ? messages.sell.noEvents : messages.sell.allOver}</h2>
            <p>{view.events.length === 0 ? messages.sell.noEventsHint : messages.sell.allOverHint}</p>
          </div>
        )}
        {order.events.map((other) => (
          <EventTile
            key={other.id}
            event={other}
            timeZone={view.site.timeZone}
            offline={isOffline(view)}
            away={tileWarning(view, other)}
            selected={other.id === event?.id}
            onSelect={() => order.chooseEvent(other.id)}
          />
        ))}
      </section>
      <div className="choose">
        <fieldset className="categories" data-long={event !== null && isLong(event, currency)}>
          <legend className="label">{messages.sell.price}</legend>
          {event?.categories.map((other) => (
            <Choice
              key={other.id}
              on={other.id === category?.id}
              disabled={other.left === 0}
              onClick={() => order.chooseCategory(other.id)}
            >
              <span className="choice-name clamp">{other.name}</span>
              <span className="choice-price numeric">
                {other.price === 0 ? messages.sell.free : formatNarrowMoney(other.price, currency)}
                {other.left !== undefined && ` · ${messages.events.left(formatNumber(other.left))}`}
              </span>
            </Choice>
          ))}
        </fieldset>
        <QuantityPad {...order} event={event} />
      </div>
      <div className="counter flex-column">
        {choosing ? (
          <CartList
            cart={cart}
            hold={hold}
            events={events}
            currency={currency}
            chosen={{ event: event?.id, category: category?.id }}
            onChoose={order.chooseLine}
            onCart={(next) => {
              // Do not show the previous sale again, or it would look as if this cart had been sold.
              if (next.length === 0) sale.dismiss();
              order.setCart(next);
            }}
          />
        ) : (
          <ResultPanel
            state={sale.state}
            agreed={sale.agreed}
            view={view}
            printing={printing}
            undoneHere={sale.undoneHere}
            ordering={sale.unseen}
            onPrint={onPrint}
            onUndo={(id) => void undo(id)}
            onBegin={(offer) => begin({ cart: offer, tender: again, hold: refused?.hold })}
            onChange={(changed) => {
              sale.dismiss();
              order.setCart(changed, refused?.hold);
              order.setTender(again);
            }}
            onCancel={sale.cancelSale}
            onDismiss={sale.dismiss}
          />
        )}
        <Till
          order={order}
          events={events}
          currency={currency}
          total={total}
          disabledReason={disabledReason}
          away={cartWarning(view, cart, events)}
          onSell={sell}
          onShift={() => setOpening(true)}
        />
      </div>
      {opening && <DrawerDialog step="open" view={view} onDone={() => setOpening(false)} onClose={() => setOpening(false)} />}
      {toRefund !== null && <VoidDialog sale={toRefund} view={view} onClose={() => setVoiding(null)} />}
      {charging !== null && (
        <ChargeDialog
          amount={totalPrice(charging.cart) - cashPart(charging.tender, totalPrice(charging.cart))}
          currency={currency}
          warning={
            disabledReason !== null && charging.cart === cart
              ? messages.sell.disabled[disabledReason]
              : cartWarning(view, charging.cart, events)
          }
          onApproved={() => sellNow(charging)}
          onClose={() => setCharging(null)}
        />
      )}
    </div>
  );
}

/** Whether a name or price needs a wide button. */
function isLong({ categories }: EventState, currency: string): boolean {
  return categories.some(
    ({ name, price }) => formatMoney(price, currency).length > PRICE_LETTERS || name.split(' ').some((word) => word.length > WORD_LETTERS),
  );
}

/** Whether the key is typed into a field. */
function isTyping(target: EventTarget | null): boolean {
  return target instanceof HTMLInputElement || target instanceof HTMLSelectElement || target instanceof HTMLTextAreaElement;
}

/** The next or previous item, or null at the end of the list. */
function neighbour(list: readonly { readonly id: string }[], from: string | undefined, step: 1 | -1): string | null {
  return list[list.findIndex(({ id }) => id === from) + step]?.id ?? null;
}
