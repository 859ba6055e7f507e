import { z } from 'zod';
import { SALES_ACCESS } from '../../../../shared/api/access';
import { listUnsettledSales } from '../../../../shared/api/actions';
import type { RouteTable } from '../../../../shared/api/ipc';
import { requestIdSchema, saleIdSchema } from '../../../../shared/domain/ids';
import { type ShiftView, toBlindReport } from '../../../../shared/domain/money/shifts';
import { appError } from '../../../../shared/i18n/messages';
import { formatZNumber } from '../../../../shared/i18n/ticketText';
import { layOutDropSlip, layOutShiftReport } from '../../../io/printing';
import type { RunningKiosk } from '../../kiosk';
import type { RouteDeps } from '../deps';
import { noArgument, route } from '../router';
import { getClerkId, isBlind, requireLog } from './access';

const shiftNumberSchema = z.int().min(0).max(0xffff_ffff);

/** A clerk who counts blind sees the Z reports of the shifts that they have opened or closed. */
function hasCounted(session: RunningKiosk['session'], { clerk, closed }: ShiftView): boolean {
  return closed !== null && [clerk, closed.clerk].includes(getClerkId(session));
}

/**
 * Returns a shift's X or Z report, or null if the clerk may not see it. A shift that was opened offline has no number yet, so 0 stands
 * for this kiosk's open shift.
 */
async function findShiftReport({ session, reports }: RunningKiosk, number: number) {
  const [shift = null] = number === 0 ? [session.findShift()] : reports.shifts(number + 1, 1);
  if (shift === null || (number !== 0 && shift.shift !== number)) return null;
  const report = await reports.shiftReport(shift);
  if (!isBlind(session)) return report;
  if (report.closed !== null) return hasCounted(session, report) ? report : null;
  return report.shift === session.findShift()?.shift ? toBlindReport(report) : null;
}

/** Queues a shift's report for printing. The printout omits whatever this clerk may not see on screen, such as the expected cash. */
export async function printShiftReport({ kiosk, queue, getPrintDeps }: RouteDeps, number: number) {
  const { service, session } = kiosk;
  const clerk = getClerkId(session);
  const report = await findShiftReport(kiosk, number);
  if (report === null) throw appError('no_permission');
  const [view, context] = [service.view(), getPrintDeps()];
  const { actions } = kiosk.actions.view(() => true);
  const unsettledSales = listUnsettledSales(view, actions).flatMap((id) => service.sale(id) ?? []);
  const slip = layOutShiftReport(report, { printedAt: Date.now() - view.clockOffMs, view, unsettledSales, actions }, context);
  return queue.addReport({ shift: number, z: report.closed && formatZNumber(report.closed) }, slip, clerk);
}

/** Queues the slip of a safe drop for printing. `drop` is its request id. */
export async function printDropSlip({ kiosk, queue, getPrintDeps }: RouteDeps, shift: number, drop: string) {
  const clerk = getClerkId(kiosk.session);
  const report = await findShiftReport(kiosk, shift);
  // A drop that was taken back has no bag any more, so its slip is that of taking it back.
  const movement = report?.movements.findLast((entry) => entry.requestId === drop || entry.drop === drop);
  if (report === null || movement === undefined) throw appError('no_permission');
  const slip = layOutDropSlip(movement, report, kiosk.reports.kioskName(report.kiosk), getPrintDeps());
  return queue.addReport({ shift, z: null, drop }, slip, clerk);
}

/** The routes for shifts, their reports, and the cash drawer. */
export function createShiftRoutes(deps: RouteDeps) {
  const { kiosk } = deps;
  const { service, session, reports } = kiosk;
  const getDrawerAccess = () => requireLog(session, session.view().shift ? ['sell', 'clerks'] : ['clerks']);

  return {
    /** Of the `limit` shifts numbered below `before`, returns those that the clerk may see, newest first. */
    shifts: route(
      ['sell', 'reports'],
      z.strictObject({ before: z.int().min(1).nullable(), limit: z.int().min(1).max(200) }),
      ({ before, limit }) => reports.shifts(before, limit).filter((shift) => !isBlind(session) || hasCounted(session, shift)),
    ),
    isShiftClosed: route(SALES_ACCESS, shiftNumberSchema.min(1), (number) =>
      reports.shifts(number + 1, 1).some(({ shift, closed }) => shift === number && closed !== null),
    ),
    lastCount: route(['sell'], noArgument, () => reports.lastCount(service.view().kiosk.id)),
    shiftReport: route(['sell', 'reports'], shiftNumberSchema, (number) => findShiftReport(kiosk, number)),
    /** Queues an X or Z report for the selected printer, and returns the id of the print job. */
    printShiftReport: route(['sell', 'reports'], shiftNumberSchema, (number) => printShiftReport(deps, number)),
    printDropSlip: route(
      ['sell', 'reports'],
      z.strictObject({ shift: shiftNumberSchema.min(1), drop: requestIdSchema }),
      ({ shift, drop }) => printDropSlip(deps, shift, drop),
    ),

    /** Opens the cash drawer without a sale, for example to count the cash. The clerk needs an open shift or the `clerks` permission. */
    openDrawer: route(getDrawerAccess, noArgument, () => {
      deps.log(`clerk ${session.clerk?.id} opened the cash drawer without a sale`);
      deps.openDrawer();
    }),
    /** Opens the cash drawer, once, for a sale for which it has stayed shut. */
    openDrawerForSale: route(getDrawerAccess, saleIdSchema, (id) => {
      if (!service.sale(id)?.isDrawerDue) return;
      kiosk.shutDrawerSales.delete(id);
      deps.log(`clerk ${session.clerk?.id} opened the cash drawer for sale ${id}`);
      deps.openDrawer();
    }),
  } satisfies RouteTable;
}
