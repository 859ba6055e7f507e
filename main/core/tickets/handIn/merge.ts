import type { Slot } from '../../../../shared/ballot';
import type { MergeCommand } from '../../../../shared/commands/handIn/merge.format';
import type { Fact } from '../../../../shared/domain/handIn/facts';
import { mergeClerk } from '../clerks/commands/merge';
import { mergeEventFact, mergePackage } from '../events/commands/merge';
import { mergeListFact, mergeVisit, recountLists } from '../gate/commands/merge';
import type { CommandHandler, State } from '../handler';
import { mergeDeposit } from '../money/commands/bank';
import { mergeDrawerFact } from '../money/commands/merge';
import { mergeReplacement } from '../sales/commands/merge';
import { mergeVenue } from '../site/commands/merge';

/**
 * Sets facts to the values that another log has. The kiosk has compared the logs, so this checks only what keeps the state sound. Holds and
 * places enter even if they overbook. A fact that can't be taken is skipped, and the rest still count.
 */
export const merge: CommandHandler<MergeCommand> = {
  fingerprint: ({ from, facts, withdrawnChecks }) => [from, facts, ...(withdrawnChecks === undefined ? [] : [withdrawnChecks])],

  apply(state, command, slot) {
    const skipped = command.facts.flatMap((fact, index) => (mergeFact(state, fact, command, slot) ? [] : index));
    recountLists(state, command.facts);
    state.inventory.updateDeadline();
    return { ok: true, op: 'merge', skipped, slot };
  },
};

/** Returns false if the state can't take the fact. */
function mergeFact(state: State, fact: Fact, command: MergeCommand, slot: Slot): boolean {
  switch (fact.kind) {
    case 'venue':
    case 'ticketLine':
      return mergeVenue(state, fact);
    case 'package':
      return mergePackage(state, fact);
    case 'clerk':
    case 'permissions':
    case 'pin':
    case 'disabled':
      return mergeClerk(state, fact.clerk, command, slot);
    case 'list':
    case 'cards':
    case 'declined':
    case 'erased':
    case 'code':
      return mergeListFact(state, fact, command, slot);
    case 'visit':
    case 'guest':
      return mergeVisit(state, fact, slot);
    case 'replacement':
      return mergeReplacement(state, fact, slot);
    case 'shift':
    case 'float':
    case 'closing':
    case 'recount':
    case 'payment':
      return mergeDrawerFact(state, fact, command, slot);
    case 'deposit':
      return mergeDeposit(state, fact, slot);
    default:
      return mergeEventFact(state, fact, command.facts);
  }
}
