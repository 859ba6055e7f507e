import { z } from 'zod';
import { REASON_LENGTH_MAX } from '../../constants';
import { requestIdSchema, shiftNumberSchema } from '../../domain/ids';
import { centsSchema, namedChecksSchema, tickedChecksSchema } from '../../domain/money/payment';
import type { DrawerCount } from '../../domain/money/shifts';
import { FEATURES } from '../../domain/site/features';
import { type AppliedResult, declareResponse, defineLogView, type LoggedDefinition, type ResponseTo } from '../definition';
import { commandFields, offlineFields, requestFields } from '../fields.format';

const buildActionSchema = <Shift extends z.ZodType, Drop extends z.ZodType>(shift: Shift, checks: typeof tickedChecksSchema, drop: Drop) =>
  z.discriminatedUnion('kind', [
    /** `float` is the cash in the drawer at the start. */
    z.strictObject({ kind: z.literal('open'), float: centsSchema }),
    /** Corrects the starting cash. */
    z.strictObject({ kind: z.literal('float'), shift, float: centsSchema }),
    /** `checks` are those that are in the drawer. Any other check of the shift is missing. */
    z.strictObject({ kind: z.literal('close'), shift, counted: centsSchema, checks: checks.optional() }),
    /** Cash put into the drawer or taken out, for example change from the bank. */
    z.strictObject({
      kind: z.enum(['in', 'out']),
      shift,
      cents: centsSchema.min(1),
      reason: z.string().trim().min(1).max(REASON_LENGTH_MAX),
    }),
    /** Cash taken from the drawer to the safe. Unlike a pay-out, it is still to be deposited. */
    z.strictObject({ kind: z.literal('drop'), shift, cents: centsSchema.min(1) }),
    /** Takes back the safe drop with the request id `drop`. A request without one means the latest drop of that amount. */
    z.strictObject({ kind: z.literal('take-back'), shift, cents: centsSchema.min(1), drop }),
  ]);

const opSchema = z.literal('shift');
/** If the request has no shift number, it applies to this kiosk's open shift. */
const requestSchema = z.strictObject({
  op: opSchema,
  action: buildActionSchema(shiftNumberSchema.optional(), namedChecksSchema, requestIdSchema.optional()),
  /** Set if an attempt with this id was made before, perhaps at another kiosk and so for another drawer. */
  isRepeat: z.literal(true).optional(),
  ...requestFields,
});
const commandSchema = z.strictObject({
  op: opSchema,
  ...commandFields,
  ...offlineFields,
  action: buildActionSchema(shiftNumberSchema, tickedChecksSchema, requestIdSchema),
});

export type ShiftRequest = z.infer<typeof requestSchema>;
export type ShiftCommand = z.infer<typeof commandSchema>;
export type ShiftAction = ShiftCommand['action'];
export interface ShiftResult extends AppliedResult<'shift'> {
  /** The shift's number. A shift that was opened offline has the number 0 until it has been reported to the log. */
  readonly shift: number;
  /** Cash that should be in the drawer now. */
  readonly expected: number;
  /** The cash count, if the shift was closed. */
  readonly closed?: DrawerCount;
}
/** To keep the cash count blind, `expected` is omitted while the shift is open, unless the clerk has the `reports` permission. */
export type ShiftResponse = Omit<ResponseTo<ShiftResult>, 'expected'> & { readonly expected?: number };

export const shift = {
  op: 'shift',
  permission: ({ action }: ShiftRequest, { id, shift: own }) => {
    if (action.kind !== 'open' && action.shift !== undefined && action.shift !== own?.shift) return 'clerks';
    // Whoever takes a drop back could keep its bag, and the drawer's clerk would be short.
    if (action.kind === 'take-back') return 'clerks';
    // A pay-out and a safe drop need the permission to refund, because they too take cash from the drawer.
    if (action.kind === 'out' || action.kind === 'drop') return 'void';
    // Only a manager may lower the starting cash, which would hide a shortage, or raise a colleague's, which would blame one on them.
    return action.kind === 'float' && own !== null && (action.float < own.float || own.clerk !== id) ? 'clerks' : 'sell';
  },
  refusalPhrase: 'changed',
  getMinVersion({ action }: ShiftCommand) {
    if (action.kind === 'take-back') return FEATURES.dropsTakenBack;
    return action.kind === 'drop' ? FEATURES.safeDrops : action.kind === 'close' && action.checks !== undefined ? FEATURES.bankChecks : 1;
  },
  requestSchema,
  commandSchema,
  response: declareResponse<ShiftResponse>(),
  logView: defineLogView({
    command: ({ op, action }: ShiftCommand) => ({ action: { op, action } }),
    result: ({ shift, closed }: ShiftResult) => ({ shift, ...(closed && { closed }) }),
  }),
} as const satisfies LoggedDefinition;
