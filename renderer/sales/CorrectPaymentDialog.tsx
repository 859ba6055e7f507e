import type { KioskView, SaleView } from '../../shared/api/service';
import { OfflineDialog } from '../features/OfflineDialog';
import { isOffline } from '../features/offline';
import { useAction } from '../features/useAction';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Dialog, DialogActions } from '../ui/Dialog';
import { ErrorLine } from '../ui/errors';

interface CorrectPaymentDialogProps {
  readonly sale: SaleView;
  readonly view: KioskView;
  readonly onClose: () => void;
}

/** Corrects how a sale was paid. */
export function CorrectPaymentDialog({ sale, view, onClose }: CorrectPaymentDialogProps) {
  const { run, busy, error, dialog } = useAction(onClose);
  const correct = async (kind: 'cash' | 'card') => {
    if ((await run({ op: 'payment', sale: sale.sale, payment: { kind } }))?.ok) onClose();
  };
  if (isOffline(view) && !busy && error === null) return <OfflineDialog title={messages.sales.correct} onClose={onClose} />;
  return (
    <Dialog title={messages.sales.correct} onClose={onClose}>
      <p>{messages.sales.correctText}</p>
      <ErrorLine error={error} />
      <DialogActions>
        {(['cash', 'card'] as const)
          .filter((kind) => kind !== sale.payment.kind)
          .map((kind) => (
            <Button kind="primary" key={kind} disabled={busy} onClick={() => void correct(kind)}>
              {messages.payment.kinds[kind]}
            </Button>
          ))}
      </DialogActions>
      {dialog}
    </Dialog>
  );
}
