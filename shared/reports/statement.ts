import { type DrawersReport, STATEMENT_LINES, type StatementLine } from '../api/drawers';
import type { KioskView } from '../api/service';
import { mayBeSellingOffline } from '../readiness/members';
import { defineTable } from './table';
import { amountColumn, type ReportText } from './text';

const SUMS: readonly StatementLine[] = ['revenue', 'cash', 'counted', 'deposit'];

/** Says where a line's amount comes from. */
interface Part {
  readonly what: string;
  readonly amount?: string;
}

function listRows({ statement, shifts, totals }: DrawersReport, text: ReportText) {
  const texts = text.messages.reports.statement;
  const { money, day, time, clerk, kiosk, shift } = text;
  const { lines, refundedCents, refundedChecks = 0 } = statement;
  const takenBack = shifts.flatMap((row) => row.takenBack ?? []).reduce((sum, { cents }) => sum + cents, 0);
  const inShifts = (side: 'short' | 'over') =>
    totals[side] > 0 && texts.inShifts(shifts.filter((row) => row[side] > 0).length, shifts.length);
  const additions: Partial<Record<StatementLine, string | false>> = {
    revenue: refundedCents > 0 && texts.afterRefunds(money(refundedCents)),
    drops: takenBack > 0 && texts.afterTakingBack(money(takenBack)),
    short: inShifts('short'),
    over: inShifts('over'),
  };
  const describe = (cents: number, ...phrases: string[]): Part => ({ what: phrases.join(', '), amount: money(cents) });
  const recounts = shifts.flatMap(({ shift: number, counted, closed }) =>
    counted === closed.counted ? [] : describe(counted - closed.counted, shift(number), texts.recounted),
  );
  const parts: Partial<Record<StatementLine, readonly Part[]>> = {
    countedElsewhere: statement.countedElsewhere.map((part) =>
      describe(
        part.cents,
        shift(part.shift),
        kiosk(part.kiosk),
        part.closedAt === null ? texts.stillOpen : texts.closed(time(part.closedAt)),
      ),
    ),
    takenElsewhere: statement.takenElsewhere.map((part) =>
      describe(part.cents, shift(part.shift), kiosk(part.kiosk), texts.opened(time(part.openedAt))),
    ),
    noDrawer: statement.noDrawer.map((part) =>
      describe(
        part.cents,
        kiosk(part.kiosk),
        [...new Set(part.days.map(day))].join(' – '),
        texts[part.areRefunds ? 'refundedBy' : 'soldBy'](part.clerks.map(clerk).join(', ')),
      ),
    ),
    counted: shifts.length === 0 ? [] : [{ what: texts.counted(money(totals.counted), shifts.length, money(totals.float)) }, ...recounts],
  };
  return STATEMENT_LINES.filter((line) => line !== 'unexplained' || lines[line] !== 0).flatMap((line) => {
    const label = [texts.lines[line], additions[line]].filter(Boolean).join(', ');
    const row = { line, label, cents: lines[line], parts: parts[line] ?? [], isSum: SUMS.includes(line) };
    if (line !== 'check' || refundedChecks === 0) return row;
    // The first of these two can be compared with the checks in the drawers.
    return [
      { ...row, cents: row.cents - refundedChecks },
      { ...row, label: text.messages.checks.table.kept, cents: refundedChecks },
    ];
  });
}

/** Leads from a period's revenue to its deposit, and says what these figures may lack. */
export function defineStatement(report: DrawersReport, view: KioskView, text: ReportText) {
  const { reports, reserve, tables } = text.messages;
  const [texts, { statement, shifts }] = [reports.statement, report];
  const unreachable = view.kiosks.filter(({ id }) => id !== view.kiosk.id && mayBeSellingOffline(view, id));
  const hints = [
    statement.lines.unexplained !== 0 && texts.unexplainedHint,
    statement.noDrawer.length > 0 && texts.noDrawerHint,
    ...[...shifts, ...statement.countedElsewhere].map((row) => row.spansRecovery && texts.spansRecovery(row.shift)),
    ...(view.connection === 'selling' ? unreachable.map(({ id }) => reserve.holderUnreachable(id)) : [texts.cutOff]),
  ];
  return defineTable(listRows(report, text), {
    title: texts.title,
    columns: [
      { label: tables.line, place: 'name', cell: ({ label }) => label },
      amountColumn(reports.amount, ({ cents }) => cents, { isSparse: true }),
    ],
    notes: ({ parts }) => parts.map(({ what, amount }) => (amount === undefined ? what : `${what}: ${amount}`)),
    isSum: ({ isSum }) => isSum,
    hint: hints.filter(Boolean).join(' '),
  });
}
