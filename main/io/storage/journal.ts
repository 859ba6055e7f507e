import { readdir, readFile, rm } from 'node:fs/promises';
import path from 'node:path';
import { z } from 'zod';
import {
  type Ballot,
  ballotSchema,
  compareBallots,
  incarnationSchema,
  isSameBallot,
  type KioskId,
  kioskIdSchema,
  type Slot,
  ZERO_BALLOT,
} from '../../../shared/ballot';
import type { Command } from '../../../shared/commands';
import { type JournalRecord, journalRecordSchema } from '../../core/formats/journal';
import { bootstrapSchema, type Value } from '../../core/formats/values';
import { tryParseJson } from '../../lib/json';
import { type DataFile, openAppendOnlyFile } from './dataFile';
import { newerFormatError, requireFormat, StorageError, schemaError } from './errors';
import { backUpAndTruncate, nullIfNoSuchPath, syncFolder } from './files';
import { salvage, scanWholeGroups } from './line';

export const SEGMENT_NAME = /^journal-(\d{6})\.db$/;

/** The first record of each segment: the owner of the journal, and a summary of earlier segments. */
const headerSchema = z.strictObject({
  version: z.int(),
  kiosk: kioskIdSchema,
  uid: z.string(),
  incarnation: incarnationSchema,
  /** The highest ballot that this kiosk promised or accepted before this segment, including the ballots of its own campaigns. */
  promised: ballotSchema,
  /** The bootstrap entry that this kiosk has signed, or null. */
  signed: bootstrapSchema.nullable(),
  /** The commit index before this segment. */
  commitIndex: z.int().min(0),
  /** The `_id` of the last record before this segment. */
  last: z.int().min(0),
  /** The slot of the snapshot that the journal builds on, or 0 if there is none. */
  snapshot: z.int().min(0),
  /** The number of the oldest segment that is still needed. The snapshot covers everything in earlier ones. */
  first: z.int().min(1),
  /** False if this kiosk's earlier data were lost or set aside, because the site may then have a log already. */
  mayBootstrap: z.boolean(),
});
export type SegmentHeader = z.infer<typeof headerSchema>;

export interface JournalOwner {
  readonly folder: string;
  readonly kiosk: KioskId;
  readonly uid: string;
}

/** A summary of the records so far, which goes into the header of the next segment. */
export class JournalSummary {
  promised = ZERO_BALLOT;
  /** The bootstrap entry that this kiosk has signed, or null. */
  signed: SegmentHeader['signed'] = null;
  /** The highest slot known to be chosen (the commit index). */
  commitIndex = 0;

  add(record: JournalRecord): void {
    if (record.t === 'sign') this.signed = record.bootstrap;
    if (record.t === 'promise' || record.t === 'accept') {
      if (compareBallots(record.ballot, this.promised) > 0) this.promised = record.ballot;
    }
    if (record.t === 'accept' || record.t === 'commit') this.commitIndex = Math.max(this.commitIndex, record.commitIndex);
    if (record.t === 'learn') this.commitIndex = Math.max(this.commitIndex, record.slot);
  }
}

/** What the store needs to know to decide when a segment can be deleted. */
export interface SegmentInfo {
  readonly number: number;
  /** The highest slot among the segment's `accept` and `learn` records. */
  highestSlot: Slot;
}

export function segmentFile(folder: string, number: number): string {
  return path.join(folder, `journal-${String(number).padStart(6, '0')}.db`);
}

/** Returns the numbers of a data folder's segments, in ascending order. */
export async function listSegments(folder: string): Promise<number[]> {
  return (await readdir(folder))
    .map((name) => SEGMENT_NAME.exec(name)?.[1])
    .filter((digits) => digits !== undefined)
    .map(Number)
    .sort((a, b) => a - b);
}

export interface JournalContents {
  /** The uid of the site. It is undefined if no segment is readable. */
  readonly uid: string | undefined;
  readonly incarnation: string | undefined;
  /** The last entry that was written for each slot. Those up to `commitIndex` are chosen. */
  readonly entries: ReadonlyMap<Slot, { readonly ballot: Ballot; readonly value: Value }>;
  readonly commitIndex: Slot;
  /** The kiosk's own commands that have been in flight, oldest first. */
  readonly pending: readonly Command[];
  /** The first damage, or null. A torn last write is none. */
  readonly damage: string | null;
}

/**
 * Reads a journal, and changes nothing. The kiosk may be running. Intact records after a fault are read too, but don't raise the commit
 * index, because a record that is lost may have replaced an entry.
 * @throws the system's error if the folder exists, but can't be listed
 */
export async function readJournal(folder: string): Promise<JournalContents> {
  const list = async () => (await listSegments(folder).catch(nullIfNoSuchPath)) ?? [];
  const numbers = await list();
  // The segments before a gap are stale, and may hold values that were overwritten since.
  const firstIndex = numbers.findLastIndex((number, index) => number - 1 !== (numbers[index - 1] ?? 0));
  const current = numbers.slice(Math.max(0, firstIndex));
  const summary = new JournalSummary();
  const entries = new Map<Slot, { ballot: Ballot; value: Value }>();
  const pending: Command[] = [];
  let header: SegmentHeader | undefined;
  let lastId: number | undefined;
  let damage: string | null = null;
  for (const number of current) {
    const file = segmentFile(folder, number);
    const bytes = await readFile(file).catch((error: NodeJS.ErrnoException) => error);
    if (bytes instanceof Error) {
      // A running kiosk may have deleted the segment since it was listed.
      if (!(await list()).includes(number)) return readJournal(folder);
      damage ??= `the journal ${file} can't be read (${bytes.code})`;
      continue;
    }
    // Half of a recovery would commit entries that nobody has chosen.
    const { payloads, intactBytes, tail } = scanWholeGroups(bytes);
    for (const [index, payload] of [...payloads, ...salvage(bytes.subarray(intactBytes))].entries()) {
      const document = tryParseJson(payload) as { _id?: number; h?: unknown; r?: unknown } | undefined;
      const head = headerSchema.safeParse(document?.h).data;
      const record = head ? ({ t: 'commit', commitIndex: head.commitIndex } as const) : journalRecordSchema.safeParse(document?.r).data;
      const isIntact = index < payloads.length;
      if (isIntact && (record === undefined || document?._id !== (lastId ?? head?.last ?? Number.NaN) + 1))
        damage ??= `the journal ${file} is damaged after record ${lastId ?? 0}`;
      if (isIntact) lastId = document?._id;
      header = head ?? header;
      if (record?.t === 'pending') pending.push(record.command);
      if ((record?.t === 'accept' || record?.t === 'learn') && record.slot > summary.commitIndex) entries.set(record.slot, record);
      if (record !== undefined && isIntact && damage === null) summary.add(record);
    }
    if (tail === 'damaged' || (tail === 'torn' && number !== current.at(-1)))
      damage ??= `the journal ${file} is damaged at byte ${intactBytes}`;
  }
  if (header !== undefined && current[0]! > header.first) damage ??= `the journal in ${folder} lacks its segment ${current[0]! - 1}`;
  return { uid: header?.uid, incarnation: header?.incarnation, entries, commitIndex: summary.commitIndex, pending, damage };
}

/** Checks and loads the segments in order. NeDB rewrites them, so the data folder must be locked. */
export class JournalReader {
  readonly records: JournalRecord[] = [];
  readonly summary = new JournalSummary();
  readonly segments: SegmentInfo[] = [];
  header: SegmentHeader | null = null;
  /** The highest ballot promised before the oldest remaining segment. */
  promisedBefore = ZERO_BALLOT;
  lastId = 0;
  lastSegment: DataFile | null = null;

  constructor(
    private readonly owner: JournalOwner,
    readonly notes: string[],
  ) {}

  /**
   * Loads one segment, and truncates a torn write at the end of the last one.
   * @param hasMarker whether the data folder has the marker file `journal.exists`, which proves that the folder once had a journal
   * @throws StorageError if the segment is damaged, has another format, or belongs to another kiosk or site
   */
  async read(number: number, isLast: boolean, hasMarker: boolean): Promise<void> {
    const file = segmentFile(this.owner.folder, number);
    const bytes = await readFile(file);
    // Half of a recovery would commit entries that nobody has chosen, in the old log.
    const result = scanWholeGroups(bytes);
    const hasFault = result.tail !== 'whole';
    if (hasFault && (result.tail === 'damaged' || !isLast)) throw this.damagedError(file, `is damaged at byte ${result.intactBytes}`);
    if (result.payloads.length === 0) {
      // Only the last segment may lack a complete header, which means that a crash interrupted its creation.
      if (!isLast || (this.header === null && hasMarker)) throw this.damagedError(file, 'is empty');
      await this.deleteEmptySegment(file, bytes);
      return;
    }
    if (hasFault) {
      const copy = await backUpAndTruncate(file, result.intactBytes, bytes);
      this.notes.push(
        `the last write was cut short by a crash: ${bytes.length - result.intactBytes} bytes cut from ${file}, copied to ${copy}`,
      );
    }
    // Check the order of the records before NeDB loads the file, because NeDB's rewrite would sort the lines and drop repeated ones.
    for (const [index, payload] of result.payloads.entries()) this.checkLine(file, payload, index === 0);
    this.segments.push({ number, highestSlot: 0 });
    this.lastSegment = await openAppendOnlyFile(file, result.payloads.length);
    for (const { r } of (await this.lastSegment.find()).slice(1)) this.loadRecord(file, r);
  }

  private async deleteEmptySegment(file: string, bytes: Buffer): Promise<void> {
    if (bytes.length > 0)
      this.notes.push(
        `a new segment of the journal was cut short by a crash before it was used; copied to ${await backUpAndTruncate(file, 0, bytes)}`,
      );
    await rm(file);
    await syncFolder(this.owner.folder);
  }

  private checkLine(file: string, payload: string, isFirst: boolean): void {
    const document = tryParseJson(payload) as { _id?: unknown; h?: unknown } | undefined;
    if (document === undefined) throw this.damagedError(file, 'holds a record that is not JSON');
    if (isFirst) this.loadHeader(file, document.h);
    if (document._id !== this.lastId + 1) throw this.damagedError(file, `holds record ${String(document._id)} after record ${this.lastId}`);
    this.lastId += 1;
  }

  private loadHeader(file: string, value: unknown): void {
    const version = (value as { version?: unknown } | undefined)?.version;
    if (version === undefined) throw this.damagedError(file, 'does not begin with its head');
    requireFormat(file, version);
    const parsed = headerSchema.safeParse(value);
    if (!parsed.success) throw newerFormatError(file);
    const header = parsed.data;
    checkOwner(this.owner, header.kiosk, header.uid);
    const { summary } = this;
    if (this.header === null) {
      // The header of the oldest remaining segment summarizes the deleted ones.
      this.lastId = header.last;
      this.promisedBefore = header.promised;
      summary.promised = header.promised;
      summary.signed = header.signed;
      summary.commitIndex = header.commitIndex;
    }
    const isContinuation =
      header.last === this.lastId &&
      isSameBallot(header.promised, summary.promised) &&
      header.commitIndex === summary.commitIndex &&
      (this.header === null || this.header.incarnation === header.incarnation);
    if (!isContinuation) throw this.damagedError(file, 'does not continue the segment before it');
    this.header = header;
  }

  private loadRecord(file: string, value: unknown): void {
    const parsed = journalRecordSchema.safeParse(value);
    if (!parsed.success) throw schemaError(file, parsed.error);
    this.records.push(parsed.data);
    this.summary.add(parsed.data);
    const segment = this.segments.at(-1)!;
    segment.highestSlot = Math.max(segment.highestSlot, recordSlot(parsed.data));
  }

  private damagedError(file: string, problem: string): StorageError {
    return new StorageError('damaged', `the journal ${file} ${problem}, and it may have held a vote`);
  }
}

/** Returns the slot of an `accept` or `learn` record, and 0 for other records. */
export function recordSlot(record: JournalRecord): Slot {
  return record.t === 'accept' || record.t === 'learn' ? record.slot : 0;
}

/** Checks that a data folder belongs to this kiosk and site. @throws StorageError if it does not */
export function checkOwner(owner: JournalOwner, kiosk: number, uid: string): void {
  if (kiosk !== owner.kiosk) {
    throw new StorageError(
      'foreign',
      `the data folder ${owner.folder} belongs to kiosk ${kiosk}, not to kiosk ${owner.kiosk}; give each kiosk a folder of its own`,
    );
  }
  if (uid !== owner.uid) {
    throw new StorageError(
      'foreign',
      `the data folder ${owner.folder} belongs to another site (uid ${uid}, this site's is ${owner.uid}); give this site a folder of its own`,
    );
  }
}
