import { z } from 'zod';
import { hasTicketForm } from '../../domain/gate/codes';
import { nameIdSchema } from '../../domain/site/site';
import { type CommandDefinition, declareResponse } from '../definition';
import { hasCodeOrTicket, type ScannedTicketRef, ticketFields } from './admit.format';

const requestSchema = z
  .strictObject({ op: z.literal('verify'), ...ticketFields, gate: nameIdSchema.optional() })
  .refine(hasCodeOrTicket, 'give either a code or a ticket');

export type VerifyRequest = z.infer<typeof requestSchema>;
export interface VerifyResponse extends ScannedTicketRef {
  readonly ok: true;
  readonly op: 'verify';
  /** The ticket's category if gate staff should check the holder's ID, or null if no check is needed. */
  readonly check: string | null;
  /**
   * What the ticket was checked against: normally `log`. If the sale or replacement has not reached this kiosk's log yet, only the code's
   * signature can be verified, and the value is `signature`.
   */
  readonly checked: 'signature' | 'log';
  /** Set if the ticket was sold offline and its sale is not in the log yet. */
  readonly unreported?: true;
}

/** Checks a ticket without admitting anybody. It works without a network. */
export const verify = {
  op: 'verify',
  // Any clerk may check a ticket that is in their hand. Any other code needs the permission to admit, because a code of a guest list
  // can be guessed, and tells when its holder came.
  permission: ({ ticket, code, otherLayout }: VerifyRequest) =>
    ticket !== undefined ? 'manual' : otherLayout === undefined && hasTicketForm(code ?? '') ? 'clerk' : 'admit',
  requestSchema,
  response: declareResponse<VerifyResponse>(),
} as const satisfies CommandDefinition;
