import { z } from 'zod';
import { MAX_CAPACITY, MAX_PRICE_CENTS, MAX_RESERVE_PER_EVENT } from '../../constants';
import type { EventTimes } from '../../domain/events/eventTimes';
import { FEATURES } from '../../domain/site/features';
import { categorySchema, eventSchema, nameIdSchema, newEventSchema } from '../../domain/site/site';
import { formatDateTime, formatMoney, type MoneyFormat, nameTimeZone, type SiteFormat } from '../../i18n/formatters';
import {
  formatUnexpectedWord,
  idToDisplayName,
  NAME_LENGTH_MAX,
  type Options,
  ParseError,
  parseAmount,
  parseCategoryId,
  parseEventId,
  parseInteger,
  parseIntegerOption,
  parseOptional,
  parseRequestOptions,
  REQUEST_OPTIONS,
  requireOneArgument,
  splitOptions,
  splitPairs,
} from '../../terminal/parsing';
import { findById, quote } from '../../terminal/typedText';
import { parseDateAndTime } from '../../terminal/typedTimes';
import { type AppliedResult, defineLogView, type LoggedDefinition, type ResponseTo } from '../definition';
import { commandFields, recallFields, requestFields } from '../fields.format';

const buildActionSchema = (event: typeof eventSchema) =>
  z.discriminatedUnion('kind', [
    z.strictObject({ kind: z.literal('create'), event }),
    z.strictObject({ kind: z.literal('open'), event: nameIdSchema }),
    /** Stops selling. Sold tickets stay valid. */
    z.strictObject({ kind: z.literal('close'), event: nameIdSchema }),
    /** Pauses sales and entry until the event gets a start, or is opened. Sold tickets stay valid. `uid` links it to a calendar's entry. */
    z.strictObject({ kind: z.literal('postpone'), event: nameIdSchema, uid: eventSchema.shape.uid }),
    /** Makes the event's used tickets valid again, for example after a game was abandoned. */
    z.strictObject({ kind: z.literal('revalidate'), event: nameIdSchema }),
    /** Cancels the event permanently. Sold tickets become invalid, and `refunds` lists them. */
    z.strictObject({ kind: z.literal('cancel'), event: nameIdSchema }),
    z.strictObject({
      kind: z.literal('change'),
      event: nameIdSchema,
      name: eventSchema.shape.name.optional(),
      /** Set `starts`, `ends` or `salesEnd` to null to clear its current value. A new `starts` moves the other two, unless they are given. */
      starts: event.shape.starts.unwrap().nullable().optional(),
      ends: event.shape.ends.unwrap().nullable().optional(),
      salesEnd: event.shape.salesEnd.unwrap().nullable().optional(),
      /** Set if the new `starts` is only a date, because the time is not known yet. It is ignored unless `starts` is given. */
      allDay: eventSchema.shape.allDay,
      /** Links the event to an entry of a calendar. */
      uid: eventSchema.shape.uid,
      /** The new capacity. It must cover all sold and held tickets, but is allowed to be lower than the highest ticket number. */
      capacity: eventSchema.shape.capacity.optional(),
      reentry: eventSchema.shape.reentry,
      keep: eventSchema.shape.keep,
      /** Replaces the categories on sale. */
      categories: eventSchema.shape.categories.optional(),
      /** New prices for the listed categories. Other categories keep their prices. */
      prices: z
        .array(z.strictObject({ category: nameIdSchema, price: categorySchema.shape.price }))
        .min(1)
        .max(20)
        .optional(),
      /** New quotas for the listed categories. A null quota removes the category's limit. */
      quotas: z
        .array(z.strictObject({ category: nameIdSchema, quota: categorySchema.shape.quota.unwrap().nullable() }))
        .min(1)
        .max(20)
        .optional(),
      /** The categories that require an ID check at the gate. The check is turned off for all other categories on sale. */
      idChecks: z.array(nameIdSchema).max(20).optional(),
    }),
  ]);

export const eventActionSchema = buildActionSchema(newEventSchema);

const opSchema = z.literal('event');
const requestSchema = z.strictObject({
  op: opSchema,
  action: eventActionSchema,
  /** Says that this is another game than the one that has its name and day, although one of them has no time. */
  doubleheader: z.literal(true).optional(),
  ...requestFields,
});
const commandSchema = z.strictObject({
  op: opSchema,
  action: buildActionSchema(eventSchema),
  /** Lets holds follow an earlier start too, and frees the places of removed codes once their entries no longer count. */
  realigns: z.literal(true).optional(),
  ...commandFields,
  ...recallFields,
});

export type EventAction = z.infer<typeof eventActionSchema>;
export type EventRequest = z.infer<typeof requestSchema>;
export type EventCommand = z.infer<typeof commandSchema>;
export interface EventResult extends AppliedResult<'event'>, ListsLacking {
  readonly event: string;
  /** Only the response to a typed command that sets a time, a price or a quota has them. */
  readonly details?: EventDetails;
}

/** An event's times and prices as they are now. The times have the offset of the site's time zone. */
export interface EventDetails extends Omit<EventTimes, 'postponed'> {
  readonly prices: readonly { readonly category: string; readonly name: string; readonly price: number; readonly comp?: true }[];
  readonly isFree: boolean;
  readonly isOver: boolean;
  readonly haveSalesEnded: boolean;
  /** Set if the start was changed, and guests have been checked in. */
  readonly hasUsedTickets?: true;
  /** The prices that have sold more than their quota. Omitted if there are none. */
  readonly overQuota?: readonly { readonly category: string; readonly name: string; readonly quota: number; readonly sold: number }[];
  /** The other events that a new one may be. Omitted if there are none. */
  readonly similar?: readonly { readonly event: string; readonly name: string }[];
}

export interface ListsLacking {
  /** The names of the season's guest lists that don't admit to a new event, if any. Only the response to a typed command has them. */
  readonly notOnLists?: readonly string[] | undefined;
}

/** @param event the new event, if there is only one */
export function formatListsLacking({ notOnLists = [] }: ListsLacking, event?: string): string[] {
  return notOnLists.map((name) => {
    const words = `${name.includes('"') ? `'${name}'` : `"${name}"`} ${event === undefined ? '--all-coming' : `--events ${event}`}`;
    return `the gate will refuse the guests of the list ${name}; answer with: list admit ${words}, or list decline ${words}`;
  });
}

export const event = {
  op: 'event',
  // Making tickets valid again undoes scans, so it needs the same permission as undoing another clerk's scan.
  permission: ({ action }: EventRequest) => (action.kind === 'revalidate' ? 'clerks' : 'events'),
  refusalPhrase: 'changed',
  getMinVersion: ({ realigns }: EventCommand) => (realigns ? FEATURES.realigning : 1),
  requestSchema,
  commandSchema,
  help: [
    {
      usage:
        'event create <id> --capacity N [--price CATEGORY=MONEY,...] [--quota CATEGORY=N,...] [--check-id CATEGORY,...] [--comp CATEGORY] [--starts TIME] [--ends TIME] [--sales-end TIME] [--reentry yes|no] [--keep N] [--name TEXT] [--doubleheader]',
      description:
        "a new event; --comp: the price whose tickets are comps, such as a pass list's; --doubleheader: a second game of that name and day, without a time",
    },
    { usage: 'event open|close <id>', description: 'sell it, or stop selling it' },
    { usage: 'event postpone <id>', description: 'no sales and no entry until it gets a new start, or is opened' },
    { usage: 'event revalidate <id>', description: 'make its used tickets valid again' },
    { usage: 'event cancel <id>', description: 'it does not take place: its tickets let nobody in; see refunds' },
    {
      usage:
        'event change <id> [--capacity N] [--price CATEGORY=MONEY,...] [--quota CATEGORY=N,...] [--check-id CATEGORY,...|none] [--starts TIME|none] [--ends TIME|none] [--sales-end TIME|none] [--reentry yes|no] [--keep N] [--name TEXT] [--doubleheader]',
      description: 'never below what is sold; --keep: tickets that each kiosk can sell while the network is down',
    },
    {
      usage:
        'event import <file> [--match TEXT] [--place TEXT] [--capacity N --price CATEGORY=MONEY,...] [--quota CATEGORY=N,...] [--check-id CATEGORY,...] [--reentry yes|no] [--keep N] [--moves] [--all] [--dry-run]',
      description: 'the home games of an .ics calendar; --moves: also new times; --all: also other games',
    },
  ],
  parse([kind, ...words], site): EventRequest {
    // The command-line client handles `import` before calling this parser, because the client reads the file itself.
    if (kind === 'import') throw new ParseError('in the window, import a calendar under Events');
    const hasDetails = kind === 'create' || kind === 'change';
    if (!hasDetails && kind !== 'open' && kind !== 'close' && kind !== 'postpone' && kind !== 'revalidate' && kind !== 'cancel')
      throw new ParseError(
        `say what to do with which event: event create|open|close|postpone|revalidate|cancel|change <id>${formatUnexpectedWord(kind)}`,
      );
    const { positional, options } = hasDetails
      ? splitOptions(words, [...REQUEST_OPTIONS, ...DETAIL_OPTIONS, ...(kind === 'create' ? ['comp'] : [])], {
          flags: ['doubleheader'],
          texts: { name: NAME_LENGTH_MAX },
        })
      : splitOptions(words, REQUEST_OPTIONS);
    const id = parseEventId(requireOneArgument(positional, `say which event: event ${kind} <id>`));
    const action = hasDetails ? parseEventDetails(kind, id, options, site) : { kind, event: id };
    return { op: 'event', action, doubleheader: options.has('doubleheader') || undefined, ...parseRequestOptions(options) };
  },
  formatResponse: (response: ResponseTo<EventResult>, site) =>
    [`event ${response.event}: done`, ...formatDetails(response, site), ...formatListsLacking(response, response.event)].join('\n'),
  logView: defineLogView({
    command: ({ op, action }: EventCommand) => ({
      event: action.kind === 'create' ? action.event.id : action.event,
      action: { op, action },
    }),
    result: (_: EventResult) => ({}),
  }),
} as const satisfies LoggedDefinition;

function formatDetails({ event: id, details }: Pick<EventResult, 'event' | 'details'>, site: SiteFormat): string[] {
  if (details === undefined) return [];
  const { starts, ends, salesEnd, allDay, prices, isFree, isOver, haveSalesEnded, hasUsedTickets, overQuota = [], similar = [] } = details;
  const formatTime = (time: string) => `${formatDateTime(time, 'dateAndTime', site)} (${nameTimeZone(site.timeZone, 'en')})`;
  const start = starts && (allDay ? `${formatDateTime(starts, 'date', site)}, time to be announced` : formatTime(starts));
  const advise = (what: string, option: string) => `${what}; if that is wrong, type: event change ${id} ${option}`;
  return [
    `start: ${start ?? 'none'}`,
    ends && `end: ${formatTime(ends)}`,
    salesEnd && `end of sales: ${formatTime(salesEnd)}`,
    `prices: ${prices.map(({ name, price, comp }) => `${name} ${formatMoney(price, site)}${comp ? ' (comp)' : ''}`).join(', ')}`,
    prices.every(({ comp }) => comp) && 'it has ONLY COMPS, so nothing is sold without a guest’s name and a manager’s approval',
    ...prices.map(
      ({ category, name, price, comp }) => comp === true && price > 0 && advise(`the comp ${name} COSTS MONEY`, `--price ${category}=0`),
    ),
    ...overQuota.map(({ category, name, quota, sold }) =>
      advise(`the quota of ${quota} for ${name} is BELOW the ${sold} sold, so no more are sold`, `--quota ${category}=N`),
    ),
    ...similar.map(({ event, name }) => `it may be the SAME GAME as ${name} (${event}); if it is, type: event cancel ${id}`),
    isFree && advise('it is FREE', `--price ${prices[0]!.category}=MONEY`),
    isOver && advise('it is OVER already', starts === undefined ? '--ends TIME' : '--starts TIME'),
    !isOver && haveSalesEnded && advise('its sales have ENDED already', '--sales-end TIME'),
    hasUsedTickets && `the tickets of guests who were checked in stay USED; to make them valid again, type: event revalidate ${id}`,
  ].filter((line) => typeof line === 'string');
}

const DETAIL_OPTIONS = ['capacity', 'price', 'quota', 'check-id', 'reentry', 'keep', 'starts', 'ends', 'sales-end'];

function parseEventDetails(kind: 'create' | 'change', id: string, options: Options, site: SiteFormat | null): EventAction {
  const name = options.get('name');
  const quotas = parseOptional(options.get('quota'), splitPairs)?.map(parseQuota);
  const idChecks = parseOptional(options.get('check-id'), (text) => (text === 'none' ? [] : text.split(',').map(parseCategoryId)));
  const reentry = parseOptional(options.get('reentry'), parseReentry);
  const keep = parseIntegerOption(options, 'keep', 0, MAX_RESERVE_PER_EVENT);
  const timeChanges = parseTimes(options, (text, option) => (text === 'none' ? null : parseDateAndTime(text, option, site)));
  const capacity = parseIntegerOption(options, 'capacity', 1, MAX_CAPACITY);
  const pricesText = options.get('price');
  if (kind === 'change') {
    if (name === undefined && !DETAIL_OPTIONS.some((option) => options.has(option)))
      throw new ParseError(
        'say what is to be changed: --capacity, --price, --quota, --check-id, --starts, --ends, --sales-end, --reentry, --keep or --name',
      );
    const prices = parseOptional(pricesText, (text) => parsePrices(text, site));
    return { kind, event: id, name, capacity, prices, quotas, idChecks, ...timeChanges, reentry, keep };
  }
  if (capacity === undefined) throw new ParseError('say how many tickets there are: --capacity N');
  const prices = pricesText === undefined ? [{ category: 'adult', price: 0 }] : parsePrices(pricesText, site);
  const pricedIds = prices.map(({ category }) => ({ id: category }));
  const toPriced = (typed: string, option: string) => {
    const priced = findById(pricedIds, typed);
    if (priced === undefined) throw new ParseError(`--${option} names the category ${typed}, but --price does not`);
    return priced.id;
  };
  const quotaById = new Map(quotas?.map(({ category, quota }) => [toPriced(category, 'quota'), quota]));
  const checkedIds = idChecks?.map((category) => toPriced(category, 'check-id'));
  const compId = parseOptional(options.get('comp'), (text) => toPriced(parseCategoryId(text), 'comp'));
  const categories = prices.map(({ category, price }) => ({
    id: category,
    name: idToDisplayName(category),
    price,
    quota: quotaById.get(category) ?? undefined,
    checkId: checkedIds?.includes(category) || undefined,
    comp: category === compId || undefined,
  }));
  const times = parseTimes(options, (text, option) => parseDateAndTime(text, option, site));
  return { kind, event: { id, name: name ?? idToDisplayName(id), capacity, categories, reentry, keep, ...times } };
}

function parseTimes<T>(options: Options, parse: (text: string, option: string) => T) {
  const parseTime = (option: string) => parseOptional(options.get(option), (text) => parse(text, option));
  return { starts: parseTime('starts'), ends: parseTime('ends'), salesEnd: parseTime('sales-end') };
}

function parseReentry(text: string): boolean {
  if (text !== 'yes' && text !== 'no') throw new ParseError(`--reentry is yes or no, not ${quote(text)}`);
  return text === 'yes';
}

function parsePrices(text: string, site: MoneyFormat | null): { category: string; price: number }[] {
  return splitPairs(text).map((pair) => {
    const [category = '', price, ...extra] = pair.split('=');
    if (price === undefined || extra.length > 0)
      throw new ParseError(`--price is CATEGORY=MONEY, for example adult=12,child=5, not ${quote(pair)}`);
    return { category: parseCategoryId(category), price: parseAmount(price, `the price of ${category}`, site, MAX_PRICE_CENTS) };
  });
}

function parseQuota(pair: string): { category: string; quota: number | null } {
  const [category = '', quota, ...extra] = pair.split('=');
  if (quota === undefined || extra.length > 0) throw new ParseError(`--quota is CATEGORY=N, for example child=20, not ${quote(pair)}`);
  return {
    category: parseCategoryId(category),
    quota: quota.toLowerCase() === 'none' ? null : parseInteger(quota, '--quota', 1, MAX_CAPACITY),
  };
}
