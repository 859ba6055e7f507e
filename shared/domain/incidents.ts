import type { KioskId } from '../ballot';

/** Why a link was refused. Each reason has a text for managers in `shared/i18n`. */
export const LINK_REASONS = [
  /** The peer showed no key, or a key without an enrolment. */
  'no-key',
  /** The peer's key belongs to another site, or was enrolled by a kiosk that is no longer believed. */
  'unknown-key',
  'too-many-connections',
  'before-restore',
  'stolen',
  'retired',
  /** Another kiosk vouches for the peer, but it is neither in the site file nor in the log. */
  'unlisted',
  'other-version',
  /** The peer's hello is malformed, or names another kiosk or site than its key does. */
  'bad-hello',
  'runs-twice',
  'other-log',
] as const;
export type LinkReason = (typeof LINK_REASONS)[number];

/** Why a message of a linked peer was ignored. `not-allowed` means that the peer had no right to send it. */
export const MESSAGE_REASONS = ['unreadable', 'not-allowed'] as const;
export type MessageReason = (typeof MESSAGE_REASONS)[number];

/**
 * Something on the network that managers should know of. `kiosk` is set only if the peer has proved that kiosk's key, and `address` is the
 * peer's IP address. A vouched link is one that was accepted only on another kiosk's word.
 */
export type MeshIncident =
  | { readonly kind: 'refused-link'; readonly reason: LinkReason; readonly kiosk?: KioskId | undefined; readonly address: string }
  | { readonly kind: 'vouched-link'; readonly kiosk: KioskId; readonly address: string }
  | { readonly kind: 'refused-message'; readonly reason: MessageReason; readonly kiosk: KioskId };
