import type { Sheet } from '../../../shared/guestFiles/sheet';
import type { readSheets } from '../../../shared/guestFiles/tables';
import { localized } from '../../../shared/i18n/messages';
import { runInWorker } from './workers';

/** The largest workbook takes a slow machine about a third of this. */
const READ_TIMEOUT_MS = 60_000;

/** Reads a CSV or xlsx file in a web worker. */
export function readInWorker(bytes: Uint8Array): Promise<Sheet[]> {
  const worker = new Worker(new URL('./guestFileWorker.ts', import.meta.url));
  return runInWorker<typeof readSheets>(worker, [bytes], READ_TIMEOUT_MS, localized('guests_too_slow'));
}
