import { z } from 'zod';
import { admit } from '../../shared/commands/admit';
import { confirm } from '../../shared/commands/confirm';
import { print } from '../../shared/commands/print';
import type { CommandResult } from '../../shared/commands/results';
import { shift } from '../../shared/commands/shift';
import { requestIdSchema, reserveIdSchema, saleIdSchema } from '../../shared/domain/ids';
import { printMarksSchema, reserveSaleSchema } from '../../shared/domain/reserves';

/** The commands, apart from `buy`, that a kiosk can execute offline. A `shift` command qualifies only if it opens a shift. */
const offlineCommandSchema = z.discriminatedUnion('op', [print.command, confirm.command, admit.command, shift.command]);
export type OfflineCommand = z.infer<typeof offlineCommandSchema>;

/** A record of the ledger, in which a kiosk writes what it does offline. Records are only appended and never deleted. */
export const ledgerRecordSchema = z.discriminatedUnion('t', [
  /** The first record, written before any `lend`, so that a kiosk with a reserve always has a ledger. `uid` identifies the site. */
  z.strictObject({ t: z.literal('begun'), uid: z.string() }),
  /** All offline work has reached the log, and the kiosk has no reserve. While this is the last record, the data folder may be moved. */
  z.strictObject({ t: z.literal('ended') }),
  /** An offline sale. If its shift had no number yet, `opening` is the request id of the command that opened the shift. */
  z.strictObject({ t: z.literal('sale'), sale: reserveSaleSchema, opening: requestIdSchema.optional() }),
  /** A command that succeeded offline, in the form in which it will be reported to the log, and the result that its client got. */
  z.strictObject({ t: z.literal('command'), command: offlineCommandSchema, result: z.custom<CommandResult>() }),
  /** Older versions wrote this record for a print claim or a confirmation. `marks` is the sale's print state after that action. */
  z.strictObject({
    t: z.literal('page'),
    requestId: requestIdSchema,
    sale: saleIdSchema,
    copies: z.array(z.int().min(0)).optional(),
    marks: printMarksSchema,
  }),
  /** The kiosk has stopped selling from this reserve. */
  z.strictObject({ t: z.literal('closed'), reserve: reserveIdSchema }),
  /**
   * Records may be missing before this one. Every earlier reserve that is not closed now counts as lost, which means that the kiosk neither
   * sells its numbers nor returns them to the pool.
   */
  z.strictObject({ t: z.literal('lost') }),
  /** The ledger is complete again from the slot in which this reserve was lent. That `lend` was proposed after the last `lost` record. */
  z.strictObject({ t: z.literal('resumed'), reserve: reserveIdSchema }),
]);
export type LedgerRecord = z.infer<typeof ledgerRecordSchema>;

/** The ledger as it is found on disk at startup, with the facts that are needed to check whether it is complete. */
export interface LedgerOnDisk {
  readonly records: readonly LedgerRecord[];
  /** The number of ledger records according to the counter that is kept outside the data folder, or null if the counter is missing. */
  readonly counted: number | null;
  /** False if the data folder is a copy. */
  readonly original: boolean;
  /** True if the high-water mark confirms that the journal is complete. */
  readonly journalIsCurrent: boolean;
}

/** The reason why a ledger may be missing sales, and what the kiosk must discard as a result. */
export interface LedgerFault {
  /** A phrase that completes the sentence "the ledger ...". */
  readonly reason: string;
  /** What is discarded. `reserve`: the kiosk appends a `lost` record, but remains a voter. `folder`: it quarantines all of its data. */
  readonly loses: 'reserve' | 'folder';
}

/** Checks a ledger against its counter. Returns null if the ledger can be trusted. */
export function findLedgerFault({ records, counted, original, journalIsCurrent }: LedgerOnDisk): LedgerFault | null {
  // If the ledger has fewer records than were counted, the whole folder has lost data. Ignore `journalIsCurrent` in this case, because it
  // relies on a high-water mark that is not synced and may be out of date.
  if (records.length < (counted ?? 0)) return { reason: 'lacks records that were written to it', loses: 'folder' };
  if (records.length === 0) return null;
  const loses = journalIsCurrent ? 'reserve' : 'folder';
  // A copied folder is accepted only if its ledger has ended. The kiosk then has no reserve, so the folder may be moved to another disk.
  if (!original && records.at(-1)?.t !== 'ended') return { reason: 'is a copy', loses };
  return counted === null ? { reason: 'has no counter outside the data folder', loses } : null;
}
