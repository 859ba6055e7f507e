import type { CSSProperties } from 'react';
import type { Takings } from '../../shared/domain/takings';
import { messages } from '../messages';
import { formatMoney } from '../ui/format';
import { toast } from './Toast';

/** Amounts with more characters than this are shrunk to fit. */
const LONG_AMOUNT_LENGTH = 7;

/** Shows money that the customer gets, large enough to be read at arm's length. */
export function LargeAmount({ label, amount, testId }: { label: string; amount: string; testId: string }) {
  return (
    <span className="result-change flex-column" data-testid={testId} data-long={amount.length > LONG_AMOUNT_LENGTH}>
      <span>{label}</span> <strong style={{ '--length': amount.length } as CSSProperties}>{amount}</strong>
    </span>
  );
}

type Refund = Pick<Takings, 'cash' | 'card'>;

/**
 * Shows how much to pay back, and how. If it is both cash and card, the cash is the large amount. A refund that `isPlanned` has not
 * been confirmed yet, so its label does not tell the clerk to pay.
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

/** Confirms a refund, and shows its amount until the next tap. */
export function toastRefund(refund: Refund, currency: string): void {
  toast(
    <span className="refund-toast flex-column">
      {messages.voiding.done} <RefundDue refund={refund} currency={currency} />
    </span>,
  );
}
