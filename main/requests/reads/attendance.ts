import type { Response } from '../../../shared/api/responses';
import type { AttendanceRequest } from '../../../shared/commands/attendance';
import type { AttendanceTotals } from '../../reports/attendanceTotals';
import { type Tickets, unknownEventMessage } from '../../tickets';

/** Says who came, according to this kiosk's log. */
export async function handleAttendance(
  { op, event }: AttendanceRequest,
  { inventory }: Tickets,
  totals: AttendanceTotals,
  timeZone: string,
): Promise<Response> {
  if (event === undefined)
    return { ok: true, op, attendance: (await totals.ofPeriod({})).filter(({ admitted }) => admitted > 0), timeZone };
  if (inventory.get(event) === undefined) return { ok: false, op, reason: 'unknown_event', ...unknownEventMessage(event, inventory.ids) };
  return { ok: true, op, attendance: await totals.ofEvent(event), timeZone };
}
