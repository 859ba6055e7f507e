import { z } from 'zod';
import type { KioskId } from '../ballot';
import { KIOSK_NAME_LENGTH_MAX } from '../constants';
import type { Definition } from './definition';
import { requestFields } from './fields';
import { rejectExtraWords, splitFreeText } from './parsing';

/** The name of a kiosk that joins. It is written to log files, so it must not contain control characters. */
export const joinerNameSchema = z
  .string()
  .trim()
  .min(1)
  .max(KIOSK_NAME_LENGTH_MAX)
  .regex(/^\P{Cc}*$/u, 'must be on one line');

const requestSchema = z.strictObject({
  op: z.literal('invite'),
  /** The name of the new kiosk. It overrides the name that is entered at that machine. */
  name: joinerNameSchema.optional(),
  /** Ends the open invitation instead of opening one. */
  cancel: z.literal(true).optional(),
  clerk: requestFields.clerk,
});
export type InviteRequest = z.infer<typeof requestSchema>;

/** The details that a new machine needs in order to join the site. */
export interface OpenInvitation {
  /** The secret code, for example `7K2M-Q9XD-4TRB-0HVW`. It must never be logged. */
  readonly code: string;
  /** The addresses of the inviting kiosk as host:port, for use if the new machine can't discover it. The list is never empty. */
  readonly addresses: readonly string[];
  /** When the invitation expires, in ms since 1970 by the inviting kiosk's clock. */
  readonly expiresAt: number;
}

/**
 * The state of a kiosk's latest invitation. The state is `failed` if a machine used the code, but the site did not confirm its enrolment.
 */
export type InvitationView =
  | ({ readonly state: 'open' } & OpenInvitation)
  | { readonly state: 'used'; readonly kiosk: KioskId; readonly name: string }
  | { readonly state: 'none' | 'expired' | 'failed' };

export type InviteResponse = { readonly ok: true; readonly op: 'invite' } & (OpenInvitation | { readonly cancelled: true });

/** Shows a code with which one new machine can join the site. Nothing is written to the log until the code is used. */
export const invite = {
  op: 'invite',
  permission: 'kiosks',
  request: requestSchema,
  help: [
    { usage: 'invite [--name NAME]', description: 'show a code with which one new machine can join the site within ten minutes' },
    { usage: 'invite cancel', description: 'make that code invalid' },
  ],
  parse(words): InviteRequest {
    if (words.join() === 'cancel') return { op: 'invite', cancel: true };
    const { before, text: name } = splitFreeText(words, 'name', KIOSK_NAME_LENGTH_MAX);
    rejectExtraWords(before, 'use invite [--name NAME] or invite cancel');
    return { op: 'invite', name };
  },
  formatResponse: (response: InviteResponse) =>
    'cancelled' in response
      ? 'no code of this kiosk is valid now'
      : `code ${response.code}, address ${response.addresses.join(' or ')}; it works once, within ten minutes`,
} as const satisfies Definition;
