import type { RefundsRequest, RefundsResponse } from '../../commands/sales/refunds';
import { formatMoney, type MoneyFormat } from '../../i18n/formatters';
import { pluralize } from '../../i18n/pluralize';
import { formatId } from '../../i18n/ticketText';
import type { CommandWords } from '../definition';
import { parseEventId } from '../events/arguments';
import { parseOptional, rejectExtraWords, splitOptions } from '../parsing';

export const refundsWords = {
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
} as const satisfies CommandWords;
