import { CODE_HEAD_LENGTH } from '../../shared/domain/codes';
import { BARCODE_LENGTH, type ScannedText, sliceText } from './scanner';

interface ScanReceiver {
  onScanningChange(isReading: boolean): void;
  /** Offers the head of a code. Resolves with the length of the whole code if the head is enough and has been taken, or else with null. */
  takeHead(head: string): Promise<number | null>;
  takeScan(reading: ScannedText): Promise<void>;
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

  end(readings: readonly ScannedText[]): void {
    this.enqueue(async () => {
      const { takenLength } = this;
      for (const [index, reading] of readings.entries()) {
        if (index > 0 || takenLength === null) await this.receiver.takeScan(reading);
        else {
          // What runs on after the code is another guest's barcode, which must not pass under the verdict for this one.
          const rest = sliceText(reading, takenLength);
          if (Math.max(rest.usLayout.length, rest.localLayout.length) >= BARCODE_LENGTH.min) await this.receiver.takeScan(rest);
        }
      }
      this.receiver.onScanningChange(false);
    });
  }

  private enqueue(step: () => void | Promise<void>): void {
    this.deliveries = this.deliveries.then(step);
  }
}
