// The tables of the safe drops and of the deposit.

import type { PeriodMovements } from '../api/drawers';
import type { Deposit } from '../domain/money/deposit';
import { isSafeMovement, toDrawerChange } from '../domain/money/shifts';
import { formatId } from '../i18n/ticketText';
import { defineTable } from './table';
import { amountColumn, clerkColumn, kioskColumn, type ReportText, shiftColumn, stampColumns } from './text';

const SPARSE_SUM = { isSparse: true, isSummed: true } as const;

export function listDrops(paid: PeriodMovements | undefined): PeriodMovements['movements'] {
  return paid?.movements.filter(({ kind }) => isSafeMovement(kind)) ?? [];
}

export function defineDrops(paid: PeriodMovements | undefined, text: ReportText) {
  const { safeDrop, deposit } = text.messages;
  return defineTable(listDrops(paid), {
    title: safeDrop.plural,
    columns: [
      shiftColumn(text, 'name'),
      kioskColumn(text),
      ...stampColumns(text),
      amountColumn(deposit.inThis, (row) => (row.isCounted ? -toDrawerChange(row) : 0), SPARSE_SUM),
      amountColumn(deposit.inAnother, (row) => (row.isCounted ? 0 : -toDrawerChange(row)), SPARSE_SUM),
    ],
    notes: ({ kind }) => [kind === 'take-back' && safeDrop.takenBack],
    hint: deposit.dropsHint,
  });
}

export function defineDepositByShift({ shifts }: Pick<Deposit, 'shifts'>, text: ReportText) {
  const { deposit: texts, safeDrop, shift, reports } = text.messages;
  return defineTable(shifts, {
    title: texts.byShift,
    columns: [
      { label: texts.closed, place: 'name', cell: ({ closedAt }) => ({ day: closedAt }), csv: 'name' },
      kioskColumn(text),
      shiftColumn(text, 'name'),
      { label: texts.z, place: 'note', cell: ({ z }) => z, phrase: ({ z }) => shift.z(z), csv: 'z' },
      clerkColumn(text, 'note'),
      amountColumn(texts.cash, ({ cash }) => cash, { isSummed: true, csv: 'cash' }),
      amountColumn(safeDrop.plural, ({ drops }) => drops, { ...SPARSE_SUM, csv: 'drops' }),
      amountColumn(texts.checks, ({ checks }) => checks, { ...SPARSE_SUM, csv: 'checksToDeposit' }),
      amountColumn(texts.toDeposit, ({ total }) => total, { isSummed: true, csv: 'toDeposit' }),
    ],
    notes: ({ isRecounted }) => [isRecounted && reports.drawerFigures.recounted],
    hint: texts.byShiftHint,
    isWide: true,
    csv: texts.csv.shift,
  });
}

export function defineDepositChecks({ checks }: Pick<Deposit, 'checks'>, text: ReportText) {
  const { deposit: texts, tables, reports, result } = text.messages;
  return defineTable(checks, {
    title: texts.checkList,
    columns: [
      { label: texts.check, place: 'name', cell: ({ reference }) => reference, csv: 'name' },
      shiftColumn(text, 'note'),
      { label: tables.sale, place: 'note', cell: ({ sale }) => formatId(sale), phrase: ({ sale }) => result.sale(sale), csv: 'sale' },
      amountColumn(reports.amount, ({ cents }) => cents, { isSummed: true, csv: 'amount' }),
    ],
    csv: texts.csv.check,
  });
}
