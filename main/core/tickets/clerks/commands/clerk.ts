import { hasManagerPermission, managesClerks } from '../../../../../shared/api/access';
import type { ClerkCommand } from '../../../../../shared/commands/clerks/clerk.format';
import type { ResetCodeCommand } from '../../../../../shared/commands/clerks/resetCode.format';
import { type Clerk, MAX_CLERKS } from '../../../../../shared/domain/clerks/clerks';
import type { CommandHandler, StateReader } from '../../handler';
import { type Refused, refuse } from '../../refusals';

/** Adds or changes a clerk. Once a site has clerks, it always keeps at least one active manager. No manager has a trivial PIN. */
export const clerk: CommandHandler<ClerkCommand> = {
  // The fingerprint omits the PIN's hash, because a retry hashes the same PIN with a new salt.
  fingerprint: ({ action }) => [{ ...action, pin: action.pin !== undefined }],

  apply(state, { action, resetCodeHash }, slot) {
    const { clerks, staff } = state;
    const { target } = action;
    const refusal = resetCodeHash === undefined ? null : checkResetCode(state, resetCodeHash, target);
    if (refusal !== null) return refusal;
    const before = clerks.get(target);
    if (action.kind === 'add') {
      const { name, permissions, pin, first } = action;
      if (first && clerks.size > 0) return refuse('clerk', 'not_allowed', 'clerks_exist');
      if (clerks.size === 0 && !permissions.includes('clerks')) return refuse('clerk', 'not_allowed', 'first_is_manager');
      if (before !== undefined) return refuse('clerk', 'not_allowed', 'clerk_exists', target);
      if (clerks.size >= MAX_CLERKS) return refuse('clerk', 'not_allowed', 'clerks_full', MAX_CLERKS);
      if (pin.isTrivial && hasManagerPermission(action)) return refuse('clerk', 'not_allowed', 'trivial_pin');
      staff.setClerk({ id: target, name, permissions, active: true, pin });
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
    if (!managesClerks(after) && ![...clerks.values()].some((other) => other !== before && managesClerks(other)))
      return refuse('clerk', 'not_allowed', 'last_manager', target);
    if (after.pin.isTrivial && hasManagerPermission(after))
      return action.pin === undefined
        ? refuse('clerk', 'not_allowed', 'trivial_old_pin', after.name)
        : refuse('clerk', 'not_allowed', 'trivial_pin');
    staff.setClerk(after);
    if (resetCodeHash !== undefined) staff.setResetCode(null);
    return { ok: true, op: 'clerk', clerk: target, slot };
  },
};

export const resetCode: CommandHandler<ResetCodeCommand> = {
  fingerprint: ({ hash }) => [hash],

  apply(state, { hash }, slot) {
    const { roster, members } = state;
    // Refuse while a stolen kiosk is still a member. A thief's last commands may follow the entry that bars him, and a member can send
    // them in any name.
    if (members.some(({ node }) => roster.isStolen(node))) return refuse('reset-code', 'not_allowed', 'change_pending');
    state.staff.setResetCode(hash);
    return { ok: true, op: 'reset-code', slot };
  },
};

/** Returns why the reset code with this hash may not set the PIN of the clerk `target`, or null if it may. */
export function checkResetCode({ clerks, resetCodeHash }: StateReader, hash: string, target: string): Refused | null {
  if (hash !== resetCodeHash) return refuse('clerk', 'not_allowed', 'reset_code_wrong');
  const manager = clerks.get(target);
  return manager !== undefined && managesClerks(manager) ? null : refuse('clerk', 'not_allowed', 'reset_needs_manager');
}
