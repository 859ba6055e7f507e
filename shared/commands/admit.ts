import { z } from 'zod';
import type { Gate } from '../domain/eventTimes';
import { saleIdSchema, saleSecretSchema } from '../domain/ids';
import { nameIdSchema } from '../domain/site';
import type { AppliedResult, LoggedDefinition, ResponseTo } from './definition';
import { defineLogView } from './definition';
import { codeSchema, commandFields, offlineFields, requestFields } from './fields';
import { ParseError, parseGateOption, parseRequestOptions, parseTicketCode, REQUEST_OPTIONS, splitOptions } from './parsing';

const opSchema = z.literal('admit');
/** What a scan does: `in` admits the ticket holder, `out` checks them out, and `undo` reverts the ticket's last scan. */
const actionSchema = z.enum(['in', 'out', 'undo']);
/** Set if a manager has approved the request, which allows an old scan to be undone. */
const managerFlagSchema = z.literal(true).optional();
const gateSchema: z.ZodType<Gate> = z.union([nameIdSchema, z.strictObject({ from: z.int(), to: z.int() })]);
const requestSchema = z.strictObject({
  op: opSchema,
  code: codeSchema,
  /** The default is `in`. */
  action: actionSchema.optional(),
  manager: managerFlagSchema,
  /** The event that the gate admits visitors to. By default the gate accepts tickets for all of today's events. */
  gate: nameIdSchema.optional(),
  ...requestFields,
});
const commandSchema = z.strictObject({
  op: opSchema,
  ...commandFields,
  ...offlineFields,
  action: actionSchema,
  manager: managerFlagSchema,
  sale: saleIdSchema,
  event: nameIdSchema,
  number: z.int().min(1),
  /** The secret in the ticket's code. */
  secret: saleSecretSchema.optional(),
  gate: gateSchema,
});

export type GateAction = z.infer<typeof actionSchema>;
export type AdmitRequest = z.infer<typeof requestSchema>;
export type AdmitCommand = z.infer<typeof commandSchema>;
export interface AdmitResult extends AppliedResult<'admit'> {
  readonly action: GateAction;
  readonly sale: string;
  readonly event: string;
  readonly number: number;
  /** The ticket's category (such as Student) if gate staff should check the holder's ID, and otherwise null. */
  readonly check: string | null;
  /** How many people are inside now. */
  readonly inside: number;
  /** Set if the ticket was sold offline and its sale is not in the log yet. Its category is then unknown. */
  readonly unreported?: true;
}

const FLAGS = ['--out', '--undo', '--manager'];
const ACTION_TEXTS: Readonly<Record<GateAction, string>> = { in: 'let in', out: 'let out', undo: 'undone' };

/** Admits a ticket holder, checks one out, or undoes a scan. A repeated admission is refused, with the time and place of the first. */
export const admit = {
  op: 'admit',
  permission: (admission: AdmitRequest) => (admission.manager === true ? 'clerks' : 'admit'),
  notDone: 'let_in',
  request: requestSchema,
  command: commandSchema,
  help: [
    {
      usage: 'admit <code> [--event ID] [--id ID] [--timeout MS]',
      description: 'let somebody in, once; only for this event, or those of today',
    },
    { usage: 'admit <code> --out', description: 'let somebody out who may come back' },
    { usage: 'admit <code> --undo [--manager]', description: 'undo a scan; --manager: also after a minute' },
  ],
  parse(words): AdmitRequest {
    const [isCheckOut, isUndo, isManagerApproved] = FLAGS.map((flag) => words.includes(flag));
    if (isCheckOut && isUndo) throw new ParseError('--out lets somebody out, and --undo undoes a scan; give one of them');
    const rest = words.filter((word) => !FLAGS.includes(word));
    const { positional, options } = splitOptions(rest, [...REQUEST_OPTIONS, 'event']);
    return {
      op: 'admit',
      code: parseTicketCode(positional, 'admit'),
      ...(isCheckOut ? { action: 'out' } : isUndo ? { action: 'undo' } : {}),
      ...(isManagerApproved ? { manager: true } : {}),
      ...parseGateOption(options),
      ...parseRequestOptions(options),
    };
  },
  formatResponse: ({ action, number, event, sale, check, inside, requestId, unreported, offline }: ResponseTo<AdmitResult>) =>
    `${ACTION_TEXTS[action]}${action === 'in' ? idCheckText(check) : ''}: ticket ${number} of ${event}, sale ${sale}${unreported ? ', not yet reported' : ''}; ${offline ? 'decided offline' : `${inside} inside`} (${requestId})`,
  view: defineLogView({
    command: ({ sale, event, number, action }: AdmitCommand) => ({ sale, event, number, change: action }),
    result: ({ sale, number }: AdmitResult) => ({ sale, tickets: [number] }),
    commandText: ({ change, number, event, sale }) => `admit ${number} of ${event}, sale ${sale}${change === 'in' ? '' : ` --${change}`}`,
  }),
} as const satisfies LoggedDefinition;

export function idCheckText(check: string | null): string {
  return check === null ? '' : `, ${check}: check ID`;
}
