import { newRequestId, useAction } from '../features/actions/useAction';
import { toast } from '../features/feedback/Toast';
import { useScanUndo } from '../input/useScan';
import { messages } from '../messages';
import { isDialogOpen } from '../ui/Dialog';
import { useLayoutEffect } from '../ui/effects';
import { refusalError } from '../ui/errors';
import { memo } from '../ui/select';
import { CartList } from './CartList';
import { CheckoutPanel } from './CheckoutPanel';
import { showsCart } from './checkout/state';
import { dispatch, useCheckout } from './checkout/store';
import { EventList } from './EventList';
import { useSchool } from './EventName';
import type { IdleProps } from './Idle';
import { PriceList } from './PriceList';
import { QuantityRow } from './QuantityRow';
import { Questions } from './Questions';
import { ResultPanel } from './ResultPanel';
import { UndoSale } from './UndoSale';

interface SellScreenProps extends IdleProps {
  readonly onPrint: (sale: string) => void;
}

/** The Sell screen. It only shows the checkout, and turns taps and keys into its events. */
export const SellScreen = memo(({ onNavigate, onPrint }: SellScreenProps) => {
  useScanUndo(() => {
    dispatch({ type: 'burst' });
    return () => dispatch({ type: 'scan' });
  });
  // Use a layout effect, so that the keys work from the first frame.
  useLayoutEffect(() => {
    dispatch({ type: 'open_screen' });
    window.addEventListener('keydown', onKey);
    return () => window.removeEventListener('keydown', onKey);
  }, []);
  return (
    <div className="sell">
      <h2 className="visually-hidden">{messages.sell.title}</h2>
      <EventList onEvents={() => onNavigate('events')} />
      <PriceList />
      <QuantityRow />
      <div className="counter flex-column">
        <CartOrResult onNavigate={onNavigate} onPrint={onPrint} />
        <CheckoutPanel />
      </div>
      <Questions />
    </div>
  );
});

/** A button that Enter has pressed may be gone, such as a line's Remove. For this long, a further Enter is still meant for it. */
const REPEATED_ENTER_MS = 1_000;
let repeatsEnterUntil = 0;

function onKey(event: KeyboardEvent): void {
  const { key, target } = event;
  const isOn = (selector: string) => target instanceof Element && target.matches(selector);
  if (isDialogOpen() || event.ctrlKey || event.metaKey || event.altKey || event.defaultPrevented || isOn('input, select, textarea')) return;
  if (key.startsWith('Arrow')) event.preventDefault();
  const isForButton = key === 'Enter' && (isOn('button') || event.timeStamp < repeatsEnterUntil);
  repeatsEnterUntil = isForButton ? event.timeStamp + REPEATED_ENTER_MS : 0;
  if (key === 'Enter' && !isForButton) {
    // The same key must not go on to answer a question about the sale.
    event.preventDefault();
    dispatch({ type: 'sell', id: newRequestId() });
  } else if (key !== 'Escape' || !event.repeat) dispatch({ type: 'key', key });
}

/** Shows the cart or the last sale. Cancelling that sale is an ordinary action, which goes on while the next cart is filled. */
function CartOrResult(props: SellScreenProps) {
  const isCart = useCheckout(showsCart);
  const school = useSchool();
  const cancel = useAction();
  const onCancel = async (target: string) => {
    const response = await cancel.run({ op: 'cancel', target });
    if (response?.ok === false) toast(refusalError(response));
  };
  return (
    <>
      {isCart ? <CartList school={school} /> : <ResultPanel school={school} {...props} onCancel={onCancel} />}
      <UndoSale />
      {cancel.approval}
    </>
  );
}
