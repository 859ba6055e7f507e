import type { ResponseTo } from '../../commands/definition';
import type { ListPreview, ListPreviewRequest, ListRequest, ListResult, ListsResponse } from '../../commands/gate/list.format';
import { CODE_LENGTH_MAX } from '../../constants';
import { LIST_CODE_PATTERN } from '../../domain/gate/listCodes';
import { listEventIds } from '../../domain/gate/listEvents';
import { type ListView, listNameSchema } from '../../domain/gate/lists';
import { pluralize } from '../../i18n/pluralize';
import type { CommandWords } from '../definition';
import { parseEventId } from '../events/arguments';
import { type Options, ParseError, parseOptional, parseRequestOptions, REQUEST_OPTIONS, rejectExtraWords, splitOptions } from '../parsing';

const RESULT_TEXTS: Readonly<Record<ListResult['change'], (result: ResponseTo<ListResult>) => string>> = {
  create: () => 'made',
  stage: () => 'a part of its codes is sent',
  change: ({ count, added, removed, events = [] }) =>
    `${pluralize(count, 'code')}, ${added} added, ${removed} removed; it admits to ${events.join(', ')}`,
  decline: ({ events = [] }) => `not for ${events.join(', ')}`,
  cards: () => 'its rules for cards are saved',
  erase: () => 'erased; every kiosk deletes its key, and the counts stay',
};
export const LIST_SETTINGS_OPTIONS = ['events', 'places'];

export const listWords = {
  help: [
    {
      usage: 'list import <file> --name NAME [--events ID,...] [--places yes|no] [--column NAME]',
      description: 'the codes in a CSV or xlsx file; they replace those of a list with this name',
    },
    {
      usage: 'list import ... [--dry-run] [--yes] [--keep-both]',
      description: '--yes: even if that removes many, or used ones admit again; --keep-both: even if it has the codes of another list',
    },
    {
      usage: 'list import ... [--sheets NAME,...] [--header ROW|none] [--skip-no-code]',
      description: 'which sheets and rows are read; the import asks for these if it needs them',
    },
    {
      usage: 'list import ... [--as-codes all|WORD,...] [--each-once]',
      description: 'which cells are codes although they look like words; a code that is in several rows admits once',
    },
    {
      usage: 'list import ... [--admit "COLUMN=VALUE,...;..."] [--ignore COLUMN,...]',
      description: 'which values of a column admit, such as a status; in which columns all do',
    },
    { usage: 'list change <name> [--events ID,...] [--places yes|no]', description: 'which events it admits to; whether it takes places' },
    {
      usage: 'list admit|decline <name> --events ID,...|--all-coming',
      description: 'it is, or is not, for these events too; or for each coming game that has no answer',
    },
    {
      usage: 'list card <name> --number N --swipe TEXT',
      description: "learn the campus's cards from one card and its number",
    },
    { usage: 'list forget-cards <name>', description: 'forget what was learned about cards' },
    { usage: 'list erase <name>', description: 'delete its key at every kiosk, for good; the counts stay' },
  ],
  parse([kind, ...words]): ListRequest {
    // The command-line client handles `import` before calling this parser, because the client reads the file itself.
    if (kind === 'import') throw new ParseError('in the window, import a list under Events, Guest lists');
    const isAnswer = kind === 'admit' || kind === 'decline';
    if (!isAnswer && kind !== 'change' && kind !== 'card' && kind !== 'forget-cards' && kind !== 'erase')
      throw new ParseError('say what to do: list import, change, admit, decline, card, forget-cards or erase');
    const ownOptions = kind === 'change' ? LIST_SETTINGS_OPTIONS : kind === 'card' ? ['number'] : isAnswer ? ['events'] : [];
    const kinds = kind === 'card' ? { texts: { swipe: CODE_LENGTH_MAX } } : isAnswer ? { flags: ['all-coming'] } : {};
    const { positionalText: name, options } = splitOptions(words, [...REQUEST_OPTIONS, ...ownOptions], kinds);
    if (!listNameSchema.safeParse(name).success) throw new ParseError(`say which list: list ${kind} <name>; lists shows their names`);
    const fields = { op: 'list', ...parseRequestOptions(options) } as const;
    if (kind === 'change') return { ...fields, action: { kind, name, ...parseListSettings(options) } };
    if (isAnswer) {
      const { events } = parseListSettings(options);
      if (options.has('all-coming') === (events !== undefined)) throw new ParseError('give either --events ID,... or --all-coming');
      return { ...fields, action: { kind, name, events } };
    }
    if (kind !== 'card') return { ...fields, action: { kind, name } };
    const [number, swipe] = [options.get('number') ?? '', options.get('swipe')];
    if (swipe === undefined || !LIST_CODE_PATTERN.test(number))
      throw new ParseError('give the number as it is printed on the card, then swipe it: list card <name> --number N --swipe TEXT');
    return { ...fields, action: { kind, name, number, readings: [swipe] } };
  },
  formatResponse: (response: ResponseTo<ListResult>) => `list ${response.name}: ${RESULT_TEXTS[response.change](response)}`,
} as const satisfies CommandWords;

/** Parses the `LIST_SETTINGS_OPTIONS`. @throws ParseError */
export function parseListSettings(options: Options): Pick<ListPreviewRequest, 'events' | 'takesPlaces'> {
  const places = options.get('places');
  if (places !== undefined && places !== 'yes' && places !== 'no') throw new ParseError('--places is yes or no');
  const events = parseOptional(options.get('events'), (text) => [...new Set(text.split(',').map(parseEventId))]);
  return { events, takesPlaces: parseOptional(places, (text) => text === 'yes') };
}

export const listPreviewWords = {
  formatResponse: ({ name, isNew, replaces, count, added, removed, removedUsed, overlaps, keepsUnformatted }: ListPreview) =>
    [
      isNew
        ? `new list ${name}: ${pluralize(count, 'code')}`
        : `list ${name}: ${pluralize(count, 'code')}, ${added} to add, ${removed} to remove`,
      ...(replaces === undefined
        ? []
        : [
            `it replaces the list of ${pluralize(replaces.count, 'code')} whose key is lost; ${pluralize(replaces.used, 'used code')} will admit again`,
          ]),
      ...(removedUsed === 0 ? [] : [`${removedUsed} of the removed codes were used, and stay counted`]),
      ...(keepsUnformatted
        ? ['a code that the list has without its number format stays so; import it again once the update is finished']
        : []),
      ...overlaps.map((other) => `${other.count} of these codes are also on ${other.name}; each admits once to an event`),
    ].join('\n'),
} as const satisfies CommandWords;

export const listsWords = {
  help: [{ usage: 'lists', description: 'the guest lists, with their events and numbers of codes' }],
  parse(words) {
    rejectExtraWords(words, 'lists takes no arguments');
    return { op: 'lists' };
  },
  formatResponse: (response: ListsResponse) => response.lists.map(formatList).join('\n') || 'there are no guest lists; see help list',
} as const satisfies CommandWords;

function formatList({ name, count, events, declined = [], takesPlaces, cards, hasKey, isExpired }: ListView): string {
  const admitted = listEventIds({ events });
  const refused = declined.filter((event) => !admitted.includes(event));
  return [
    `${name}: ${pluralize(count, 'code')} for ${admitted.join(', ')}`,
    ...(refused.length > 0 ? [`not for ${refused.join(', ')}`] : []),
    takesPlaces ? 'takes places' : 'only counted',
    ...(cards.length > 0 ? ['reads cards'] : []),
    ...(hasKey ? [] : ["can't be checked here, because this kiosk lacks its key"]),
    ...(isExpired ? ['its last event was over 30 days ago: erase it'] : []),
  ].join('; ');
}
