import { z } from 'zod';
import { MESSAGE_CODES } from '../i18n/messages';

/** A fence is a reason to stop selling that a kiosk learned outside its log, such as in a handshake. It is saved in the data folder. */
export const fenceSchema = z.object({
  /** The message for the clerk. It is absent for a removal, which has `removedFrom` instead. */
  reason: z.object({ code: z.enum(MESSAGE_CODES), values: z.array(z.unknown()).readonly() }).optional(),
  /** The slot from which the removal of this kiosk is in force. */
  removedFrom: z.int().optional(),
  /** Set once the fence is lifted: the highest commit index known then. The fence still applies until this kiosk has reached that slot. */
  liftedAt: z.int().optional(),
});
export type Fence = Readonly<z.infer<typeof fenceSchema>>;

export const FENCE_KINDS = ['removed', 'revoked', 'other_log', 'newer_generation', 'states_differ', 'unreadable'] as const;

export type FenceKind = (typeof FENCE_KINDS)[number];

export type FencesByKind = Readonly<Partial<Record<FenceKind, Fence>>>;
