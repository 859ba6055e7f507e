import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import path from 'node:path';
import { z } from 'zod';
import { saleIdSchema } from '../../shared/commands/fields';
import { PAPERS, type PrintChoice, type PrintJobView } from '../../shared/printing';
import { ENGLISH, type SaidCode, told } from '../../shared/said';
import { nameIdSchema } from '../../shared/site';
import { FOLDER_MODE, makeFolder, writeDurably } from '../storage/files';

/** A message saved on disk. Unknown codes of another version are dropped. */
const saidSchema = z.object({
  code: z.string().refine((code): code is SaidCode => Object.hasOwn(ENGLISH, code)),
  values: z.array(z.unknown()),
});

const JOB_SUFFIX = '.job.json';
const CHOICE_FILE = 'choice.json';
/** Jobs that were ordered together differ by the number at the end of their ids. Built on first use, because it takes 8 ms. */
const inOrder = (a: string, b: string) => a.localeCompare(b, 'en', { numeric: true });

const jobSchema = z.object({
  id: z.string().regex(/^[a-z0-9-]{1,60}$/),
  kind: z.enum(['tickets', 'receipt']),
  sale: saleIdSchema,
  clerk: z.string().min(1).max(64),
  tickets: z.array(z.object({ event: nameIdSchema, number: z.int().min(1), copy: z.int().min(0).nullable() })),
  copy: z.int().min(0).nullable().default(null),
  printer: z.string().nullable(),
  paper: z.enum(PAPERS),
  state: z.enum(['queued', 'rendering', 'submitted', 'printing', 'done', 'failed', 'unknown']),
  reason: z
    .enum([
      'refused',
      'no_majority',
      'not_rendered',
      'not_written',
      'not_taken',
      'cancelled',
      'aborted',
      'restarted',
      'vanished',
      'not_told',
    ])
    .nullable(),
  detail: z.union([z.string(), saidSchema]).nullable(),
  file: z.string().nullable(),
  at: z.number(),
});
const choiceSchema = z.object({ printer: z.string().nullable(), paper: z.enum(PAPERS) });

export type PrintJob = PrintJobView;

/**
 * The jobs of the print queue on disk, one file each. Each file is written, synced and renamed, so that a power cut leaves the old one or
 * the new one. Unreadable files are left alone and logged.
 */
export class Records {
  private last: Promise<unknown> = Promise.resolve();

  constructor(
    private readonly folder: string,
    private readonly log: (line: string) => void,
  ) {}

  /** Runs changes one after another. */
  inTurn<T>(change: () => Promise<T>): Promise<T> {
    const done = this.last.then(change);
    this.last = done.catch(() => undefined);
    return done;
  }

  load(): { readonly jobs: readonly PrintJob[]; readonly choice: PrintChoice | null } {
    const jobs: PrintJob[] = [];
    let choice: PrintChoice | null = null;
    try {
      mkdirSync(this.folder, { recursive: true, mode: FOLDER_MODE });
      for (const name of readdirSync(this.folder)) {
        if (name.endsWith(JOB_SUFFIX)) {
          const job = this.read(name, jobSchema);
          if (job !== null) jobs.push(job);
        } else if (name === CHOICE_FILE) choice = this.read(name, choiceSchema);
      }
    } catch (error) {
      this.log(`the print queue in ${this.folder} can't be read: ${(error as Error).message}`);
    }
    return { jobs: jobs.sort((a, b) => a.at - b.at || inOrder(a.id, b.id)), choice };
  }

  /** Resolves once the job is durable. @throws Error with a message for the clerk */
  save(job: PrintJob): Promise<void> {
    return this.write(`${job.id}${JOB_SUFFIX}`, job);
  }

  saveChoice(choice: PrintChoice): Promise<void> {
    return this.write(CHOICE_FILE, choice);
  }

  async remove(id: string): Promise<void> {
    await rm(path.join(this.folder, `${id}${JOB_SUFFIX}`), { force: true });
  }

  private read<T>(name: string, schema: z.ZodType<T>): T | null {
    try {
      return schema.parse(JSON.parse(readFileSync(path.join(this.folder, name), 'utf8')));
    } catch {
      this.log(`${path.join(this.folder, name)} can't be read, and is left out of the print queue`);
      return null;
    }
  }

  private async write(name: string, value: unknown): Promise<void> {
    try {
      await makeFolder(this.folder, FOLDER_MODE);
      await writeDurably(path.join(this.folder, name), JSON.stringify(value));
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      throw told('queue_unwritable', this.folder, code ?? String(error));
    }
  }
}
