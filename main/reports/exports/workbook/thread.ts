import { once } from 'node:events';
import { type MessagePort, Worker } from 'node:worker_threads';
import { SerialQueue } from '../../../lib/serialQueue';
import { withTimeout } from '../../../lib/timeout';
import type { SheetPart } from './xlsx';

/** Ten seasons take a few seconds. */
const WRITE_LIMIT_MS = 120_000;
/** The thread is kept for so long, because its second workbook takes a fraction of the time of its first. */
const IDLE_MS = 60_000;

export type WriteWorkbook = (parts: AsyncIterable<SheetPart>) => Promise<Uint8Array>;

/**
 * Returns a function that writes workbooks in a thread of their own, because the library can't pause, and sales and votes would wait for
 * it. The thread starts while the figures are being added up.
 * @param script a file that calls `serveWorkbooks`
 */
export function createWorkbookWriter(script: string): WriteWorkbook {
  const queue = new SerialQueue();
  let idle: { readonly worker: Worker; readonly timer: NodeJS.Timeout } | null = null;
  const endIdle = () => {
    void idle?.worker.terminate();
    idle = null;
  };
  return (parts) =>
    queue.run(async () => {
      // `ask` reports an error. Without a listener, a later one would end the kiosk.
      const worker = idle?.worker ?? new Worker(script).on('error', endIdle);
      clearTimeout(idle?.timer);
      idle = null;
      const bytes = await withTimeout(ask(worker, parts), WRITE_LIMIT_MS, 'writing the workbook').catch((error: unknown) => {
        void worker.terminate();
        throw error;
      });
      worker.unref();
      idle = { worker, timer: setTimeout(endIdle, IDLE_MS).unref() };
      return bytes;
    });
}

async function ask(worker: Worker, parts: AsyncIterable<SheetPart>): Promise<Uint8Array> {
  const send = async () => {
    for await (const part of parts) worker.postMessage(part);
    worker.postMessage(null);
  };
  const [[bytes]] = await Promise.all([once(worker, 'message'), send()]);
  return bytes;
}

/** Answers the parts of each workbook, which end with null, with its bytes. An error ends the thread, and reaches the caller. */
export function serveWorkbooks(port: MessagePort, write: (parts: readonly SheetPart[]) => Promise<Uint8Array>): void {
  const parts: SheetPart[] = [];
  port.on('message', async (part: SheetPart | null) => (part === null ? port.postMessage(await write(parts.splice(0))) : parts.push(part)));
}
