import type { CSSProperties } from 'react';
import type { Refund as BookedRefund } from '../../../shared/domain/money/takings';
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

export type Refund = Omit<BookedRefund, 'rounding'>;

/** Set `isPlanned` for a refund that is not confirmed yet, so that the label does not tell the clerk to pay. */
export function describeRefund({ cash, card, check, owed }: Refund, currency: string, isPlanned?: boolean) {
  const { checks } = messages;
  if (check) return [isPlanned ? checks.plannedHandBack : checks.handBack, formatMoney(check, currency), ''] as const;
  if (owed) return [checks.owed, formatMoney(owed, currency), checks.owedHint] as const;
  const { inCash, byCard } = isPlanned ? messages.voiding.planned : messages.voiding;
  const rest = cash > 0 && card > 0 ? messages.voiding.alsoByCard(formatMoney(card, currency)) : '';
  return [cash > 0 ? inCash : card > 0 ? byCard : messages.voiding.nothing, formatMoney(cash || card, currency), rest] as const;
}

/** Shows the amount to refund and the payment method. If the refund is split, the cash amount is the one in large type. */
export function RefundDue({ refund, currency, isPlanned }: { refund: Refund; currency: string; isPlanned?: boolean }) {
  const [label, amount, rest] = describeRefund(refund, currency, isPlanned);
  return (
    <span className="refund-due flex-column">
      <LargeAmount label={label} amount={amount} testId="refund-due" />
      {rest && <strong>{rest}</strong>}
    </span>
  );
}

/** Says what a failed payment takes off the books, and what becomes of the sale's earlier refunds. */
export function describeFailure({ failed = 0, noLongerOwed = 0 }: { failed?: number; noLongerOwed?: number }, currency: string): string[] {
  return [
    ...(failed > 0 ? [messages.voiding.unpaid(formatMoney(failed + noLongerOwed, currency))] : []),
    ...(noLongerOwed > 0 ? [messages.checks.askBack(formatMoney(noLongerOwed, currency))] : []),
  ];
}

/** Shows a toast with the amount of a completed refund. It stays until the next tap. */
export function showRefundToast(refund: Refund, currency: string, advice?: string | null): void {
  toast(
    <span className="refund-toast">
      {messages.voiding.done} <RefundDue refund={refund} currency={currency} />
      {advice && <span>{advice}</span>}
    </span>,
    { stays: true },
  );
}
