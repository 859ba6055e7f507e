import { expect, it } from 'vitest';
import type { PrinterState, PrintJob } from '../../shared/api/printing';
import { assessPrint, type PrintAssessment, type PrintFacts } from './assessPrint';
import { LASER, makeJob, makePreview } from './testing/fixtures';

const queued = (jobs: PrintJob[], state: PrinterState = 'ready') => ({ queue: { jobs, printers: [{ ...LASER, state }] } });
const started = (jobs: PrintJob[], state?: PrinterState) => ({
  ...queued(jobs, state),
  jobIds: jobs.map(({ id }) => id),
  hasQueuedTickets: true,
});
const printed = (...numbers: number[]) => ({
  tickets: [1, 2].map((number) => makePreview(number, { isPrinted: numbers.includes(number) })),
});
const assess = (facts: Partial<PrintFacts>) =>
  assessPrint({ sale: '4.1', isRefunded: false, ...printed(), ...queued([]), jobIds: [], hasQueuedTickets: false, ticks: {}, ...facts });

it.each<[string, Partial<PrintFacts>, number[]]>([
  ['all tickets of a new sale', {}, [1, 2]],
  ['the tickets that are not yet printed', printed(1), [2]],
  ['all tickets once all are printed', printed(1, 2), [1, 2]],
  ['no ticket that is unticked', { ticks: { 'match/1': false } }, [2]],
  ['a printed ticket that is ticked', { ...printed(1), ticks: { 'match/1': true } }, [1, 2]],
  ['no ticket that is in the queue', queued([makeJob(1, 'queued')]), [2]],
  ['a ticket whose number is queued for another sale', queued([makeJob(1, 'queued', { sale: '5.1' })]), [1, 2]],
  [
    'a ticket whose number is queued for another event',
    queued([makeJob(1, 'queued', { tickets: [{ event: 'cup', number: 1, copy: 0 }] })]),
    [1, 2],
  ],
  ['a ticket that was replaced since it was printed', queued([makeJob(1, 'done')]), [1, 2]],
  ['only the ticket that has failed', started([makeJob(1, 'done'), makeJob(2, 'failed')]), [2]],
  ['nothing of a refunded sale', { isRefunded: true, ticks: { 'match/1': true } }, []],
])('selects %s', (_, facts, numbers) => {
  expect(assess(facts).selection.map(({ number }) => number)).toEqual(numbers);
});

const done = makeJob(1, 'done', { isProven: true });
const receipt = { ...started([makeJob(1, 'done', { kind: 'receipt', tickets: [] })]), hasQueuedTickets: false };

it.each<[string, Partial<PrintFacts>, Partial<PrintAssessment>]>([
  ['nothing is started', printed(1), { main: 'print', marks: ['issued', null] }],
  ['it prints', started([done, makeJob(2, 'printing')]), { main: 'done', marks: ['printed', null] }],
  ['all is on paper', started([done, makeJob(2, 'done')]), { main: 'done', marks: ['printed', 'sent'], isOnPaper: true }],
  ['a part is on paper', started([done]), { main: 'done' }],
  ['a part is a PDF', started([done, makeJob(2, 'done', { printer: null })]), { main: 'done', marks: ['printed', 'savedPdf'] }],
  ['the paper is out', started([done, makeJob(2, 'queued')], 'out_of_paper'), { main: 'wait', marks: ['printed', 'waiting'] }],
  ['the printer does not report', started([makeJob(1, 'unknown', { reason: 'not_told' })]), { main: 'ask' }],
  ['a job has vanished', started([makeJob(1, 'unknown', { reason: 'vanished' })]), { main: 'ask' }],
  ['a job was rejected', started([makeJob(1, 'failed', { reason: 'not_taken' })]), { main: 'ask' }],
  ['only the receipt is printed', receipt, { main: 'print' }],
  ['the receipt follows the tickets', { ...receipt, ...printed(1, 2) }, { main: 'done' }],
  [
    'a copy needs a majority',
    { ...printed(1), ...started([makeJob(1, 'queued', { reason: 'no_majority' })]) },
    { main: 'done', marks: [null, null], lacksMajority: true },
  ],
])('says what to do when %s', (_, facts, expected) => {
  expect(assess(facts)).toMatchObject({ isOnPaper: false, lacksMajority: false, ...expected });
});
