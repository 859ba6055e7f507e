import type { RouteTable } from '../../../../shared/api/ipc';
import { pinResetSchema, signInSchema } from '../../../../shared/api/session';
import type { RouteDeps } from '../deps';
import { noArgument, route } from '../router';

/** The routes that check a PIN, and those that end a session. */
export function createSignInRoutes({ kiosk }: RouteDeps) {
  const { session } = kiosk;
  return {
    /** Signing in also unlocks a locked screen. */
    signIn: route('anyone', signInSchema, (credentials) => session.signIn(credentials.clerk, credentials.pin)),
    checkResetCode: route('anyone', pinResetSchema.omit({ pin: true }), (request) => kiosk.pinReset.check(request)),
    /** Sets a manager's PIN with the emergency sheet's reset code. */
    resetPin: route('anyone', pinResetSchema, (request) => kiosk.pinReset.run(request)),
    signOut: route('clerk', noArgument, () => session.signOut()),
    lock: route('anyone', noArgument, () => session.lock()),
    /**
     * Checks a manager's PIN at the start of a guided flow. It grants nothing: each step of the flow sends the PIN again. Anyone may call it,
     * because *Exit* checks the PIN before it warns, also on a locked screen.
     */
    checkManager: route('anyone', signInSchema, (approval) => session.requireManager(approval)),
  } satisfies RouteTable;
}
