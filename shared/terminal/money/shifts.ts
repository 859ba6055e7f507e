import { DEFAULT_SHIFT_LIMIT, type ShiftsRequest, type ShiftsResponse } from '../../commands/money/shifts';
import { SHIFT_NUMBER_MAX } from '../../domain/ids';
import { REFERENCED_KINDS } from '../../domain/money/bankChecks';
import {
  type CashMovement,
  type Correction,
  getLatestCount,
  isSafeMovement,
  type ShiftReport,
  sumSinceClosing,
} from '../../domain/money/shifts';
import { formatClockTime, formatMoney, type SiteFormat } from '../../i18n/formatters';
import { formatId, formatZNumber } from '../../i18n/ticketText';
import type { CommandWords } from '../definition';
import { parseInteger, parseOptional, rejectExtraWords, splitOptions } from '../parsing';
import { formatCheckLines, formatSettlement } from './checkLines';

export const shiftsWords = {
  help: [{ usage: 'shifts [N]', description: `the X or Z report of shift N, or of the latest ${DEFAULT_SHIFT_LIMIT}` }],
  parse(words): ShiftsRequest {
    const [shift, ...extra] = splitOptions(words, []).positional;
    rejectExtraWords(extra, 'shifts takes one number');
    return { op: 'shifts', shift: parseOptional(shift, (text) => parseInteger(text, 'the shift', 1, SHIFT_NUMBER_MAX)) };
  },
  formatResponse: (response: ShiftsResponse, site: SiteFormat) =>
    response.shifts.flatMap((report) => formatReport(report, site)).join('\n') || 'no shifts yet',
} as const satisfies CommandWords;

function formatReport(report: ShiftReport, site: SiteFormat): string[] {
  const {
    shift,
    kiosk,
    clerk,
    float,
    totals,
    expected,
    closed,
    lastCount,
    corrections,
    refunds,
    cancellations,
    spansRecovery,
    movements,
    hasAllMovements,
    cancelledCardSales: cancelled,
  } = report;
  const formatAmount = (cents: number) => formatMoney(cents, site);
  const formatTime = (at: number) => formatClockTime(at, site);
  const formatAuthor = (entry: Pick<CashMovement, 'clerk' | 'approver'>) =>
    `by ${entry.clerk}${entry.approver === null ? '' : `, approved by ${entry.approver}`}`;
  const formatCorrection = ({ sale, from, to }: Correction) =>
    sale === null ? `the float from ${formatAmount(from)} to ${formatAmount(to)}` : `sale ${formatId(sale)} from ${from} to ${to}`;
  const count = closed === null ? '' : `, ${formatAmount(closed.counted)} counted, difference ${formatAmount(closed.difference)}`;
  const { drops = 0, dropsBack = 0 } = totals;
  const cashSince = closed === null ? 0 : sumSinceClosing(closed, 'cash');
  return [
    `shift ${shift}, ${clerk} at kiosk ${kiosk}, ${closed === null ? 'open' : `Z report ${formatZNumber(closed)}`}: ${formatAmount(expected)} expected${count}`,
    `  ${formatAmount(float)} at the start, ${formatAmount(totals.sold.cash.cents + totals.rounding)} sold in cash, ${formatAmount(totals.back.cash.cents)} refunded in cash, ${formatAmount(totals.cashIn)} paid in, ${formatAmount(totals.cashOut)} paid out${drops + dropsBack ? `, ${formatAmount(drops + dropsBack)} dropped in the safe` : ''}${dropsBack ? `, ${formatAmount(dropsBack)} of it taken back` : ''}`,
    ...(lastCount === null || lastCount === float
      ? []
      : [`  started with ${formatAmount(Math.abs(float - lastCount))} ${float < lastCount ? 'less' : 'more'} than the last count`]),
    ...(cancelled?.sales ? [`  cancelled card sales: ${cancelled.sales}, ${formatAmount(cancelled.cents)}`] : []),
    ...formatCheckLines(report, site),
    ...movements.map((entry) =>
      isSafeMovement(entry.kind)
        ? `  ${formatTime(entry.at)} safe drop of ${formatAmount(entry.cents)}${entry.kind === 'drop' ? '' : ' taken back'} ${formatAuthor(entry)}`
        : `  ${formatTime(entry.at)} paid ${entry.kind} ${formatAmount(entry.cents)} ${formatAuthor(entry)}: ${JSON.stringify(entry.reason)}`,
    ),
    ...corrections.map((entry) => `  ${formatTime(entry.at)} corrected ${formatCorrection(entry)} ${formatAuthor(entry)}`),
    ...[...refunds.filter(({ isUndo }) => isUndo), ...refunds.filter(({ isUndo }) => !isUndo)].map(
      ({ isUndo, unpaid, sale, cents, card, reason, ...entry }) =>
        `  ${formatTime(entry.at)} ${isUndo ? 'undo' : 'refund'} of sale ${formatId(sale)}, ${formatAmount(cents)}${unpaid ? ' (payment failed)' : card > 0 ? ` (${formatAmount(card)} to the card)` : formatSettlement(entry)} ${formatAuthor(entry)}${reason === null ? '' : `: ${JSON.stringify(reason)}`}`,
    ),
    ...cancellations.map(
      (entry) =>
        `  ${formatTime(entry.at)} cancelled sale ${formatId(entry.sale)}, ${entry.check ? `${formatAmount(entry.check)} by check` : `${formatAmount(entry.cash)} in cash`} ${formatAuthor(entry)}`,
    ),
    ...(cashSince === 0
      ? []
      : [
          `  ${formatAmount(cashSince)} in cash sales reported or cancelled since closing: ${formatAmount(expected + cashSince)} expected, difference ${formatAmount(closed!.difference - cashSince)}`,
        ]),
    ...(['card', ...REFERENCED_KINDS] as const).flatMap((kind) => {
      const cents = closed === null ? 0 : sumSinceClosing(closed, kind);
      return cents === 0 ? [] : `  ${formatAmount(cents)} in ${kind} sales reported, cancelled or failed since closing`;
    }),
    ...(closed?.recounts ?? []).map(
      (entry) =>
        `  ${formatTime(entry.at)} recounted ${formatAmount(entry.counted)}, difference ${formatAmount(entry.counted - getLatestCount(closed!).expected)}, ${formatAuthor(entry)}: ${JSON.stringify(entry.reason)}`,
    ),
    ...(spansRecovery ? ['  it was open across a recovery or a restore, so entries may be missing'] : []),
    ...(hasAllMovements ? [] : ['  some pay-ins or pay-outs are not listed: this kiosk is still fetching that part of the log']),
  ];
}
