import { z } from 'zod';
import type { KioskId } from '../ballot';
import { KIOSK_NAME_LENGTH_MAX } from '../constants';
import type { CommandDefinition } from './definition';
import { requestFields } from './fields';
import { rejectExtraWords, splitFreeText } from './parsing';

/** The name of a joining kiosk. It is written to log files, so it must not contain control characters. */
export const joinerNameSchema = z
  .string()
  .trim()
  .min(1)
  .max(KIOSK_NAME_LENGTH_MAX)
  .regex(/^\P{Cc}*$/u, 'must be on one line');

const requestSchema = z.strictObject({
  op: z.literal('invite'),
  /** The name of the new kiosk. If set, it overrides the name that is typed in on the new machine. */
  name: joinerNameSchema.optional(),
  /** Cancels the current invitation instead of creating a new one. */
  cancel: z.literal(true).optional(),
  clerk: requestFields.clerk,
});
export type InviteRequest = z.infer<typeof requestSchema>;

/** The details that a new machine needs in order to join the site. */
export interface OpenInvitation {
  /** The secret code, for example `7K2M-Q9XD-4TRB-0HVW`. It must never be logged. */
  readonly code: string;
  /** The inviting kiosk's addresses as host:port, in case automatic discovery fails. The list is never empty. */
  readonly addresses: readonly string[];
  /** When the invitation expires, in ms since 1970 by the inviting kiosk's clock. */
  readonly expiresAt: number;
}

/** The state of a kiosk's latest invitation. `failed` means that a machine used the code, but its enrolment could not be confirmed. */
export type InvitationView =
  | ({ readonly state: 'open' } & OpenInvitation)
  | { readonly state: 'used'; readonly kiosk: KioskId; readonly name: string }
  | { readonly state: 'none' | 'expired' | 'failed' };

export type InviteResponse = { readonly ok: true; readonly op: 'invite' } & (OpenInvitation | { readonly cancelled: true });

/** Creates a single-use code that lets a new machine join the site. Nothing is written to the log until the code is used. */
export const invite = {
  op: 'invite',
  permission: 'kiosks',
  requestSchema,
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
} as const satisfies CommandDefinition;
