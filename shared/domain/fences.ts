import { z } from 'zod';
import { MESSAGE_CODES } from '../i18n/messages';

/** A reason not to sell that a kiosk has learned outside its log, for example from a handshake. It is kept in the data folder. */
export const fenceSchema = z.object({
  /** The message for the clerk. It is absent for a removal, which has `removedFrom` instead. */
  reason: z.object({ code: z.enum(MESSAGE_CODES), values: z.array(z.unknown()).readonly() }).optional(),
  /** The slot from which the removal of this kiosk is in force. */
  removedFrom: z.int().optional(),
  /** The site's last chosen slot when the fence was lifted. */
  liftedAt: z.int().optional(),
});
export type Fence = Readonly<z.infer<typeof fenceSchema>>;

export const FENCE_KINDS = ['removed', 'revoked', 'other_log', 'newer_generation', 'states_differ', 'unreadable'] as const;

export type FenceKind = (typeof FENCE_KINDS)[number];

export type FencesByKind = Readonly<Partial<Record<FenceKind, Fence>>>;
