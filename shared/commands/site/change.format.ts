import { z } from 'zod';
import { type KioskId, kioskIdSchema, type Slot } from '../../ballot';
import type { RequestId } from '../../domain/ids';
import { hostSchema, portSchema } from '../../domain/site/site';
import {
  formatUnexpectedWord,
  ParseError,
  parseKioskAndAddress,
  parseRequestOptions,
  REQUEST_OPTIONS,
  rejectExtraWords,
  splitList,
  splitOptions,
} from '../../terminal/parsing';
import { suggestCommand } from '../../terminal/suggestions';
import { type AppliedResult, type CommandDefinition, defineLogView, type LoggedDefinition } from '../definition';
import { commandFields, recallFields, requestFields } from '../fields.format';

const CHANGE_KINDS = ['add', 'remove', 'leader', 'address'] as const;

const changeSchema = z.discriminatedUnion('kind', [
  /** Gives a kiosk a vote. If the vote belongs to an incarnation that has lost its data, the new one takes it over. */
  z.strictObject({
    kind: z.literal('add'),
    kiosk: kioskIdSchema,
    /** The new kiosk's address. It is needed only if the address in the site file is missing or out of date. */
    host: hostSchema.optional(),
    port: portSchema.optional(),
  }),
  z.strictObject({ kind: z.literal('remove'), kiosk: kioskIdSchema }),
  /** Takes a kiosk's vote, if it has one, and then revokes its key. */
  z.strictObject({ kind: z.literal('retire'), kiosk: kioskIdSchema }),
  z.strictObject({ kind: z.literal('leader'), kiosk: kioskIdSchema }),
  z.strictObject({ kind: z.literal('address'), kiosk: kioskIdSchema, host: hostSchema, port: portSchema }),
]);

const kioskFields = { kiosk: kioskIdSchema, host: hostSchema.optional(), port: portSchema.optional() };
const requestSchema = z.strictObject({ op: z.literal('change'), change: z.enum(CHANGE_KINDS), ...kioskFields, ...requestFields });
const commandSchema = z.strictObject({
  op: z.literal('change'),
  ...commandFields,
  ...recallFields,
  change: changeSchema,
  /**
   * Set by the leader if the command does not change the member list, for example because it is refused. The command is then logged in an
   * ordinary batch rather than as a configuration entry.
   */
  outcome: z.enum(['already', 'done', 'change_pending', 'unknown_kiosk', 'not_allowed', 'needed', 'withdrawn', 'lent']).optional(),
});

export type MembershipChangeSpec = z.infer<typeof changeSchema>;
export type ChangeRequest = z.infer<typeof requestSchema>;
export type ChangeCommand = z.infer<typeof commandSchema>;
export interface ChangeResponse {
  readonly ok: true;
  readonly op: 'add_kiosk' | 'change' | 'retire';
  readonly requestId: RequestId;
  readonly change: MembershipChangeSpec['kind'];
  readonly kiosk: KioskId;
  readonly members: readonly KioskId[];
  /** The slot at which the new member list takes effect. Omitted if the membership did not need to change. */
  readonly inForce?: Slot;
  /** Set for a repeated `change leader` if that kiosk does not lead now. */
  readonly notLeading?: true;
  /** The absent kiosks that may know none of the voters that remain after a retirement; see `listStranded`. */
  readonly stranded?: readonly KioskId[];
}

export const change = {
  op: 'change',
  permission: 'kiosks',
  refusalPhrase: 'changed',
  requestSchema,
  commandSchema,
  help: [
    { usage: 'change remove <kiosk_id>', description: 'take its vote away, or withdraw add_kiosk; it goes on selling' },
    { usage: 'change leader <kiosk_id>', description: 'hand the leadership over to a member' },
    { usage: 'change add <kiosk_id>', description: 'the same as add_kiosk' },
    { usage: 'change address <kiosk_id> <host:port>', description: 'where the kiosk is found from now on' },
  ],
  parse([word, ...words]): ChangeRequest | readonly ChangeRequest[] {
    const kind = CHANGE_KINDS.find((candidate) => candidate === word);
    if (kind === undefined) throw new ParseError(describeUnknownChange(word, words));
    if (kind === 'add') return parseAdditions('change add', words).map((fields) => ({ op: 'change', change: kind, ...fields }));
    const { positional, options } = splitOptions(words, REQUEST_OPTIONS);
    if (kind !== 'address') rejectExtraWords(positional.slice(1), `change ${kind} takes a kiosk id alone`);
    if (kind === 'address' && positional.length === 1) throw new ParseError('say where: change address <kiosk_id> <host:port>');
    return { op: 'change', change: kind, ...parseKioskAndAddress(`change ${kind}`, positional), ...parseRequestOptions(options) };
  },
  formatResponse: (response: ChangeResponse) =>
    `kiosk ${response.kiosk} ${describeOutcome(response)}; members ${response.members.join(' ')}` +
    (response.change === 'remove'
      ? `\nit may still sell while it runs; to take it out of the site for good: retire ${response.kiosk}`
      : '') +
    (response.notLeading ? `\nto hand it over again, type: change leader ${response.kiosk}` : '') +
    (response.stranded === undefined ? '' : `\n${formatStranded(response.stranded)}`),
  logView: defineLogView({
    command: ({ change }: ChangeCommand) => ({
      change: `${change.kind} ${change.kiosk}${change.kind === 'address' ? ` ${change.host}:${change.port}` : ''}`,
    }),
    result: (_: AppliedResult<'change'>) => ({}),
  }),
} as const satisfies LoggedDefinition;

export function formatStranded(kiosks: readonly KioskId[]): string {
  return `switched off, and older than every remaining voter: kiosk ${kiosks.join(', ')}; switch each on now, and let one that finds no majority start over`;
}

function describeUnknownChange(word: string | undefined, rest: readonly string[]): string {
  const suggestion = word === undefined ? null : suggestCommand(word, rest, ['retire']);
  // Other commands are no kind of change.
  const advice = suggestion?.match(/^did you mean (change|add_kiosk|retire)/) ? `; ${suggestion}` : '';
  return `say which change: change ${CHANGE_KINDS.join('|')} <kiosk_id>${formatUnexpectedWord(word)}${advice}`;
}

/** Parses one or more kiosks, each with an optional address, and returns the fields of a request for each. @throws ParseError */
function parseAdditions(command: string, words: readonly string[]) {
  const { positional, options } = splitOptions(words, REQUEST_OPTIONS);
  const [first, ...rest] = splitList(positional);
  const groups = [first === undefined ? [] : [first]];
  for (const word of rest) {
    if (/^\d{1,3}$/.test(word)) groups.push([word]);
    else groups.at(-1)!.push(word);
  }
  if (groups.length > 1 && options.has('id')) throw new ParseError('--id names one request, so add one kiosk at a time with it');
  return groups.map((group) => ({ ...parseKioskAndAddress(command, group), ...parseRequestOptions(options) }));
}

function describeOutcome({ change, kiosk, members, inForce, notLeading }: ChangeResponse): string {
  if (change === 'retire') return 'is retired';
  const isNew = inForce !== undefined;
  // The response to a repeated request has the members of today.
  if (!members.includes(kiosk)) return isNew ? 'is no longer a member' : 'is not a member';
  if (change === 'leader') return notLeading ? 'was handed the leadership, but does not lead now' : 'is the leader';
  if (change === 'address') return isNew ? 'has the new address' : 'already has this address';
  return isNew ? 'is now a member' : 'is already a member';
}

const addRequestSchema = z.strictObject({ op: z.literal('add_kiosk'), ...kioskFields, ...requestFields });

export type AddKioskRequest = z.infer<typeof addRequestSchema>;

/** The same as `change add`. */
export const addKiosk = {
  op: 'add_kiosk',
  permission: 'kiosks',
  requestSchema: addRequestSchema,
  help: [
    {
      usage: 'add_kiosk <kiosk_id> [host:port]',
      description: 'give a kiosk a vote, once it is running and has caught up; change remove takes it back',
    },
    { usage: 'add_kiosk <kiosk_id> <kiosk_id> ...', description: 'add several, one after the other, until one fails' },
  ],
  parse: (words): readonly AddKioskRequest[] => parseAdditions('add_kiosk', words).map((fields) => ({ op: 'add_kiosk', ...fields })),
  formatResponse: change.formatResponse,
} as const satisfies CommandDefinition;

const retireRequestSchema = z.strictObject({ op: z.literal('retire'), kiosk: kioskIdSchema, ...requestFields });

export type RetireRequest = z.infer<typeof retireRequestSchema>;

export const retire = {
  op: 'retire',
  permission: 'kiosks',
  requestSchema: retireRequestSchema,
  help: [{ usage: 'retire <kiosk_id>', description: 'take a kiosk out of the site for good; its machine can only start over' }],
  parse(words): RetireRequest {
    const { positional, options } = splitOptions(words, REQUEST_OPTIONS);
    rejectExtraWords(positional.slice(1), 'retire takes a kiosk id alone');
    return { op: 'retire', kiosk: parseKioskAndAddress('retire', positional).kiosk, ...parseRequestOptions(options) };
  },
  formatResponse: change.formatResponse,
} as const satisfies CommandDefinition;

/** Reports whether a change takes its kiosk's vote away. */
export function takesVote({ kind }: Pick<MembershipChangeSpec, 'kind'>): boolean {
  return kind === 'remove' || kind === 'retire';
}
