import { expect, it, vi } from 'vitest';
import type { PrintJob } from '../../shared/api/printing';
import { messages } from '../messages';
import { control, findAll, kiosk, makePrintQueue, makeSale, makeView, render, tap, texts } from '../testing';
import { PrintingScreen } from './PrintingScreen';
import { LASER, makeJob } from './testing/fixtures';

async function open(jobs: PrintJob[]) {
  const onPrint = vi.fn();
  const sales = [makeSale({ sale: '8.1' }), makeSale({ sale: '9.1', total: 700 })];
  const queue = makePrintQueue({ jobs, printers: [...makePrintQueue().printers, { ...LASER, paper: 'sheet' }] });
  const answers = { openSaleDetails: sales, printDecision: [] };
  await render(<PrintingScreen view={makeView()} queue={queue} unprinted={sales} remoteSales={[]} onPrint={onPrint} />, answers);
  return onPrint;
}

it('says what has become of each job, and decides the one that is tapped', async () => {
  const done = [makeJob(4, 'done'), makeJob(5, 'done', { isProven: true })];
  await open([makeJob(1, 'failed', { reason: 'not_taken' }), makeJob(2, 'unknown', { reason: 'vanished' }), makeJob(3, 'queued'), ...done]);
  expect(texts('[data-testid=print-row] .row-text strong')).toEqual([
    'Ticket 1 · Not printed',
    'Ticket 2 · Printed or not?',
    'Ticket 3 · Waiting to print',
    'Ticket 5 · Printed',
    'Ticket 4 · Sent to the printer',
  ]);
  const { printAgain, printCopy, alreadyPrinted, cancelJob, move } = messages.print;
  await tap(printAgain, printCopy, alreadyPrinted, cancelJob, move);
  const decisions = kiosk.calls('printDecision').map(({ id, decision }) => `${decision} ${id}`);
  expect(decisions).toEqual(['copy 1', 'copy 2', 'printed 2', 'drop 3', 'drop 3']);
  expect(kiosk.calls('print')).toEqual([{ sale: '4.1', printer: null, paper: 'roll80', tickets: [{ event: 'match', number: 3 }] }]);
});

it('asks once about the pages of a sale that may have come out', async () => {
  await open([
    makeJob(1, 'failed', { reason: 'aborted' }),
    makeJob(2, 'failed', { reason: 'aborted' }),
    makeJob(3, 'unknown', { reason: 'vanished' }),
  ]);
  expect(texts('[data-testid=print-row] .row-text strong')).toEqual(['Tickets 1-3 · Printed or not?']);
  await tap(messages.print.printCopy);
  expect(kiosk.calls('printDecision').map(({ id }) => id)).toEqual(['1', '2', '3']);
});

it('prints the sale, and selects the printer, of the row that is tapped', async () => {
  const onPrint = await open([makeJob(1, 'done')]);
  expect(texts('[data-testid=unprinted-sale] .row-amount')).toEqual(['$24.00', '$7.00']);
  await tap(messages.openSales.printSale('9.1'), messages.result.reprint);
  expect(onPrint.mock.calls).toEqual([['9.1'], ['4.1']]);
  await tap(control(messages.print.select, findAll('[data-testid=printer]')[1]));
  expect(kiosk.calls('printChoice')).toEqual([{ printer: 'laser', paper: 'sheet' }]);
});
