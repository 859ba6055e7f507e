import { setImmediate } from 'node:timers/promises';
import type { DrawerFigures, DrawersReport, ReportQuery } from '../../../shared/api/reports';
import { getLatestCount, type ShiftRefund, type ShiftView, sumRefunds } from '../../../shared/domain/shifts';
import { listPaidRefunds, type Tickets, toShiftRefund } from '../../core/tickets';

/** After so many shifts or refunds, other work gets a turn. */
const ROWS_PER_TURN = 100;

const NO_FIGURES: DrawerFigures = {
  shifts: 0,
  float: 0,
  expected: 0,
  counted: 0,
  short: 0,
  over: 0,
  cashIn: 0,
  cashOut: 0,
  ...sumRefunds([]),
};

function addFigures(sum: DrawerFigures, part: Partial<DrawerFigures>): DrawerFigures {
  const result = { ...sum };
  for (const field of Object.keys(NO_FIGURES) as (keyof DrawerFigures)[]) result[field] += part[field] ?? 0;
  return result;
}

/** Lists the refunds of shifts, and sums up the drawers of a period. */
export class Drawers {
  /** The refunds of the closed shifts that were asked for, by shift number. They never change. */
  private readonly closedRefunds = new WeakMap<Tickets, Map<number, readonly ShiftRefund[]>>();
  private rowCount = 0;

  /** Returns the undos and refunds that a shift's drawer has paid, oldest first. */
  async listRefunds(tickets: Tickets, shift: ShiftView): Promise<readonly ShiftRefund[]> {
    const known = this.closedRefunds.get(tickets) ?? new Map<number, readonly ShiftRefund[]>();
    if (known.has(shift.shift)) return known.get(shift.shift)!;
    const refunds = [];
    for (const refund of listPaidRefunds(tickets, shift)) {
      refunds.push(toShiftRefund(tickets, refund));
      await this.yieldNowAndThen();
    }
    if (shift.closed !== null) this.closedRefunds.set(tickets, known.set(shift.shift, refunds));
    return refunds;
  }

  async report(tickets: Tickets, { from = 0, to = Number.POSITIVE_INFINITY }: ReportQuery): Promise<DrawersReport> {
    const isInPeriod = (at: number) => at >= from && at < to;
    const shifts: DrawersReport['shifts'][number][] = [];
    const openings: DrawersReport['openings'][number][] = [];
    const clerks = new Map<string, DrawerFigures>();
    const addToClerk = (clerk: string, part: Partial<DrawerFigures>) =>
      clerks.set(clerk, addFigures(clerks.get(clerk) ?? NO_FIGURES, part));
    for (const shift of tickets.shifts.listOpenedOrClosed(isInPeriod)) {
      await this.yieldNowAndThen();
      const view = tickets.shifts.view(shift)!;
      const { kiosk, clerk, openedAt, float, totals, closed } = view;
      const header = { shift, kiosk, clerk, openedAt };
      const previous = isInPeriod(openedAt) ? tickets.shifts.findPrevious(kiosk, shift) : null;
      const last = previous && { lastCount: getLatestCount(previous.closed).counted, countedAt: previous.closed.at };
      if (last !== null && last.lastCount !== float) openings.push({ ...header, float, ...last });
      if (closed === null || !isInPeriod(closed.at)) continue;

      const { expected, counted, difference } = getLatestCount(closed);
      const [short, over] = [Math.max(0, -difference), Math.max(0, difference)];
      const cash = { shifts: 1, float, expected, counted, short, over, cashIn: totals.cashIn, cashOut: totals.cashOut };
      const refunds = await this.listRefunds(tickets, view);
      shifts.push({ ...header, closed, ...cash, ...sumRefunds(refunds) });
      addToClerk(clerk, cash);
      for (const refund of refunds) addToClerk(refund.clerk, sumRefunds([refund]));
    }
    return {
      totals: shifts.reduce(addFigures, NO_FIGURES),
      shifts: shifts.sort((a, b) => a.closed.z - b.closed.z),
      clerks: [...clerks].map(([clerk, figures]) => ({ clerk, ...figures })).sort((a, b) => b.short - a.short || b.undos - a.undos),
      openings,
    };
  }

  private async yieldNowAndThen(): Promise<void> {
    this.rowCount += 1;
    if (this.rowCount % ROWS_PER_TURN === 0) await setImmediate();
  }
}
