import { z } from 'zod';
import { kioskIdSchema } from '../ballot';
import { EVENT_NAME_LENGTH_MAX, KIOSK_ID_MAX, MAX_LISTS } from '../constants';
import { listIdSchema } from '../domain/gate/lists';
import { FAILURES } from '../domain/site/faults';
import { incidentReportSchema } from '../domain/site/incidents';
import { PRINTER_ADDRESSES_MAX, PRINTER_LABEL_LENGTH_MAX, PRINTER_STATES } from './printing';

/** A time in ms since 1970, in the range of a `Date`. */
const timeSchema = z.int().min(-8.64e15).max(8.64e15);

/** The status that a kiosk sends to the other kiosks. It plays no part in consensus. */
export const kioskReportSchema = z.object({
  version: z.string().max(40),
  /** True if the kiosk's package has been replaced, and it still runs the previous one. */
  awaitsRestart: z.boolean(),
  /** The version that is installed there instead, if it is too old for the site's log. The kiosk does not restart with it. */
  oldPackage: z.string().max(80).optional(),
  /** Whether the kiosk can sell as part of a majority. Selling offline from its reserve does not count. */
  isSelling: z.boolean(),
  /** Whether the kiosk's log begins at the first slot. The kiosk may still lack the newest entries. */
  hasHistory: z.boolean(),
  /** How far the kiosk's clock is ahead of the site's time, in ms, rounded to whole minutes. */
  clockOffMs: z.int(),
  /** True if the kiosks' clocks disagree, and it is not clear which is wrong. */
  isClockInDoubt: z.boolean(),
  /**
   * The first coming event about whose time the time zone rules of the kiosk's program and of its system disagree, or null if there is
   * none. It has the event's name, and the two wall-clock times (see `toWallClock`).
   */
  timeZoneMismatch: z.object({ event: z.string().max(EVENT_NAME_LENGTH_MAX), program: timeSchema, system: timeSchema }).nullable(),
  /** The free space on the kiosk's data disk, in MB. It is `silent` if the disk hangs or fails, and null before the first measurement. */
  disk: z.union([z.number().min(0), z.literal('silent')]).nullable(),
  /** Why the kiosk has stopped and closes its links, or null while it works. */
  failure: z.enum(FAILURES).nullable(),
  /** The kiosk's printer, or null if the kiosk runs without a window. */
  printer: z
    .object({
      label: z.string().max(PRINTER_LABEL_LENGTH_MAX).nullable(),
      state: z.enum(PRINTER_STATES),
      addresses: z.array(z.string().max(300)).max(PRINTER_ADDRESSES_MAX).readonly().optional(),
    })
    .nullable(),
  /** True if the kiosk should currently hold a reserve of tickets for at least one event. */
  expectsReserve: z.boolean(),
  /** How many of the kiosk's offline sales and scans are not in the log yet. */
  unreported: z.int().min(0),
  /** The ids of the guest lists whose keys the kiosk has. A kiosk that lacks one asks for it. */
  lists: z.array(listIdSchema).max(MAX_LISTS),
  /** The state of the kiosk's backups, or null if it makes none. */
  backup: z
    .object({
      /** When the last successful backup was made, in ms since 1970 by the kiosk's clock, or null if there is none. */
      lastGoodAt: timeSchema.nullable(),
      /** True if the latest attempt failed. */
      hasFailed: z.boolean(),
      /** True if the backups are written to the same disk as the kiosk's data. */
      isOnOwnDisk: z.boolean(),
    })
    .nullable(),
  /** The voters whose answers come late at this kiosk. This field and the next are absent until the kiosk has first checked itself. */
  slowLinks: z.array(kioskIdSchema).max(KIOSK_ID_MAX).readonly().optional(),
  /** The codes of the kiosk's warnings, each once. A newer kiosk may send unknown ones. */
  warnings: z.array(z.string().max(80)).max(200).readonly().optional(),
  /** Only for managers, so the view leaves it out of each kiosk's report, and has `incidents` instead. */
  incidents: incidentReportSchema.optional(),
});
export type KioskReport = z.infer<typeof kioskReportSchema>;
