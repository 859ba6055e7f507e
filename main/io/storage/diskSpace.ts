import { statfs } from 'node:fs/promises';
import type { KioskReport } from '../../../shared/api/kioskReport';

const BYTES_PER_MB = 1_000_000;
export const MEASURE_INTERVAL_MS = 60_000;
/** The disk counts as hung if a query for its free space takes this long. */
export const HUNG_AFTER_MS = 5_000;

/**
 * Returns the free megabytes on a folder's disk, rounded to two significant digits so that the figure rarely changes.
 * @throws the system's error
 */
export async function readFreeSpace(folder: string): Promise<number> {
  const { bavail, bsize } = await statfs(folder);
  return Number(Math.floor((bavail * bsize) / BYTES_PER_MB).toPrecision(2));
}

/** Measures the free space on a kiosk's disk in the background. It writes nothing, and `read` never waits for the disk. */
export class DiskSpace {
  private lastMeasurement: KioskReport['disk'] = null;
  private startedAt = Number.NEGATIVE_INFINITY;
  private isMeasuring = false;

  constructor(private readonly measure: () => Promise<number>) {}

  /** Returns the latest result, and begins the next measurement if it is due. */
  read(): KioskReport['disk'] {
    const elapsedMs = performance.now() - this.startedAt;
    // Run one measurement at a time. If the disk hangs, overlapping ones would use up the I/O threads that the journal needs.
    if (this.isMeasuring) return elapsedMs >= HUNG_AFTER_MS ? 'silent' : this.lastMeasurement;
    if (elapsedMs >= MEASURE_INTERVAL_MS) void this.update();
    return this.lastMeasurement;
  }

  private async update(): Promise<void> {
    this.isMeasuring = true;
    this.startedAt = performance.now();
    this.lastMeasurement = await this.measure().catch(() => 'silent' as const);
    this.isMeasuring = false;
  }
}
