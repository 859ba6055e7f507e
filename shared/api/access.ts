import type { Permission } from '../constants';
import type { ClerkView } from '../domain/clerks/clerks';
import type { SessionView } from './session';

/**
 * Who may use a route or a screen.
 * - `anyone`: no sign-in is needed, and the screen may be locked.
 * - `clerk`: any signed-in clerk.
 * - A list of permissions: a signed-in clerk who has at least one of them.
 */
export type Access = 'anyone' | 'clerk' | readonly [Permission, ...Permission[]];

/** Whoever has one of these permissions is a manager. */
export const MANAGER_PERMISSIONS = ['clerks', 'kiosks'] as const satisfies Access;

export function hasManagerPermission({ permissions = [] }: { readonly permissions?: readonly Permission[] | undefined }): boolean {
  return MANAGER_PERMISSIONS.some((permission) => permissions.includes(permission));
}

/** Reports whether a clerk can sign in and manage clerks, and so can get any permission. A site with clerks always has such a clerk. */
export function managesClerks({ active, permissions }: ClerkView): boolean {
  return active && permissions.includes('clerks');
}

export const SALES_ACCESS = ['sell', 'void', 'reprint', 'reports'] as const satisfies Access;
/** Who may see tickets and use the printer. Previews and PDFs are restricted too, because they carry a valid ticket code. */
export const PRINT_ACCESS: Access = ['sell', 'reprint'];

type Session = Pick<SessionView, 'state' | 'clerk'>;

/** Returns the clerk who is using the window, or null if nobody is signed in or the screen is locked. */
export function activeClerk({ state, clerk }: Session): ClerkView | null {
  return state === 'signed_in' || state === 'set_up' ? clerk : null;
}

export function hasAccess(session: Session, access: Access): boolean {
  if (access === 'anyone') return true;
  const clerk = activeClerk(session);
  return clerk !== null && (access === 'clerk' || access.some((permission) => clerk.permissions.includes(permission)));
}
