import { TriangleAlert } from 'lucide-react';
import { useState } from 'react';
import { roundToCoins } from '../../shared/domain/money/money';
import { useWholeView } from '../api/queries';
import { newRequestId } from '../features/actions/useAction';
import { DrawerDialog } from '../features/cash/DrawerDialog';
import { ignoreDoubleTap, ignoreSlidButtons } from '../input/touch';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { formatMoney } from '../ui/format';
import { type Cart, countTickets, listShortages, totalPrice, withCurrentPrices } from './cart';
import { type Checkout, showsCart } from './checkout/state';
import { dispatch, useCheckout } from './checkout/store';
import { FittedText } from './FittedText';
import { PaymentPanel } from './PaymentPanel';
import { type DisabledReason, describeDisabledReason, findCartWarning, findDisabledReason, findEventObstacle } from './sellCheck';
import { changeDue, type Tender } from './tender';

function findWarning({ view, events, draft: { cart } }: Checkout): string | null {
  return (
    findCartWarning(view, cart, events) ??
    (cart.some((line) => listShortages(line, cart, events).length > 0) ? messages.sell.notEnough : null)
  );
}

/** Returns why Sell is disabled, unless the idle panel above it says so. */
function describeWhy(reason: DisabledReason | null, state: Checkout): string | null {
  const isAboutEvents = reason === 'no_event' || (reason !== null && reason === findEventObstacle(state)?.reason);
  const isIdle = !showsCart(state) && state.sale.kind === 'idle';
  return reason === null || (isAboutEvents && isIdle) ? null : describeDisabledReason(reason, state);
}

/** Returns the tap that lets a blocked cart be sold. Its button takes the place of the payment. */
function findRemedy(reason: DisabledReason | null, repricedCart: Cart, currency: string) {
  const newTotal = () => formatMoney(totalPrice(repricedCart), currency);
  switch (reason) {
    case 'new_price':
      return { type: 'accept_prices', label: messages.cart.newPrice(newTotal()) } as const;
    case 'package_changed':
      return { type: 'accept_prices', label: messages.packages.acceptChange(countTickets(repricedCart), newTotal()) } as const;
    case 'hold_ended':
    case 'hold_offline':
    case 'hold_unused':
      return { type: 'drop_hold', label: messages.holds.drop } as const;
    default:
      return null;
  }
}

const setTender = (tender: Tender) => dispatch({ type: 'set_tender', tender });
const openKeypad = () => dispatch({ type: 'ask', kind: 'cash' });
const askForReference = () => dispatch({ type: 'ask', kind: 'reference' });
/** A refused order may be back in the cart before the second tap of a double tap. */
const sell = ignoreDoubleTap(() => dispatch({ type: 'sell', id: newRequestId() }));

/** Shows the total and the payment options above the Sell button. Their position does not depend on the cart's contents. */
export function CheckoutPanel() {
  const { cart, tender, currency, disabledReason, warning, why, repricedCart } = useCheckout((state) => {
    const { draft, view, events } = state;
    const disabledReason = findDisabledReason(state);
    const warning = disabledReason === null ? findWarning(state) : null;
    const why = warning ?? describeWhy(disabledReason, state);
    return { ...draft, currency: view.site.currency, disabledReason, warning, why, repricedCart: withCurrentPrices(draft.cart, events) };
  });
  const [isOpeningShift, setOpeningShift] = useState(false);
  const total = totalPrice(cart);
  const cashDue = roundToCoins(total, currency);
  const change = changeDue(tender, cashDue);
  const isRounded = tender.kind === 'cash' && cashDue !== total;
  const remedy = cart.length > 0 && findRemedy(disabledReason, repricedCart, currency);
  return (
    <section className="checkout stack" aria-label={messages.sell.title} data-empty={cart.length === 0}>
      <p className="checkout-total flex-row">
        <span className="checkout-order flex-column">
          <span className="label">{messages.common.total}</span>
          <span>{messages.common.tickets(countTickets(cart))}</span>
        </span>
        <output className="checkout-amount numeric">
          <FittedText text={formatMoney(total, currency)} />
        </output>
      </p>
      {remedy ? (
        <Button
          key={remedy.type}
          className="payment stack"
          onClickCapture={ignoreSlidButtons}
          onClick={() => dispatch({ type: remedy.type })}
        >
          {remedy.label}
        </Button>
      ) : (
        <PaymentPanel
          tender={tender}
          total={total}
          currency={currency}
          onTenderChange={setTender}
          onKeypad={openKeypad}
          onOther={askForReference}
        />
      )}
      <div className="checkout-sell">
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
        <p className="why flex-row" id="sell-why">
          {warning !== null && <TriangleAlert className="icon-small" />}
          {why !== null && <span className="clamp">{why}</span>}
          {disabledReason === null && warning === null && (change !== null || isRounded) && (
            <span className="checkout-change">
              {change === null
                ? messages.payment.inCash(formatMoney(cashDue, currency))
                : messages.payment.change(formatMoney(change, currency))}
            </span>
          )}
        </p>
      </div>
      {isOpeningShift && <OpenShift onClose={() => setOpeningShift(false)} />}
    </section>
  );
}

function OpenShift({ onClose }: { readonly onClose: () => void }) {
  return <DrawerDialog step="open" view={useWholeView()} onDone={onClose} onClose={onClose} />;
}
