import type { ResponseTo } from '../../commands/definition';
import { type HoldRequest, type HoldResult, TIME_OF_DAY_PATTERN } from '../../commands/events/hold.format';
import { CUSTOMER_NAME_LENGTH_MAX, MAX_TICKETS_PER_BUY } from '../../constants';
import { formatId } from '../../i18n/ticketText';
import type { CommandWords } from '../definition';
import {
  ParseError,
  parseInteger,
  parseOptional,
  parseRequestOptions,
  REQUEST_OPTIONS,
  requireOneArgument,
  splitOptions,
} from '../parsing';
import { parseTimeOrTimeOfDay } from '../typedTimes';
import { parseEventId, parseHoldId } from './arguments';

export const holdWords = {
  help: [
    {
      usage: 'hold <n> [event] [--replaces HOLD] --until TIME --for NAME',
      description: 'hold tickets for somebody, or change a hold; TIME is for example 18:30; NAME stays in the log for good',
    },
    { usage: 'hold release <hold>', description: 'sell them to anybody again' },
  ],
  parse(words, site): HoldRequest {
    if (words[0] === 'release') {
      const { positional, options } = splitOptions(words.slice(1), REQUEST_OPTIONS);
      const id = requireOneArgument(positional, 'say which hold: hold release <hold>, for example hold release 12-1');
      return { op: 'hold', action: { kind: 'release', hold: parseHoldId(id) }, ...parseRequestOptions(options) };
    }
    const { positional, options } = splitOptions(words, [...REQUEST_OPTIONS, 'until', 'replaces'], {
      texts: { for: CUSTOMER_NAME_LENGTH_MAX },
    });
    const text = options.get('for');
    const [countText, event, ...extra] = positional;
    const time = options.get('until');
    if (countText === undefined || time === undefined || text === undefined || extra.length > 0)
      throw new ParseError('say how many, until when and for whom: hold 4 match --until 18:30 --for Smith');
    const until = TIME_OF_DAY_PATTERN.test(time) ? time : parseTimeOrTimeOfDay(time, 'until', site);
    const quantity = parseInteger(countText, 'the number of tickets', 1, MAX_TICKETS_PER_BUY);
    const action = { kind: 'make', event: parseOptional(event, parseEventId), n: quantity, for: text, until } as const;
    const replaces = parseOptional(options.get('replaces'), parseHoldId);
    return { op: 'hold', action: { ...action, ...(replaces && { replaces }) }, ...parseRequestOptions(options) };
  },
  formatResponse: ({ hold: id, event, n: quantity, until: time, remaining }: ResponseTo<HoldResult>, _, nameEvent) =>
    `hold ${formatId(id)}: ${quantity} for ${nameEvent(event)} until ${time}, ${remaining} left for others`,
} as const satisfies CommandWords;
