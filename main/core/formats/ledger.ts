import { z } from 'zod';
import { type KioskId, kioskIdSchema } from '../../../shared/ballot';
import { admit } from '../../../shared/commands/gate/admit.format';
import { shift } from '../../../shared/commands/money/shift.format';
import type { CommandResult } from '../../../shared/commands/results.format';
import { confirm } from '../../../shared/commands/sales/confirm.format';
import { print } from '../../../shared/commands/sales/print.format';
import { LATEST_TIME } from '../../../shared/constants';
import { clerkSchema, requestIdSchema, reserveIdSchema } from '../../../shared/domain/ids';
import { reserveSaleSchema, ticketNumberSchema } from '../../../shared/domain/reserves/reserves';

/** The commands, apart from `buy`, that a kiosk can execute offline. A `shift` command qualifies only if it opens a shift. */
const offlineCommandSchema = z.discriminatedUnion('op', [
  print.commandSchema,
  confirm.commandSchema,
  admit.commandSchema,
  shift.commandSchema,
]);
export type OfflineCommand = z.infer<typeof offlineCommandSchema>;

/** A counted entry that a scan has moved from one ticket number to another. It is not reported: the log moves entries by its own state. */
const moveSchema = z.strictObject({
  from: ticketNumberSchema,
  to: ticketNumberSchema,
  entry: z.strictObject({
    slot: z.int().min(0).max(LATEST_TIME),
    at: z.int().min(0).max(LATEST_TIME),
    kiosk: kioskIdSchema,
    clerk: clerkSchema,
    manual: z.literal(true).optional(),
  }),
});

const commandRecordSchema = z.strictObject({
  t: z.literal('command'),
  command: offlineCommandSchema,
  result: z.custom<CommandResult>(),
  move: moveSchema.optional(),
});
export type CommandRecord = z.infer<typeof commandRecordSchema>;
export const scanRecordSchema = commandRecordSchema.extend({ command: admit.commandSchema });
export type ScanRecord = z.infer<typeof scanRecordSchema>;

/** A record of the ledger, in which a kiosk writes what it does offline. Records are only appended and never deleted. */
export const ledgerRecordSchema = z.discriminatedUnion('t', [
  /**
   * The first record. It is written before the kiosk borrows any tickets, so a kiosk with a reserve never has an empty ledger. `uid`
   * identifies the site.
   */
  z.strictObject({ t: z.literal('begun'), uid: z.string() }),
  /** All offline work has reached the log, and the kiosk has no reserve. While this is the last record, the data folder may be moved. */
  z.strictObject({ t: z.literal('ended') }),
  /** An offline sale. If its shift had no number yet, `opening` is the request id of the command that opened the shift. */
  z.strictObject({ t: z.literal('sale'), sale: reserveSaleSchema, opening: requestIdSchema.optional() }),
  /** A command that succeeded offline. `command` is what will be reported to the log, and `result` is what the client was told. */
  commandRecordSchema,
  /** The kiosk has stopped selling from this reserve. */
  z.strictObject({ t: z.literal('closed'), reserve: reserveIdSchema }),
  /**
   * Marks that earlier records may be missing. Every reserve that was still open at this point counts as lost: the kiosk neither sells its
   * tickets nor returns them to the pool.
   */
  z.strictObject({ t: z.literal('gap') }),
  /**
   * Ends the effect of a `gap` record. `reserve` is the first reserve borrowed after the loss. The ledger is complete starting at the slot
   * in which that reserve was lent.
   */
  z.strictObject({ t: z.literal('resumed'), reserve: reserveIdSchema }),
]);
export type LedgerRecord = z.infer<typeof ledgerRecordSchema>;

const claimSchema = z.object({ copies: z.array(z.int()) }).catch({ copies: [] });

/** Returns the copy numbers in the result of a record's `print`, which the record's schema has not checked. 0 is an original. */
export function readCopies(result: unknown): number[] {
  return claimSchema.parse(result).copies;
}

/** Returns the kiosk that a sale or a command names. */
export function findKiosk(record: LedgerRecord): KioskId | undefined {
  return (record.t === 'sale' ? record.sale : record.t === 'command' ? record.command : null)?.kiosk;
}

/** A ledger speaks only for its own kiosk, and only of offline work. No kiosk changes a drawer offline. */
export function mayBeOf(owner: KioskId | null | undefined, record: LedgerRecord): boolean {
  if (record.t !== 'command') return record.t !== 'sale' || record.sale.kiosk === owner;
  const { command } = record;
  return command.kiosk === owner && command.offline !== undefined && (command.op !== 'shift' || command.action.kind === 'open');
}

/** The ledger as read from disk at startup, with the information needed to check that it is complete. */
export interface LedgerOnDisk {
  readonly records: readonly LedgerRecord[];
  /** The expected number of records, read from a counter outside the data folder; null if the counter is missing. */
  readonly expectedCount: number | null;
  /** False if the data folder is a copy. */
  readonly isOriginal: boolean;
  /** True if the journal has every record up to its high-water mark, which is stored outside the data folder. */
  readonly isJournalCurrent: boolean;
}

/** The reason why a ledger may be missing sales, and what the kiosk must discard as a result. */
export interface LedgerFault {
  /** A phrase that completes the sentence "the ledger ...". */
  readonly reason: string;
  /**
   * What the kiosk must give up:
   * - `reserve`: only its reserve. It appends a `gap` record to the ledger, and remains a voter.
   * - `folder`: its whole data folder, which is set aside.
   */
  readonly discards: 'reserve' | 'folder';
}

/** Checks a ledger for missing records. Returns null if the ledger can be trusted. */
export function findLedgerFault({ records, expectedCount, isOriginal, isJournalCurrent }: LedgerOnDisk): LedgerFault | null {
  // If the ledger has fewer records than were counted, the whole folder has lost data. Ignore `isJournalCurrent` in this case, because it
  // relies on a high-water mark that is not synced and may be out of date.
  if (records.length < (expectedCount ?? 0)) return { reason: 'lacks records that were written to it', discards: 'folder' };
  if (records.length === 0) return null;
  const discards = isJournalCurrent ? 'reserve' : 'folder';
  // Accept a copied folder only if the last record is `ended`. The kiosk then has no reserve, so its folder can safely be moved.
  if (!isOriginal && records.at(-1)?.t !== 'ended') return { reason: 'is a copy', discards };
  return expectedCount === null ? { reason: 'has no counter outside the data folder', discards } : null;
}
