import {
  getLatestCount,
  SHIFT_PAYMENT_KINDS,
  type ShiftReport,
  type TotalsByPaymentKind,
  toDrawerChange,
} from '../../../shared/domain/money/shifts';
import { formatId, formatZNumber } from '../../../shared/i18n/ticketText';
import type { Row, RowContext } from '../exports/csvRows';
import { listNames, toAmounts, toMovementCells, toReductionCells, toSinceClosingCells, toZCell } from '../exports/csvRows';
import { toShiftCheckCells } from './checkCells';
import { sumShiftReductions } from './reductions';

export function toShiftRows({ totals, closed, corrections, ...shift }: ShiftReport, context: RowContext): Row[] {
  const countTickets = (sums: TotalsByPaymentKind) => SHIFT_PAYMENT_KINDS.reduce((count, kind) => count + (sums[kind]?.tickets ?? 0), 0);
  const floats = corrections.filter((correction) => correction.sale === null);
  const edits = corrections.filter((correction) => correction.sale !== null);
  const row: Row = {
    shift: shift.shift,
    kiosk: shift.kiosk,
    opened: { at: shift.openedAt },
    openedBy: context.nameOf(shift.clerk),
    clerks: listNames(shift.clerks, context),
    grossTickets: countTickets(totals.sold),
    refundedTickets: countTickets(totals.back),
    freeTickets: totals.sold.free.tickets,
    float: { cents: shift.float },
    cashSales: { cents: totals.sold.cash.cents },
    cardSales: { cents: totals.sold.card.cents },
    cashRefunded: { cents: totals.back.cash.cents },
    cardRefunded: { cents: totals.back.card.cents },
    rounding: { cents: totals.rounding },
    cashIn: { cents: totals.cashIn },
    cashOut: { cents: totals.cashOut },
    drops: { cents: totals.drops ?? 0 },
    expected: { cents: shift.expected },
    firstFloat: floats[0] && { cents: floats[0].from },
    floatCorrectedBy: listNames(
      floats.map(({ clerk }) => clerk),
      context,
    ),
    editedSales: { id: [...new Set(edits.map(({ sale }) => formatId(sale)))].join(', ') },
    editedCash: { cents: edits.reduce((sum, { cents }) => sum + cents, 0) },
    ...toReductionCells(sumShiftReductions(shift.refunds, shift.cancellations, corrections)),
    status: shift.spansRecovery ? context.texts.spansRecovery : '',
    ...toShiftCheckCells({ totals, closed, refunds: shift.refunds }),
  };
  const closing: Row | null = closed && {
    z: toZCell(formatZNumber(closed)),
    closed: { at: closed.at },
    closedBy: context.nameOf(closed.clerk),
    counted: { cents: closed.counted },
    difference: { cents: closed.difference },
    ...toSinceClosingCells(closed),
  };
  const recount = closed?.recounts?.at(-1);
  const recounting: Row | undefined = recount && {
    ...toAmounts({ recounted: recount.counted, recountDifference: getLatestCount(closed!).difference }),
    recountedAt: { at: recount.at },
    recountedBy: context.nameOf(recount.clerk),
    recountApprovedBy: context.nameOf(recount.approver),
    recountReason: recount.reason,
  };
  return [{ ...row, ...closing, ...recounting }];
}

/**
 * Returns a row for each cash movement, with what it has added to the drawer. If this kiosk's history lacks some of them, a final row
 * shows their net amount.
 */
export function toMovementRows({ shift, closed, kiosk, totals, movements, hasAllMovements }: ShiftReport, context: RowContext): Row[] {
  const start = { shift, z: closed === null ? undefined : toZCell(formatZNumber(closed)), kiosk };
  const rows = movements.map((movement) => ({
    ...start,
    ...toMovementCells(movement, context),
    kind: context.movementKinds[movement.kind],
  }));
  const rest = movements.reduce((sum, movement) => sum - toDrawerChange(movement), totals.cashIn - totals.cashOut - (totals.drops ?? 0));
  return hasAllMovements ? rows : [...rows, { ...start, amount: { cents: rest }, reason: context.texts.notListed }];
}
