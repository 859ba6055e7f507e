import type { Slot } from '../../../../../shared/ballot';
import type { CommandResult } from '../../../../../shared/commands/results.format';
import type { ChangeCommand } from '../../../../../shared/commands/site/change.format';
import { isOutOfEpochs } from '../../../formats/epochs';
import type { CommandHandler, State } from '../../handler';
import { refuse, refuseWithdrawnChange } from '../../refusals';
import { refuseAsLent } from '../../reserves/commands/recall';
import { refuseRevoked, refuseUnknownKiosk } from './roster';

/** Records the outcome of a membership change. The leader decides the outcome and writes it into the command. */
export const change: CommandHandler<ChangeCommand> = {
  // The fingerprint omits the address of a kiosk that is being added. The kiosk that receives the request looks that address up, so a retry
  // at another kiosk may carry a different one.
  fingerprint: ({ change: details }) => [details.kind, details.kiosk, ...(details.kind === 'address' ? [details.host, details.port] : [])],

  apply(state, { change: { kind, kiosk }, outcome }, slot) {
    const { reserves, roster, now } = state;
    switch (outcome) {
      case 'done':
        // The members stay as they are, so this kiosk has no vote.
        if (kind === 'remove') roster.withdrawAdditions(kiosk, slot);
        if (kind === 'retire') roster.revoke(kiosk, 'retired', slot);
        return { ok: true, op: 'change', slot };
      case 'already':
        return { ok: true, op: 'change', slot };
      case 'needed':
        return refuse('change', 'not_allowed', 'needed_for_majority', kiosk);
      case 'change_pending':
        return refuse('change', 'change_pending', 'change_pending');
      case 'unknown_kiosk':
        return roster.stateOf(kiosk) === 'unknown'
          ? refuseUnknownKiosk('change', state, kiosk)
          : refuse('change', 'unknown_kiosk', 'no_member', kiosk);
      case 'lent':
        reserves.banFromBorrowing(kiosk, now);
        return refuseAsLent(
          'change',
          reserves.open.filter((reserve) => reserve.kiosk === kiosk),
        );
      case 'withdrawn':
        return refuseWithdrawnChange();
      case 'not_allowed': {
        const revoked = kind === 'add' ? refuseRevoked('change', state, kiosk) : null;
        if (revoked !== null) return revoked;
        if (isOutOfEpochs(state)) return refuse('change', 'not_allowed', 'too_many_changes');
        return refuse('change', 'not_allowed', 'change_not_allowed', kind, kiosk);
      }
      case undefined:
        return refuse('change', 'not_allowed', 'change_alone');
    }
  },
};

/**
 * Records the outcome of a change that came with a configuration.
 * @param isEffective false if the configuration is ignored, because it was chosen while another one was pending
 */
export function applyNewMembers({ reserves, roster }: State, command: ChangeCommand, isEffective: boolean, slot: Slot): CommandResult {
  if (!isEffective) return refuse('change', 'change_pending', 'change_pending');
  const { kind, kiosk } = command.change;
  reserves.onMembershipChanged(kiosk);
  if (kind === 'remove') roster.withdrawAdditions(kiosk, slot);
  if (kind === 'retire') roster.beginRetirement(kiosk);
  return { ok: true, op: 'change', slot };
}
