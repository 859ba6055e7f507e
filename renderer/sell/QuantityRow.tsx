import { messages } from '../messages';
import { findSelected } from './checkout/state';
import { dispatch, useCheckout } from './checkout/store';

const QUANTITIES = [1, 2, 3, 4, 5];
const STEPS = [
  { type: 'remove_one', sign: '−', label: 'oneFewer' },
  { type: 'add_one', sign: '+', label: 'oneMore' },
] as const;

/** Sets the quantity of the selected line, and names that line. */
export function QuantityRow() {
  const { name, n, price } = useCheckout((state) => {
    const { event, offer, n } = findSelected(state);
    return { name: offer?.name ?? '', n, price: { event: event?.id ?? '', category: offer?.id ?? '' } };
  });
  return (
    <section className="quantity flex-column" aria-label={messages.sell.quantity}>
      <h2 className="label truncate">{n === 0 ? messages.sell.quantity : messages.sell.quantityOf(name)}</h2>
      <div className="keys">
        {QUANTITIES.map((quantity) => (
          <button
            key={quantity}
            type="button"
            className="key"
            disabled={n === 0}
            aria-pressed={quantity === n}
            onClick={() => dispatch({ type: 'set_quantity', n: quantity })}
          >
            {quantity}
          </button>
        ))}
        <button type="button" className="key key-quiet" disabled={n === 0} onClick={() => dispatch({ type: 'ask', kind: 'quantity' })}>
          {messages.sell.more}
        </button>
        {STEPS.map(({ type, sign, label }) => (
          <button
            key={type}
            type="button"
            className="key"
            disabled={n === 0}
            aria-label={messages.cart[label](name)}
            onClick={() => dispatch({ type, price })}
          >
            {sign}
          </button>
        ))}
      </div>
    </section>
  );
}
