import { z } from 'zod';
import { kioskIdSchema } from '../../ballot';
import { MESSAGE_CODES } from '../../i18n/messages';

/**
 * A fence stops a kiosk from selling for a reason that is not recorded in its own log. For example, a peer may report during a handshake
 * that this kiosk was retired. Fences are saved in the data folder.
 */
export const fenceSchema = z.object({
  /** The message for the clerk. */
  reason: z.object({ code: z.enum(MESSAGE_CODES), values: z.array(z.unknown()).readonly() }),
  /** The peer on whose word the fence rests, if any. The fence ends when that peer is marked as stolen. */
  by: kioskIdSchema.optional(),
  /**
   * Set once the fence is lifted, to the highest commit index known at that time. The kiosk stays fenced until it has caught up to that
   * slot.
   */
  liftedAt: z.int().optional(),
});
export type Fence = Readonly<z.infer<typeof fenceSchema>>;

export const FENCE_KINDS = ['revoked', 'other_log', 'states_differ', 'unreadable'] as const;

export type FenceKind = (typeof FENCE_KINDS)[number];

export type FencesByKind = Readonly<Partial<Record<FenceKind, Fence>>>;
