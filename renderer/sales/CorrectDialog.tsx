import { useState } from 'react';
import type { KioskView, SaleView } from '../../shared/service';
import { useApproved } from '../common/Approval';
import { isAlone } from '../common/alone';
import { Dialog, DialogActions } from '../common/Dialog';
import { type Fault, FaultLine, refusalFault } from '../common/Fault';
import { NetworkDialog } from '../common/NetworkDialog';
import { messages } from '../messages';

interface CorrectDialogProps {
  readonly sale: SaleView;
  readonly view: KioskView;
  readonly onClose: () => void;
}

/** Corrects how a sale was paid. */
export function CorrectDialog({ sale, view, onClose }: CorrectDialogProps) {
  const [fault, setFault] = useState<Fault | null>(null);
  const approved = useApproved(view);
  const correct = async (kind: 'cash' | 'card') => {
    const answer = await approved.run({ op: 'payment', sale: sale.sale, payment: { kind } });
    if (answer?.ok) onClose();
    else if (answer !== null) setFault(refusalFault(answer));
  };
  if (isAlone(view) && fault === null) return <NetworkDialog title={messages.sales.correct} onClose={onClose} />;
  return (
    <Dialog title={messages.sales.correct} onClose={onClose}>
      <p>{messages.sales.correctText}</p>
      <FaultLine fault={fault} />
      <DialogActions close={messages.payment.cancel} onClose={onClose}>
        {(['cash', 'card'] as const)
          .filter((kind) => kind !== sale.payment.kind)
          .map((kind) => (
            <button key={kind} type="button" className="button button-primary" onClick={() => void correct(kind)}>
              {messages.payment.kinds[kind]}
            </button>
          ))}
      </DialogActions>
      {approved.dialog}
    </Dialog>
  );
}
