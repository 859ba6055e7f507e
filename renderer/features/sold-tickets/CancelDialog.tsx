import { useView } from '../../api/queries';
import { messages } from '../../messages';
import { Dialog, DialogActions } from '../../ui/Dialog';
import { formatMoney } from '../../ui/format';

/** Asks before a sale is cancelled that is unconfirmed or unpaid. `total` is in cents, or null if none was quoted. Either answer closes it. */
export function CancelDialog({ total, onCancel, onClose }: { total: number | null; onCancel: () => void; onClose: () => void }) {
  const currency = useView(({ site }) => site.currency);
  const confirm = () => {
    onClose();
    onCancel();
  };
  return (
    <Dialog title={messages.result.cancelTitle(total ? formatMoney(total, currency) : null)} className="question" onClose={onClose}>
      <p>{messages.result.cancelText}</p>
      <DialogActions focusClose close={messages.voiding.keep} confirm={messages.payment.cancel} danger onConfirm={confirm} />
    </Dialog>
  );
}
