import type { Response } from '../../../../shared/api/responses';
import type { AttendanceRequest } from '../../../../shared/commands/gate/attendance';
import { type ShopReader, unknownEventMessage } from '../../../core/tickets';
import type { AttendanceTotals } from '../../../reports/gate/attendanceTotals';
import { getVenueSettings } from '../../status/status';
import type { Handler } from '../handler';
import { addGateDoubts } from './doubts';

export const attendance: Handler<'attendance'> = {
  answer: (request, deps) => handleAttendance(request, deps.engine.shop, deps.reports.attendance, getVenueSettings(deps).timeZone),
  amend: addGateDoubts,
  isLong: true,
};

/** Says who came, according to this kiosk's log. */
export async function handleAttendance(
  { op, event }: AttendanceRequest,
  { inventory }: ShopReader,
  totals: AttendanceTotals,
  timeZone: string,
): Promise<Response> {
  if (event === undefined)
    return { ok: true, op, attendance: (await totals.ofPeriod({})).filter(({ admitted }) => admitted > 0), timeZone };
  if (inventory.get(event) === undefined) return { ok: false, op, reason: 'unknown_event', ...unknownEventMessage(event, inventory.ids) };
  return { ok: true, op, attendance: await totals.ofEvent(event), timeZone };
}
