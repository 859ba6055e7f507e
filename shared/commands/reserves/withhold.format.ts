import { z } from 'zod';
import { MAX_CAPACITY, MAX_EVENTS } from '../../constants';
import { reserveIdSchema } from '../../domain/ids';
import {
  type Doubt,
  doubtSchema,
  type EventRanges,
  type NumberRanges,
  numberRangeSchema,
  WITHHOLD_RANGES_MAX,
} from '../../domain/reserves/withheld';
import { FEATURES } from '../../domain/site/features';
import { nameIdSchema } from '../../domain/site/site';
import { withheld as texts } from '../../i18n/en/withheld';
import { formatId, parseId } from '../../i18n/ticketText';
import { countInRanges, describeDoubt, formatEventRanges } from '../../i18n/withheldText';
import {
  ParseError,
  parseEventId,
  parseInteger,
  parseRequestOptions,
  REQUEST_OPTIONS,
  rejectExtraWords,
  splitOptions,
} from '../../terminal/parsing';
import { quote } from '../../terminal/typedText';
import { type AppliedResult, defineLogView, type LoggedDefinition, type ResponseTo } from '../definition';
import { commandFields, requestFields } from '../fields.format';

const itemsSchema = z
  .array(z.strictObject({ event: nameIdSchema, ranges: z.array(numberRangeSchema).min(1).max(WITHHOLD_RANGES_MAX) }))
  .min(1)
  .max(MAX_EVENTS);
const decisionSchemas = [
  /** Withholds what an outvoted kiosk has named beyond its bound. */
  z.strictObject({ kind: z.literal('confirm'), withheld: reserveIdSchema }),
  /** Without `items`, it releases all that `withheld` has. */
  z.strictObject({ kind: z.literal('release'), withheld: reserveIdSchema, items: itemsSchema.optional() }),
] as const;
/** Only kiosks issue this, from data that they have read. */
const takeSchema = z.strictObject({ kind: z.literal('take'), doubt: doubtSchema, items: itemsSchema });

const op = z.literal('withhold');
const requestSchema = z.strictObject({ op, action: z.discriminatedUnion('kind', decisionSchemas), ...requestFields });
const commandSchema = z.strictObject({ op, action: z.discriminatedUnion('kind', [takeSchema, ...decisionSchemas]), ...commandFields });

export type WithholdRequest = z.infer<typeof requestSchema>;
export type WithholdCommand = z.infer<typeof commandSchema>;
export type WithholdAction = WithholdCommand['action'];

export interface WithholdResult extends AppliedResult<'withhold'> {
  readonly kind: WithholdAction['kind'];
  /** The id under which the numbers are listed. */
  readonly withheld: string;
  readonly doubt: Doubt;
  /** The numbers that it has withheld or, for a release, put back on sale. */
  readonly numbers: readonly EventRanges[];
  /** How many more wait for a manager's confirmation or, for a release, are sold, lent or out of sale for another reason. */
  readonly rest: number;
}

/** Withholds ticket numbers that a sale may have which the log lacks. A manager can confirm more of them, or release them. */
export const withhold = {
  op: 'withhold',
  permission: 'kiosks',
  refusalPhrase: 'changed',
  getMinVersion: () => FEATURES.withholding,
  requestSchema,
  commandSchema,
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
  logView: defineLogView({
    command: ({ action }: WithholdCommand) => ({ change: action.kind, ...(action.kind === 'take' && { doubt: action.doubt }) }),
    result: ({ withheld, numbers, rest }: WithholdResult) => ({
      withheld,
      changed: countInRanges(numbers),
      rest,
      ...(numbers.length > 0 && { numbers }),
    }),
  }),
} as const satisfies LoggedDefinition;

/** Parses `match=2-3,7 gala=1`. A word without an event goes on with the one before, because `status` puts a space after each comma. */
function parseItems(words: readonly string[]) {
  const items: z.infer<typeof itemsSchema> = [];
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
