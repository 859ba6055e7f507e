import { z } from 'zod';
import type { PaymentKind } from '../../domain/money/money';
import { nameIdSchema } from '../../domain/site/site';
import { formatMoney, type MoneyFormat } from '../../i18n/formatters';
import { pluralize } from '../../i18n/pluralize';
import { formatId } from '../../i18n/ticketText';
import { parseEventId, parseOptional, rejectExtraWords, splitOptions } from '../../terminal/parsing';
import type { CommandDefinition } from '../definition';

const requestSchema = z.strictObject({ op: z.literal('refunds'), event: nameIdSchema.optional() });

export type RefundsRequest = z.infer<typeof requestSchema>;

/** The tickets of one sale that must be refunded because their event was cancelled. */
export interface DueRefund {
  readonly sale: string;
  readonly event: string;
  readonly tickets: readonly number[];
  /** True if one of the tickets has been used at the gate, in which case the refund needs a manager. */
  readonly used: boolean;
  /** The amount to refund, in cents. */
  readonly total: number;
  readonly payment: PaymentKind;
}
export interface RefundsResponse {
  readonly ok: true;
  readonly op: 'refunds';
  /** The oldest sales that are still to be refunded. The list may be truncated. */
  readonly due: readonly DueRefund[];
  /** The number of sales to refund. This count and the totals below cover all refunds, even if `due` is truncated. */
  readonly sales: number;
  readonly tickets: number;
  readonly total: number;
  /** The part of `total` that is to be refunded in cash. */
  readonly cash: number;
}

export const refunds = {
  op: 'refunds',
  permission: 'sell',
  requestSchema,
  help: [{ usage: 'refunds [event]', description: 'what is left to refund of cancelled events; void refunds it' }],
  parse(words): RefundsRequest {
    const [event, ...extra] = splitOptions(words, []).positional;
    rejectExtraWords(extra, 'refunds takes one event');
    return { op: 'refunds', event: parseOptional(event, parseEventId) };
  },
  formatResponse({ due, sales, tickets, total, cash }: RefundsResponse, site: MoneyFormat): string {
    if (sales === 0) return 'nothing is left to refund';
    const lines = due.map(
      (refund) =>
        `void ${formatId(refund.sale)} --ticket ${refund.tickets.map((number) => `${refund.event}/${number}`).join(',')}${refund.used ? ' --manager' : ''}  ${formatMoney(refund.total, site)} ${refund.payment}`,
    );
    const omittedCount = sales - due.length;
    return [
      ...lines,
      ...(omittedCount > 0 ? [`and ${omittedCount} more`] : []),
      `left to refund: ${pluralize(sales, 'sale')}, ${pluralize(tickets, 'ticket')}, ${formatMoney(total, site)}; ${formatMoney(cash, site)} of it in cash`,
    ].join('\n');
  },
} as const satisfies CommandDefinition;
