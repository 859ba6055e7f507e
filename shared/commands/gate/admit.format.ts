import { z } from 'zod';
import { kioskIdSchema } from '../../ballot';
import { MAX_TICKETS_PER_BUY } from '../../constants';
import { customerNameSchema } from '../../domain/events/events';
import type { GateScope } from '../../domain/events/eventTimes';
import type { MissingGates } from '../../domain/gate/attendance';
import type { GroupOutcome, NamedGuest } from '../../domain/gate/groups';
import { listIdSchema } from '../../domain/gate/lists';
import { saleIdSchema, saleSecretSchema } from '../../domain/ids';
import { ticketNumberSchema } from '../../domain/reserves/reserves';
import { FEATURES } from '../../domain/site/features';
import { nameIdSchema } from '../../domain/site/site';
import { type AppliedResult, declareResponse, defineLogView, type LoggedDefinition, type ResponseTo } from '../definition';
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
export type AdmitResponse = ResponseTo<AdmitResult> & MissingGates;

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
  response: declareResponse<AdmitResponse>(),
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

export function hasCodeOrTicket({ code, ticket }: { readonly code?: unknown; readonly ticket?: unknown }): boolean {
  return (code === undefined) !== (ticket === undefined);
}
