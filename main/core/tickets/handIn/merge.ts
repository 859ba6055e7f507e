import type { Slot } from '../../../../shared/ballot';
import type { MergeCommand } from '../../../../shared/commands/handIn/merge.format';
import { MAX_PACKAGES } from '../../../../shared/constants';
import type { Fact, FactOf } from '../../../../shared/domain/handIn/facts';
import { clerk } from '../clerks/commands/clerk';
import { mergeEventFact } from '../events/commands/merge';
import { mergeListFact, mergeReplacement, mergeVisit, recountLists } from '../gate/commands/merge';
import type { CommandHandler, State } from '../handler';
import { mergeDrawerFact } from '../money/commands/merge';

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
      state.venueSettings = { ...state.venueSettings!, ...fact.value };
      return true;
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
    default:
      return mergeEventFact(state, fact, command.facts);
  }
}

function mergePackage({ packages, inventory }: State, { package: id, value }: FactOf<'package'>): boolean {
  if (value === null) packages.delete(id);
  else if (value.events?.some((event) => inventory.get(event) === undefined) || (!packages.has(id) && packages.size >= MAX_PACKAGES))
    return false;
  else packages.set(id, { id, ...value });
  return true;
}

/** Takes all of a command's facts about one clerk at once, because the rules for managers span them. Repeating it changes nothing. */
function mergeClerk(state: State, target: string, { facts, from: _, ...base }: MergeCommand, slot: Slot): boolean {
  const find = <Kind extends 'clerk' | 'permissions' | 'pin' | 'disabled'>(kind: Kind) =>
    facts.find((fact): fact is FactOf<Kind> => fact.kind === kind && 'clerk' in fact && fact.clerk === target);
  const [name, permissions, pin, disabled] = [find('clerk')?.value, find('permissions')?.value, find('pin')?.value, find('disabled')];
  const run = (action: Parameters<typeof clerk.apply>[1]['action']) => clerk.apply(state, { ...base, op: 'clerk', action }, slot, 1).ok;
  if (!state.clerks.has(target) && !(name && permissions && pin && run({ kind: 'add', target, name, permissions, pin }))) return false;
  return run({ kind: 'change', target, name, permissions, pin, active: disabled && disabled.value === null });
}
