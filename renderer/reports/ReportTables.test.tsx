import { expect, it } from 'vitest';
import { defineTable } from '../../shared/reports/table';
import { createViewText } from '../../shared/reports/text';
import { messages } from '../messages';
import { makeView, render, tap, texts } from '../testing';
import { ScreenTable } from './ReportTables';

function showGuests(count: number) {
  const table = defineTable([...Array(count).keys()], {
    title: 'Guests',
    columns: [
      { label: 'Guest', place: 'name', cell: (index) => `Guest ${index + 1}` },
      { label: 'Tickets', place: 'figure', cell: () => 2, isSummed: true },
    ],
  });
  return <ScreenTable table={table} text={createViewText(messages, makeView(), {})} />;
}

it('shows a long table page by page, each with the totals of all rows', async () => {
  const { rerender } = await render(showGuests(102));
  expect(texts('tbody th')).toHaveLength(101);
  await tap('Next page');
  expect([texts('tbody th'), texts('tbody td')]).toEqual([
    ['Guest 101', 'Guest 102', 'Total'],
    ['2', '2', '204'],
  ]);
  rerender(showGuests(2));
  expect([texts('tbody th'), texts('.pager')]).toEqual([['Guest 1', 'Guest 2', 'Total'], []]);
});
