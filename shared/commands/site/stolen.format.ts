import { z } from 'zod';
import { type KioskId, kioskIdSchema } from '../../ballot';
import { KIOSK_ID_MAX } from '../../constants';
import { type AppliedResult, declareResponse, defineLogView, type LoggedDefinition, type ResponseTo } from '../definition';
import { commandFields, requestFields } from '../fields.format';

const fields = { op: z.literal('stolen'), kiosks: z.array(kioskIdSchema).min(1).max(KIOSK_ID_MAX) };
const requestSchema = z.strictObject({ ...fields, ...requestFields });
const commandSchema = z.strictObject({ ...fields, ...commandFields });

export type StolenRequest = z.infer<typeof requestSchema>;
export type StolenCommand = z.infer<typeof commandSchema>;

export interface StolenResult extends AppliedResult<'stolen'> {
  /** The reserves that were written off as stolen. */
  readonly reserves: readonly string[];
}

export interface StolenResponse extends ResponseTo<StolenResult> {
  readonly kiosks: readonly KioskId[];
  /** Kiosks that have joined through a stolen kiosk. Their keys are known, but may belong to the thief. */
  readonly enrolled: readonly KioskId[];
}

/**
 * Marks kiosks as stolen: their keys are refused permanently, and their reserves are written off. The remaining kiosks then remove the
 * stolen ones from the membership.
 */
export const stolen = {
  op: 'stolen',
  permission: 'kiosks',
  refusalPhrase: 'changed',
  requestSchema,
  commandSchema,
  response: declareResponse<StolenResponse>(),
  logView: defineLogView({
    command: ({ kiosks }: StolenCommand) => ({ kiosks }),
    result: ({ reserves }: StolenResult) => ({ reserves }),
  }),
} as const satisfies LoggedDefinition;
