import { describe, expect, it } from 'vitest';
import type { PrintJob } from '../../../shared/api/printing';
import { findPrintProgress, findPrintStage, mayHavePrinted } from './printStage';

function job(state: PrintJob['state'], reason: PrintJob['reason'] = null): PrintJob {
  const base = { id: 'qk-1-a', kind: 'tickets', sale: '7.1', clerk: 'ann', tickets: [], copy: null } as const;
  return { ...base, printer: 'front', paper: 'roll80', state, reason, detail: null, file: null, at: 0 };
}

describe('the common state of print jobs', () => {
  it.each([
    ['nothing was ordered', [], 0, 'ready'],
    ['they wait or print', [job('done'), job('queued')], 2, 'in_progress'],
    ['all are done', [job('done'), job('done')], 2, 'finished'],
    ['all were seen to elsewhere', [], 2, 'finished'],
    ['one failed, and others are still to come', [job('done'), job('failed', 'aborted'), job('queued')], 3, 'in_progress'],
    ['one failed', [job('done'), job('failed', 'aborted')], 2, 'needs_clerk'],
    ['a proof is lost, and others are still to come', [job('unknown', 'no_proof'), job('queued')], 2, 'in_progress'],
    ['a proof is lost, and the others are out', [job('unknown', 'no_proof'), job('done')], 2, 'needs_clerk'],
    ['one is not known at a spooler that knows its jobs', [job('unknown', 'vanished')], 1, 'needs_clerk'],
    ['some are with a printer that tells nothing, and others wait', [job('unknown', 'not_told'), job('queued')], 2, 'in_progress'],
    ['all that is left is with such a printer', [job('done'), job('unknown', 'not_told')], 2, 'unconfirmed'],
    ['one failed, the others are with such a printer', [job('failed', 'not_taken'), job('unknown', 'not_told')], 2, 'needs_clerk'],
  ] as const)('%s', (_, jobs, jobCount, stage) => {
    expect(findPrintStage(jobs, jobCount)).toBe(stage);
  });
});

describe('a page that may have been printed', () => {
  it.each([
    ['failed', 'cancelled', true],
    ['failed', 'aborted', true],
    ['unknown', 'vanished', true],
    ['unknown', 'not_told', true],
    ['failed', 'restarted', false],
    ['failed', 'not_taken', false],
    ['failed', 'refused', false],
    ['printing', null, false],
  ] as const)('%s, %s: %s', (state, reason, expected) => {
    expect(mayHavePrinted(job(state, reason))).toBe(expected);
  });
});

describe('the progress of a sale of two tickets', () => {
  const ticket = (number: number, change: Partial<PrintJob> = {}) => ({
    ...job('done'),
    tickets: [{ event: 'match', number, copy: 0 }],
    ...change,
  });
  const proven = (number: number) => ticket(number, { isProven: true });
  const printers = [{ name: 'till', label: '', isDefault: false, state: 'out_of_paper', detail: null }] as const;
  it.each([
    ['the printer has confirmed both', [proven(1), proven(2)], false, 'printed'],
    ['one has no proof, though the log has both', [proven(1), ticket(2)], true, 'sent'],
    ['both are in a file', [ticket(1, { printer: null }), ticket(2, { printer: null })], true, 'savedPdf'],
    ['another kiosk has seen to them, and this one to the receipt', [{ ...proven(1), kind: 'receipt' }], true, 'issued'],
    ['one was moved to the PDF folder', [proven(1), ticket(2, { printer: null })], true, 'issued'],
    ['both were printed after they were saved', [ticket(1, { printer: null }), proven(1), proven(2)], true, 'printed'],
    ['a copy does not count twice', [proven(1), proven(1)], false, 'printing'],
    ['a proof is lost', [proven(1), ticket(2, { state: 'unknown', reason: 'no_proof' })], false, 'unknown'],
    ['one has failed', [ticket(1, { state: 'failed' }), ticket(2, { state: 'printing' })], false, 'notPrinted'],
    ['the paper has run out', [proven(1), ticket(2, { state: 'submitted', printer: 'till' })], false, 'out_of_paper'],
  ] as const)('%s', (_, jobs, isIssued, progress) => {
    expect(findPrintProgress(jobs, printers, { ticketCount: 2, isIssued, isPrinting: true })).toBe(progress);
  });
});
