import { useState } from 'react';
import type { Amounts } from '../../shared/api/actions';
import { computeRefund, toPaidBack } from '../../shared/domain/money/takings';
import { supports } from '../../shared/domain/site/features';
import { useSaleView, useView, useWholeView } from '../api/queries';
import { OnlineDialog } from '../features/actions/OnlineDialog';
import { newRequestId, useAction } from '../features/actions/useAction';
import { RefundDue, showRefundToast } from '../features/cash/LargeAmount';
import { toast } from '../features/feedback/Toast';
import { VoidDialog } from '../features/sold-tickets/VoidDialog';
import { useScanUndo } from '../input/useScan';
import { messages } from '../messages';
import { DialogActions, isDialogOpen } from '../ui/Dialog';
import { useLayoutEffect } from '../ui/effects';
import { refusalError } from '../ui/errors';
import { memo } from '../ui/select';
import { CartList } from './CartList';
import { CheckoutPanel } from './CheckoutPanel';
import { showsCart } from './checkout/state';
import { dispatch, showsResult, useCheckout } from './checkout/store';
import { EventList } from './EventList';
import { useSchool } from './EventName';
import { PriceList } from './PriceList';
import { QuantityRow } from './QuantityRow';
import { Questions } from './Questions';
import { ResultPanel } from './ResultPanel';
import type { CompletedSale } from './saleState';

interface SellScreenProps {
  readonly onNavigate: (screen: 'events') => void;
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
        <CartOrResult onPrint={onPrint} />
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

/** Shows the cart or the last sale. Cancelling and undoing that sale are ordinary actions, which go on while the next cart is filled. */
function CartOrResult({ onPrint }: Pick<SellScreenProps, 'onPrint'>) {
  const [isCart, currency] = useCheckout((state) => [showsCart(state), state.view.site.currency] as const);
  const undo = useCheckout(({ question, sale }) => question?.kind === 'undo' && sale.kind === 'sold' && sale.sold);
  const school = useSchool();
  const [cancel, refund] = [useAction(), useAction()];
  /** The sale whose undo needs a reason or a manager. */
  const [saleToRefund, setSaleToRefund] = useState<string | null>(null);
  const onCancel = async (target: string) => {
    const response = await cancel.run({ op: 'cancel', target });
    if (response?.ok === false) toast(refusalError(response));
  };
  const onUndo = async (sale: string, expects: Amounts) => {
    closeQuestion();
    const response = await refund.run({ op: 'void', sale, undo: true, expects });
    if (response?.ok === false && response.reason !== 'already_void') setSaleToRefund(sale);
    if (!response?.ok) return;
    dispatch({ type: 'undone', sale });
    if (!showsResult(sale)) showRefundToast(response.refund, currency);
  };
  return (
    <>
      {isCart ? <CartList school={school} /> : <ResultPanel school={school} onPrint={onPrint} onCancel={onCancel} />}
      {undo && <UndoDialog sold={undo} currency={currency} onUndo={onUndo} />}
      {cancel.approval || refund.dialog}
      {saleToRefund !== null && <Refund id={saleToRefund} onClose={() => setSaleToRefund(null)} />}
    </>
  );
}

const closeQuestion = () => dispatch({ type: 'close_question' });

function UndoDialog({
  sold,
  currency,
  onUndo,
}: {
  sold: CompletedSale;
  currency: string;
  onUndo: (sale: string, refund: Amounts) => void;
}) {
  const refund = toPaidBack(computeRefund(sold.payment, sold.total, 0, currency), true);
  const { cash, card } = refund;
  const isUsed = useSaleView(sold.sale, ({ items }) => items.some(({ states }) => states.includes('used')));
  const heldFor = useSaleView(sold.sale)?.heldFor;
  const restoresHold = useView(({ update }) => supports(update, 'reversals')) && heldFor !== undefined;
  const text = restoresHold ? messages.voiding.backOnHold(heldFor) : messages.voiding.text;
  return (
    <OnlineDialog title={messages.result.undoTitle(sold.sale)} className="question" onClose={closeQuestion}>
      <RefundDue refund={refund} currency={currency} isPlanned />
      {isUsed ? <p className="dialog-warning">{messages.result.undoUsed}</p> : <p>{text}</p>}
      <DialogActions
        focusClose
        close={messages.voiding.keep}
        confirm={messages.result.confirmUndo}
        danger
        onConfirm={() => onUndo(sold.sale, { cash, card })}
      />
    </OnlineDialog>
  );
}

function Refund({ id, onClose }: { readonly id: string; readonly onClose: () => void }) {
  const [sale, view] = [useSaleView(id), useWholeView()];
  return sale && <VoidDialog sale={sale} view={view} isUndo onClose={onClose} />;
}
