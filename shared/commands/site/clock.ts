import { z } from 'zod';
import { type CommandDefinition, declareResponse } from '../definition';

const requestSchema = z.strictObject({
  op: z.literal('clock'),
  /** Which time is right: the one that this machine's clock shows, or the site's time as the kiosk has carried it on. */
  right: z.enum(['machine', 'site']),
});

export type ClockRequest = z.infer<typeof requestSchema>;
export interface ClockResponse {
  readonly ok: true;
  readonly op: 'clock';
  /** The time that the kiosk now goes by, in the site's time zone, such as 2027-01-09 19:05. */
  readonly time: string;
}

/** Answers the question of a cut-off gate whose clock has jumped. It is refused unless the gate asks. */
export const clock = {
  op: 'clock',
  permission: 'admit',
  requestSchema,
  response: declareResponse<ClockResponse>(),
} as const satisfies CommandDefinition;
