import type { LocalizedMessage } from '../i18n/messages';

/** A reason not to sell that a kiosk has learned outside its log, for example from a handshake. It is kept in the data folder. */
export interface Fence {
  /** What the kiosk tells its clerk. A removal has `removedFrom` instead. */
  readonly reason?: LocalizedMessage | undefined;
  /** The slot from which the removal of this kiosk is in force. */
  readonly removedFrom?: number | undefined;
  /** The site's last chosen slot when the fence was lifted. */
  readonly liftedAt?: number | undefined;
}

export const FENCE_KINDS = ['removed', 'revoked', 'other_log', 'newer_generation', 'states_differ', 'unreadable'] as const;

export type FenceKind = (typeof FENCE_KINDS)[number];

export type FencesByKind = Readonly<Partial<Record<FenceKind, Fence>>>;
