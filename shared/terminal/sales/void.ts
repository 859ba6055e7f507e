import type { VoidRequest, VoidResponse } from '../../commands/sales/void.format';
import { REASON_LENGTH_MAX } from '../../constants';
import type { Refund } from '../../domain/money/takings';
import type { ItemTickets } from '../../domain/sales/sales';
import { formatMoney, type MoneyFormat } from '../../i18n/formatters';
import { formatId, formatTickets } from '../../i18n/ticketText';
import type { CommandWords } from '../definition';
import { ParseError, parseRequestOptions, REQUEST_OPTIONS, rejectExtraWords, splitOptions } from '../parsing';
import { parseSaleId, parseTicketOption } from './arguments';
import { formatRestored } from './cancel';

export const voidWords = {
  help: [
    {
      usage: 'void <sale> [--ticket [EVENT/]N,...] [--manager] [--reason TEXT]',
      description: 'refund a sale, such as 12-1, or some of its tickets; --manager: also used ones',
    },
    { usage: 'void <sale> --payment-failed', description: 'nothing was paid, and nothing goes back; its own shift expects less' },
    { usage: 'void <sale> --payment-failed --cash-taken', description: 'only the cash was paid; it goes back from this drawer' },
  ],
  parse(words): VoidRequest {
    const { positional, options } = splitOptions(words, [...REQUEST_OPTIONS, 'ticket'], {
      flags: ['manager', 'payment-failed', 'cash-taken'],
      texts: { reason: REASON_LENGTH_MAX },
    });
    const [sale, ...extra] = positional;
    if (sale === undefined) throw new ParseError('say which sale: void <sale>, for example void 12-1');
    rejectExtraWords(extra, 'void takes one sale');
    const [manager, reason] = [options.has('manager') || undefined, options.get('reason')];
    const unpaid = options.has('payment-failed') || undefined;
    const cashTaken = options.has('cash-taken') || undefined;
    if (cashTaken && !unpaid) throw new ParseError('only a payment that has failed can say that its cash was taken');
    return {
      op: 'void',
      sale: parseSaleId(sale),
      tickets: parseTicketOption(options),
      manager,
      reason,
      unpaid,
      cashTaken,
      ...parseRequestOptions(options),
    };
  },
  formatResponse: ({ sale, tickets, used, refund, unpaid, noLongerOwed, restored }: VoidResponse, site) =>
    `sale ${formatId(sale)}: ${unpaid ? 'payment failed; ' : ''}refunded ${formatRefund(refund, site)} for ${formatTickets(tickets)}${formatUsedTickets(used)}${formatRestored(restored)}${formatNoLongerOwed(noLongerOwed, site)}`,
} as const satisfies CommandWords;

function formatRefund({ cash, card, check, owed }: Refund, site: MoneyFormat): string {
  if (check !== undefined) return `the check of ${formatMoney(check, site)} (hand it back)`;
  if (owed !== undefined) return `${formatMoney(owed, site)} (owed by the business office)`;
  const parts = [cash > 0 ? formatMoney(cash, site) : '', card > 0 ? `${formatMoney(card, site)} by card` : ''];
  return parts.filter((part) => part !== '').join(' and ') || 'nothing';
}

function formatNoLongerOwed(cents: number | undefined, site: MoneyFormat): string {
  return cents === undefined ? '' : `; the ${formatMoney(cents, site)} refunded earlier is no longer owed: ask for it back if it was paid`;
}

function formatUsedTickets(used: readonly ItemTickets[]): string {
  const numbers = used.flatMap(({ tickets }) => tickets);
  return numbers.length === 0 ? '' : `; ${numbers.length} of them were used, and their places stay taken`;
}
