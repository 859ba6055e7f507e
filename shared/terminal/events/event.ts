import type { ResponseTo } from '../../commands/definition';
import type { EventAction, EventRequest, EventResult, ListsLacking } from '../../commands/events/event.format';
import { MAX_CAPACITY, MAX_PRICE_CENTS, MAX_RESERVE_PER_EVENT } from '../../constants';
import { formatDateTime, formatMoney, type MoneyFormat, nameTimeZone, type SiteFormat } from '../../i18n/formatters';
import type { CommandWords } from '../definition';
import { parseAmount } from '../money/arguments';
import {
  formatUnexpectedWord,
  idToDisplayName,
  NAME_LENGTH_MAX,
  type Options,
  ParseError,
  parseInteger,
  parseIntegerOption,
  parseOptional,
  parseRequestOptions,
  REQUEST_OPTIONS,
  requireOneArgument,
  splitOptions,
  splitPairs,
} from '../parsing';
import { findById, quote } from '../typedText';
import { parseDateAndTime } from '../typedTimes';
import { parseCategoryId, parseEventId } from './arguments';

/** @param event the new event, if there is only one */
export function formatListsLacking({ notOnLists = [] }: ListsLacking, event?: string): string[] {
  return notOnLists.map((name) => {
    const words = `${name.includes('"') ? `'${name}'` : `"${name}"`} ${event === undefined ? '--all-coming' : `--events ${event}`}`;
    return `the gate will refuse the guests of the list ${name}; answer with: list admit ${words}, or list decline ${words}`;
  });
}

export const eventWords = {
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
} as const satisfies CommandWords;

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
