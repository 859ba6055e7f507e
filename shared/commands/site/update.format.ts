import { z } from 'zod';
import { slotSchema } from '../../ballot';
import { packageSchema } from '../../domain/site/updates';
import { type AppliedResult, declareResponse, defineLogView, type LoggedDefinition, type ResponseTo } from '../definition';
import { commandFields, countSchema, requestFields } from '../fields.format';

const op = z.literal('update');
const takeTurnSchema = z.strictObject({ kind: z.literal('take-turn'), package: packageSchema });
/** `turn` is the slot that granted it, so that a delayed command can't end a later turn. */
const endTurnSchema = z.strictObject({ kind: z.literal('end-turn'), turn: countSchema });
const finishSchema = z.strictObject({ kind: z.literal('finish') });
const requestSchema = z.strictObject({
  op,
  action: z.discriminatedUnion('kind', [takeTurnSchema, endTurnSchema, finishSchema]),
  ...requestFields,
});
const commandSchema = z.strictObject({
  op,
  action: z.discriminatedUnion('kind', [
    takeTurnSchema,
    endTurnSchema.extend({ turn: slotSchema }),
    finishSchema.extend({ version: z.int().min(1) }),
  ]),
  ...commandFields,
});

export type UpdateRequest = z.infer<typeof requestSchema>;
export type UpdateCommand = z.infer<typeof commandSchema>;
export type UpdateResult = AppliedResult<'update'>;

/** The steps of an update. Each kiosk takes a turn to restart and ends it, and then a manager finishes the update. */
export const update = {
  op: 'update',
  permission: ({ action }: UpdateRequest) => (action.kind === 'finish' ? 'kiosks' : 'operator'),
  refusalPhrase: 'changed',
  requestSchema,
  commandSchema,
  response: declareResponse<ResponseTo<UpdateResult>>(),
  logView: defineLogView({
    command: ({ action }: UpdateCommand) => ({ step: action.kind, ...(action.kind === 'take-turn' && { package: action.package }) }),
    result: (_: UpdateResult) => ({}),
  }),
} as const satisfies LoggedDefinition;
