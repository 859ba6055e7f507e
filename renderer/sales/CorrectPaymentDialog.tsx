import { useState } from 'react';
import type { KioskView, SaleView } from '../../shared/api/service';
import type { Payment } from '../../shared/domain/money/payment';
import { isAllCash, toRequestedPayment } from '../../shared/domain/money/paymentKinds';
import { namePayment } from '../../shared/i18n/checkText';
import { type Draft, FormDialog, useForm } from '../features/actions/FormDialog';
import { OnlineDialog } from '../features/actions/OnlineDialog';
import { ReferenceDialog, useReference } from '../features/cash/ReferenceDialog';
import { AmountPad } from '../input/AmountPad';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { DialogActions } from '../ui/Dialog';
import { ErrorLine } from '../ui/errors';
import { formatMoney } from '../ui/format';

export function toPaymentForm({ payment }: SaleView): { payment: Payment } {
  // The form does not ask how much cash was handed over.
  return { payment: isAllCash(payment) ? { kind: 'cash' } : toRequestedPayment(payment) };
}

export function toPaymentRequest({ sale, total }: SaleView, { payment }: { payment?: Payment }): Draft<'payment'> {
  const isComplete = payment && (!('cash' in payment) || (payment.cash > 0 && payment.cash < total));
  const lacksReference = payment && 'reference' in payment && payment.reference === '';
  return isComplete && !lacksReference ? { op: 'payment', sale, payment } : 'incomplete';
}

export function CorrectPaymentDialog({ sale, view, onClose }: { sale: SaleView; view: KioskView; onClose: () => void }) {
  /** The part in cash of a split payment. It is undefined until the clerk chooses a split, and null while the amount is invalid. */
  const [cash, setCash] = useState<number | null>();
  const { currency } = view.site;
  const showPayment = (payment: Payment) =>
    'cash' in payment
      ? messages.payment.parts(formatMoney(payment.cash, currency), formatMoney(sale.total - payment.cash, currency))
      : namePayment(payment, messages);
  const [isReferencing, setReferencing] = useState(false);
  const entries = useReference(sale.payment);
  const edits = { payment: isReferencing ? entries.payment : ({ kind: 'split', cash: cash ?? 0 } as const) };
  const form = useForm({
    overwrite: { saved: toPaymentForm(sale), edits, labels: { payment: [messages.result.sale(sale.sale), showPayment] } },
    toRequest: (chosen) => toPaymentRequest(sale, chosen),
    onClose,
  });
  const { busy, error, dialog } = form;
  const correctPayment = (payment: Payment) => form.submitWith({ payment });
  if (isReferencing)
    return <ReferenceDialog form={form} entries={entries} total={formatMoney(sale.total, currency)} title={messages.sales.editPayment} />;
  if (cash !== undefined) {
    const total = `${messages.common.total} ${formatMoney(sale.total, currency)}`;
    const intro = <p className="semibold">{toPaymentRequest(sale, edits) === 'incomplete' ? total : showPayment(edits.payment)}</p>;
    return (
      <FormDialog form={form} onlineOnly title={messages.sales.editPayment} intro={intro} formClassName="form-beside" errorInForm>
        <AmountPad label={messages.payment.partInCash} currency={currency} maxPlausibleCents={sale.total} onAmountChange={setCash} />
      </FormDialog>
    );
  }
  return (
    <OnlineDialog title={messages.sales.editPayment} onClose={onClose}>
      <p className="semibold">
        {[messages.result.sale(sale.sale), formatMoney(sale.total, currency), namePayment(sale.payment, messages)].join(' · ')}
      </p>
      <p>{messages.sales.editPaymentText}</p>
      <Button disabled={busy} onClick={() => setReferencing(true)}>
        {messages.checks.other}
      </Button>
      <ErrorLine error={error} />
      <DialogActions>
        <Button disabled={busy} onClick={() => setCash(0)}>
          {messages.payment.partInCash}
        </Button>
        {(['cash', 'card'] as const)
          .filter((kind) => kind !== sale.payment.kind)
          .map((kind, _, kinds) => (
            <Button kind={kinds.length === 1 ? 'primary' : undefined} key={kind} disabled={busy} onClick={() => correctPayment({ kind })}>
              {messages.payment.kinds[kind]}
            </Button>
          ))}
      </DialogActions>
      {dialog}
    </OnlineDialog>
  );
}
