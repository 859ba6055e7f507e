import { setImmediate } from 'node:timers/promises';
import { z } from 'zod';
import { kioskIdSchema } from '../../shared/ballot';
import { MAX_TICKETS_PER_BUY } from '../../shared/constants';
import { HANDED_IN_KEYS_MAX, saleHistorySchema } from '../../shared/domain/handIn';
import { saleIdSchema, shiftNumberSchema } from '../../shared/domain/ids';
import { keyRecordSchema } from '../../shared/domain/keys';
import { reserveSaleSchema } from '../../shared/domain/reserves';
import { nameIdSchema } from '../../shared/domain/site';
import { ledgerRecordSchema } from '../log/ledger';

const handedInSaleSchema = z.strictObject({
  /** The sale, with the id that is on its tickets. */
  sale: reserveSaleSchema,
  history: saleHistorySchema,
  /** How many times each ticket was claimed for printing. */
  claims: z.array(z.int().min(0)).max(MAX_TICKETS_PER_BUY),
});
export type HandedInSale = z.infer<typeof handedInSaleSchema>;

const logSchema = z.strictObject({
  /** The uid of its site. */
  uid: z.string(),
  /** In log order. */
  sales: z.array(handedInSaleSchema),
  /** The admissions of tickets whose sales that log lacks. */
  admissions: z.array(
    saleHistorySchema.shape.admissions.element.omit({ ticketIndex: true }).extend({ event: nameIdSchema, number: z.int().min(1) }),
  ),
  /** Two logs may use one number for different shifts. These fields tell them apart. */
  shifts: z.array(z.strictObject({ shift: shiftNumberSchema, kiosk: kioskIdSchema, openedAt: z.int().min(0) })),
  /** The rest of the state, as `describeState` returns it. */
  descriptions: z.array(z.tuple([z.string(), z.string()])),
});
export type HandedInLog = z.infer<typeof logSchema>;

const ledgerSchema = z.strictObject({
  /** Its path on the machine that it comes from. */
  file: z.string(),
  /** Without the sales and commands that the handed-in log has. */
  records: z.array(ledgerRecordSchema),
  /** The numbers of the records that damage has destroyed, and the sales that are known to be among them. */
  missingRecords: z.array(z.int()),
  missingSales: z.array(saleIdSchema),
});
export type HandedInLedger = z.infer<typeof ledgerSchema>;

/** What a machine has sold, refunded and admitted, for a site whose log may lack it. It is plain JSON, and holds the tickets' secrets. */
export const handInSchema = z.strictObject({
  /** The applied entries. It is null if there are none, or if only ledgers are handed in. */
  log: logSchema.nullable(),
  /** Oldest first. */
  ledgers: z.array(ledgerSchema),
  /** The keys that may have signed its tickets. */
  keys: z.array(keyRecordSchema).max(HANDED_IN_KEYS_MAX),
  /** The paths of the files and folders that could not be read, or only in part. */
  unread: z.array(z.string()),
});
export type HandIn = z.infer<typeof handInSchema>;

const ITEMS_PER_YIELD = 500;

/** Calls `visit` for each item, and lets the kiosk's other work run in between. */
export async function visitAll<T>(items: Iterable<T>, visit: (item: T) => void): Promise<void> {
  let count = 0;
  for (const item of items) {
    visit(item);
    count += 1;
    if (count % ITEMS_PER_YIELD === 0) await setImmediate();
  }
}
