import { messages } from '../messages';
import { findSelected } from './checkout/state';
import { dispatch, useCheckout } from './checkout/store';

const QUANTITIES = [1, 2, 3, 4, 5, 6];

/** Sets the quantity of the selected line, and names that line. */
export function QuantityRow() {
  const { name, n } = useCheckout((state) => {
    const { offer, n } = findSelected(state);
    return { name: offer?.name, n };
  });
  return (
    <section className="quantity flex-column" aria-label={messages.sell.quantity}>
      <h2 className="label truncate">{n === 0 || name === undefined ? messages.sell.noLine : messages.sell.quantityOf(name)}</h2>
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
      </div>
    </section>
  );
}
