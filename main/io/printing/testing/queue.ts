import { expect, onTestFinished } from 'vitest';
import type { PrintJob } from '../../../../shared/api/printing';
import type { QueueDeps } from '../deps';
import { PrintQueue } from '../queue';
import type { Spooler } from '../spooler';
import type { PrintQueueStore, SavedQueue } from '../store';
import type { FakeLog } from './fakeLog';

/** A spooler without printers. */
export const EMPTY_SPOOLER: Spooler = {
  tracksJobs: false,
  printers: async () => [],
  submit: () => expect.unreachable(),
  find: async () => null,
  cancel: () => expect.unreachable(),
};

/** Returns a saved queue with these jobs. Its store does not use the disk, and only calls `save` and `remove`. */
export function makeSavedQueue(jobs: readonly PrintJob[], save?: (job: PrintJob) => void, remove?: (id: string) => void): SavedQueue {
  const store = {
    add: async (newJobs: readonly PrintJob[]) => newJobs.map((job) => save?.(job)),
    save: async (job: PrintJob) => save?.(job),
    remove: async (id: string) => remove?.(id),
    saveChoice: async () => {},
  };
  return { store: store as unknown as PrintQueueStore, jobs, choice: null, receiptPrinters: [] };
}

/** Starts the print queue of a kiosk that is online and knows the sale in `log`. The queue is stopped when the test ends. */
export function startQueue(log: FakeLog, deps: Partial<QueueDeps>): PrintQueue {
  const queue = new PrintQueue({
    kiosk: 1,
    savedQueue: makeSavedQueue([]),
    ticketFolder: '',
    spooler: EMPTY_SPOOLER,
    receiptSpooler: { ...EMPTY_SPOOLER },
    findSale: (id) => (id === log.sale.sale ? log.sale : null),
    isOffline: () => false,
    canPrintOffline: () => false,
    isBeingCancelled: () => false,
    execute: log.execute,
    render: () => expect.unreachable(),
    log: expect.unreachable,
    ...deps,
  });
  onTestFinished(() => void queue.stop());
  return queue;
}
