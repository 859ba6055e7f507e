import { findName } from '../../shared/api/orderText';
import type { ReportQuery } from '../../shared/api/reports';
import type { KioskView } from '../../shared/api/service';
import { toDateInput } from '../../shared/domain/day';
import type { CashMovement } from '../../shared/domain/shifts';
import { messages } from '../messages';
import { formatDateTime, formatMoney } from '../ui/format';

/** Stands for zero, so that the other amounts catch the eye. */
export const NONE = '–';

/**
 * Returns the functions by which the statement and the tables of the drawers write amounts, times and names. If the period lies within one
 * year, its heading names that year, and its dates leave it out. All other dates have theirs.
 */
export function createDrawerText({ site, kiosks, session }: KioskView, { from, to }: ReportQuery) {
  const [first, last] = [from ?? 0, (to ?? 1) - 1].map((at) => toDateInput(Math.max(0, at), site.timeZone).slice(0, 4));
  const inNamedYear = first === last ? (from ?? 0) : 0;
  const money = (cents: number) => formatMoney(cents, site.currency);
  const time = (at: number) => formatDateTime(at, 'dayAndTime', site.timeZone, inNamedYear);
  const clerk = (id: string) => findName(session.clerks, id);
  const shift = (number: number | null) => (number === null ? messages.reports.drawerFigures.noShift : messages.shift.numbered(number));
  return {
    money,
    moneyOrNone: (cents: number) => (cents === 0 ? NONE : money(cents)),
    day: (at: number) => formatDateTime(at, 'dayAndMonth', site.timeZone, inNamedYear),
    time,
    clerk,
    kiosk: (id: number) => kiosks.find((kiosk) => kiosk.id === id)?.name ?? messages.common.kiosk(id),
    shift,
    /** Says when something was entered, and by whom. */
    stamp: ({ at, clerk: id, approver }: Pick<CashMovement, 'at' | 'clerk' | 'approver'>) => [
      time(at),
      clerk(id),
      approver !== null && messages.shift.approvedBy(clerk(approver)),
    ],
  };
}

export type DrawerText = ReturnType<typeof createDrawerText>;
