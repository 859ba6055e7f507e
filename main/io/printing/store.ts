import path from 'node:path';
import { z } from 'zod';
import { isUnsafeIfStale, NO_SALE, PRINT_REASONS, PRINT_STATES, type PrintJob } from '../../../shared/api/printing';
import {
  ACK_KINDS,
  PRINTER_LABEL_MAX,
  parsePrinterAddress,
  RECEIPT_PRINTER_PREFIX,
  type ReceiptPrinterSettings,
  USB_IDENTITY_LENGTH_MAX,
} from '../../../shared/api/receiptPrinter';
import { saleIdSchema } from '../../../shared/domain/ids';
import { PAPER_TYPES } from '../../../shared/domain/sales/paper';
import { nameIdSchema } from '../../../shared/domain/site/site';
import { appError, MESSAGE_CODES } from '../../../shared/i18n/messages';
import { Collection } from '../storage/collection';

/** A localized message as it is saved on disk. If this version does not know its code, the job is loaded without it. */
const localizedMessageSchema = z.object({
  code: z.enum(MESSAGE_CODES),
  values: z.array(z.unknown()),
});

/** Compares job ids numerically, because the jobs of one order differ only in a number at the end. */
const compareIds = (a: string, b: string) => a.localeCompare(b, 'en', { numeric: true });

const paperSchema = z.enum(PAPER_TYPES);

/** A job as it is saved on disk. `PrintJob` describes the fields. */
export const jobSchema = z.object({
  id: z.string().regex(/^[a-z0-9-]{1,60}$/),
  kind: z.enum(['tickets', 'receipt', 'report']),
  sale: saleIdSchema.or(z.literal(NO_SALE)),
  report: z.object({ shift: z.int(), z: z.string().nullable(), drop: z.string().optional(), deposit: z.int().optional() }).optional(),
  clerk: z.string().min(1).max(64),
  tickets: z.array(z.object({ event: nameIdSchema, number: z.int().min(1), copy: z.int().min(0).nullable() })),
  copy: z.int().min(0).nullable(),
  printer: z.string().nullable(),
  paper: paperSchema,
  state: z.enum(PRINT_STATES),
  handOver: z.literal(true).optional(),
  after: z.int().optional(),
  isProven: z.literal(true).optional(),
  hasPrinterRecovered: z.literal(true).optional(),
  reason: z.enum(PRINT_REASONS).nullable(),
  detail: z.union([z.string(), localizedMessageSchema]).nullable().catch(null),
  file: z.string().nullable(),
  at: z.number(),
});
export const choiceSchema = z.object({
  printer: z.string().nullable(),
  paper: paperSchema,
  usesPrinterSheet: z.literal(true).optional(),
  isDefault: z.literal(true).optional(),
});

export const receiptPrinterNameSchema = z.string().max(40).startsWith(RECEIPT_PRINTER_PREFIX);
export const receiptPrinterFormSchema = z.strictObject({
  label: z.string().trim().min(1).max(PRINTER_LABEL_MAX),
  address: z.string().refine((address) => parsePrinterAddress(address) !== null, 'must be a host or a USB printer'),
  identity: z.string().max(USB_IDENTITY_LENGTH_MAX).optional(),
  paper: z.enum(['roll80', 'roll58']),
  hasDrawer: z.boolean(),
});
export const receiptPrintersSchema = z
  .array(
    receiptPrinterFormSchema.strip().extend({
      name: receiptPrinterNameSchema,
      proof: z.enum(ACK_KINDS).nullable(),
      reportsStatus: z.boolean(),
      hasTwin: z.literal(true).optional(),
    }),
  )
  .readonly();

/**
 * `usesPrinterSheet` may be missing in a saved choice, whose sheet then has the site's size. `isDefault` is set if nobody has chosen, and
 * this was the system's default printer.
 */
export type SavedChoice = z.infer<typeof choiceSchema>;

/** The print queue as loaded from disk. The jobs are sorted oldest first. */
export interface SavedQueue {
  readonly store: PrintQueueStore;
  readonly jobs: readonly PrintJob[];
  readonly choice: SavedChoice | null;
  readonly receiptPrinters: readonly ReceiptPrinterSettings[];
}

/** The print jobs and the printers on disk. A change resolves once it is durable, or rejects with a message for the clerk. */
export class PrintQueueStore {
  private readonly jobs: Collection<PrintJob>;
  private readonly choice: Collection<SavedChoice>;
  private readonly receiptPrinters: Collection<{ readonly printers: readonly ReceiptPrinterSettings[] }>;

  constructor(
    private readonly folder: string,
    log: (line: string) => void,
  ) {
    const file = path.join(folder, 'jobs.db');
    this.jobs = new Collection<PrintJob>({ file, schema: jobSchema, isUnsafeIfStale, log });
    this.choice = new Collection({ file: path.join(folder, 'choice.db'), schema: choiceSchema, log });
    this.receiptPrinters = new Collection({
      file: path.join(folder, 'printers.db'),
      schema: z.object({ printers: receiptPrintersSchema }),
      log,
    });
  }

  /** Loads the saved queue. Anything that can't be read is logged and skipped. */
  async load(): Promise<SavedQueue> {
    const [jobs, [choice = null], [list]] = await Promise.all([this.jobs.load(), this.choice.load(), this.receiptPrinters.load()]);
    return {
      store: this,
      jobs: jobs.sort((a, b) => a.at - b.at || compareIds(a.id, b.id)),
      choice,
      receiptPrinters: list?.printers ?? [],
    };
  }

  /** Saves new jobs. If it fails, none of them is saved. */
  add(jobs: readonly PrintJob[]): Promise<void> {
    return this.jobs.insert(jobs.map((job) => [job.id, job])).catch(this.throwUnwritable);
  }

  save(job: PrintJob): Promise<void> {
    return this.jobs.set(job.id, job).catch(this.throwUnwritable);
  }

  saveChoice(choice: SavedChoice): Promise<void> {
    return this.choice.set('choice', { ...choice, usesPrinterSheet: true }).catch(this.throwUnwritable);
  }

  saveReceiptPrinters(printers: readonly ReceiptPrinterSettings[]): Promise<void> {
    return this.receiptPrinters.set('printers', { printers }).catch(this.throwUnwritable);
  }

  remove(id: string): Promise<void> {
    return this.jobs.remove(id).catch(this.throwUnwritable);
  }

  private readonly throwUnwritable = (error: NodeJS.ErrnoException): never => {
    throw appError('queue_unwritable', this.folder, error.code ?? String(error));
  };
}

export function getPrintFolder(dataFolder: string): string {
  return path.join(dataFolder, 'printing');
}
