import type { CancelRequest, CancelResponse } from '../../commands/sales/cancel.format';
import { requestIdSchema } from '../../domain/ids';
import type { RestoredHold } from '../../domain/sales/sales';
import { formatId, formatTickets } from '../../i18n/ticketText';
import type { CommandWords } from '../definition';
import { ParseError, parseRequestOptions, REQUEST_OPTIONS, rejectExtraWords, splitOptions } from '../parsing';
import { quote } from '../typedText';

export const cancelWords = {
  help: [
    {
      usage: 'cancel <request_id>',
      description: 'give a request up: it is never sold, or its unprinted tickets go back; show --all lists ids',
    },
  ],
  parse(words): CancelRequest {
    const { positional, options } = splitOptions(words, REQUEST_OPTIONS);
    const [target, ...extra] = positional;
    if (target === undefined) throw new ParseError('say which request: cancel <requestId>, the id that its answer had');
    rejectExtraWords(extra, 'cancel takes one request id');
    if (!requestIdSchema.safeParse(target).success)
      throw new ParseError(`${quote(target)} is not a valid request id: 1 to 64 of A-Z a-z 0-9 . _ : -`);
    const requestOptions = parseRequestOptions(options);
    if (requestOptions.id === target) throw new ParseError('a request cannot cancel itself: leave out --id, or use another id');
    return { op: 'cancel', target, ...requestOptions };
  },
  formatResponse: ({ target, sale, tickets, restored }: CancelResponse) =>
    sale === null
      ? `${target} is cancelled: nothing was sold, and nothing will be`
      : `${target} is cancelled: sale ${formatId(sale)} is undone, ${formatTickets(tickets)} back in the pool${formatRestored(restored)}`,
} as const satisfies CommandWords;

export function formatRestored(restored: RestoredHold | undefined): string {
  return restored === undefined ? '' : `; ${restored.n} of them on hold ${formatId(restored.hold)} again`;
}
