import { ReferenceDialog, useReference } from '../features/cash/ReferenceDialog';
import { messages } from '../messages';
import { dispatch } from './checkout/store';
import type { Tender } from './tender';

/** `total` is formatted. */
export function OtherPaymentDialog({ tender, total, onClose }: { tender: Tender; total: string; onClose: () => void }) {
  const entries = useReference(tender);
  const disabled = entries.payment.reference === '';
  const form = { submit: () => disabled || dispatch({ type: 'set_tender', tender: entries.payment }), disabled, onClose };
  return <ReferenceDialog form={form} entries={entries} total={total} title={messages.checks.other} confirm={messages.payment.apply} />;
}
