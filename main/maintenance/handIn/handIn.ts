import { z } from 'zod';
import { type KioskId, kioskIdSchema } from '../../../shared/ballot';
import { countSchema } from '../../../shared/commands/fields.format';
import { admit } from '../../../shared/commands/gate/admit.format';
import { shortHashSchema } from '../../../shared/commands/handIn/merge.format';
import { shift } from '../../../shared/commands/money/shift.format';
import { confirm } from '../../../shared/commands/sales/confirm.format';
import { print } from '../../../shared/commands/sales/print.format';
import { MAX_CAPACITY, MAX_PRICE_CENTS, MAX_RESERVE_PER_EVENT, MAX_TICKETS_PER_BUY } from '../../../shared/constants';
import { listIdSchema } from '../../../shared/domain/gate/lists';
import { codeDigestSchema, factSchema, movementSchema, timeSchema, visitFactSchema } from '../../../shared/domain/handIn/facts';
import { HANDED_IN_KEYS_MAX, saleHistorySchema } from '../../../shared/domain/handIn/handIn';
import { newClerkSchema, requestIdSchema, reserveIdSchema, saleIdSchema, shiftNumberSchema, splitId } from '../../../shared/domain/ids';
import { possibleSaleSchema, reserveSaleSchema, ticketNumberSchema } from '../../../shared/domain/reserves/reserves';
import { doubtSchema, numberRangeSchema } from '../../../shared/domain/reserves/withheld';
import { keyRecordSchema } from '../../../shared/domain/site/keys';
import { nameIdSchema } from '../../../shared/domain/site/site';
import { ledgerRecordSchema } from '../../core/formats/ledger';
import { countNumbers } from '../../core/tickets/collections/ranges';

// A hand-in becomes new commands, so everything in it has a bound, also where the log's and the ledger's schemas have none.

/** The longest path. */
const TEXT_LENGTH_MAX = 10_000;
/** The highest position in the id of a sale: the last sale of a reserve that the last command of a batch has lent. */
const SALE_INDEX_MAX = 999_999;

/** It bounds the work for a forged log. */
const WITHHELD_MAX = 10 * MAX_CAPACITY;

const textSchema = z.string().max(TEXT_LENGTH_MAX);
const listOf = <Item extends z.ZodType>(item: Item) => z.array(item).max(10_000_000);

const saleSchema = possibleSaleSchema.safeExtend({
  sale: saleIdSchema.refine((id) => splitId(id).index <= SALE_INDEX_MAX, 'is not the id of a sale'),
  clerk: newClerkSchema,
  at: timeSchema,
  payment: reserveSaleSchema.shape.payment.extend({ rounding: z.int().min(-MAX_PRICE_CENTS).max(MAX_PRICE_CENTS) }),
});
const reversalSchema = saleHistorySchema.shape.reversals.element.extend({ at: timeSchema });
const admissionSchema = saleHistorySchema.shape.admissions.element.extend({ at: timeSchema, leftAt: timeSchema.optional() });

const handedInSaleSchema = z.strictObject({
  /** The sale, with the id that is on its tickets. */
  sale: saleSchema,
  history: z.strictObject({
    reversals: z.array(reversalSchema).max(MAX_TICKETS_PER_BUY),
    admissions: z.array(admissionSchema).max(MAX_TICKETS_PER_BUY),
    handOver: saleHistorySchema.shape.handOver.unwrap().extend({ at: timeSchema }).optional(),
  }),
  /** How many times each ticket was claimed for printing. */
  claims: z.array(countSchema).max(MAX_TICKETS_PER_BUY),
});
export type HandedInSale = z.infer<typeof handedInSaleSchema>;

/** The numbers that are left of one event in a reserve. */
const reserveSchema = z.strictObject({
  id: reserveIdSchema,
  kiosk: kioskIdSchema,
  event: nameIdSchema,
  numbers: z
    .array(ticketNumberSchema)
    .max(MAX_RESERVE_PER_EVENT)
    .refine((numbers) => numbers.every((number, index) => number > (numbers[index - 1] ?? 0)), 'must ascend'),
});
export type HandedInReserve = z.infer<typeof reserveSchema>;

/** `scannedAt` has the times of all scans of the code, which show whether the other log knew those of this one. */
const visitSchema = z.strictObject({ fact: visitFactSchema, scannedAt: listOf(timeSchema) });

/** An exit or an undone entry. A guest's has no number. */
const otherScanSchema = admissionSchema.pick({ kiosk: true, clerk: true, at: true }).extend({
  requestId: requestIdSchema,
  action: z.enum(['out', 'undo']),
  event: nameIdSchema,
  number: ticketNumberSchema.nullable(),
});
export type OtherScan = z.infer<typeof otherScanSchema>;

/** A command about a sale that its kiosk knew, but had not yet written to its disk. */
const orphanSchema = admissionSchema.pick({ kiosk: true, clerk: true, at: true }).extend({
  requestId: requestIdSchema,
  op: z.enum(['admit', 'void', 'payment']),
  sale: saleIdSchema,
});
export type Orphan = z.infer<typeof orphanSchema>;

const unreportedAdmissionSchema = admissionSchema.omit({ ticketIndex: true }).extend({ event: nameIdSchema, number: ticketNumberSchema });

export const handedInLogSchema = z.strictObject({
  /** The uid of its site. */
  uid: textSchema,
  /** Its last slot, and the state hash there. */
  slot: countSchema,
  hash: shortHashSchema,
  /** The state hash of each slot from the first, as far as its history could be read. */
  hashes: listOf(shortHashSchema),
  /** In log order. */
  sales: listOf(handedInSaleSchema),
  /** The admissions of tickets whose sales that log lacks. */
  admissions: listOf(unreportedAdmissionSchema),
  /**
   * The same lists for the entries above the commit index, which may never have been chosen. A sale's history has only what those entries
   * add. It is absent if they add nothing.
   */
  uncertain: z
    .strictObject({
      sales: listOf(handedInSaleSchema),
      admissions: listOf(unreportedAdmissionSchema),
      facts: listOf(z.union([factSchema, movementSchema])),
      reserves: listOf(reserveSchema),
      scans: listOf(otherScanSchema),
      orphans: listOf(orphanSchema),
    })
    .optional(),
  /** Two logs may use one number for different shifts. These fields tell them apart. */
  shifts: listOf(z.strictObject({ shift: shiftNumberSchema, kiosk: kioskIdSchema, openedAt: timeSchema })),
  /** The rest of the state; see `HAND_IN_TABLE`. */
  facts: listOf(factSchema),
  visits: listOf(visitSchema),
  movements: listOf(z.strictObject({ slot: countSchema, fact: movementSchema })),
  reserves: listOf(reserveSchema),
  withheld: z
    .array(z.strictObject({ id: reserveIdSchema, doubt: doubtSchema, event: nameIdSchema, ranges: listOf(numberRangeSchema) }))
    .max(WITHHELD_MAX)
    .refine((records) => countNumbers(records.flatMap(({ ranges }) => ranges)) <= WITHHELD_MAX, 'has too many numbers'),
  /** The codes that the ledgers' scans name by their numbers in this log. */
  guests: listOf(z.strictObject({ list: listIdSchema, number: countSchema, digest: codeDigestSchema })),
});
export type HandedInLog = z.infer<typeof handedInLogSchema>;

const stampFields = { issued: countSchema, at: timeSchema };
const { tickets, missing } = confirm.requestSchema.shape;
const digests = print.commandSchema.shape.digests.unwrap().max(MAX_TICKETS_PER_BUY).optional();
const gate = z.union([nameIdSchema, z.strictObject({ from: timeSchema, to: timeSchema })]);
const commandSchema = z.discriminatedUnion('op', [
  print.commandSchema.safeExtend({ ...stampFields, tickets, digests }),
  confirm.commandSchema.safeExtend({ ...stampFields, tickets, missing }),
  admit.commandSchema.safeExtend({ ...stampFields, number: countSchema.min(1), gate }),
  shift.commandSchema.safeExtend(stampFields),
]);
const [begun, ended, sale, command, ...otherRecords] = ledgerRecordSchema.options;
const recordSchema = z.discriminatedUnion('t', [
  begun.extend({ uid: textSchema }),
  ended,
  sale.extend({ sale: saleSchema }),
  command.extend({ command: commandSchema }),
  ...otherRecords,
]);

export const handedInLedgerSchema = z.strictObject({
  /** Its path on the machine that it comes from. */
  file: textSchema,
  /** Without the sales and commands that the handed-in log has. */
  records: listOf(recordSchema),
  /** The numbers of the records that damage has destroyed, and the sales that are known to be among them. */
  missingRecords: listOf(countSchema),
  missingSales: listOf(saleIdSchema),
});
export type HandedInLedger = z.infer<typeof handedInLedgerSchema>;

/** What a machine has sold, refunded and admitted, for a site whose log may lack it. It is plain JSON, and holds the tickets' secrets. */
export const handInSchema = z.strictObject({
  /** The applied entries. It is null if there are none, or if only ledgers are handed in. */
  log: handedInLogSchema.nullable(),
  /** Oldest first. */
  ledgers: listOf(handedInLedgerSchema),
  /** The keys that may have signed its tickets. */
  keys: z.array(keyRecordSchema).max(HANDED_IN_KEYS_MAX),
  /** What could not be read, or only in part: the paths of files and folders, and the sales that are beyond the bounds. */
  unread: listOf(textSchema),
});
export type HandIn = z.infer<typeof handInSchema> & {
  /** The kiosk whose ledgers these are, if the receiver knows it. Otherwise each ledger belongs to the kiosk of its first record. */
  readonly kiosk?: KioskId | undefined;
};
