import type { KioskId } from '../../ballot';

/**
 * Something that does not end by itself, and that somebody should have finished by now. It has no amounts, so it says nothing about a
 * drawer that is to be counted blind.
 * - `shift`: a shift from an earlier day, or at a kiosk that is out of service. It was opened `days` calendar days ago
 * - `refunds`: a cancelled event with paid `tickets` that are not refunded
 * - `postponed`: an event whose old date has passed, and that has no new one
 * - `reopened`: an event that was put on sale again after it was over, on an earlier day, and so sells until somebody stops it
 */
export type Leftover =
  | { readonly kind: 'shift'; readonly shift: number; readonly kiosk: KioskId; readonly days: number; readonly isInService: boolean }
  | { readonly kind: 'refunds'; readonly event: string; readonly name: string; readonly tickets: number }
  | { readonly kind: 'postponed' | 'reopened'; readonly event: string; readonly name: string };
