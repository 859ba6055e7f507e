import type { LogEntryView } from '../../../shared/api/log';
import type { Slot } from '../../../shared/ballot';
import type { CashMovement, ShiftReport, ShiftView } from '../../../shared/domain/money/shifts';
import type { History } from '../../io/history/history';

const SLOTS_PER_READ = 1_000;

/**
 * Finds the pay-ins, pay-outs and safe drops of shifts. The replicated state has only their sums, so each movement is read from the history.
 * Reading stops once the movements add up to those sums. If the sums grow later, it resumes where it stopped.
 */
export class CashMovements {
  /** For each shift, the movements found so far, and the next slot to read. */
  private readonly found = new Map<number, { readonly next: Slot; readonly movements: readonly CashMovement[] }>();

  constructor(private readonly history: Pick<History, 'range'>) {}

  /** Lists a shift's cash movements. `applied` is the last slot that `view` includes. */
  async list(view: ShiftView, applied: Slot): Promise<Pick<ShiftReport, 'movements' | 'hasAllMovements'>> {
    const { shift, totals } = view;
    const lastSlot = view.closed?.slot ?? applied;
    let { next, movements } = this.found.get(shift) ?? { next: view.openedSlot, movements: [] };
    // A drop that was taken back has moved twice.
    const moved = totals.cashIn + totals.cashOut + (totals.drops ?? 0) + 2 * (totals.dropsBack ?? 0);
    const hasAll = () => movements.reduce((sum, { cents }) => sum + cents, 0) >= moved;
    for (let hasGap = false; !hasAll() && next <= lastSlot;) {
      const to = Math.min(lastSlot, next + SLOTS_PER_READ - 1);
      const entries = await this.history.range(next, to);
      // A kiosk that has installed a snapshot may not have the older entries yet. Don't cache results past a gap in the history, so that
      // the missing slots are read again next time.
      hasGap ||= entries.length <= to - next;
      movements = [...movements, ...entries.flatMap((entry) => findMovements(entry, shift))];
      next = to + 1;
      if (!hasGap) this.found.set(shift, { next, movements });
    }
    return { movements, hasAllMovements: hasAll() };
  }
}

function findMovements({ commands }: LogEntryView, shift: number): CashMovement[] {
  return commands.flatMap((command) => {
    if (command.op !== 'shift' || !command.result.ok || command.result.duplicate) return [];
    const { action } = command.action;
    if (!('cents' in action) || action.shift !== shift) return [];
    const { requestId, offline, at, clerk, approver = null } = command;
    const about = 'reason' in action ? { reason: action.reason } : { reason: '', requestId: offline ?? requestId };
    return [{ kind: action.kind, cents: action.cents, ...about, ...('drop' in action && { drop: action.drop }), at, clerk, approver }];
  });
}
