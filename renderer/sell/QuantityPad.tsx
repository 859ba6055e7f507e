import { Grid3x3, LayoutGrid } from 'lucide-react';
import { useState } from 'react';
import { MAX_TICKETS_PER_BUY } from '../../shared/constants';
import { countPerEvent } from '../../shared/domain/packages';
import { Keypad } from '../input/Keypad';
import { messages } from '../messages';
import { createQuickQuantity, eraseDigit, QUICK_QUANTITIES, typeDigit } from './quantity';
import type { OrderEditor } from './useOrder';

export function QuantityPad({ event, category, quantity, setQuantity }: OrderEditor) {
  const [keypadOpen, setKeypadOpen] = useState(false);
  const offer = category?.package;
  const [perEvent, eventCount] = offer ? [countPerEvent(offer.spec), offer.events.length] : [1, 1];
  const maxPerEvent = Math.min(MAX_TICKETS_PER_BUY / eventCount, event?.remaining ?? 0, category?.left ?? MAX_TICKETS_PER_BUY);
  const maxQuantity = Math.floor(maxPerEvent / perEvent);
  return (
    <section className="quantity stack" aria-label={messages.sell.quantity}>
      <div className="quantity-head strip">
        <h2 className="label">{messages.sell.quantity}</h2>
        <span className="note">{maxQuantity > 0 && messages.sell.range(maxQuantity)}</span>
        <output className="quantity-value numeric" data-testid="quantity" data-none={quantity.value === 0}>
          {quantity.value}
        </output>
      </div>
      {keypadOpen ? (
        <Keypad
          onDigit={(digit) => setQuantity((old) => typeDigit(old, digit))}
          onErase={() => setQuantity(eraseDigit)}
          cornerKey={{ label: messages.sell.quick, icon: LayoutGrid, onPress: () => setKeypadOpen(false) }}
        />
      ) : (
        <div className="keys">
          {QUICK_QUANTITIES.map((n) => (
            <button
              key={n}
              type="button"
              className={`key key-${n}`}
              aria-pressed={n === quantity.value}
              onClick={() => setQuantity(() => createQuickQuantity(n))}
            >
              {n}
            </button>
          ))}
          <button type="button" className="key key-quiet" onClick={() => setKeypadOpen(true)}>
            <Grid3x3 />
            {messages.sell.keypad}
          </button>
        </div>
      )}
    </section>
  );
}
