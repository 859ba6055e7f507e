import { z } from 'zod';
import { kioskIdSchema } from '../../ballot';
import { CODE_LENGTH_MAX, CUSTOMER_NAME_LENGTH_MAX, MAX_TICKETS_PER_BUY } from '../../constants';
import { customerNameSchema } from '../../domain/events/events';
import type { GateScope } from '../../domain/events/eventTimes';
import { formatMissingGates, type MissingGates } from '../../domain/gate/attendance';
import { formatIdChecks, type GroupOutcome, type NamedGuest } from '../../domain/gate/groups';
import { listIdSchema } from '../../domain/gate/lists';
import { saleIdSchema, saleSecretSchema } from '../../domain/ids';
import { ticketNumberSchema } from '../../domain/reserves/reserves';
import { FEATURES } from '../../domain/site/features';
import { nameIdSchema } from '../../domain/site/site';
import { formatId, formatTicketRanges } from '../../i18n/ticketText';
import {
  type Options,
  ParseError,
  parseEventId,
  parseIntegerOption,
  parseOptional,
  parseRequestOptions,
  parseSaleId,
  parseTicket,
  REQUEST_OPTIONS,
  requireOneArgument,
  splitOptions,
} from '../../terminal/parsing';
import { type AppliedResult, defineLogView, type LoggedDefinition, type NameEvent, type ResponseTo } from '../definition';
import { codeSchema, commandFields, countSchema, offlineFields, requestFields } from '../fields.format';

const opSchema = z.literal('admit');
/** What a scan does: `in` admits the ticket holder, `out` checks them out, and `undo` takes the ticket's last entry back. */
const actionSchema = z.enum(['in', 'out', 'undo']);
/** Set if a manager has approved the request. A manager can undo a scan that is more than a minute old or was made by another clerk. */
const managerFlagSchema = z.literal(true).optional();
const gateSchema: z.ZodType<GateScope> = z.union([nameIdSchema, z.strictObject({ from: z.int(), to: z.int() })]);
/** Identifies a ticket by the numbers printed on it. Staff type them in if the QR code can't be scanned. */
const manualTicketRefSchema = z
  .strictObject({
    sale: saleIdSchema.optional(),
    event: nameIdSchema.optional(),
    number: countSchema.min(1).optional(),
    /**
     * The replacement number printed on the ticket, or 0 (the default) for the original. It must match the ticket's latest replacement, so
     * that a replaced ticket can't be admitted by typing its number.
     */
    replacement: countSchema.optional(),
  })
  .refine(({ sale, number }) => (sale ?? number) !== undefined, 'give a sale or a ticket number');
/** The two ways to identify a ticket. A request has exactly one of these fields; see `hasCodeOrTicket`. */
export const ticketFields = {
  /** The code of a ticket, or whatever a scanner or a card reader has typed. */
  code: codeSchema.optional(),
  /** What the keys of `code` mean in the other keyboard layout, if that differs. */
  otherLayout: codeSchema.optional(),
  /** Set if a person has typed `code`, for example a student's number. */
  manual: z.literal(true).optional(),
  ticket: manualTicketRefSchema.optional(),
};
const groupSizeSchema = z.int().min(1).max(MAX_TICKETS_PER_BUY);
const requestSchema = z
  .strictObject({
    op: opSchema,
    ...ticketFields,
    /** The name under which a sale is kept for pick-up. It stands in for a `ticket` with that sale. */
    name: customerNameSchema.optional(),
    /** The default is `in`. */
    action: actionSchema.optional(),
    manager: managerFlagSchema,
    /** The id of the only event whose tickets this gate accepts. By default, the gate accepts tickets for the events that are on. */
    gate: nameIdSchema.optional(),
    /**
     * A `ticket` without a number means all of its sale that is valid for the event, and an undo means the sale's last check-in. This limits
     * either to a number of guests.
     */
    count: groupSizeSchema.optional(),
    ...requestFields,
  })
  .refine(
    ({ code, ticket, name }) => [code, ticket, name].filter((field) => field !== undefined).length === 1,
    'give a code, a ticket or a name',
  )
  .refine(
    (request) => (request.count ?? request.name) === undefined || isForGroup(request),
    'a count or a name is for the check-in of a sale, or its undo',
  );
export const gateQuerySchema = z.strictObject({ ticket: manualTicketRefSchema, action: actionSchema, gate: nameIdSchema.optional() });
const groupTicketsSchema = z
  .array(z.strictObject({ number: ticketNumberSchema, secret: saleSecretSchema.optional() }))
  .max(MAX_TICKETS_PER_BUY);
const groupSchema = z
  .strictObject({
    /** The tickets that the kiosk has chosen. In the report of an offline gate, there is one for each guest. */
    tickets: groupTicketsSchema.min(1),
    /** The sale's other tickets for the event. They stand in for chosen ones that turn out to be used. */
    spares: groupTicketsSchema,
    /** The count of the request. Without it, a check-in admits all that are valid. */
    count: groupSizeSchema.optional(),
    /** Marks the entries of a check-in as counted: each moves to an unused ticket when the holder of its own arrives. */
    byCount: z.literal(true).optional(),
  })
  .refine(({ tickets, spares }) => {
    const numbers = [...tickets, ...spares].map(({ number }) => number);
    return new Set(numbers).size === numbers.length;
  }, 'a group has no ticket twice');
const commandShape = z.strictObject({
  op: opSchema,
  ...commandFields,
  ...offlineFields,
  action: actionSchema,
  manager: managerFlagSchema,
  /** The ticket's sale. A code of a guest list has `list` instead. */
  sale: saleIdSchema.optional(),
  list: listIdSchema.optional(),
  /**
   * The gate's word that this used code is on another list for the event too, and so stays valid if it has left `list`. It names no list:
   * a log that links two lists would still tell who came after one of them is erased.
   */
  onOtherList: z.literal(true).optional(),
  event: nameIdSchema,
  /** The ticket's number, or the number that the log has given to the code's digest. */
  number: z.int().min(1),
  /** The secret in the ticket's code. */
  secret: saleSecretSchema.optional(),
  /** The kiosk that signed the code. The gate has verified the signature, and the log decides whether to believe it. */
  signer: kioskIdSchema.optional(),
  gate: gateSchema,
  /**
   * Set if the ticket's number was typed in rather than scanned. The kiosk then fills in `secret` from its own record of the sale. The flag
   * is for information only, and does not affect whether the ticket is admitted.
   */
  manual: z.literal(true).optional(),
  /** Set if the command is for several tickets of the sale. `number` and `secret` then only repeat one of them. */
  group: groupSchema.optional(),
});
const commandSchema = commandShape
  .refine(({ sale, list }) => (sale === undefined) !== (list === undefined), 'give either a sale or a list')
  .refine(
    ({ group, sale, action }) => group === undefined || (sale !== undefined && action !== 'out'),
    'a group is of a sale, and comes in',
  );

export type GateAction = z.infer<typeof actionSchema>;
export type ManualTicketRef = z.infer<typeof manualTicketRefSchema>;
export type GateQuery = z.infer<typeof gateQuerySchema>;
export type AdmitRequest = z.infer<typeof requestSchema>;
export type AdmitCommand = z.infer<typeof commandSchema>;
export type GroupCommand = AdmitCommand & { readonly sale: string; readonly group: z.infer<typeof groupSchema> };
/** What was scanned: a ticket of a `sale`, or a code of a guest `list`. The number of such a code means nothing to people. */
export interface ScannedTicketRef {
  readonly sale?: string | undefined;
  readonly list?: string | undefined;
  readonly listName?: string | undefined;
  readonly event: string;
  readonly number: number;
  /** Set if a sale that is kept for pick-up was named without a code. The kiosk adds it to the log's result. */
  readonly guest?: NamedGuest | undefined;
}
export interface AdmitResult extends AppliedResult<'admit'>, ScannedTicketRef {
  readonly action: GateAction;
  /** The ticket's category (such as Student) if gate staff should check the holder's ID, or null if no check is needed. */
  readonly check: string | null;
  /** How many people are inside now. */
  readonly inside: number;
  /** Set if the ticket was sold offline and its sale is not in the log yet. Its category is then unknown. */
  readonly unreported?: true;
  /** Set if the ticket was identified by its number instead of being scanned. */
  readonly manual?: true;
  /** Set for an exit if nobody is known to be inside with the ticket. It is recorded, because a cut-off gate may have made the entry. */
  readonly unmatched?: true;
  /** Set for a group. `number` is then its lowest, and `check` names all of its prices that need an ID. */
  readonly group?: GroupOutcome;
}

const REPLACEMENT_NUMBER_MAX = 999;
export const GATE_OPTIONS = ['event', 'ticket', 'sale', 'replacement'];
const GATE_FLAGS = ['out', 'undo', 'manager'];
const ACTION_TEXTS: Readonly<Record<GateAction, string>> = { in: 'let in', out: 'let out', undo: 'undone' };

/**
 * Checks a ticket holder in or out, or undoes a scan. A second check-in is refused, and the refusal says when and where the ticket was
 * first used.
 */
export const admit = {
  op: 'admit',
  permission: ({ manager, ticket, name, manual }: AdmitRequest) => (manager ? 'clerks' : (ticket ?? name ?? manual) ? 'manual' : 'admit'),
  refusalPhrase: 'let_in',
  requestSchema,
  commandSchema,
  getMinVersion: ({ group, onOtherList }: AdmitCommand) =>
    Math.max(group === undefined ? 1 : group.byCount ? FEATURES.countedEntries : FEATURES.groups, onOtherList ? FEATURES.oldestList : 1),
  help: [
    {
      usage: 'admit <code> [--event ID]',
      description: 'let somebody in, once, with a ticket or a code of a guest list; only for this event, or those that are on',
    },
    {
      usage: 'admit [--ticket [EVENT/]N] [--sale SALE] [--replacement N]',
      description: 'the same without the code, if it is torn; logged as manual',
    },
    { usage: 'admit --sale SALE [--count N]', description: 'let in all of a sale that is valid for the event, or N of them' },
    { usage: 'admit --sale SALE --undo [--count N]', description: "undo the sale's last check-in, or N of it" },
    { usage: 'admit --name NAME [--count N] [--undo]', description: 'the same for the sale that is kept for pick-up under this name' },
    { usage: 'admit <code> --out', description: 'let somebody out who may come back' },
    { usage: 'admit <code> --undo [--manager]', description: 'undo a scan; --manager: also after a minute' },
  ],
  parse(words): AdmitRequest {
    const { positional, options } = splitOptions(words, [...REQUEST_OPTIONS, ...GATE_OPTIONS, 'count'], {
      flags: GATE_FLAGS,
      texts: { name: CUSTOMER_NAME_LENGTH_MAX },
    });
    const [isCheckOut, isUndo, isManagerApproved] = GATE_FLAGS.map((flag) => options.has(flag));
    if (isCheckOut && isUndo) throw new ParseError('--out lets somebody out, and --undo undoes a scan; give one of them');
    const action = isCheckOut ? 'out' : isUndo ? 'undo' : undefined;
    const manager = isManagerApproved || undefined;
    const count = parseIntegerOption(options, 'count', 1, MAX_TICKETS_PER_BUY);
    const target = options.has('name') ? parseName(positional, options) : parseGateArguments(positional, options, 'admit');
    const request = { op: 'admit', ...target, action, manager, count } as const;
    if (count !== undefined && !isForGroup(request))
      throw new ParseError('--count admits a part of a sale; give it with --sale or --name, and without --ticket or --out');
    return { ...request, ...parseRequestOptions(options) };
  },
  formatResponse(response: ResponseTo<AdmitResult> & MissingGates, _, nameEvent) {
    const { action, inside, unreported, offline, manual, unmatched, group, guest } = response;
    const left = group?.left ? `; ${group.left} still to come` : '';
    const notes = `${guest ? `, ${formatGuest(guest)}` : ''}${unreported ? ', not yet reported' : ''}${unmatched ? '; no entry is known' : ''}${left}`;
    const check = group?.idChecks.length ? formatIdChecks(group.idChecks, ' x ') : response.check;
    return `${ACTION_TEXTS[action]}${group ? ` ${group.numbers.length}` : ''}${manual ? ' (manual)' : ''}${action === 'in' ? formatIdCheck(check) : ''}: ${formatScannedTicket(response, nameEvent, group?.numbers)}${notes}; ${offline ? 'decided offline' : `${inside} inside`}${formatMissingGates(response, '; ')}`;
  },
  logView: defineLogView({
    command: ({ sale, list, event, number, action, manual, group }: AdmitCommand) => ({
      ...(sale && { sale }),
      ...(list && { list }),
      event,
      number,
      change: action,
      ...(manual && { manual }),
      ...(group && { isGroup: true as const }),
    }),
    result: ({ sale, number, group }: AdmitResult) => (sale === undefined ? {} : { sale, tickets: group?.numbers ?? [number] }),
  }),
} as const satisfies LoggedDefinition;

export function isGroupCommand(command: AdmitCommand): command is GroupCommand {
  return command.group !== undefined;
}

/** Returns a command once for each of these tickets, by default those of its group. Each copy still has the whole `group`. */
export function toScans(command: AdmitCommand, tickets = command.group?.tickets): AdmitCommand[] {
  return tickets?.map(({ number, secret }) => ({ ...command, number, secret })) ?? [command];
}

/** Reports whether a request is about a whole sale. Guests leave one by one. */
export function isForGroup({ name, ticket, action }: { name?: unknown; ticket?: ManualTicketRef | undefined; action?: unknown }): boolean {
  return (name !== undefined || (ticket !== undefined && ticket.number === undefined)) && action !== 'out';
}

function parseName(positional: readonly string[], options: Options) {
  if (positional.length > 0 || ['ticket', 'sale', 'replacement', 'out'].some((option) => options.has(option)))
    throw new ParseError('--name stands in for --sale; give it without a code, --ticket, --sale, --replacement or --out');
  return { name: options.get('name'), gate: parseOptional(options.get('event'), parseEventId) };
}

export function hasCodeOrTicket({ code, ticket }: { readonly code?: unknown; readonly ticket?: unknown }): boolean {
  return (code === undefined) !== (ticket === undefined);
}

/**
 * Parses `--event` and the ticket. The ticket is given either as a code or with `--ticket` and `--sale`.
 * @throws ParseError if the ticket is missing, or is given in both ways
 */
export function parseGateArguments(positional: readonly string[], options: Options, op: string) {
  const [ticket, sale, replacement] = ['ticket', 'sale', 'replacement'].map((option) => options.get(option));
  if (positional.length > 0 && (ticket ?? sale ?? replacement) !== undefined)
    throw new ParseError('--ticket, --sale and --replacement stand in for the code; give either them or the code');
  const target = (ticket ?? sale) === undefined ? { code: parseCode(positional, op) } : { ticket: parseManualTicketRef(options) };
  return { ...target, gate: parseOptional(options.get('event'), parseEventId) };
}

function parseCode(positional: readonly string[], op: string): string {
  const code = requireOneArgument(positional, `say which code: ${op} <code>, as it is printed on the ticket`);
  if (code.length > CODE_LENGTH_MAX) throw new ParseError(`a code has at most ${CODE_LENGTH_MAX} letters`);
  return code;
}

function parseManualTicketRef(options: Options): ManualTicketRef {
  return {
    ...parseOptional(options.get('ticket'), parseTicket),
    sale: parseOptional(options.get('sale'), parseSaleId),
    replacement: parseIntegerOption(options, 'replacement', 0, REPLACEMENT_NUMBER_MAX),
  };
}

export function formatGuest({ name, host }: NamedGuest): string {
  return host === undefined ? name : `${name}, guest of ${host}`;
}

export function formatScannedTicket(
  { sale, listName, event, number }: ScannedTicketRef,
  nameEvent: NameEvent,
  numbers: readonly number[] = [number],
): string {
  return sale === undefined
    ? `a guest on ${listName} for ${nameEvent(event)}`
    : `${numbers.length === 1 ? 'ticket' : 'tickets'} ${formatTicketRanges(numbers)} for ${nameEvent(event)}, sale ${formatId(sale)}`;
}

export function formatIdCheck(check: string | null): string {
  return check === null ? '' : `, ${check}: check ID`;
}
