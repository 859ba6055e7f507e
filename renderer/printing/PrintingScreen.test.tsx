import { expect, it } from 'vitest';
import { messages } from '../messages';
import { findAll, makePrintJob, makePrintQueue, makeSale, makeView, render, textOf } from '../testing';
import { PrintingScreen } from './PrintingScreen';

it('draws 50 rows of each list, and counts the other jobs of the whole queue', async () => {
  const jobs = Array.from({ length: 120 }, (_, id) =>
    makePrintJob({ id: `${id}`, sale: `${id}.1`, state: id % 2 === 0 ? 'queued' : 'failed' }),
  );
  const queue = makePrintQueue({ jobs, inProgressCount: 700, awaitingDecisionCount: 60, printers: [] });
  await render(<PrintingScreen view={makeView()} queue={queue} unprinted={[]} remoteSales={[]} onPrint={() => {}} />);
  expect(findAll('[data-testid=print-row]')).toHaveLength(100);
  for (const hiddenCount of [650, 10]) expect(textOf()).toContain(` ${messages.log.more(hiddenCount)}`);
});

it('lists all jobs of this kiosk before the sales of other kiosks', async () => {
  const jobs = (['done', 'queued', 'failed'] as const).map((state, id) => makePrintJob({ id: state, sale: `${id + 1}.1`, state }));
  const sale = { ...makeSale({ sale: '9.1', kiosk: 2 }), isKioskUnreachable: true };
  await render(
    <PrintingScreen view={makeView()} queue={makePrintQueue({ jobs })} unprinted={[]} remoteSales={[sale]} onPrint={() => {}} />,
    {
      openSaleDetails: [sale],
    },
  );
  expect(textOf().match(/\d-1/g)).toEqual(['3-1', '2-1', '1-1', '9-1']);
});
