import { CODE_LENGTH_MAX } from '../../shared/constants';
import { CODE_HEAD_LENGTH } from '../../shared/domain/gate/codes';
import { matches, type ScannedText, sliceText } from './layouts';
import { BARCODE_LENGTH, listTicketCodes, type RawScan, TICKET_PATTERN } from './scanner';

export interface Scan extends ScannedText {
  /**
   * - `ticket`: a ticket code of this program, in capitals and without what the scanner has added.
   * - `foreign`: anything else that ended with Enter or Tab, exactly as it was typed.
   * - `incomplete`: it may lack its end. Only a ticket's signature can prove that it is whole, so this must admit nobody.
   */
  readonly kind: 'ticket' | 'foreign' | 'incomplete';
}

interface ScanReceiver {
  onScanningChange(isReading: boolean): void;
  /** Offers the head of a code. Resolves with the length of the whole code if the head is enough and has been taken, or else with null. */
  takeHead(head: string): Promise<number | null>;
  takeScan(scan: Scan): Promise<void>;
}

/** Delivers what a `ScanReader` reads, in order, and each code once: either its head, or all of it. */
export class ScanQueue {
  private deliveries = Promise.resolve();
  /** The length of the code whose head was taken from the scan that is being delivered, or null if none was. */
  private takenLength: number | null = null;

  constructor(private readonly receiver: ScanReceiver) {}

  start(): void {
    this.enqueue(() => {
      this.takenLength = null;
      this.receiver.onScanningChange(true);
    });
  }

  addHead({ usLayout, localLayout }: ScannedText): void {
    this.enqueue(async () => {
      for (const head of new Set([usLayout, localLayout]))
        if (head.length === CODE_HEAD_LENGTH) this.takenLength ??= await this.receiver.takeHead(head);
      if (this.takenLength !== null) this.receiver.onScanningChange(false);
    });
  }

  end(scan: RawScan): void {
    this.enqueue(async () => {
      for (const part of splitScan(scan, this.takenLength)) await this.receiver.takeScan(part);
      this.receiver.onScanningChange(false);
    });
  }

  private enqueue(step: () => void | Promise<void>): void {
    this.deliveries = this.deliveries.then(step);
  }
}

/** Returns what is left to deliver of a scan. There are several parts if only other characters separate its ticket codes. */
function splitScan(scan: RawScan, takenLength: number | null): Scan[] {
  const toScan = (text: ScannedText, kind: Scan['kind']) => ({ ...sliceText(text, 0, CODE_LENGTH_MAX), kind });
  if (takenLength === null && !matches(scan, TICKET_PATTERN))
    return [toScan(scan, scan.isTerminated && scan.localLayout.trim() !== '' ? 'foreign' : 'incomplete')];
  return listTicketCodes(scan).flatMap((code, index) => {
    const isTaken = index === 0 && takenLength !== null;
    // What runs on after the code is another guest's barcode, which must not pass under the verdict for this one.
    const text = isTaken ? sliceText(code, takenLength) : code;
    if (isTaken && Math.max(text.usLayout.length, text.localLayout.length) < BARCODE_LENGTH.min) return [];
    return toScan(text, matches(text, TICKET_PATTERN) ? 'ticket' : 'incomplete');
  });
}
