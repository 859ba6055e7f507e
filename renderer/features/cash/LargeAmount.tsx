import type { CSSProperties } from 'react';
import type { Takings } from '../../../shared/domain/takings';
import { messages } from '../../messages';
import { formatMoney } from '../../ui/format';
import { toast } from '../feedback/Toast';

/** Amounts with more characters than this are shrunk to fit. */
const LONG_AMOUNT_LENGTH = 7;

/** Shows an amount owed to the customer, such as change or a refund, in type large enough to read at arm's length. */
export function LargeAmount({ label, amount, testId }: { label: string; amount: string; testId: string }) {
  return (
    <span className="result-change flex-column" data-testid={testId} data-long={amount.length > LONG_AMOUNT_LENGTH}>
      <span>{label}</span> <strong style={{ '--length': amount.length } as CSSProperties}>{amount}</strong>
    </span>
  );
}

type Refund = Pick<Takings, 'cash' | 'card'>;

/**
 * Shows the amount to refund and the payment method. If the refund is split between cash and card, the cash amount is shown in large type.
 * Set `isPlanned` for a refund that is not confirmed yet, so that the label does not tell the clerk to pay.
 */
export function RefundDue({ refund: { cash, card }, currency, isPlanned }: { refund: Refund; currency: string; isPlanned?: boolean }) {
  const { inCash, byCard } = isPlanned ? messages.voiding.planned : messages.voiding;
  const label = cash > 0 ? inCash : card > 0 ? byCard : messages.voiding.nothing;
  return (
    <span className="refund-due flex-column">
      <LargeAmount label={label} amount={formatMoney(cash || card, currency)} testId="refund-due" />
      {cash > 0 && card > 0 && <strong>{messages.voiding.alsoByCard(formatMoney(card, currency))}</strong>}
    </span>
  );
}

/** Shows a toast with the amount of a completed refund. It stays until the next tap. */
export function showRefundToast(refund: Refund, currency: string): void {
  toast(
    <span className="refund-toast flex-column">
      {messages.voiding.done} <RefundDue refund={refund} currency={currency} />
    </span>,
    { stays: true },
  );
}
