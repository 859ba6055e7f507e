import { X } from 'lucide-react';
import { useRef } from 'react';
import type { EventState, Hold } from '../../shared/domain/events';
import { lineText } from '../features/orderText';
import { canBeSold } from '../features/stock';
import { ignoreDoubleTap } from '../input/touch';
import { messages } from '../messages';
import { Button, IconButton } from '../ui/Button';
import { useEffect } from '../ui/effects';
import { formatMoney } from '../ui/format';
import { type Cart, findPrice, withLine } from './cart';
import { EventName } from './EventName';

interface CartListProps {
  readonly cart: Cart;
  readonly hold: Hold | null;
  readonly events: readonly EventState[];
  readonly school: string;
  readonly currency: string;
  readonly selection: { readonly event: string | undefined; readonly category: string | undefined };
  readonly onChoose: (event: string, category: string) => void;
  readonly onCart: (cart: Cart) => void;
}

export function CartList({ cart, hold, events, school, currency, selection, onChoose, onCart }: CartListProps) {
  const list = useRef<HTMLUListElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: scroll whenever the cart or the selected line changes
  useEffect(() => {
    list.current?.querySelector('[data-chosen="true"]')?.scrollIntoView({ block: 'nearest' });
  }, [cart, selection.event, selection.category]);
  return (
    <section className="cart flex-column scroll" aria-label={messages.cart.title} data-testid="cart">
      {hold !== null && <h2 className="label">{messages.holds.cart(hold.for)}</h2>}
      <ul className="cart-lines stack" ref={list}>
        {cart.map((line) => {
          const { event: eventId, category: categoryId, n, price: quotedPrice } = line;
          const event = events.find(({ id }) => id === eventId);
          const categoryName = event?.categories.find(({ id }) => id === categoryId)?.name ?? categoryId;
          const eventName = event?.name ?? eventId;
          const price = event !== undefined && canBeSold(event) ? findPrice(line, events) : null;
          const isSelected = selection.event === eventId && selection.category === categoryId;
          return (
            <li key={`${eventId}/${categoryId}`} className="cart-line strip" data-chosen={isSelected}>
              <button type="button" className="cart-text flex-row" aria-pressed={isSelected} onClick={() => onChoose(eventId, categoryId)}>
                <strong className="cart-what">{messages.sell.order(n, categoryName)}</strong>
                <span className="cart-event clamp note">
                  <EventName name={eventName} school={school} />
                </span>
                <span className="cart-price bold numeric">
                  {price !== null && price !== quotedPrice && <del>{formatMoney(quotedPrice * n, currency)}</del>}{' '}
                  {price === null ? messages.cart.gone : formatMoney(price * n, currency)}
                </span>
              </button>
              <IconButton
                icon={X}
                kind="quiet"
                label={messages.cart.remove(lineText(n, eventName, categoryName))}
                onClick={ignoreDoubleTap(() => onCart(withLine(cart, line, 0)))}
              />
            </li>
          );
        })}
      </ul>
      <Button className="cart-clear" onClick={ignoreDoubleTap(() => onCart([]))}>
        {messages.cart.clear}
      </Button>
    </section>
  );
}
