import { readdir, readFile } from 'node:fs/promises';
import path from 'node:path';
import { DATA_FORMAT } from '../../../shared/constants';
import { findLedgerFault, type LedgerOnDisk, type LedgerRecord, ledgerRecordSchema, mayBeOf } from '../../core/formats/ledger';
import { appendDocuments, type DataFile, type Document, openAppendOnlyFile } from './dataFile';
import { ioError, requireFormat, StorageError, schemaError } from './errors';
import { backUpAndTruncate, exists, nullIfNoSuchPath, syncFolder, writeDurably } from './files';
import { createMark, type MarkOptions, markPaths, readMark } from './highWaterMark';
import type { JournalOwner } from './journal';
import { decodeLine, encodeLines, salvage, scan } from './line';
import { listSetAsideFolders } from './setAside';

export const LEDGER_FILE = 'ledger.db';
/** About how many lost records are listed. A forged file may number its last record in the billions. */
const MISSING_LISTED_MAX = 10_000;
const DAMAGED_FAULT = { reason: 'is damaged', discards: 'folder' } as const;

/**
 * Reads all intact records of a ledger. It does not use NeDB, because NeDB would rewrite the file, which a running kiosk may be using.
 * @returns the records, and in `missing` the 1-based numbers of any lost records. Damage at the end of the file counts as one lost record,
 * because the real number is unknown
 * @throws the system's error, or a StorageError for a record that its schema does not accept
 */
export async function readLedger(file: string) {
  const bytes = await readFile(file);
  const { payloads, tail, intactBytes } = scan(bytes);
  const intactPayloads = tail === 'damaged' ? salvage(bytes) : payloads;
  const documents = intactPayloads.map((payload): Document => JSON.parse(payload));
  const ids = new Set(documents.map(({ _id }) => Number(_id)));
  const lastId = Number(documents.at(-1)?._id ?? 0);
  const missingIds = Array.from({ length: Math.min(lastId, ids.size + MISSING_LISTED_MAX) }, (_, index) => index + 1).filter(
    (id) => !ids.has(id),
  );
  const endsIntact = () => {
    const text = bytes.toString('latin1').trimEnd();
    return text.endsWith(intactPayloads.at(-1) ?? '\n');
  };
  if (tail === 'damaged' && !endsIntact()) missingIds.push(lastId + 1);
  const misplaced = documents.findIndex(({ _id }, index) => _id !== index + 1);
  if (misplaced !== -1 && missingIds.length === 0) missingIds.push(misplaced + 1);
  return { records: parseRecords(file, documents), tail: misplaced === -1 ? tail : 'damaged', missing: missingIds, intactBytes, bytes };
}

/** Returns the paths of the ledgers that were set aside in a data folder, oldest first. @throws the system's error */
export async function listSetAsideLedgers(dataFolder: string): Promise<readonly string[]> {
  const list = async (folder: string) => (await readdir(folder).catch(nullIfNoSuchPath)) ?? [];
  const files: string[] = [];
  for (const folder of await listSetAsideFolders(dataFolder)) {
    // A folder that can't be listed may have a ledger. Reading that ledger reports the error, without hiding the other ledgers.
    const names = await list(folder).catch(() => [LEDGER_FILE]);
    if (names.includes(LEDGER_FILE)) files.push(path.join(folder, LEDGER_FILE));
  }
  return files;
}

function parseRecords(file: string, documents: readonly Document[]): LedgerRecord[] {
  return documents.map(({ version, record }) => {
    requireFormat(file, version);
    const parsed = ledgerRecordSchema.safeParse(record);
    if (!parsed.success) throw schemaError(file, parsed.error);
    return parsed.data;
  });
}

/**
 * The ledger of offline sales in the data folder, plus a counter of its records that is stored outside that folder. If the folder is
 * restored from an old copy, the counter exceeds the number of records, so the kiosk detects the restore even without a network. Both files
 * are created with the first record.
 */
export class LedgerFile {
  private readonly file: string;
  private readonly counterName: string;
  /** The path of the counter, or null if there is none yet. */
  private counterFile: string | null = null;
  private data: DataFile | null = null;

  constructor(
    private readonly options: MarkOptions & JournalOwner,
    incarnation: string,
  ) {
    this.file = path.join(options.folder, LEDGER_FILE);
    this.counterName = `ledger-${incarnation}`;
  }

  /**
   * Reads the records of earlier runs, and makes sure that all of them are durable and included in the counter.
   * @param notes a message is appended to this list if a torn write is dropped, or if the kiosk has to stop selling from its reserve
   * @throws StorageError `damaged` if the whole data folder can't be trusted
   */
  async load(folder: Pick<LedgerOnDisk, 'isOriginal' | 'isJournalCurrent'>, notes: string[]): Promise<readonly LedgerRecord[]> {
    const { file } = this;
    const contents = (await exists(file)) ? await readLedger(file) : null;
    const scannedRecords = contents?.records ?? [];
    const counterValue = await this.readCounter();
    const { kiosk, uid } = this.options;
    const isForged = scannedRecords.some((record) => !mayBeOf(kiosk, record) || (record.t === 'begun' && record.uid !== uid));
    const fault =
      contents?.tail === 'damaged' || isForged
        ? DAMAGED_FAULT
        : findLedgerFault({ records: scannedRecords, expectedCount: counterValue, ...folder });
    if (fault?.discards === 'folder')
      throw new StorageError('damaged', `the ledger ${file} ${fault.reason}, so this kiosk can't know what it has sold`);
    if (contents?.tail === 'torn') {
      const copy = await backUpAndTruncate(file, contents.intactBytes, contents.bytes);
      notes.push(`the last write to ${file} was cut short by a crash; the file was copied to ${copy}`);
    }
    if (scannedRecords.length === 0) return [];
    this.data = await openAppendOnlyFile(file, scannedRecords.length);
    const records = parseRecords(file, await this.data.find());
    if (fault !== null) {
      // Make the `gap` record durable before writing a new counter, because a valid counter makes the next start trust the ledger.
      records.push({ t: 'gap' });
      await appendDocuments(this.data, [{ _id: records.length, version: DATA_FORMAT, record: records.at(-1) }]);
      notes.push(`the ledger ${file} ${fault.reason}: this kiosk keeps its vote, but no longer sells from the reserve that it had`);
    }
    await writeCounter(await this.ensureCounter(), records.length);
    return records;
  }

  /** Durably appends the records, then durably updates the counter. Calls must not overlap. @throws StorageError */
  async append(records: readonly LedgerRecord[]): Promise<void> {
    // Create the counter first, because a ledger without one is not trusted.
    const counterPath = await this.ensureCounter();
    this.data ??= await openAppendOnlyFile(this.file, 0);
    const firstId = this.data.lines + 1;
    await appendDocuments(
      this.data,
      records.map((record, index) => ({ _id: firstId + index, version: DATA_FORMAT, record })),
    );
    await writeCounter(counterPath, this.data.lines);
  }

  /** No `append` may be in flight. */
  async close(): Promise<void> {
    await this.data?.close();
  }

  private async ensureCounter(): Promise<string> {
    this.counterFile ??= await createMark(this.options, this.counterName, async (file) => {
      await syncFolder(path.dirname(path.dirname(file)));
      await writeCounter(file, 0);
      return file;
    });
    return this.counterFile;
  }

  /** Returns the counter, or null if there is none. If both of its paths hold one, the higher counts. @throws StorageError */
  private async readCounter(): Promise<number | null> {
    let highest: number | null = null;
    for (const file of markPaths(this.options, this.counterName)) {
      const text = decodeLine((await readMark(file))?.trimEnd() ?? '');
      if (text === null || Number(text) < (highest ?? 0)) continue;
      highest = Number(text);
      this.counterFile = file;
    }
    return highest;
  }
}

/** Writes the counter with a checksum, because a digit that has flipped could let an old ledger pass. @throws StorageError */
export function writeCounter(file: string, recordCount: number): Promise<void> {
  return writeDurably(file, encodeLines([String(recordCount)])).catch((error: unknown) => Promise.reject(ioError('write', file, error)));
}
