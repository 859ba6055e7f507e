import type { TicketPreview } from '../../../shared/api/ipc';
import type { PrinterView, PrintJob } from '../../../shared/api/printing';
import { makePrintJob } from '../../testing/fixtures';

export const LASER: PrinterView = { name: 'laser', label: 'Laser', isDefault: false, state: 'ready', detail: null };

export function makePreview(number: number, fields: Partial<TicketPreview> = {}): TicketPreview {
  return { event: 'match', number, code: '', copy: 0, isOriginalAtOtherKiosk: false, isPrinted: false, ...fields };
}

/** A job for one ticket on `LASER`. Its id is the ticket's number. */
export function makeJob(number: number, state: PrintJob['state'], fields: Partial<PrintJob> = {}): PrintJob {
  return makePrintJob({ id: `${number}`, printer: LASER.name, state, tickets: [{ event: 'match', number, copy: 0 }], ...fields });
}
