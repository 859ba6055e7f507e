import { z } from 'zod';
import { admit } from '../../shared/commands/admit';
import { confirm } from '../../shared/commands/confirm';
import { print } from '../../shared/commands/print';
import type { CommandResult } from '../../shared/commands/results';
import { shift } from '../../shared/commands/shift';
import { requestIdSchema, reserveIdSchema, saleIdSchema } from '../../shared/domain/ids';
import { marksSchema, reserveSaleSchema } from '../../shared/domain/reserves';

/** The commands, apart from `buy`, that a kiosk can execute offline. Of `shift`, that is only the opening. */
const offlineCommandSchema = z.discriminatedUnion('op', [print.command, confirm.command, admit.command, shift.command]);
export type OfflineCommand = z.infer<typeof offlineCommandSchema>;

/** A record of the ledger, in which a kiosk writes what it does offline. Records are only appended and never deleted. */
export const ledgerRecordSchema = z.discriminatedUnion('t', [
  /** The first record. It precedes every `lend`, so that a kiosk with a reserve always has a ledger. `uid` is the site's. */
  z.strictObject({ t: z.literal('begun'), uid: z.string() }),
  /** Everything is reported, and the kiosk has no reserve. While this is the last record, the folder may be moved. */
  z.strictObject({ t: z.literal('ended') }),
  /** `opening` is the id of the command that opened the sale's shift, if the shift had no number yet. */
  z.strictObject({ t: z.literal('sale'), sale: reserveSaleSchema, opening: requestIdSchema.optional() }),
  /** A command that succeeded offline, in the form in which it is reported, and the result that its client got. */
  z.strictObject({ t: z.literal('command'), command: offlineCommandSchema, result: z.custom<CommandResult>() }),
  /** Older versions wrote this for a print claim or a confirmation. `marks` is the sale's state afterwards. */
  z.strictObject({
    t: z.literal('page'),
    requestId: requestIdSchema,
    sale: saleIdSchema,
    copies: z.array(z.int().min(0)).optional(),
    marks: marksSchema,
  }),
  /** Nothing more is sold from this reserve. */
  z.strictObject({ t: z.literal('closed'), reserve: reserveIdSchema }),
  /** Records may be missing before this one. Every reserve that is not closed is lost: the kiosk neither sells nor frees its numbers. */
  z.strictObject({ t: z.literal('lost') }),
  /** This `lend` was proposed after the last `lost`, so the ledger is complete for the reserves and sales from its slot on. */
  z.strictObject({ t: z.literal('resumed'), reserve: reserveIdSchema }),
]);
export type LedgerRecord = z.infer<typeof ledgerRecordSchema>;

/** The ledger as it is found on disk at startup, with the evidence for checking it. */
export interface FoundLedger {
  readonly records: readonly LedgerRecord[];
  /** The value of the counter outside the data folder, or null if there is none. */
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
  /** With `reserve`, the kiosk appends a `lost` record and keeps its vote. With `folder`, it quarantines all of its data. */
  readonly loses: 'reserve' | 'folder';
}

/** Checks a ledger against its counter. Returns null if the ledger can be trusted. */
export function ledgerFault({ records, counted, original, journalIsCurrent }: FoundLedger): LedgerFault | null {
  // This proves that the folder has lost data. It takes precedence over the journal's high-water mark, which is not synced.
  if (records.length < (counted ?? 0)) return { reason: 'lacks records that were written to it', loses: 'folder' };
  if (records.length === 0) return null;
  const loses = journalIsCurrent ? 'reserve' : 'folder';
  // A folder without a reserve may be moved to another disk.
  if (!original && records.at(-1)?.t !== 'ended') return { reason: 'is a copy', loses };
  return counted === null ? { reason: 'has no counter outside the data folder', loses } : null;
}
