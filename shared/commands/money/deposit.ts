import { z } from 'zod';
import type { Deposit } from '../../domain/money/deposit';
import { type CommandDefinition, declareResponse } from '../definition';

export const NAMED_DAYS = ['today', 'yesterday'] as const;

/** A day in the site's time zone. */
export const daySchema = z.union([z.enum(NAMED_DAYS), z.iso.date()]);
/** Both days belong to the period. By default, `first` is today, and `last` is the same as `first`. */
const requestSchema = z.strictObject({ op: z.literal('deposit'), first: daySchema.optional(), last: daySchema.optional() });

export type DepositRequest = z.infer<typeof requestSchema>;

export interface DepositResponse extends Deposit {
  readonly ok: true;
  readonly op: 'deposit';
  /** The days of the period, such as 2027-02-06. */
  readonly first: string;
  readonly last: string;
  /** Set if this kiosk is not connected to a majority, and so may lack a shift. */
  readonly isCutOff?: true;
}

export const deposit = {
  op: 'deposit',
  permission: 'reports',
  requestSchema,
  response: declareResponse<DepositResponse>(),
} as const satisfies CommandDefinition;
