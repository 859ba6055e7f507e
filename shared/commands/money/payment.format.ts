import { z } from 'zod';
import { saleIdSchema } from '../../domain/ids';
import { getPaymentVersion } from '../../domain/money/bankChecks';
import { type PaymentDetails, paymentSchema } from '../../domain/money/payment';
import { formatMoney } from '../../i18n/formatters';
import { formatId } from '../../i18n/ticketText';
import {
  ParseError,
  parsePaymentKind,
  parseRequestOptions,
  parseSaleId,
  REFERENCE_OPTION,
  REQUEST_OPTIONS,
  splitOptions,
} from '../../terminal/parsing';
import { type AppliedResult, defineLogView, type LoggedDefinition, type ResponseTo } from '../definition';
import { commandFields, requestFields } from '../fields.format';
import { formatPayment } from '../sales/buy.format';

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
  // Nothing in the drawer shows that an invoice is real.
  permission: (request: PaymentRequest) => (request.payment.kind === 'invoice' ? 'clerks' : 'void'),
  refusalPhrase: 'changed',
  getMinVersion: (command: PaymentCommand) => getPaymentVersion(command.payment),
  requestSchema,
  commandSchema,
  help: [
    { usage: 'payment <sale> cash|card|cash=MONEY,card', description: 'correct how a sale was paid, until its shift is closed' },
    { usage: 'payment <sale> check|invoice --reference TEXT', description: "the same, with the check's number or who is billed" },
  ],
  parse(words, site): PaymentRequest {
    const { positional, options } = splitOptions(words, REQUEST_OPTIONS, { texts: REFERENCE_OPTION });
    const [sale, ...parts] = positional;
    if (sale === undefined || parts.length === 0)
      throw new ParseError('say which sale, and how it was paid: payment <sale> cash|card, for example payment 12-1 card');
    return {
      op: 'payment',
      sale: parseSaleId(sale),
      payment: parsePaymentKind(parts.join(), site, options.get('reference')),
      ...parseRequestOptions(options),
    };
  },
  formatResponse: ({ sale, total, payment: paid }: ResponseTo<PaymentResult>, site) =>
    `sale ${formatId(sale)}: ${formatMoney(total, site)}${formatPayment(paid, total, site) || ' in cash'}`,
  logView: defineLogView({
    command: ({ sale }: PaymentCommand) => ({ sale }),
    result: ({ sale, total, payment }: PaymentResult) => ({ sale, total, payment }),
  }),
} as const satisfies LoggedDefinition;
