/** The rules for clerks that the form and the kiosk share. */

// The page loads this file at start-up, so it must not import schemas.
import { PERMISSIONS, type Permission } from '../../constants';
import { toLooseNameKey } from '../names';
import type { ClerkView } from './clerks';

/** The permissions that are of no use without another, which opens their screen. */
const NEEDS: Partial<Record<Permission, Permission>> = { manual: 'admit' };

/** Adds the permissions that these need. A list that has them keeps its order, which is a part of its request's fingerprint. */
export function addNeeded(permissions: readonly Permission[]): Permission[] {
  const all = new Set(permissions.flatMap((permission) => [permission, NEEDS[permission] ?? permission]));
  return all.size === new Set(permissions).size ? [...permissions] : PERMISSIONS.filter((permission) => all.has(permission));
}

/** Adds the permissions that need one of these. */
export function addDependent(permissions: readonly Permission[]): Permission[] {
  return [...permissions, ...PERMISSIONS.filter((one) => permissions.some((needed) => NEEDS[one] === needed))];
}

type Account = Pick<ClerkView, 'id' | 'name' | 'active'>;

/** Returns the active clerk whose name an account would take. Two clerks who already share a name can still be edited. */
export function findNameHolder(after: Account, clerks: readonly Account[]): Account | undefined {
  const before = clerks.find(({ id }) => id === after.id);
  if (after.name === before?.name && (before.active || !after.active)) return undefined;
  const key = toLooseNameKey(after.name);
  return clerks.find(({ id, name, active }) => active && id !== after.id && toLooseNameKey(name) === key);
}
