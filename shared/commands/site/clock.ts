import { z } from 'zod';
import { formatTypedDate } from '../../i18n/formatters';
import { ParseError } from '../../terminal/parsing';
import type { CommandDefinition } from '../definition';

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
  help: [{ usage: 'clock machine|site', description: 'say which time is right, if a cut-off gate asks after its clock has jumped' }],
  parse([right, ...rest]): ClockRequest {
    if ((right !== 'machine' && right !== 'site') || rest.length > 0) throw new ParseError('say which time is right: clock machine|site');
    return { op: 'clock', right };
  },
  formatResponse: ({ time }: ClockResponse, { region }) =>
    `it is ${formatTypedDate(time.replace(' ', 'T'), region)} here, until the other kiosks tell the time again`,
} as const satisfies CommandDefinition;
