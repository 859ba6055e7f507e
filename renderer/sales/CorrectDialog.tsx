import type { KioskView, SaleView } from '../../shared/api/service';
import { useAction } from '../api/useAction';
import { NetworkDialog } from '../features/NetworkDialog';
import { isOffline } from '../features/offline';
import { messages } from '../messages';
import { Dialog, DialogActions } from '../ui/Dialog';
import { FaultLine } from '../ui/Fault';

interface CorrectDialogProps {
  readonly sale: SaleView;
  readonly view: KioskView;
  readonly onClose: () => void;
}

/** Corrects how a sale was paid. */
export function CorrectDialog({ sale, view, onClose }: CorrectDialogProps) {
  const { run, busy, fault, dialog } = useAction(onClose);
  const correct = async (kind: 'cash' | 'card') => {
    if ((await run({ op: 'payment', sale: sale.sale, payment: { kind } }))?.ok) onClose();
  };
  if (isOffline(view) && !busy && fault === null) return <NetworkDialog title={messages.sales.correct} onClose={onClose} />;
  return (
    <Dialog title={messages.sales.correct} onClose={onClose}>
      <p>{messages.sales.correctText}</p>
      <FaultLine fault={fault} />
      <DialogActions close={messages.payment.cancel} onClose={onClose}>
        {(['cash', 'card'] as const)
          .filter((kind) => kind !== sale.payment.kind)
          .map((kind) => (
            <button key={kind} type="button" className="button button-primary" disabled={busy} onClick={() => void correct(kind)}>
              {messages.payment.kinds[kind]}
            </button>
          ))}
      </DialogActions>
      {dialog}
    </Dialog>
  );
}
