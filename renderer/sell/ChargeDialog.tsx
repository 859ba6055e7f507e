import { useRef } from 'react';
import { messages } from '../messages';
import { Dialog, DialogActions } from '../ui/Dialog';
import { useLayoutEffect } from '../ui/effects';
import { formatMoney } from '../ui/format';

interface ChargeDialogProps {
  /** The amount to charge, in cents. */
  readonly amount: number;
  readonly currency: string;
  readonly warning: string | null;
  readonly onApproved: () => void;
  readonly onClose: () => void;
}

/** Asks the clerk whether the card terminal approved the payment, because the terminal is not connected to the kiosk. */
export function ChargeDialog({ amount, currency, warning, onApproved, onClose }: ChargeDialogProps) {
  const text = useRef<HTMLParagraphElement>(null);
  // Focus the text rather than a button, so that an extra press of Enter neither approves nor declines the payment.
  useLayoutEffect(() => {
    text.current?.focus();
  }, []);
  return (
    <Dialog title={messages.payment.charge(formatMoney(amount, currency))} onClose={onClose}>
      {warning !== null && <p className="dialog-warning">{warning}</p>}
      <p className="charge" ref={text} tabIndex={-1}>
        {messages.payment.chargeText}
      </p>
      <DialogActions close={messages.payment.declined} confirm={messages.payment.approved} onConfirm={onApproved} />
    </Dialog>
  );
}
