import { setTimeout as sleep } from 'node:timers/promises';
import { createNotReadyError, isPrinterUsable } from '../../../shared/api/printing';
import { type AckKind, isReceiptPrinter } from '../../../shared/api/receiptPrinter';
import type { Language } from '../../../shared/i18n/languages';
import { appError } from '../../../shared/i18n/messages';
import type { ReceiptSpooler } from './escpos/spooler';
import { type DocumentRenderer, type PageFormat, renderOnRoll, renderSlips } from './pages';
import { PAGE_TIME_MAX_MS } from './printers';
import { layOutTestPage } from './singlePages';
import type { Slip } from './slip';
import type { Spooler } from './spooler';

const POLL_MS = 100;

export interface Driver<S extends Spooler = Spooler> {
  readonly spooler: S;
  /** Renders pages in the spooler's document format. */
  readonly render: DocumentRenderer;
}

/** The ways in which this machine can print: on the system's printers, on receipt printers, and to a PDF file. */
export interface Drivers {
  readonly system: Driver;
  readonly receipt: Driver<ReceiptSpooler>;
  readonly renderPdf: DocumentRenderer;
}

export function findDriver({ system, receipt }: Drivers, printer: string): Driver {
  return isReceiptPrinter(printer) ? receipt : system;
}

/**
 * Sends one page straight to a printer. It bypasses the print queue, so that nothing about the page is saved on disk.
 * It resolves once the spooler has finished the page, as far as it tells. A page that does not finish in time is cancelled.
 * @throws AppError if the printer does not accept the page, or does not finish it
 */
export async function printPage(drivers: Drivers, printer: string, page: Slip, format: PageFormat): Promise<void> {
  const { spooler, render } = findDriver(drivers, printer);
  // Refuse a receipt printer that has a fault. The page would wait until the fault is cleared, and there would be no way to cancel it.
  const view = (await spooler.printers())?.find(({ name }) => name === printer);
  if (view?.state === 'untested') throw appError('printer_untested', view.label);
  if (view?.receipt !== undefined && !isPrinterUsable(view.state)) throw createNotReadyError(view.state, view.label);
  const label = view?.label ?? printer;
  if (view?.state === 'stopped') throw appError('printer_not_ready', label);
  const name = `quorum-kiosk-page-${process.pid}-${Date.now()}`;
  const result = await spooler.submit({
    name,
    printer,
    ...(await renderSlips([page], { ...format, sheet: view?.sheet ?? format.sheet }, render)),
  });
  if (result.kind !== 'accepted') throw appError('page_not_taken', printer, result.kind === 'refused' ? result.detail : '');
  for (const deadline = performance.now() + PAGE_TIME_MAX_MS; performance.now() < deadline; await sleep(POLL_MS)) {
    const states = await spooler.find(printer, [name]);
    if (states === null) continue;
    const spooled = states.get(name);
    if (spooled === undefined || spooled.state === 'done') return;
    if ('detail' in spooled) throw appError('page_not_taken', printer, spooled.detail ?? '');
    if (spooled.state === 'unknown') break;
  }
  await spooler.cancel(printer, name);
  throw appError('printer_not_ready', label);
}

/**
 * Prints the test page on a receipt printer, and returns how the printer acknowledged it.
 * @throws AppError if the printer is not ready, or stops before the page is fully printed
 */
export function testReceiptPrinter({ receipt }: Drivers, printer: string, language: Language): Promise<AckKind> {
  return receipt.spooler.printTestPage(printer, (roll) => renderOnRoll([layOutTestPage(language)], roll, receipt.render));
}

/** Prints the test page on one of the USB devices that may be `printer`. @throws AppError like `testReceiptPrinter` */
export function testUsbCandidate({ receipt }: Drivers, printer: string, address: string, language: Language): Promise<void> {
  return receipt.spooler.testCandidate(printer, address, (roll) => renderOnRoll([layOutTestPage(language)], roll, receipt.render));
}
