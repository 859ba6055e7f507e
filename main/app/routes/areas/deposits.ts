import { z } from 'zod';
import type { RouteTable } from '../../../../shared/api/ipc';
import { depositNumberSchema } from '../../../../shared/commands/money/bank.format';
import { CATALOGUES } from '../../../../shared/i18n';
import { appError } from '../../../../shared/i18n/messages';
import { createReportText } from '../../../../shared/reports/text';
import { layOutDepositSlip } from '../../../io/printing';
import type { RouteDeps } from '../deps';
import { route } from '../router';
import { getClerkId } from './access';

/** Queues a deposit's slip for printing, and returns the id of the print job. */
export function printDepositSlip({ kiosk: { reports, session }, queue, getPrintDeps }: RouteDeps, number: number) {
  const deposit = reports.deposits.find(number);
  if (deposit === null) throw appError('deposit_unknown', number);
  const context = getPrintDeps();
  const text = createReportText(CATALOGUES[context.language], context.site, {}, reports);
  return queue.addReport({ shift: 0, z: null, deposit: number }, layOutDepositSlip(deposit, text, context), getClerkId(session));
}

export function createDepositRoutes(deps: RouteDeps) {
  const { reports } = deps.kiosk;
  return {
    /** What is not yet deposited, and so many of the latest deposits. */
    deposits: route(['reports'], z.int().min(1), (limit) => reports.deposits.book(limit)),
    deposit: route(['reports'], depositNumberSchema, (number) => reports.deposits.find(number)),
    printDepositSlip: route(['reports'], depositNumberSchema, async (number) => printDepositSlip(deps, number)),
  } satisfies RouteTable;
}
