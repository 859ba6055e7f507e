import { z } from 'zod';
import { MESSAGE_CODES } from '../i18n/messages';

/**
 * A fence stops a kiosk from selling. It records a reason that the kiosk learned from a source other than its log, such as a handshake.
 * Fences are saved in the data folder.
 */
export const fenceSchema = z.object({
  /** The message for the clerk. It is absent if the kiosk was removed from the site, in which case `removedFrom` is set. */
  reason: z.object({ code: z.enum(MESSAGE_CODES), values: z.array(z.unknown()).readonly() }).optional(),
  /** The slot from which the removal of this kiosk is in force. */
  removedFrom: z.int().optional(),
  /**
   * Set when the fence is lifted, to the highest commit index known at that time. The fence still applies until this kiosk has caught up to
   * that slot.
   */
  liftedAt: z.int().optional(),
});
export type Fence = Readonly<z.infer<typeof fenceSchema>>;

export const FENCE_KINDS = ['removed', 'revoked', 'other_log', 'newer_generation', 'states_differ', 'unreadable'] as const;

export type FenceKind = (typeof FENCE_KINDS)[number];

export type FencesByKind = Readonly<Partial<Record<FenceKind, Fence>>>;
