import { toDeposit } from '../api/deposit';
import {
  type ClosedDrawer,
  type DrawerFigures,
  type DrawersReport,
  type PeriodMovements,
  REDUCTION_KINDS,
  type ReductionSums,
} from '../api/drawers';
import { groupBy } from '../domain/groupBy';
import { REFERENCED_KINDS, type ReferencedKind } from '../domain/money/bankChecks';
import { getTotals, isSafeMovement, sumSinceClosing } from '../domain/money/shifts';
import { formatId, formatZNumber } from '../i18n/ticketText';
import { defineOwed, defineReferenced } from './bankChecks';
import { defineDepositByShift, defineDepositChecks, defineDrops, listDrops } from './deposit';
import { type Column, defineTable, type Phrase, type ReportTable } from './table';
import { amountColumn, clerkColumn, countColumn, kioskColumn, type ReportText, shiftColumn, stampColumns } from './text';

const SPARSE_SUM = { isSparse: true, isSummed: true } as const;

function sum<T>(rows: readonly T[], getFigure: (row: T) => number): number {
  return rows.reduce((total, row) => total + getFigure(row), 0);
}

/** Returns the tables that follow the statement and `defineReductions`, in their order. `paid` is undefined while it is being loaded. */
export function listDrawerTables(report: DrawersReport, paid: PeriodMovements | undefined, text: ReportText): ReportTable[] {
  const deposit = toDeposit(report);
  return [
    defineDepositByShift(deposit, text),
    defineDepositChecks(deposit, text),
    defineDrops(paid, text),
    defineOpenings(report, text),
    ...defineMovements(paid?.movements.filter(({ kind }) => !isSafeMovement(kind)) ?? [], text),
    defineCards(report, text),
    defineReferenced(report, text),
    defineOwed(report, text),
    defineReductionsByClerk(report, text),
    defineCorrections(report, text),
    defineDrawersByClerk(report, text),
    defineClosedShifts(report, text),
    defineChanges(report, text),
  ];
}

export function defineReductions({ totals }: DrawersReport, paid: PeriodMovements | undefined, text: ReportText) {
  const { tables, reports, safeDrop } = text.messages;
  const texts = reports.reductions;
  const takenBack = new Set(listDrops(paid).flatMap(({ drop }) => drop ?? []));
  const drops = listDrops(paid).filter(({ kind, requestId = '' }) => kind === 'drop' && !takenBack.has(requestId));
  return defineTable(
    [
      ...REDUCTION_KINDS.map((kind) => ({ name: texts.kinds[kind], ...totals.reductions[kind] })),
      ...(paid === undefined ? [] : [{ name: safeDrop.plural, count: drops.length, cents: sum(drops, ({ cents }) => cents) }]),
    ],
    {
      title: texts.title,
      columns: [
        { label: tables.kind, place: 'name', cell: ({ name }) => name },
        {
          label: tables.times,
          place: 'note',
          cell: ({ count }) => count,
          phrase: ({ count }) => count > 0 && texts.times(text.number(count)),
        },
        amountColumn(reports.amount, ({ cents }) => cents, { isSparse: true }),
      ],
      hint: texts.hint,
    },
  );
}

/** No clerk is named, because the one who opened the shift has not taken the money. */
function defineOpenings({ openings }: DrawersReport, text: ReportText) {
  const { tables, reports, shift } = text.messages;
  const texts = reports.drawerFigures;
  return defineTable(openings, {
    title: texts.between,
    columns: [
      { label: tables.opened, place: 'name', cell: ({ openedAt }) => ({ day: openedAt }) },
      kioskColumn(text),
      shiftColumn(text, 'note'),
      {
        label: tables.countedOn,
        place: 'note',
        cell: ({ countedAt }) => ({ day: countedAt }),
        phrase: ({ countedAt }) => texts.countedOn(text.day(countedAt)),
      },
      amountColumn(texts.lastCount, (row) => row.lastCount),
      amountColumn(shift.float, (row) => row.float),
      amountColumn(texts.less, (row) => Math.max(0, row.lastCount - row.float), SPARSE_SUM),
      amountColumn(texts.more, (row) => Math.max(0, row.float - row.lastCount), SPARSE_SUM),
    ],
    notes: ({ float, firstFloat }) => [firstFloat !== float && texts.firstFloat(text.money(firstFloat))],
    hint: texts.betweenHint,
    isWide: true,
  });
}

function defineMovements(movements: PeriodMovements['movements'], text: ReportText) {
  const { tables, reports, shift } = text.messages;
  const texts = reports.drawerFigures;
  const columns: Column<(typeof movements)[number]>[] = [
    { label: tables.reason, place: 'name', cell: ({ reason }) => reason },
    shiftColumn(text, 'note'),
    ...stampColumns(text),
    amountColumn(shift.cashIn, ({ kind, cents }) => (kind === 'in' ? cents : 0), SPARSE_SUM),
    amountColumn(shift.cashOut, ({ kind, cents }) => (kind === 'out' ? cents : 0), SPARSE_SUM),
  ];
  return [
    defineTable(
      movements.filter(({ isCounted }) => isCounted),
      { title: shift.movements, columns },
    ),
    defineTable(
      movements.filter((row) => !row.isCounted),
      { title: texts.otherMovements, columns, hint: texts.otherMovementsHint },
    ),
  ];
}

function defineCards({ cards }: DrawersReport, text: ReportText) {
  const { tables, reports } = text.messages;
  const texts = reports.drawerFigures;
  return defineTable(
    groupBy(cards, ({ day }) => day).flatMap((ofDay) =>
      ofDay.map((row) => ({ ...row, ofDay: row === ofDay.at(-1) ? { cents: sum(ofDay, ({ cents }) => cents) } : '' })),
    ),
    {
      title: texts.cards,
      columns: [
        { label: tables.day, place: 'name', cell: ({ day }) => ({ day }) },
        kioskColumn(text),
        shiftColumn(text, 'name'),
        amountColumn(texts.cardsByShift, ({ cents }) => cents),
        { label: reports.perDay, place: 'figure', cell: ({ ofDay }) => ofDay, isSummed: true },
      ],
      hint: texts.cardsHint,
    },
  );
}

function defineReductionsByClerk({ clerks }: DrawersReport, text: ReportText) {
  const { tables, reports } = text.messages;
  const texts = reports.reductions;
  const sumAll = (sums: ReductionSums, field: 'count' | 'cents') => sum(REDUCTION_KINDS, (kind) => sums[kind][field]);
  return defineTable(
    clerks
      .filter(({ reductions }) => sumAll(reductions, 'count') > 0)
      .sort((a, b) => sumAll(b.reductions, 'cents') - sumAll(a.reductions, 'cents')),
    {
      title: texts.perClerk,
      columns: [
        clerkColumn(text, 'name'),
        ...REDUCTION_KINDS.flatMap((kind): Column<(typeof clerks)[number]>[] => [
          amountColumn(texts.kinds[kind], ({ reductions }) => reductions[kind].cents, SPARSE_SUM),
          countColumn(tables.times, ({ reductions }) => reductions[kind].count, {
            place: 'below',
            phrase: ({ reductions }) => reductions[kind].count > 0 && texts.times(text.number(reductions[kind].count)),
          }),
        ]),
      ],
      hint: texts.clerkHint,
      isWide: true,
    },
  );
}

function defineCorrections({ corrections }: DrawersReport, text: ReportText) {
  const { tables, reports, result } = text.messages;
  const texts = reports.reductions;
  return defineTable(corrections, {
    title: texts.list,
    columns: [
      { label: tables.kind, place: 'name', cell: ({ kind }) => texts.entries[kind] },
      {
        label: tables.sale,
        place: 'note',
        cell: ({ sale }) => (sale === null ? null : formatId(sale)),
        phrase: ({ sale }) => sale !== null && result.sale(sale),
      },
      shiftColumn(text, 'note'),
      ...stampColumns(text),
      amountColumn(reports.amount, ({ cents }) => cents),
    ],
    notes: ({ isTakenBack }) => [isTakenBack && texts.takenBack],
    hint: texts.listHint,
  });
}

function differenceColumns({ messages }: ReportText, more: Partial<Column<DrawerFigures>> = {}): Column<DrawerFigures>[] {
  const texts = messages.reports.drawerFigures;
  return [
    amountColumn(texts.short, ({ short }) => 0 - short, { isSparse: true, tone: 'bad', ...more }),
    amountColumn(texts.over, ({ over }) => over, { isSparse: true, tone: 'warn', ...more }),
  ];
}

/** Names those who may have caused a drawer's shortage, although it counts for the clerk who opened the shift. */
export function nameOthers({ checkList, takenBack = [] }: ClosedDrawer, { messages, money, clerk }: ReportText): string[] {
  return [
    ...checkList.flatMap((check) =>
      check.isMissing ? messages.checks.missingOf(check.reference, money(check.cents), clerk(check.clerk)) : [],
    ),
    ...takenBack.map((drop) => messages.safeDrop.takenBackOf(money(drop.cents), clerk(drop.approver ?? drop.clerk))),
  ];
}

function defineDrawersByClerk({ shifts, clerks }: DrawersReport, text: ReportText) {
  const { reports, shift } = text.messages;
  const texts = reports.drawerFigures;
  const unsure = shifts.flatMap(({ clerk, spansRecovery }) => (spansRecovery ? clerk : []));
  return defineTable(
    clerks.filter((row) => row.shifts > 0),
    {
      title: texts.perClerk,
      columns: [
        clerkColumn(text, 'name'),
        { label: shift.shifts, place: 'note', cell: (row) => row.shifts, phrase: (row) => texts.shifts(row.shifts) },
        amountColumn(texts.expected, (row) => row.expected),
        amountColumn(shift.counted, (row) => row.counted),
        ...differenceColumns(text),
      ],
      notes: ({ clerk }) => [
        ...shifts.flatMap((row) => (row.clerk === clerk && row.short > 0 ? nameOthers(row, text) : [])),
        unsure.includes(clerk) && texts.mayLackEntries,
      ],
      hint: texts.clerkHint,
      isWide: true,
    },
  );
}

function defineClosedShifts({ shifts }: DrawersReport, text: ReportText) {
  const { tables, reports, shift } = text.messages;
  const texts = reports.drawerFigures;
  return defineTable(shifts, {
    title: texts.perShift,
    columns: [
      { label: tables.closed, place: 'name', cell: ({ closed }) => ({ day: closed.at }) },
      kioskColumn(text),
      shiftColumn(text, 'name'),
      clerkColumn(text, 'note'),
      {
        label: tables.z,
        place: 'note',
        cell: ({ closed }) => formatZNumber(closed),
        phrase: ({ closed }) => shift.z(formatZNumber(closed)),
      },
      amountColumn(shift.float, (row) => row.float, { isSummed: true }),
      amountColumn(texts.expected, (row) => row.expected, { isSummed: true }),
      { label: tables.note, place: 'below', cell: ({ closed }) => (sumSinceClosing(closed, 'cash') === 0 ? null : texts.changed) },
      amountColumn(shift.counted, (row) => row.counted, { isSummed: true }),
      { label: tables.note, place: 'below', cell: ({ closed }) => (closed.recounts ? texts.recounted : null) },
      ...differenceColumns(text, { isSummed: true }),
    ],
    notes: (row) => [
      ...REDUCTION_KINDS.map(
        (kind) => row.reductions[kind].cents > 0 && `${reports.reductions.kinds[kind]} ${text.money(row.reductions[kind].cents)}`,
      ),
      row.missingChecks > 0 && `${text.messages.checks.missingChecks} ${text.money(row.missingChecks)}`,
      ...nameOthers(row, text),
      row.spansRecovery && texts.mayLackEntries,
    ],
    hint: `${texts.shiftHint} ${texts.detailsHint}`,
    isWide: true,
  });
}

/** Says why a figure differs from its Z report. */
function defineChanges({ shifts }: DrawersReport, text: ReportText) {
  const { tables, reports, shift: labels, payment } = text.messages;
  const texts = reports.drawerFigures;
  const rows = shifts.flatMap(({ shift, closed, expected, card, short, onZ }) => {
    const toRow = (figure: string, notes: Phrase[], before: number, now: number) => ({ shift, figure, notes, onZ: before, now });
    const explain = (kind: 'cash' | 'card' | ReferencedKind, figure: string, now: number) => {
      const [reported, cancelled] = [getTotals(closed.reportedSince, kind).cents, getTotals(closed.cancelledSince, kind).cents];
      const notes = [
        reported > 0 && texts.reportedSince(text.money(reported)),
        cancelled > 0 && texts.cancelledSince(text.money(cancelled)),
      ];
      return reported === cancelled ? [] : [toRow(figure, notes, now - reported + cancelled, now)];
    };
    return [
      ...explain('cash', texts.expected, expected),
      // Whoever has kept a sale's cash could otherwise make the shortage vanish, by saying that the sale was never paid.
      ...(closed.cancelledSince?.cash.cents && -closed.difference > short ? [toRow(texts.short, [], -closed.difference, short)] : []),
      ...explain('card', payment.kinds.card, card),
      ...REFERENCED_KINDS.flatMap((kind) => (onZ ? explain(kind, payment.kinds[kind], onZ[kind] + sumSinceClosing(closed, kind)) : [])),
      ...(closed.recounts ?? []).map(({ reason, at, clerk, approver, counted }) => {
        const notes = [reason, text.time(at), text.clerk(clerk), approver !== null && labels.approvedBy(text.clerk(approver))];
        return toRow(labels.recount.amount, notes, closed.counted, counted);
      }),
    ];
  });
  return defineTable(rows, {
    title: texts.changes,
    columns: [
      { ...shiftColumn(text, 'name'), phrase: () => false },
      { label: tables.line, place: 'name', cell: (row) => row.figure, phrase: (row) => `${text.shift(row.shift)}: ${row.figure}` },
      amountColumn(texts.onZ, (row) => row.onZ),
      amountColumn(texts.now, (row) => row.now),
    ],
    notes: (row) => row.notes,
  });
}
