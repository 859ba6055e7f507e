import { z } from 'zod';
import type { Gate } from '../domain/eventTimes';
import { saleIdSchema, saleSecretSchema } from '../domain/ids';
import { nameIdSchema } from '../domain/site';
import type { Applied, LoggedDefinition, ResponseTo } from './definition';
import { logView } from './definition';
import { codeSchema, commandFields, offlineFields, requestFields } from './fields';
import { ParseError, parseGateOption, parseRequestOptions, parseTicketCode, REQUEST_OPTIONS, splitOptions } from './parsing';

const op = z.literal('admit');
/** What a scan does: `in` admits the ticket holder, `out` checks them out, and `undo` reverts the ticket's last scan. */
const actionSchema = z.enum(['in', 'out', 'undo']);
/** Set if a manager has approved the request, which allows an old scan to be undone. */
const manager = z.literal(true).optional();
const gateSchema: z.ZodType<Gate> = z.union([nameIdSchema, z.strictObject({ from: z.int(), to: z.int() })]);
const request = z.strictObject({
  op,
  code: codeSchema,
  /** The default is `in`. */
  action: actionSchema.optional(),
  manager,
  /** The event that the gate admits. By default it admits all of today's events. */
  gate: nameIdSchema.optional(),
  ...requestFields,
});
const command = z.strictObject({
  op,
  ...commandFields,
  ...offlineFields,
  action: actionSchema,
  manager,
  sale: saleIdSchema,
  event: nameIdSchema,
  number: z.int().min(1),
  /** The secret in the ticket's code. */
  secret: saleSecretSchema.optional(),
  gate: gateSchema,
});

export type GateAction = z.infer<typeof actionSchema>;
export type AdmitRequest = z.infer<typeof request>;
export type AdmitCommand = z.infer<typeof command>;
export interface AdmitResult extends Applied<'admit'> {
  readonly action: GateAction;
  readonly sale: string;
  readonly event: string;
  readonly number: number;
  /** The ticket's category (such as Student) if gate staff should check the holder's eligibility, or null for a full-price ticket. */
  readonly check: string | null;
  /** How many people are inside now. */
  readonly inside: number;
  /** Set if the ticket was sold offline and its sale is not in the log yet. Its category is then unknown. */
  readonly unreported?: true;
}

const FLAGS = ['--out', '--undo', '--manager'];
const ACTION_TEXTS: Readonly<Record<GateAction, string>> = { in: 'let in', out: 'let out', undo: 'undone' };

/** Admits a ticket holder once. A repeat scan is refused with the time and place of the first. It can also check out or undo a scan. */
export const admit = {
  op: 'admit',
  permission: (admission: AdmitRequest) => (admission.manager === true ? 'clerks' : 'admit'),
  notDone: 'let_in',
  request,
  command,
  help: [
    { use: 'admit <code> [--event ID] [--id ID] [--timeout MS]', does: 'let somebody in, once; only for this event, or those of today' },
    { use: 'admit <code> --out', does: 'let somebody out who may come back' },
    { use: 'admit <code> --undo [--manager]', does: 'undo a scan; --manager: also after a minute' },
  ],
  parse(words): AdmitRequest {
    const [out, undo, byManager] = FLAGS.map((flag) => words.includes(flag));
    if (out && undo) throw new ParseError('--out lets somebody out, and --undo undoes a scan; give one of them');
    const rest = words.filter((word) => !FLAGS.includes(word));
    const { positional, options } = splitOptions(rest, [...REQUEST_OPTIONS, 'event']);
    return {
      op: 'admit',
      code: parseTicketCode(positional, 'admit'),
      ...(out ? { action: 'out' } : undo ? { action: 'undo' } : {}),
      ...(byManager ? { manager: true } : {}),
      ...parseGateOption(options),
      ...parseRequestOptions(options),
    };
  },
  formatResponse: ({ action, number, event, sale, check, inside, requestId, unreported, offline }: ResponseTo<AdmitResult>) =>
    `${ACTION_TEXTS[action]}${action === 'in' ? checkText(check) : ''}: ticket ${number} of ${event}, sale ${sale}${unreported ? ', not yet reported' : ''}; ${offline ? 'decided offline' : `${inside} inside`} (${requestId})`,
  view: logView({
    command: ({ sale, event, number, action }: AdmitCommand) => ({ sale, event, number, change: action }),
    result: ({ sale, number }: AdmitResult) => ({ sale, tickets: [number] }),
    commandText: ({ change, number, event, sale }) => `admit ${number} of ${event}, sale ${sale}${change === 'in' ? '' : ` --${change}`}`,
  }),
} as const satisfies LoggedDefinition;

export function checkText(check: string | null): string {
  return check === null ? '' : `, ${check}: check ID`;
}
