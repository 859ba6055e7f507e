import { z } from 'zod';
import { PRINTER_STATES } from './printing';

/** What a kiosk tells the others about itself. It is only displayed, and plays no part in consensus. */
export const kioskReportSchema = z.object({
  version: z.string().max(40),
  /** Whether it can sell together with the others. Selling from its reserve does not count. */
  isSelling: z.boolean(),
  /** Whether it has the whole history, from the first slot on. */
  hasHistory: z.boolean(),
  /** How far its clock is ahead of the site's time, in ms, rounded to whole minutes. */
  clockOffMs: z.int(),
  /** The free megabytes on the disk of its data folder, or `silent` if that disk hangs or fails. It is null until it is measured. */
  disk: z.union([z.number().min(0), z.literal('silent')]).nullable(),
  /** Null if it runs without a window. */
  printer: z.object({ label: z.string().max(200).nullable(), state: z.enum(PRINTER_STATES) }).nullable(),
  /** Whether an event that is on sale should give it a reserve now. */
  expectsReserve: z.boolean(),
  /** How many of its offline sales and scans are not in the log yet. */
  unreported: z.int().min(0),
  /** Null if it makes no backups. `lastGoodAt` is in ms since 1970 by its own clock, and `hasFailed` is about the latest attempt. */
  backup: z.object({ lastGoodAt: z.int().min(0).max(8.64e15).nullable(), hasFailed: z.boolean() }).nullable(),
});
export type KioskReport = z.infer<typeof kioskReportSchema>;
