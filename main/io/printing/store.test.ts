import { expect, it } from 'vitest';
import { RECEIPT_PRINTER_PREFIX } from '../../../shared/api/receiptPrinter';
import { tempPath } from '../../../shared/testing/folder';
import { PrintQueueStore } from './store';
import { makeJob } from './testing/job';

it('keeps the jobs and printers that a newer version has saved with a new message or field', async () => {
  const form = { label: 'Front', address: '127.0.0.1', paper: 'roll80', hasDrawer: true };
  const printer = { ...form, name: `${RECEIPT_PRINTER_PREFIX}1`, proof: null, reportsStatus: false };
  const load = () => new PrintQueueStore(tempPath(), () => undefined).load();
  const { store } = await load();
  await store.add([{ ...makeJob(1), detail: { code: 'later', values: [] } as never }]);
  await store.saveReceiptPrinters([{ ...printer, later: 1 } as never]);
  const { jobs, receiptPrinters } = await load();
  expect({ jobs, receiptPrinters }).toEqual({ jobs: [makeJob(1)], receiptPrinters: [printer] });
});
