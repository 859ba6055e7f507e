import { QueryClientProvider } from '@tanstack/react-query';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it, vi } from 'vitest';
import type { PrintQueueView } from '../../shared/api/printing';
import { queryClient } from '../api/queries';
import { messages } from '../messages';
import { PrintingScreen } from './PrintingScreen';

vi.mock('../features/print-jobs/PrintJobRow', () => ({
  PrintJobRow: () => <li data-job="" />,
  groupJobs: (jobs: unknown[]) => jobs.map((job) => [job]),
}));
vi.mock('../features/print-jobs/UnprintedRow', () => ({ UnprintedRow: () => <li data-sale="" /> }));
vi.mock('./Printers', () => ({ Printers: () => null, AddPrinter: () => null }));

it('draws 50 rows of each list, and counts the other jobs of the whole queue', () => {
  const jobs = Array.from({ length: 120 }, (_, id) => ({ id, state: id % 2 === 0 ? 'queued' : 'failed' }));
  const queue = { jobs, inProgressCount: 700, awaitingDecisionCount: 60, printers: [], choice: {} } as unknown as PrintQueueView;
  const html = renderToStaticMarkup(
    <QueryClientProvider client={queryClient}>
      <PrintingScreen view={{} as never} queue={queue} unprinted={[]} remoteSales={[]} onPrint={() => {}} />
    </QueryClientProvider>,
  );
  expect(html.match(/data-job/g)).toHaveLength(100);
  for (const hiddenCount of [650, 10]) expect(html).toContain(`>${messages.log.more(hiddenCount)}<`);
});

it('lists all jobs of this kiosk before the sales of other kiosks', () => {
  const jobs = ['done', 'queued', 'failed'].map((state, id) => ({ id, state }));
  const queue = { jobs, printers: [], choice: {} } as unknown as PrintQueueView;
  const html = renderToStaticMarkup(
    <PrintingScreen view={{} as never} queue={queue} unprinted={[]} remoteSales={[{ sale: '2.1' } as never]} onPrint={() => {}} />,
  );
  expect(html.match(/data-(job|sale)/g)).toEqual(['data-job', 'data-job', 'data-job', 'data-sale']);
});
