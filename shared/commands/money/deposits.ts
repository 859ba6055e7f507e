import { z } from 'zod';
import type { DepositBook, MadeDeposit } from '../../domain/money/deposit';
import { type CommandDefinition, declareResponse } from '../definition';
import { depositNumberSchema } from './bank.format';

/** How many of the latest deposits are listed. */
export const DEFAULT_DEPOSIT_LIMIT = 10;

const requestSchema = z.strictObject({ op: z.literal('deposits'), deposit: depositNumberSchema.optional() });

export type DepositsRequest = z.infer<typeof requestSchema>;

/** It has the deposit that was asked for, or else the book. */
export type DepositsResponse = (DepositBook | { readonly deposit: MadeDeposit }) & {
  readonly ok: true;
  readonly op: 'deposits';
  /** Set if this kiosk is not connected to a majority, and so may lack a shift or a deposit. */
  readonly isCutOff?: true;
};

export const deposits = {
  op: 'deposits',
  permission: 'reports',
  requestSchema,
  response: declareResponse<DepositsResponse>(),
} as const satisfies CommandDefinition;
