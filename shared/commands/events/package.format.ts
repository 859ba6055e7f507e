import { z } from 'zod';
import { MAX_PRICE_CENTS, MAX_TICKETS_PER_BUY, PACKAGE_NAME_LENGTH_MAX } from '../../constants';
import { getLinesVersion } from '../../domain/events/packagePrices';
import { namesakeFields, packageSchema } from '../../domain/events/packageSpec';
import { FEATURES } from '../../domain/site/features';
import { explainIssues } from '../../domain/site/site';
import {
  formatUnexpectedWord,
  idToDisplayName,
  ParseError,
  parseAmount,
  parseCategoryId,
  parseEventId,
  parseInteger,
  parseNameId,
  parseOptional,
  parseRequestOptions,
  REQUEST_OPTIONS,
  requireOneArgument,
  splitOptions,
} from '../../terminal/parsing';
import { quote } from '../../terminal/typedText';
import { type AppliedResult, defineLogView, type LoggedDefinition, type ResponseTo } from '../definition';
import { commandFields, requestFields } from '../fields.format';

const { id, name, price, tickets, events } = packageSchema.shape;
const actionSchema = z.discriminatedUnion('kind', [
  packageSchema.extend({ kind: z.literal('create') }),
  /** Changes the fields that are given. With `events: null`, the package is for any one event. Sales keep what they were sold with. */
  z.strictObject({
    kind: z.literal('change'),
    id,
    name: name.optional(),
    price: price.optional(),
    tickets: tickets.optional(),
    events: events.nullable(),
  }),
  /** Removes the package. Its sold tickets stay valid. */
  z.strictObject({ kind: z.literal('withdraw'), id }),
]);

const fields = { op: z.literal('package'), action: actionSchema };
const requestSchema = z.strictObject({ ...fields, ...requestFields });
const commandSchema = z.strictObject({ ...fields, ...commandFields, ...namesakeFields });

export type PackageAction = z.infer<typeof actionSchema>;
export type PackageRequest = z.infer<typeof requestSchema>;
export type PackageCommand = z.infer<typeof commandSchema>;
export interface PackageResult extends AppliedResult<'package'> {
  readonly kind: PackageAction['kind'];
  /** The package's id. */
  readonly package: string;
  readonly name: string;
}

const DONE = { create: 'created', change: 'changed', withdraw: 'withdrawn' };

export const ticketPackage = {
  op: 'package',
  permission: 'events',
  refusalPhrase: 'changed',
  getMinVersion: ({ action, namesakes }: PackageCommand) =>
    Math.max(
      namesakes === undefined ? 1 : FEATURES.namesakes,
      getLinesVersion(namesakes),
      getLinesVersion('tickets' in action ? action.tickets : []),
    ),
  requestSchema,
  commandSchema,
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
    const action = actionSchema.safeParse({ kind, id: packageId, ...(!isWithdrawal && terms), ...defaults });
    if (!action.success) throw new ParseError(explainIssues(action.error.issues.slice(0, 1), '--'));
    return { op: 'package', action: action.data, ...parseRequestOptions(options) };
  },
  formatResponse: (response: ResponseTo<PackageResult>) => `package ${response.package} (${response.name}): ${DONE[response.kind]}`,
  logView: defineLogView({
    command: ({ op, action }: PackageCommand) => ({ action: { op, action } }),
    result: (result: PackageResult) => ({ package: result.package }),
  }),
} as const satisfies LoggedDefinition;

function parseTickets(pair: string): { category: string; n: number } {
  const [category = '', n, ...extra] = pair.split('=');
  if (n === undefined || extra.length > 0) throw new ParseError(`--tickets is CATEGORY=N, for example adult=2,child=2, not ${quote(pair)}`);
  return { category: parseCategoryId(category), n: parseInteger(n, '--tickets', 1, MAX_TICKETS_PER_BUY) };
}
