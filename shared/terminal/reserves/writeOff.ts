import type { ResponseTo } from '../../commands/definition';
import type { WriteOffRequest, WriteOffResult } from '../../commands/reserves/writeOff.format';
import { reserveIdSchema } from '../../domain/ids';
import { formatTicketNumbers } from '../../i18n/reserveText';
import { formatId, parseId } from '../../i18n/ticketText';
import type { CommandWords } from '../definition';
import { parseEventNumber } from '../events/arguments';
import { ParseError, parseRequestOptions, REQUEST_OPTIONS, splitList, splitOptions } from '../parsing';

export const writeOffWords = {
  help: [
    {
      usage: 'write-off <reserve> event=N ...',
      description:
        'only if its kiosk can never sell again: free those above N, the highest it sold (0: none); if status says "highest first", those below N, the lowest',
    },
    { usage: 'write-off <reserve> stolen', description: 'free nothing, and refuse its unreported tickets at the gates' },
  ],
  parse(words): WriteOffRequest {
    const { positional, options } = splitOptions(words, REQUEST_OPTIONS);
    const [id = '', ...pairs] = splitList(positional);
    const reserve = parseId(id);
    if (!reserveIdSchema.safeParse(reserve).success)
      throw new ParseError('say which reserve, as status lists it: for example write-off 12-1 match=17');
    const soldUpTo =
      pairs.join().toLowerCase() === 'stolen' ? 'stolen' : pairs.map(parseEventNumber).map(({ event, n }) => ({ event, upTo: n }));
    return { op: 'write-off', reserve, soldUpTo, ...parseRequestOptions(options) };
  },
  formatResponse: (response: ResponseTo<WriteOffResult>) =>
    `reserve ${formatId(response.reserve)} is written off: ${formatOutcome(response)}`,
} as const satisfies CommandWords;

function formatOutcome({ freed, heldBack, counts }: Pick<WriteOffResult, 'freed' | 'heldBack' | 'counts'>): string {
  if (counts !== undefined) return `${counts.freed} back, ${counts.heldBack} out of sale`;
  return `${formatTicketNumbers(freed)} back, ${formatTicketNumbers(heldBack)} out of sale`;
}
