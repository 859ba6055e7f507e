import { z } from 'zod';
import type { Attendance, MissingGates } from '../../domain/gate/attendance';
import { nameIdSchema } from '../../domain/site/site';
import { type CommandDefinition, declareResponse } from '../definition';

const requestSchema = z.strictObject({ op: z.literal('attendance'), event: nameIdSchema.optional() });

export type AttendanceRequest = z.infer<typeof requestSchema>;

export interface AttendanceResponse extends MissingGates {
  readonly ok: true;
  readonly op: 'attendance';
  /** The event that was asked for, or all to which somebody came. An event's earlier days come before it. */
  readonly attendance: readonly Attendance[];
  readonly timeZone: string;
}

export const attendance = {
  op: 'attendance',
  permission: 'reports',
  requestSchema,
  response: declareResponse<AttendanceResponse>(),
} as const satisfies CommandDefinition;
