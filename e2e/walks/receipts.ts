/** What customers were told, and which tickets they hold. A walk's end is judged by this record, and not by what any log says. */
import { readdir, readFile } from 'node:fs/promises';
import path from 'node:path';
import { ARCHIVE_FOLDER } from '../../main/io/storage/archive';
import { nullIfMissing } from '../../main/io/storage/files';
import { LEDGER_FILE } from '../../main/io/storage/ledgerFile';

interface Request {
  readonly requestId: string;
  /**
   * The texts that a line of an archive or a ledger has if it records this. It is null if such a line proves nothing, for example because the
   * request has timed out, and may have been refused.
   */
  readonly marks: readonly string[] | null;
}

export interface Ticket {
  readonly number: number;
  /** The text of its QR code. */
  readonly code: string;
}

export interface Sale extends Request {
  readonly kind: 'sale';
  /** The id on its tickets. */
  readonly id: string;
  /** The kiosk that has signed them. */
  readonly seller: { readonly revoked: 'retired' | 'stolen' | null };
  /** The name of the log in which it was made. */
  readonly log: string;
  readonly tickets: readonly Ticket[];
  /** Set if a lying disk has forked its log. Another sale may have the same id, so its customers come back only for the verdict. */
  readonly isForked: boolean;
}

export type Receipt =
  Sale | (Request & { readonly kind: 'refund'; readonly sale: Sale }) | (Request & { readonly kind: 'admission'; readonly ticket: Ticket });

type Part = 'archive' | 'ledger';

/** Returns the lines of a data folder's applied entries and of its ledger. They are what a kiosk hands in. */
export async function readLines(data: string, parts: readonly Part[] = ['archive', 'ledger']): Promise<string[]> {
  const archive = path.join(data, ARCHIVE_FOLDER);
  const files = {
    archive: ((await readdir(archive).catch(nullIfMissing)) ?? []).map((name) => path.join(archive, name)),
    ledger: [path.join(data, LEDGER_FILE)],
  };
  const texts = await Promise.all(parts.flatMap((part) => files[part]).map((file) => readFile(file, 'latin1').catch(nullIfMissing)));
  return texts.flatMap((text) => text?.split('\n').slice(0, -1) ?? []);
}

export function findLine(lines: readonly string[], marks: readonly string[]): string | undefined {
  return lines.find((line) => marks.every((mark) => line.includes(mark)));
}

/** Returns those of the receipts that a data folder has. It searches the text, so that no mistake in the product's readers hides one. */
export async function listRecorded(receipts: readonly Receipt[], data: string, parts?: readonly Part[]): Promise<Receipt[]> {
  const lines = await readLines(data, parts);
  return receipts.filter(({ marks }) => marks !== null && findLine(lines, marks) !== undefined);
}
