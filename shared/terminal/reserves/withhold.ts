import type { ResponseTo } from '../../commands/definition';
import type { WithholdItems, WithholdRequest, WithholdResult } from '../../commands/reserves/withhold.format';
import { MAX_CAPACITY } from '../../constants';
import { reserveIdSchema } from '../../domain/ids';
import type { NumberRanges } from '../../domain/reserves/withheld';
import { withheld as texts } from '../../i18n/en/withheld';
import { formatId, parseId } from '../../i18n/ticketText';
import { describeDoubt, formatEventRanges } from '../../i18n/withheldText';
import type { CommandWords } from '../definition';
import { parseEventId } from '../events/arguments';
import { ParseError, parseInteger, parseRequestOptions, REQUEST_OPTIONS, rejectExtraWords, splitOptions } from '../parsing';
import { quote } from '../typedText';

export const withholdWords = {
  help: [
    {
      usage: 'withhold release <id> [event=2-3,7 ...]',
      description: 'only if nobody has these tickets: put numbers in doubt back on sale; status lists them, and says why',
    },
    { usage: 'withhold confirm <id>', description: 'also take the numbers off sale that status lists as not confirmed' },
  ],
  parse(words): WithholdRequest {
    const { positional, options } = splitOptions(words, REQUEST_OPTIONS);
    const [word = '', id = '', ...rest] = positional;
    const [kind, withheld] = [word.toLowerCase(), parseId(id)];
    if ((kind !== 'release' && kind !== 'confirm') || !reserveIdSchema.safeParse(withheld).success)
      throw new ParseError('say release or confirm, and which numbers, as status lists them: for example withhold release 12-1');
    const fields = { op: 'withhold', ...parseRequestOptions(options) } as const;
    if (kind === 'release') return { ...fields, action: { kind, withheld, items: rest.length === 0 ? undefined : parseItems(rest) } };
    rejectExtraWords(rest, 'withhold confirm takes only an id');
    return { ...fields, action: { kind, withheld } };
  },
  formatResponse({ kind, withheld, doubt, numbers, rest }: ResponseTo<WithholdResult>) {
    const outcome = `${formatEventRanges(numbers)} ${kind === 'release' ? 'back on sale' : 'withheld'}`;
    const others = kind === 'release' && rest > 0 ? `; sold, lent or out of sale for another reason: ${rest}` : '';
    return `withheld ${formatId(withheld)} (${describeDoubt(doubt, texts)}): ${outcome}${others}`;
  },
} as const satisfies CommandWords;

/** Parses `match=2-3,7 gala=1`. A word without an event goes on with the one before, because `status` puts a space after each comma. */
function parseItems(words: readonly string[]) {
  const items: WithholdItems = [];
  for (const word of words) {
    const [, event, numbers = ''] = /^(?:([^=]*)=)?(.*)$/s.exec(word)!;
    if (event !== undefined) items.push({ event: parseEventId(event), ranges: [] });
    if (items.length === 0) throw new ParseError(`say the event too, for example match=2-3, not ${quote(word)}`);
    items.at(-1)!.ranges.push(...numbers.split(',').map(parseRange));
  }
  return items;
}

function parseRange(text: string): NumberRanges[number] {
  const [from = '', to = from] = text.split(/-(.*)/s);
  const first = parseInteger(from, 'a ticket number', 1, MAX_CAPACITY);
  return [first, parseInteger(to, 'the end of a range', first, MAX_CAPACITY) - first + 1];
}
