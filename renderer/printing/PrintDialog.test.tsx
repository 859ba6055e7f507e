import { act } from '@testing-library/react';
import { expect, it, vi } from 'vitest';
import type { PrinterState, PrintJob } from '../../shared/api/printing';
import { messages } from '../messages';
import { type Answers, control, fill, findAll, isDisabled, kiosk, makePrintQueue, makeSale, render, tap, texts } from '../testing';
import { PrintDialog } from './PrintDialog';
import { LASER, makeJob, makePreview } from './testing/fixtures';

async function open(answers: Answers = {}, isBesideResult = false) {
  const onClose = vi.fn();
  const dialog = (jobs: PrintJob[], state: PrinterState = 'ready') => {
    const queue = makePrintQueue({ jobs, printers: [...makePrintQueue().printers, { ...LASER, state }] });
    return <PrintDialog sale="4.1" queue={queue} isBesideResult={isBesideResult} onClose={onClose} />;
  };
  const { rerender } = await render(dialog([]), {
    sale: makeSale(),
    tickets: [makePreview(1), makePreview(2)],
    ticketPicture: ({ number, copy }) => `${copy}-${number}`,
    print: ['1', '2'],
    printDecision: [],
    ...answers,
  });
  return { onClose, showJobs: (jobs: PrintJob[], state?: PrinterState) => rerender(dialog(jobs, state)) };
}

it('hands a waiting sale over, and offers no copy in its place if another kiosk is first', async () => {
  const sale = makeSale({ pickUp: 'Elm School' });
  await open({ sale, print: () => Promise.reject(new Error('too late')) });
  await tap('Print');
  expect(kiosk.calls('print')).toMatchObject([{ handOver: true }]);
  kiosk.answer({ sale: { ...sale, pickedUp: { by: 'print', kiosk: 2, at: 0 } } });
  await kiosk.push('printQueue', makePrintQueue());
  expect(texts('.dialog-warning')).toEqual([expect.stringMatching(/^Picked up at .*2.* A copy needs Reprint/)]);
  expect(isDisabled(/^Print/)).toBe(true);
});

it('hands over the rest of a sale as the clerk has seen it, and prints a ticket that is picked up only as a copy', async () => {
  const rest = { tickets: [{ event: 'match', number: 2 }], after: 1 };
  const sale = makeSale({ pickUp: 'Elm School', pickedUp: { by: 'print', kiosk: 2, at: 0 }, handedOverBy: 2, rest });
  await open({ sale, print: () => Promise.reject(new Error('not now')) });
  expect(texts('.dialog-warning')).toEqual([expect.stringMatching(/^1 of 2 picked up · Picked up at /)]);
  await tap(messages.print.printNumber(1), findAll('.preview')[0]!, 'Print');
  expect(kiosk.calls('print').map(({ tickets, handOver, after }) => [tickets!.length, handOver, after])).toEqual([
    [1, true, 1],
    [2, undefined, undefined],
  ]);
  kiosk.answer({ sale: { ...sale, rest: { ...rest, after: 2 } } });
  await kiosk.push('printQueue', makePrintQueue());
  expect(isDisabled(/^Print/)).toBe(true);
});

it('prints the tickets that stay ticked, once for a double tap', async () => {
  await open({ tickets: [makePreview(1), makePreview(2), makePreview(1, { event: 'cup' })], print: () => new Promise(() => {}) });
  const previews = findAll('.preview');
  await tap('Select none');
  expect(isDisabled(messages.print.printNumber(0))).toBe(true);
  await tap(previews[1]!, 'Select all 3', previews[0]!);
  expect(previews.map((preview) => preview.getAttribute('aria-pressed'))).toEqual(['false', 'true', 'true']);
  expect(previews.map((preview) => findAll('.preview-tick', preview).length)).toEqual([0, 1, 1]);
  expect(findAll('img').map((image) => image.getAttribute('src')?.at(-1))).toEqual(['1', '2', '1']);
  expect(texts('.job-count')).toEqual([messages.print.selectedCount(2, 3)]);
  await tap(messages.print.printNumber(2), messages.print.printNumber(2));
  expect(kiosk.calls('print')).toEqual([
    {
      sale: '4.1',
      printer: null,
      paper: 'roll80',
      tickets: [
        { event: 'match', number: 2 },
        { event: 'cup', number: 1 },
      ],
    },
  ]);
});

it('draws only the tickets that come into view, and as they were when Print was tapped', async () => {
  const show = new Map<Element | null, () => void>();
  class Observer {
    constructor(readonly onChange: (entries: readonly object[]) => void) {}
    observe = (blank: Element) => show.set(blank.parentElement, () => this.onChange([{ isIntersecting: true }]));
    disconnect = () => undefined;
  }
  vi.spyOn(globalThis, 'IntersectionObserver').mockImplementation(Observer as never);
  const makePreviews = (copy: number) => Array.from({ length: 97 }, (_, index) => makePreview(index + 1, { copy }));
  const { showJobs } = await open({ tickets: makePreviews(0), print: ['1'] });
  await tap('Print');
  kiosk.answer({ sale: makeSale({ receipts: 1 }), tickets: makePreviews(1) });
  showJobs([makeJob(1, 'done')]);
  await kiosk.push('printQueue', makePrintQueue());
  expect(kiosk.calls('tickets')).toHaveLength(2);
  await act(async () => show.get(findAll('.preview')[49]!)!());
  const drawn = [1, 2, 3, 4, 5, 50];
  expect(kiosk.calls('ticketPicture').map(({ number }) => number)).toEqual(drawn);
  expect(findAll('img').map((image) => image.getAttribute('src')?.split(',')[1])).toEqual(drawn.map((number) => `0-${number}`));
});

it('prints a receipt on the chosen printer and paper, and still offers the tickets', async () => {
  await open();
  await tap(messages.print.change);
  await fill(messages.print.printer, 'laser');
  await fill(messages.print.paper, 'sheet');
  await tap(messages.print.receiptOnly);
  expect(kiosk.calls('print')).toEqual([{ sale: '4.1', printer: 'laser', paper: 'sheet', receipt: true }]);
  expect(document.activeElement).toBe(control('Print'));
});

it('warns of a copy once a printed ticket is ticked', async () => {
  await open({ tickets: [makePreview(1, { isPrinted: true, copy: 2 }), makePreview(2)] });
  expect(texts('.dialog-warning')).toEqual([]);
  await tap(`${messages.print.choose(1, false)}, Sent to print`);
  expect(texts('.dialog-warning')).toEqual([messages.print.someCopies]);
  await tap(messages.print.choose(2, true));
  expect(texts('.dialog-warning')).toEqual([messages.print.copies(2)]);
});

it('prints no ticket of a refunded sale', async () => {
  await open({ sale: makeSale({ status: 'void' }) });
  expect(findAll('.job-bad')).toHaveLength(1);
  expect(isDisabled(messages.print.printNumber(0))).toBe(true);
});

it.each<[string, PrintJob, PrinterState, string, string]>([
  ['is printing', makeJob(2, 'printing'), 'ready', 'job', messages.print.sentCount(1, 2, 'Laser')],
  ['has no paper', makeJob(2, 'queued'), 'out_of_paper', 'job job-waits', messages.print.waitingCount(1, 2)],
  ['has failed', makeJob(2, 'failed', { reason: 'not_taken' }), 'ready', 'job job-bad', messages.print.jobTickets('2', 1)],
  ['must be checked', makeJob(2, 'unknown', { reason: 'not_told' }), 'ready', 'job job-waits', 'Ticket 2 · Printed or not?'],
  ['is sent', makeJob(2, 'done'), 'ready', 'job job-good', messages.print.sent('2 tickets', 'Laser')],
  ['is printed', makeJob(2, 'done', { isProven: true }), 'ready', 'job job-good', messages.print.printed('2 tickets', 'Laser')],
])('says that the last ticket %s, and closes beside the result only when it is done', async (_, job, state, className, text) => {
  const { showJobs, onClose } = await open({}, true);
  await tap('Print');
  showJobs([makeJob(1, 'done', { isProven: true }), job], state);
  expect(findAll('.job')[0]!.className).toBe(className);
  expect(texts('.job')[0]).toContain(text.replace(/\s/g, ' '));
  expect(onClose.mock.calls.length > 0).toBe(job.state === 'done');
});

it.each([
  [messages.print.alreadyPrinted, makeJob(2, 'unknown', { reason: 'not_told' }), 'printed'],
  [messages.print.alreadyPrinted, makeJob(2, 'unknown', { reason: 'vanished' }), 'printed'],
  ['Cancel', makeJob(2, 'queued', { reason: 'no_majority' }), 'drop'],
])('"%s" decides only the open job of this dialog', async (button, job, decision) => {
  const { showJobs } = await open();
  await tap('Print');
  showJobs([makeJob(1, 'done'), job, { ...job, id: 'other', sale: '5.1' }]);
  await tap(button);
  expect(kiosk.calls('printDecision')).toMatchObject([{ id: '2', decision }]);
});

it('asks about the pages of an earlier print, first those in doubt, and answers for the ticked ones on the chosen printer', async () => {
  const { showJobs } = await open({ tickets: [1, 2, 3].map((number) => makePreview(number)) });
  const unsent = makeJob(3, 'failed', { reason: 'restarted' });
  showJobs([unsent, ...[1, 2].map((number) => makeJob(number, 'unknown', { reason: 'no_proof' }))]);
  await tap(messages.print.change);
  expect(texts('.job-count')).toEqual(['Tickets 1-2 · Printed or not?']);
  expect(document.activeElement).toBe(control('Later'));
  await fill(messages.print.printer, 'laser');
  await tap(messages.print.choose(1, true), 'Print a copy');
  expect(kiosk.calls('printDecision')).toEqual([{ id: '2', decision: 'copy', choice: { printer: 'laser', paper: 'roll80' } }]);
  showJobs([unsent]);
  expect(texts('.job-count')).toEqual(['Ticket 3 · Not printed']);
  expect(kiosk.calls('print')).toEqual([]);
});
