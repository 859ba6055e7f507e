import { TriangleAlert } from 'lucide-react';
import type { EventState } from '../../shared/domain/events';
import { roundToCoins } from '../../shared/domain/money';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { formatMoney } from '../ui/format';
import { countTickets, findShortage, totalPrice, withCurrentPrices } from './cart';
import { PaymentPanel } from './PaymentPanel';
import type { DisabledReason } from './sellCheck';
import { changeDue } from './tender';
import type { OrderEditor } from './useOrder';

/** Longer amounts get a smaller font. */
const AMOUNT_LETTERS = 10;

interface TillProps {
  readonly order: OrderEditor;
  readonly events: readonly EventState[];
  readonly currency: string;
  /** The total of the cart, in cents. */
  readonly total: number;
  readonly disabledReason: DisabledReason | null;
  /** A warning about tickets at kiosks that are cut off. */
  readonly away: string | null;
  readonly onSell: () => void;
  readonly onShift: () => void;
}

/** The total, the payment, and the button that sells. All of them keep their places, whatever is in the cart. */
export function Till({
  order: { cart, event, category, tender, setTender, setCart },
  events,
  currency,
  total,
  disabledReason,
  away,
  onSell,
  onShift,
}: TillProps) {
  const n = countTickets(cart);
  const amount = formatMoney(total, currency);
  const due = roundToCoins(total, currency);
  const change = changeDue(tender, due);
  const rounded = tender.kind === 'cash' && due !== total;
  const today = withCurrentPrices(cart, events);
  const short = findShortage(cart, events);
  const warning = disabledReason === null ? (away ?? (short && messages.sell.onlyLeft(short.remaining))) : null;
  return (
    <section className="till flex-column" aria-label={messages.sell.title}>
      <p className="till-total flex-row" data-long={amount.length > AMOUNT_LETTERS}>
        <span className="till-order flex-column">
          {n === 0 ? (
            <>
              <strong>{event?.name}</strong>
              <span>{category?.name}</span>
            </>
          ) : (
            <>
              <span className="label">{messages.sell.total}</span>
              <span>{messages.common.tickets(n)}</span>
            </>
          )}
        </span>
        <output className="till-amount numeric">{amount}</output>
      </p>
      {disabledReason === 'new_price' ? (
        <Button className="payment flex-column" onClick={() => setCart(today)}>
          {messages.cart.newPrice(formatMoney(totalPrice(today), currency))}
        </Button>
      ) : (
        <PaymentPanel tender={tender} total={total} due={due} currency={currency} onTender={setTender} />
      )}
      <div className="till-sell">
        {disabledReason === 'no_shift' ? (
          <button type="button" className="sell-button" onClick={onShift}>
            {messages.shift.open}
          </button>
        ) : (
          <button type="button" className="sell-button" disabled={disabledReason !== null} aria-describedby="sell-why" onClick={onSell}>
            {messages.sell.sell}
          </button>
        )}
        <p className="why flex-row" id="sell-why">
          {warning !== null && <TriangleAlert aria-hidden="true" />}
          {disabledReason !== null && messages.sell.disabled[disabledReason]}
          {warning}
          {disabledReason === null && warning === null && (change !== null || rounded) && (
            <span className="till-change">
              {change === null
                ? messages.payment.inCash(formatMoney(due, currency))
                : messages.payment.change(formatMoney(change, currency))}
            </span>
          )}
        </p>
      </div>
    </section>
  );
}
