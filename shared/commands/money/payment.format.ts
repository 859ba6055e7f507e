import { z } from 'zod';
import { saleIdSchema } from '../../domain/ids';
import { getPaymentVersion } from '../../domain/money/bankChecks';
import { type PaymentDetails, paymentSchema } from '../../domain/money/payment';
import { needsManager } from '../../domain/money/paymentKinds';
import { type AppliedResult, declareResponse, defineLogView, type LoggedDefinition, type ResponseTo } from '../definition';
import { commandFields, requestFields } from '../fields.format';

const fields = { op: z.literal('payment'), sale: saleIdSchema, payment: paymentSchema };
const requestSchema = z.strictObject({ ...fields, ...requestFields });
const commandSchema = z.strictObject({ ...fields, ...commandFields });

export type PaymentRequest = z.infer<typeof requestSchema>;
export type PaymentCommand = z.infer<typeof commandSchema>;
export interface PaymentResult extends AppliedResult<'payment'> {
  readonly sale: string;
  readonly total: number;
  readonly payment: PaymentDetails;
}

/** Corrects how a sale was paid. This is allowed only while the sale's shift is open. */
export const payment = {
  op: 'payment',
  permission: (request: PaymentRequest) => (needsManager(request.payment) ? 'clerks' : 'void'),
  refusalPhrase: 'changed',
  getMinVersion: (command: PaymentCommand) => getPaymentVersion(command.payment),
  requestSchema,
  commandSchema,
  response: declareResponse<ResponseTo<PaymentResult>>(),
  logView: defineLogView({
    command: ({ sale }: PaymentCommand) => ({ sale }),
    result: ({ sale, total, payment }: PaymentResult) => ({ sale, total, payment }),
  }),
} as const satisfies LoggedDefinition;
