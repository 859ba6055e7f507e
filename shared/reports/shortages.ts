import type { DrawersReport } from '../api/drawers';
import { nameOthers } from './drawers';
import { defineTable } from './table';
import { amountColumn, clerkColumn, type ReportText } from './text';

/** The drawers that did not balance, the largest shortage first. Only the screen has it; a file has these rows among its closed shifts. */
export function defineShortages({ shifts }: DrawersReport, text: ReportText) {
  const { reports } = text.messages;
  const texts = reports.drawerFigures;
  return defineTable(
    shifts.filter(({ short, over }) => short + over > 0).sort((a, b) => b.short - a.short || b.over - a.over),
    {
      title: reports.shortages.title,
      columns: [
        clerkColumn(text, 'name'),
        amountColumn(texts.short, ({ short }) => 0 - short, { isSparse: true, isSummed: true, tone: 'bad' }),
        amountColumn(texts.over, ({ over }) => over, { isSparse: true, isSummed: true, tone: 'warn' }),
      ],
      notes: (row) => [
        text.kiosk(row.kiosk),
        text.time(row.closed.at),
        row.closed.recounts !== undefined && texts.recounted,
        ...nameOthers(row, text),
        row.spansRecovery && texts.mayLackEntries,
      ],
    },
  );
}
