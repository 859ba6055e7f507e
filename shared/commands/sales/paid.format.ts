import { z } from 'zod';
import { saleIdSchema } from '../../domain/ids';
import { FEATURES } from '../../domain/site/features';
import { type AppliedResult, declareResponse, defineLogView, type LoggedDefinition, type ResponseTo } from '../definition';
import { commandFields, requestFields } from '../fields.format';

const fields = { op: z.literal('paid'), sale: saleIdSchema };
const commandSchema = z.strictObject({ ...fields, ...commandFields });

export type PaidCommand = z.infer<typeof commandSchema>;
export interface PaidResult extends AppliedResult<'paid'> {
  readonly sale: string;
}

/**
 * Records that the customer of a card sale has paid. Only the outbox issues it, for a sale that is kept for pick-up. Any other sale is
 * printed once it is paid, which tells the other kiosks the same.
 */
export const paid = {
  op: 'paid',
  permission: 'operator',
  refusalPhrase: 'noted',
  getMinVersion: () => FEATURES.approvals,
  requestSchema: z.strictObject({ ...fields, ...requestFields }),
  commandSchema,
  response: declareResponse<ResponseTo<PaidResult>>(),
  logView: defineLogView({ command: ({ sale }: PaidCommand) => ({ sale }), result: ({ sale }: PaidResult) => ({ sale }) }),
} as const satisfies LoggedDefinition;
