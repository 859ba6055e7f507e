import { TriangleAlert } from 'lucide-react';
import type { ReactNode } from 'react';
import type { KioskView } from '../../shared/api/service';
import type { EventState } from '../../shared/domain/events';
import { roundToCoins } from '../../shared/domain/money';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { formatMoney } from '../ui/format';
import { countTickets, listShortages, totalPrice, withCurrentPrices } from './cart';
import { FittedText } from './FittedText';
import { PaymentPanel } from './PaymentPanel';
import { type DisabledReason, findCartWarning } from './sellCheck';
import { changeDue } from './tender';
import type { OrderEditor } from './useOrder';

interface CheckoutPanelProps {
  readonly view: KioskView;
  readonly order: OrderEditor;
  readonly events: readonly EventState[];
  readonly disabledReason: DisabledReason | null;
  /** The main button. Give it `aria-describedby="sell-why"` to link it to the hint that this component displays. */
  readonly children: ReactNode;
}

/** Shows the total and the payment options above the Sell button. Their position does not depend on the cart's contents. */
export function CheckoutPanel({ view, order, events, disabledReason, children }: CheckoutPanelProps) {
  const { cart, tender, setTender, setCart } = order;
  const { currency } = view.site;
  const total = totalPrice(cart);
  const cashDue = roundToCoins(total, currency);
  const change = changeDue(tender, cashDue);
  const isRounded = tender.kind === 'cash' && cashDue !== total;
  const repricedCart = withCurrentPrices(cart, events);
  const newTotal = formatMoney(totalPrice(repricedCart), currency);
  const shortageWarning = cart.some((line) => listShortages(line, cart, events).length > 0) ? messages.sell.notEnough : null;
  const warning = disabledReason === null ? (findCartWarning(view, cart, events) ?? shortageWarning) : null;
  return (
    <section className="checkout stack" aria-label={messages.sell.title}>
      <p className="checkout-total flex-row">
        <span className="checkout-order flex-column">
          <span className="label">{messages.common.total}</span>
          <span>{messages.common.tickets(countTickets(cart))}</span>
        </span>
        <output className="checkout-amount numeric">
          <FittedText text={formatMoney(total, currency)} />
        </output>
      </p>
      {disabledReason === 'new_price' || disabledReason === 'package_changed' ? (
        <Button className="payment stack" onClick={() => setCart(repricedCart)}>
          {disabledReason === 'new_price'
            ? messages.cart.newPrice(newTotal)
            : messages.packages.acceptChange(countTickets(repricedCart), newTotal)}
        </Button>
      ) : (
        <PaymentPanel tender={tender} total={total} currency={currency} onTenderChange={setTender} />
      )}
      <div className="checkout-sell">
        {children}
        <p className="why flex-row" id="sell-why">
          {warning !== null && <TriangleAlert className="icon-small" />}
          {disabledReason !== null && messages.sell.disabled[disabledReason]}
          {warning}
          {disabledReason === null && warning === null && (change !== null || isRounded) && (
            <span className="checkout-change">
              {change === null
                ? messages.payment.inCash(formatMoney(cashDue, currency))
                : messages.payment.change(formatMoney(change, currency))}
            </span>
          )}
        </p>
      </div>
    </section>
  );
}
