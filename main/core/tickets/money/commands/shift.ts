import type { RecountCommand } from '../../../../../shared/commands/money/recount.format';
import type { ShiftAction, ShiftCommand } from '../../../../../shared/commands/money/shift.format';
import { type CheckCount, countChecks } from '../../../../../shared/domain/money/bankChecks';
import type { ChoosingHandler, CommandHandler, StateReader } from '../../handler';
import { listChecks } from '../bankChecks';

export const shift: ChoosingHandler<ShiftCommand, { readonly action: ShiftAction }> = {
  fingerprint: ({ action }) => [action],
  readChoices: ([action]: [ShiftAction]) => ({ op: 'shift', action }),

  apply(state, command, slot) {
    const { action } = command;
    const checks = action.kind === 'close' ? tickOff(state, action) : undefined;
    return state.shifts.apply(slot, command, state.logTags.find(slot), checks);
  },
};

/** Without `checks`, the checks stay as they were last ticked off. */
export const recount: CommandHandler<RecountCommand> = {
  fingerprint: ({ shift: number, counted, reason, checks }) => [number, counted, reason, ...(checks === undefined ? [] : [checks])],

  apply: (state, command, slot) => state.shifts.recount(slot, command, command.checks && tickOff(state, command)),
};

/** A check that is not named is missing, so that no count can pass one over. */
function tickOff(state: StateReader, { shift: number, checks }: Pick<RecountCommand, 'shift' | 'checks'>): CheckCount | undefined {
  const view = state.shifts.view(number);
  return view === null ? undefined : countChecks(listChecks(state, view), checks);
}
