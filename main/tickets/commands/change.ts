import type { ChangeCommand } from '../../../shared/commands/change';
import { isOutOfEpochs } from '../../log/epochs';
import { refuse, refuseWithdrawnChange } from '../refusals';
import { isBeforeRecovery } from '../signers';
import type { CommandHandler } from './handler';
import { refuseAsLent } from './recall';

/** Records the outcome of a membership change. The leader decides the outcome and writes it into the command. */
export const change: CommandHandler<ChangeCommand> = {
  // The fingerprint omits the address of a kiosk that is being added. The kiosk that receives the request looks that address up, so a retry
  // at another kiosk may carry a different one.
  fingerprint: ({ change: details }) => [details.kind, details.kiosk, ...(details.kind === 'address' ? [details.host, details.port] : [])],

  apply(state, { change: { kind, kiosk }, outcome }, slot) {
    const { reserves, roster, now, epochs } = state;
    // If the kiosk is not a member, a removal only withdraws the requests to add it, and its permission to join.
    if (kind === 'remove' && (roster.endJoining(kiosk) || outcome === 'done')) {
      roster.withdrawAdditions(kiosk, slot);
      roster.retireIfDropped(kiosk);
      return { ok: true, op: 'change', slot };
    }
    switch (outcome) {
      case 'already':
      case 'done':
        return { ok: true, op: 'change', slot };
      case 'change_pending':
        return refuse('change', 'change_pending', 'change_pending');
      case 'unknown_kiosk':
        return refuse('change', 'unknown_kiosk', 'no_member', kiosk);
      case 'lent':
        reserves.banFromBorrowing(kiosk, now);
        return refuseAsLent(
          'change',
          reserves.open.filter((reserve) => reserve.kiosk === kiosk),
        );
      case 'withdrawn':
        return refuseWithdrawnChange();
      case 'not_allowed':
        if (kind !== 'remove' && roster.isStolen(kiosk)) return refuse('change', 'not_allowed', 'kiosk_stolen', kiosk);
        if (kind === 'add' && isBeforeRecovery(state, kiosk)) return refuse('change', 'not_allowed', 'kiosk_left_behind', kiosk);
        if (isOutOfEpochs({ epochs })) return refuse('change', 'not_allowed', 'too_many_changes');
        return refuse('change', 'not_allowed', 'change_not_allowed', kind, kiosk);
      case undefined:
        return refuse('change', 'not_allowed', 'change_alone');
    }
  },
};
