import { Signature } from 'lucide-react';
import { ReferenceDialog, useReference } from '../features/cash/ReferenceDialog';
import { isOffline } from '../features/stock/offline';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { totalPrice } from './cart';
import { dispatch, useCheckout } from './checkout/store';
import type { Tender } from './tender';

export const askForReference = () => dispatch({ type: 'ask', kind: 'reference' });

/** Offers a check or an invoice. It is in the cart, because a low screen has no room beside Cash and Card. */
export function OtherPaymentButton() {
  const isOffered = useCheckout(({ view, draft }) => !isOffline(view) && totalPrice(draft.cart) > 0 && !('reference' in draft.tender));
  return (
    isOffered && (
      <Button kind="quiet" className="cart-other-payment" icon={Signature} onClick={askForReference}>
        {messages.checks.other}
      </Button>
    )
  );
}

/** `total` is formatted. */
export function OtherPaymentDialog({ tender, total, onClose }: { tender: Tender; total: string; onClose: () => void }) {
  const entries = useReference(tender);
  const disabled = entries.payment.reference === '';
  const form = { submit: () => disabled || dispatch({ type: 'set_tender', tender: entries.payment }), disabled, onClose };
  return <ReferenceDialog form={form} entries={entries} total={total} title={messages.checks.other} confirm={messages.payment.apply} />;
}
