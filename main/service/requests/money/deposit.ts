import { toDeposit } from '../../../../shared/api/deposit';
import { type Response, refusalFactory } from '../../../../shared/api/responses';
import type { DepositRequest } from '../../../../shared/commands/money/deposit';
import { type DayRange, getDayRange, parseDayRange, toDateInput } from '../../../../shared/domain/day';
import { messageFields } from '../../../../shared/i18n/messages';
import type { Reports } from '../../../reports/reports';
import type { HandlerDeps } from '../handler';

/** Takes the deposit from the same report as the window does, so that the two can't differ. */
export async function handleDeposit(
  { first = 'today', last = first }: DepositRequest,
  reports: Pick<Reports, 'report'>,
  { siteTime, isOnline }: Pick<HandlerDeps['engine'], 'siteTime' | 'isOnline'>,
  timeZone: string,
): Promise<Response> {
  const [{ from }, { to }] = [resolveDay(first, siteTime, timeZone), resolveDay(last, siteTime, timeZone)];
  if (to <= from) return refusalFactory('deposit')('bad_request', messageFields('days_reversed'));
  const { drawers } = await reports.report({ from, to });
  const days = { first: toDateInput(from, timeZone), last: toDateInput(to - 1, timeZone) };
  return { ok: true, op: 'deposit', ...days, ...toDeposit(drawers!), ...(!isOnline && { isCutOff: true }) };
}

/** @param day a date, `today` or `yesterday` */
export function resolveDay(day: string, now: number, timeZone: string): DayRange {
  return parseDayRange(day, timeZone) ?? getDayRange(now, timeZone, day === 'yesterday' ? 1 : 0);
}
