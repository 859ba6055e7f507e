import { hasManagerPermission } from '../../../shared/api/access';
import type { ClerkCommand } from '../../../shared/commands/clerk';
import { type Clerk, MAX_CLERKS } from '../../../shared/domain/clerks';
import { refuse } from '../refusals';
import type { CommandHandler } from './handler';

/** Adds or changes a clerk. Once a site has clerks, it always keeps at least one active manager. No manager has a trivial PIN. */
export const clerk: CommandHandler<ClerkCommand> = {
  // The fingerprint omits the PIN's hash, because a retry hashes the same PIN with a new salt.
  fingerprint: ({ action }) => [{ ...action, pin: action.pin !== undefined }],

  apply({ clerks }, { action }, slot) {
    const { target } = action;
    const before = clerks.get(target);
    if (action.kind === 'add') {
      const { name, permissions, pin, first } = action;
      if (first && clerks.size > 0) return refuse('clerk', 'not_allowed', 'clerks_exist');
      if (clerks.size === 0 && !permissions.includes('clerks')) return refuse('clerk', 'not_allowed', 'first_is_manager');
      if (before !== undefined) return refuse('clerk', 'not_allowed', 'clerk_exists', target);
      if (clerks.size >= MAX_CLERKS) return refuse('clerk', 'not_allowed', 'clerks_full', MAX_CLERKS);
      if (pin.isTrivial && hasManagerPermission(action)) return refuse('clerk', 'not_allowed', 'trivial_pin');
      clerks.set(target, { id: target, name, permissions, active: true, pin });
      return { ok: true, op: 'clerk', clerk: target, slot };
    }
    if (before === undefined) return refuse('clerk', 'unknown_clerk', 'unknown_clerk', target);
    const after: Clerk = {
      id: target,
      name: action.name ?? before.name,
      permissions: action.permissions ?? before.permissions,
      active: action.active ?? before.active,
      pin: action.pin ?? before.pin,
    };
    if (!isManager(after) && ![...clerks.values()].some((other) => other !== before && isManager(other)))
      return refuse('clerk', 'not_allowed', 'last_manager', target);
    if (after.pin.isTrivial && hasManagerPermission(after))
      return action.pin === undefined
        ? refuse('clerk', 'not_allowed', 'trivial_old_pin', after.name)
        : refuse('clerk', 'not_allowed', 'trivial_pin');
    clerks.set(target, after);
    return { ok: true, op: 'clerk', clerk: target, slot };
  },
};

function isManager({ active, permissions }: Clerk): boolean {
  return active && permissions.includes('clerks');
}
