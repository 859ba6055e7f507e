import { Layers } from 'lucide-react';
import type { CSSProperties } from 'react';
import { countPerEvent } from '../../shared/domain/events/packages';
import type { Offer } from '../features/stock/packages';
import { canBeSold } from '../features/stock/stock';
import { messages } from '../messages';
import { ToggleButton } from '../ui/Button';
import { formatMoney, formatNumber } from '../ui/format';
import { memo } from '../ui/select';
import { ButtonGroup } from './ButtonGroup';
import { getLineQuantity } from './cart';
import { findSelected } from './checkout/state';
import { dispatch, useCheckout } from './checkout/store';
import { FittedText } from './FittedText';
import { useSelectionInView } from './useSelectionInView';

/** The most prices that the screen keeps room for. Further ones are reached by scrolling. */
const PRICES_IN_SIGHT = 12;

/** The prices of the selected event. All events get the same room for them, so that a price stays in its place. */
export function PriceList() {
  const { offers, selected, cursor, cart, room, common } = useCheckout((state) => {
    const { event, offer } = findSelected(state);
    const isOnSale = event !== undefined && canBeSold(event);
    const counts = state.events.map((other) => (other.open || other === event ? other.categories.length : 0));
    const room = Math.min(PRICES_IN_SIGHT, Math.max(1, ...counts));
    const common = { event: event?.id ?? '', isOnSale, currency: state.view.site.currency };
    return {
      offers: event?.categories ?? [],
      selected: offer?.id,
      cursor: state.selection?.category,
      cart: state.draft.cart,
      room,
      common,
    };
  });
  const list = useSelectionInView<HTMLDivElement>(`${common.event} ${selected}`);
  return (
    <div className="choose flex-column" style={{ '--prices': room } as CSSProperties}>
      <ButtonGroup className="categories" label={messages.sell.price} ref={list}>
        {offers.map((offer) => (
          <PriceButton
            key={offer.id}
            offer={offer}
            pressed={offer.id === selected}
            hasCursor={offer.id === cursor}
            n={getLineQuantity(cart, common.event, offer.id)}
            {...common}
          />
        ))}
      </ButtonGroup>
    </div>
  );
}

interface PriceButtonProps {
  readonly event: string;
  readonly offer: Offer;
  readonly currency: string;
  readonly pressed: boolean;
  /** Whether the clerk has selected it. The first price is also selected by default, and must not look chosen then. */
  readonly hasCursor: boolean;
  /** How many are in the cart. */
  readonly n: number;
  readonly isOnSale: boolean;
}

/** The button of a price or a package. A package has a colour of its own, and says how many tickets it has. */
const PriceButton = memo(({ event, offer, currency, pressed, hasCursor, n, isOnSale }: PriceButtonProps) => {
  const { id: category, name, price, comp, left, package: bundle } = offer;
  const add = () => dispatch({ type: 'add_one', price: { event, category } });
  const longestWord = Math.max(...name.split(/[\s-]/).map((word) => word.length));
  return (
    <ToggleButton
      className={bundle ? 'choice-package' : ''}
      pressed={pressed}
      data-empty={n === 0}
      data-cursor={hasCursor}
      disabled={left === 0 || !isOnSale}
      onClick={add}
    >
      <span className="choice-name" style={{ '--letters': longestWord } as CSSProperties}>
        {name}
      </span>
      <span className="choice-price bold numeric">
        <FittedText text={price > 0 ? formatMoney(price, currency) : comp ? messages.events.comp : messages.sell.free} />
      </span>
      {left !== undefined && (
        <span className="choice-note">{left === 0 ? messages.sell.soldOut : messages.events.left(formatNumber(left))}</span>
      )}
      {bundle && (
        <span className="choice-note flex-row">
          <Layers />
          {messages.common.tickets(countPerEvent(bundle.spec) * bundle.events.length)}
        </span>
      )}
      {n > 0 && (
        <span className="choice-count bold numeric" aria-hidden="true">
          {n}
        </span>
      )}
    </ToggleButton>
  );
});
