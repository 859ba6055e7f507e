import { z } from 'zod';
import { shiftNumberSchema } from '../../domain/ids';
import type { ShiftReport } from '../../domain/money/shifts';
import { type CommandDefinition, declareResponse } from '../definition';

/** How many recent shifts are listed if the request does not ask for a specific one. */
export const DEFAULT_SHIFT_LIMIT = 10;

const requestSchema = z.strictObject({ op: z.literal('shifts'), shift: shiftNumberSchema.optional() });

export type ShiftsRequest = z.infer<typeof requestSchema>;

export interface ShiftsResponse {
  readonly ok: true;
  readonly op: 'shifts';
  /** The reports, newest first. */
  readonly shifts: readonly ShiftReport[];
}

export const shifts = {
  op: 'shifts',
  permission: 'reports',
  requestSchema,
  response: declareResponse<ShiftsResponse>(),
} as const satisfies CommandDefinition;
