import { z } from 'zod';
import { resetCodeHashSchema } from '../../domain/clerks/pinHash';
import { type AppliedResult, declareResponse, defineLogView, type LoggedDefinition, type ResponseTo } from '../definition';
import { commandFields, requestFields } from '../fields.format';

/** A reset code as it is printed. */
export const resetCodeSchema = z.string().regex(/^([0-9A-Z]{5}-){3}[0-9A-Z]{5}$/);

const opSchema = z.literal('reset-code');
/** A request carries the code. The kiosk hashes it, and only the hash is written to the log. */
const requestSchema = z.strictObject({ op: opSchema, code: resetCodeSchema, ...requestFields });
const commandSchema = z.strictObject({ op: opSchema, ...commandFields, hash: resetCodeHashSchema });

export type ResetCodeCommand = z.infer<typeof commandSchema>;
export type ResetCodeResult = AppliedResult<'reset-code'>;

/** Replaces the code on the emergency sheet that sets a manager's PIN once. It can't be typed, so that no shell's history has the code. */
export const resetCode = {
  op: 'reset-code',
  permission: 'clerks',
  refusalPhrase: 'changed',
  requestSchema,
  commandSchema,
  response: declareResponse<ResponseTo<ResetCodeResult>>(),
  logView: defineLogView({
    command: (_: ResetCodeCommand) => ({}),
    result: (_: ResetCodeResult) => ({}),
  }),
} as const satisfies LoggedDefinition;
