import type { ResponseTo } from '../../commands/definition';
import { type PackageRequest, type PackageResult, packageActionSchema } from '../../commands/events/package.format';
import { MAX_PRICE_CENTS, MAX_TICKETS_PER_BUY, PACKAGE_NAME_LENGTH_MAX } from '../../constants';
import { explainIssues } from '../../domain/site/site';
import type { CommandWords } from '../definition';
import { parseAmount } from '../money/arguments';
import {
  formatUnexpectedWord,
  idToDisplayName,
  ParseError,
  parseInteger,
  parseNameId,
  parseOptional,
  parseRequestOptions,
  REQUEST_OPTIONS,
  requireOneArgument,
  splitOptions,
} from '../parsing';
import { quote } from '../typedText';
import { parseCategoryId, parseEventId } from './arguments';

const DONE = { create: 'created', change: 'changed', withdraw: 'withdrawn' };

export const packageWords = {
  help: [
    {
      usage: 'package create <id> --price MONEY --tickets CATEGORY=N,... [--events EVENT,...] [--name TEXT]',
      description: 'one price for these tickets at each of these events; without --events, at any one event',
    },
    {
      usage: 'package change <id> [--price MONEY] [--tickets CATEGORY=N,...] [--events EVENT,...|any] [--name TEXT]',
      description: 'change it for later sales',
    },
    { usage: 'package withdraw <id>', description: 'stop selling it; its tickets stay valid' },
  ],
  parse([kind, ...words], site): PackageRequest {
    if (kind !== 'create' && kind !== 'change' && kind !== 'withdraw')
      throw new ParseError(`say create, change or withdraw${formatUnexpectedWord(kind)}`);
    const isWithdrawal = kind === 'withdraw';
    const { positional, options } = isWithdrawal
      ? splitOptions(words, REQUEST_OPTIONS)
      : splitOptions(words, [...REQUEST_OPTIONS, 'price', 'tickets', 'events'], { texts: { name: PACKAGE_NAME_LENGTH_MAX } });
    const packageId = parseNameId(requireOneArgument(positional, `say which package: package ${kind} <id>`), 'package');
    const terms = {
      name: options.get('name'),
      price: parseOptional(options.get('price'), (amount) => parseAmount(amount, '--price', site, MAX_PRICE_CENTS)),
      tickets: options.get('tickets')?.split(',').map(parseTickets),
      events: parseOptional(options.get('events'), (ids) => (ids === 'any' ? null : ids.split(',').map(parseEventId))),
    };
    if (kind === 'create' && (terms.price === undefined || terms.tickets === undefined))
      throw new ParseError('say what it costs and has: package create family --price 30 --tickets adult=2,child=2');
    if (kind === 'change' && Object.values(terms).every((value) => value === undefined))
      throw new ParseError('say what to change: --price, --tickets, --events or --name');
    const defaults = kind === 'create' && { name: terms.name ?? idToDisplayName(packageId), events: terms.events ?? undefined };
    const action = packageActionSchema.safeParse({ kind, id: packageId, ...(!isWithdrawal && terms), ...defaults });
    if (!action.success) throw new ParseError(explainIssues(action.error.issues.slice(0, 1), '--'));
    return { op: 'package', action: action.data, ...parseRequestOptions(options) };
  },
  formatResponse: (response: ResponseTo<PackageResult>) => `package ${response.package} (${response.name}): ${DONE[response.kind]}`,
} as const satisfies CommandWords;

function parseTickets(pair: string): { category: string; n: number } {
  const [category = '', n, ...extra] = pair.split('=');
  if (n === undefined || extra.length > 0) throw new ParseError(`--tickets is CATEGORY=N, for example adult=2,child=2, not ${quote(pair)}`);
  return { category: parseCategoryId(category), n: parseInteger(n, '--tickets', 1, MAX_TICKETS_PER_BUY) };
}
