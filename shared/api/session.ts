import { z } from 'zod';
import type { Permission } from '../constants';
import { type ClerkView, clerkIdSchema, pinSchema } from '../domain/clerks/clerks';
import type { ShiftHeader } from '../domain/money/shifts';
import type { LocalizedMessage } from '../i18n/messages';

/** Who is signed in at a kiosk's window, and what the sign-in screen needs. */
export interface SessionView {
  /**
   * The sign-in state.
   * - set_up: the site has no clerks yet. Anyone at the window has the operator's rights, and can create the first manager.
   * - signed_out: nobody is signed in.
   * - locked: the clerk has stepped away. The cart is kept, and a PIN unlocks the screen.
   * - signed_in: a clerk is signed in, and the screen is unlocked.
   */
  readonly state: 'set_up' | 'signed_out' | 'locked' | 'signed_in';
  /** The clerk who is signed in. It stays set while the screen is locked. */
  readonly clerk: ClerkView | null;
  /** This kiosk's open shift, whoever opened it. It is null if there is none, or nobody is signed in. A clerk can't sell without one. */
  readonly shift: ShiftHeader | null;
  /** All clerks of the site, including former ones. */
  readonly clerks: readonly ClerkView[];
  /** The ids of the last few clerks who have signed in at this kiosk, the latest first. They outlast a restart. */
  readonly recentClerks: readonly string[];
  /** The id of the clerk who was signed out because their PIN has changed. It is set until somebody signs in. */
  readonly endedByNewPin?: string;
  /** True if the log has the hash of a reset code that was not used yet. */
  readonly hasResetCode: boolean;
  /** True on a demo site, where each window starts with a signed-in clerk and an open shift. */
  readonly demo: boolean;
  /** Set while a window of the demo waits for that clerk and shift. */
  readonly isSigningIn?: true;
}

export const signInSchema = z.strictObject({ clerk: clerkIdSchema, pin: z.string().max(64) });

/** The reset code as it was typed, a manager, and that manager's new PIN. */
export const pinResetSchema = z.strictObject({ code: z.string().max(100), clerk: clerkIdSchema, pin: pinSchema });
export type PinResetRequest = z.infer<typeof pinResetSchema>;

export type SignInResult =
  | { readonly ok: true }
  | {
      readonly ok: false;
      readonly reason: 'wrong_pin' | 'unknown_clerk' | 'wait' | 'faulty';
      readonly message: string;
      /** The translatable form of `message`: a code and its parameters. */
      readonly said: LocalizedMessage;
      /** Set after too many wrong PINs: how many milliseconds must pass before another attempt is accepted. */
      readonly waitMs?: number;
    };

/** Whose PIN a request needs: that of anybody with this permission, or that of the clerk who is signed in. */
export type RequiredApproval = Permission | 'own_pin';

/** A clerk's id and PIN, entered to approve a request; see `RequiredApproval`. */
export interface Approval {
  readonly clerk: string;
  readonly pin: string;
}
