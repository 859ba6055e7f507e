import { type FileHandle, mkdir, open, readdir, readFile, rm } from 'node:fs/promises';
import path from 'node:path';
import type { Slot } from '../../../shared/ballot';
import { localized } from '../../../shared/i18n/messages';
import { invariant } from '../../../shared/invariant';
import type { AppliedEntry } from '../../core/formats/appliedEntry';
import { tryParseJson } from '../../lib/json';
import { ioError, StorageError } from './errors';
import { FILE_MODE, FOLDER_MODE, move, nullIfMissing, nullIfNoSuchPath, syncFolder, TEMP_SUFFIX, writeDurably } from './files';
import { encodeLines, escapeNonAscii, isUnwrittenLine, lineBytes, salvage, scan, writeLine } from './line';

export const ARCHIVE_FOLDER = 'archive';
const SEALED_FILE_PATTERN = /^(\d{12})-(\d{12})\.db$/;
const OPEN_FILE_PATTERN = /^(\d{12})-open\.db$/;
/** A file is sealed, that is, closed permanently, when it reaches either of these limits. */
const FILE_BYTES_MAX = 1024 * 1024;
const FILE_ENTRIES_MAX = 4_096;
/** The initial size of the buffer that mirrors the open file. It doubles whenever it is full. */
const INITIAL_BUFFER_BYTES = 64 * 1024;
const DATA_LOSS_CODES: ReadonlySet<string> = new Set(['ENOENT', 'EIO']);
const CACHED_FILES_MAX = 2;

interface SlotRange {
  readonly first: Slot;
  readonly last: Slot;
}

/**
 * The archive file that is being written, with a copy of it in memory. The copy is kept as bytes rather than as entry objects, because
 * thousands of long-lived objects would slow down garbage collection.
 */
class OpenFile {
  private length = 0;
  private readonly lineOffsets: number[] = [];

  /**
   * @param bytes the buffer for the in-memory copy. It is reused from the previous file, because allocating new buffers would trigger full
   * garbage collections
   */
  constructor(
    readonly first: Slot,
    readonly handle: FileHandle,
    public bytes: Buffer,
  ) {}

  /** The last slot in the file, or `first - 1` if the file is empty. */
  get last(): Slot {
    return this.first + this.lineOffsets.length - 1;
  }

  get isFull(): boolean {
    return this.length >= FILE_BYTES_MAX || this.lineOffsets.length >= FILE_ENTRIES_MAX;
  }

  /** Writes consecutive entries until the file is full. Returns how many it wrote. */
  async append(entries: readonly AppliedEntry[]): Promise<number> {
    const startOffset = this.length;
    let count = 0;
    for (; count < entries.length && entries[count]!.slot === this.last + 1 && !this.isFull; count += 1) this.add(entries[count]!);
    // Write asynchronously, because when a disk hangs, even writes to the page cache block after a few seconds.
    await this.handle.writeFile(this.bytes.subarray(startOffset, this.length));
    return count;
  }

  private add(entry: AppliedEntry): void {
    const payload = encodeEntry(entry);
    const end = this.length + lineBytes(payload);
    if (end > this.bytes.length) this.bytes = Buffer.concat([this.bytes], Math.max(end, 2 * this.bytes.length));
    this.lineOffsets.push(this.length);
    this.length = writeLine(this.bytes, this.length, payload, lineBytes(payload));
  }

  /**
   * Reads the entries in slots [from, to]. If they exceed `maxBytes`, returns as many as fit, but at least one.
   * @param end which end of the range to keep in that case
   */
  read(from: Slot, to: Slot, maxBytes: number, end: 'first' | 'last'): readonly AppliedEntry[] {
    const offsetAt = (slot: Slot) => this.lineOffsets[slot - this.first] ?? this.length;
    if (end === 'first') while (to > from && offsetAt(to + 1) - offsetAt(from) > maxBytes) to -= 1;
    else while (from < to && offsetAt(to + 1) - offsetAt(from) > maxBytes) from += 1;
    return decodeEntries(this.bytes.subarray(offsetAt(from), offsetAt(to + 1)), from);
  }
}

/**
 * Stores every applied entry, in files of about 1 MiB that use the journal's checksummed line format. The archive holds no votes, so a
 * damaged file is simply renamed and its entries are fetched from a peer. Only `sync` waits for the disk. NeDB is not used, because it
 * would keep every entry in memory.
 */
export class Archive {
  private readonly folder: string;
  private sealedFiles: SlotRange[] = [];
  private openFile: OpenFile | null = null;
  private spareBuffer: Buffer = Buffer.allocUnsafeSlow(INITIAL_BUFFER_BYTES);
  private readonly cache = new Map<string, readonly AppliedEntry[]>();
  /** The newest slot when the archive was opened. */
  private lastSlotAtOpen: Slot = 0;

  private constructor(
    dataFolder: string,
    private readonly log: (line: string) => void,
  ) {
    this.folder = path.join(dataFolder, ARCHIVE_FOLDER);
  }

  /** Opens or creates the archive in a data folder, and seals a file that an earlier run left open. @throws the system's error */
  static async open(dataFolder: string, log: (line: string) => void = () => {}): Promise<Archive> {
    const archive = new Archive(dataFolder, log);
    await mkdir(archive.folder, { recursive: true, mode: FOLDER_MODE });
    // Sync the folder, because directory entries that a killed process created may not be durable yet.
    await syncFolder(archive.folder);
    for (const name of (await readdir(archive.folder)).sort()) {
      const [, first, last] = SEALED_FILE_PATTERN.exec(name) ?? [];
      if (first !== undefined && last !== undefined) archive.sealedFiles.push({ first: Number(first), last: Number(last) });
      else if (OPEN_FILE_PATTERN.test(name)) await archive.sealLeftoverFile(name);
      else if (name.endsWith(TEMP_SUFFIX)) await rm(path.join(archive.folder, name));
    }
    archive.sealedFiles.sort((a, b) => a.first - b.first || b.last - a.last);
    archive.sealedFiles = archive.sealedFiles.filter(({ last }, index, all) => all.slice(0, index).every((earlier) => earlier.last < last));
    archive.lastSlotAtOpen = archive.last;
    return archive;
  }

  /** The last archived slot, or 0 if the archive is empty. */
  get last(): Slot {
    return this.openFile?.last ?? this.sealedFiles.at(-1)?.last ?? 0;
  }

  /** The oldest slot from which the archive has every entry up to `last`, without a gap. */
  get firstSlot(): Slot {
    let first = this.openFile?.first ?? (this.sealedFiles.at(-1)?.last ?? 0) + 1;
    for (let index = this.sealedFiles.length - 1; index >= 0 && this.sealedFiles[index]!.last >= first - 1; index -= 1)
      first = Math.min(first, this.sealedFiles[index]!.first);
    return first;
  }

  /**
   * Appends entries in slot order. There may be a gap where a snapshot replaced the log. Entries that are already archived, such as those
   * replayed after a restart, are skipped.
   * @throws StorageError if the replayed entries differ from the archived ones, or if the write fails
   */
  async append(entries: readonly AppliedEntry[]): Promise<void> {
    try {
      await this.appendAll(entries);
    } catch (error) {
      throw ioError('history', this.folder, error);
    }
  }

  /** Resolves once everything appended is durable. */
  async sync(): Promise<void> {
    await this.openFile?.handle.datasync();
    await syncFolder(this.folder);
  }

  /** Reads about `maxBytes` of consecutive entries in slots [from, to]. It returns at least one if the archive has slot `from`. */
  async read(from: Slot, maxBytes: number, to = Number.POSITIVE_INFINITY): Promise<readonly AppliedEntry[]> {
    const { openFile } = this;
    if (openFile !== null && from >= openFile.first)
      return from > openFile.last ? [] : openFile.read(from, Math.min(to, openFile.last), maxBytes, 'first');
    const file = this.sealedFiles.find(({ first, last }) => first <= from && from <= last);
    if (file === undefined) return [];
    const entries = await this.readSealed(file);
    return entries === null ? [] : takeUpToBytes(entries.slice(from - file.first, to - file.first + 1), maxBytes);
  }

  /** Like `read`, but returns the entries that end at slot `to`. */
  async readBackward(to: Slot, maxBytes: number): Promise<readonly AppliedEntry[]> {
    const { openFile } = this;
    if (openFile !== null && to >= openFile.first) return openFile.read(openFile.first, Math.min(to, openFile.last), maxBytes, 'last');
    const file = this.sealedFiles.find(({ first, last }) => first <= to && to <= last);
    if (file === undefined) return [];
    const entries = await this.readSealed(file);
    return entries === null ? [] : takeUpToBytes(entries.slice(0, to - file.first + 1).reverse(), maxBytes).toReversed();
  }

  /**
   * Fills a gap with consecutive entries that the caller has verified. If the page overlaps entries that are already archived, only the
   * part after the overlap is inserted, and the caller must fetch the earlier part again. It must not run concurrently with `append`.
   * @throws StorageError if the write fails
   */
  async insert(page: readonly AppliedEntry[]): Promise<void> {
    const files = [...this.sealedFiles, ...(this.openFile === null ? [] : [this.openFile])];
    const entries = page.slice(1 + page.findLastIndex(({ slot }) => files.some(({ first, last }) => first <= slot && slot <= last)));
    if (entries.length === 0) return;
    const first = entries[0]!.slot;
    const last = entries.at(-1)!.slot;
    invariant(last - first + 1 === entries.length, 'inserted history must not have a gap');
    try {
      // If the new entries come after the open file, seal it. Later slots can't be appended to it without leaving a gap.
      if (this.openFile !== null && this.last < first) await this.seal();
      await writeDurably(path.join(this.folder, sealedFileName({ first, last })), encodeLines(entries.map(encodeEntry)));
    } catch (error) {
      throw ioError('history', this.folder, error);
    }
    this.sealedFiles.push({ first, last });
    this.sealedFiles.sort((a, b) => a.first - b.first);
  }

  async close(): Promise<void> {
    await this.openFile?.handle.close();
    this.openFile = null;
  }

  private async appendAll(entries: readonly AppliedEntry[]): Promise<void> {
    // Comparing one replayed slot is enough, because state hashes are chained: if they match there, all earlier slots match too.
    const replayedEntry = entries.find(({ slot }) => slot === this.lastSlotAtOpen);
    if (replayedEntry !== undefined) {
      const [archivedEntry] = await this.read(replayedEntry.slot, 1);
      if (archivedEntry !== undefined && archivedEntry.hash !== replayedEntry.hash)
        throw new StorageError('damaged', localized('history_contradicts', replayedEntry.slot));
    }
    let remainingEntries = entries.filter(({ slot }) => slot > this.last);
    while (remainingEntries.length > 0) {
      const first = remainingEntries[0]!.slot;
      if (this.openFile !== null && first !== this.last + 1) await this.seal();
      this.openFile ??= await this.createOpenFile(first);
      remainingEntries = remainingEntries.slice(await this.openFile.append(remainingEntries));
      if (this.openFile.isFull) await this.seal();
    }
  }

  private async createOpenFile(first: Slot): Promise<OpenFile> {
    const handle = await open(path.join(this.folder, openFileName(first)), 'a', FILE_MODE);
    return new OpenFile(first, handle, this.spareBuffer);
  }

  private async seal(): Promise<void> {
    const { openFile } = this;
    if (openFile === null) return;
    await openFile.handle.sync();
    const file = { first: openFile.first, last: openFile.last };
    await move(path.join(this.folder, openFileName(openFile.first)), path.join(this.folder, sealedFileName(file)));
    await syncFolder(this.folder);
    this.openFile = null;
    this.spareBuffer = openFile.bytes;
    this.sealedFiles.push(file);
    // Close the file last, because a snapshot that is being saved may still be syncing it.
    await openFile.handle.close();
  }

  /**
   * Seals a file that an earlier run left open, keeping only its complete lines. Any entries that were cut off are still in the journal.
   */
  private async sealLeftoverFile(name: string): Promise<void> {
    const file = path.join(this.folder, name);
    const first = Number(OPEN_FILE_PATTERN.exec(name)![1]);
    const entries = decodeEntries(await readFile(file), first);
    if (entries.length > 0) await this.insert(entries);
    await rm(file, { force: true });
  }

  /** Reads a sealed file. If the file is damaged, renames it and returns null. Its entries are later fetched from a peer. */
  private async readSealed(file: SlotRange): Promise<readonly AppliedEntry[] | null> {
    const filePath = path.join(this.folder, sealedFileName(file));
    const cached = this.cache.get(filePath);
    if (cached !== undefined) return cached;
    // Try twice, because the error may be temporary, and no peer may have these entries.
    const bytes = await readFile(filePath).catch((error: unknown) => {
      this.log(ioError('load', filePath, error).message);
      return readFile(filePath).catch(emptyIfLost);
    });
    const entries = decodeEntries(bytes, file.first);
    if (entries.length !== file.last - file.first + 1) {
      this.sealedFiles = this.sealedFiles.filter((other) => other !== file);
      this.log(`${filePath} is damaged or missing; its entries will be fetched from another kiosk`);
      await move(filePath, `${filePath}.damaged`).catch(nullIfMissing);
      return null;
    }
    this.cache.set(filePath, entries);
    if (this.cache.size > CACHED_FILES_MAX) this.cache.delete(this.cache.keys().next().value!);
    return entries;
  }
}

function encodeEntry({ slot, ballot, value, results, hash }: AppliedEntry): string {
  return escapeNonAscii(JSON.stringify({ slot, ballot, value, results, hash }));
}

/** Decodes the entries at the start of a file. It stops at the first bad line, or where the slots stop counting up from `first`. */
function decodeEntries(bytes: Buffer, first: Slot): AppliedEntry[] {
  const entries: AppliedEntry[] = [];
  for (const payload of scan(bytes).payloads) {
    const entry = JSON.parse(payload) as AppliedEntry;
    if (entry.slot !== first + entries.length) break;
    entries.push(entry);
  }
  return entries;
}

/** A `catch` handler that treats a file as empty if it is missing or the disk reports an I/O error, and rethrows any other error. */
function emptyIfLost(error: NodeJS.ErrnoException): Buffer {
  if (!DATA_LOSS_CODES.has(error.code ?? '')) throw error;
  return Buffer.alloc(0);
}

/** Returns as many leading entries as fit into `maxBytes`, but at least one. */
function takeUpToBytes(entries: readonly AppliedEntry[], maxBytes: number): readonly AppliedEntry[] {
  let totalBytes = 0;
  const end = entries.findIndex((entry, index) => {
    totalBytes += JSON.stringify(entry).length;
    return totalBytes > maxBytes && index > 0;
  });
  return end === -1 ? entries : entries.slice(0, end);
}

function padSlot(slot: Slot): string {
  return String(slot).padStart(12, '0');
}

function sealedFileName({ first, last }: SlotRange): string {
  return `${padSlot(first)}-${padSlot(last)}.db`;
}

function openFileName(first: Slot): string {
  return `${padSlot(first)}-open.db`;
}

export type ArchiveEnd = (
  | { readonly kind: 'end' }
  /** Slots up to `last` are missing; later ones exist. */
  | { readonly kind: 'gap'; readonly last: Slot }
  /** A file has a corrupt line, or fewer entries than its name says. `slot` is the first missing slot. */
  | { readonly kind: 'damaged'; readonly file: string; readonly slot: Slot }
) & {
  /** The intact entries that follow a torn or corrupt line in the last file that was read. */
  readonly strays?: readonly AppliedEntry[];
};

interface ArchiveFile {
  readonly name: string;
  readonly first: Slot;
  /** The file's last slot, or null for the file that is still being written. */
  readonly last: Slot | null;
}

/**
 * Reads the archive of a data folder from slot `from`. It only reads, so it is safe to call while the kiosk is running. A file that is renamed
 * during the read is found under its new name. Entries appended after the newest file was read are left out. After a power cut, the archive
 * lacks confirmed sales, so only `io/history/dataFolder.ts` may use this.
 * @returns the reason why it stopped
 * @throws the system's error
 */
export async function* readArchive(dataFolder: string, from: Slot = 1): AsyncGenerator<AppliedEntry, ArchiveEnd> {
  const folder = path.join(dataFolder, ARCHIVE_FOLDER);
  let nextSlot = from;
  for (;;) {
    const files = await listFiles(folder);
    const file = files.find(({ first, last }) => first <= nextSlot && (last === null || last >= nextSlot));
    if (file === undefined) {
      const laterStarts = files.map(({ first }) => first).filter((first) => first > nextSlot);
      return laterStarts.length === 0 ? { kind: 'end' } : { kind: 'gap', last: Math.min(...laterStarts) - 1 };
    }
    const filePath = path.join(folder, file.name);
    const bytes = await readFile(filePath).catch(() => null);
    if (bytes === null) {
      // The file may have been sealed or replaced since the folder was listed.
      if ((await listFiles(folder)).some(({ name }) => name === file.name)) return { kind: 'damaged', file: filePath, slot: nextSlot };
      continue;
    }
    let expectedSlot = file.first;
    const { payloads, tail, intactBytes } = scan(bytes);
    for (const payload of payloads) {
      const entry = tryParseJson(payload) as AppliedEntry | undefined;
      if (entry?.slot !== expectedSlot) break;
      expectedSlot += 1;
      if (entry.slot < nextSlot) continue;
      nextSlot += 1;
      yield entry;
    }
    const strays = salvage(bytes.subarray(intactBytes)).map((payload) => tryParseJson(payload) as AppliedEntry);
    // The file that is still being written may end in the middle of a line, and a power cut may leave holes in it. Neither is damage.
    const isIntact = (tail !== 'damaged' || isUnwrittenLine(bytes, intactBytes)) && expectedSlot === file.first + payloads.length;
    if (file.last === null ? !isIntact : expectedSlot <= file.last) return { kind: 'damaged', file: filePath, slot: expectedSlot, strays };
    if (file.last === null) return { kind: 'end', strays };
  }
}

/** Returns the first slot of each file of a data folder's archive, in ascending order. @throws the system's error */
export async function listArchiveStarts(dataFolder: string): Promise<readonly Slot[]> {
  return (await listFiles(path.join(dataFolder, ARCHIVE_FOLDER))).map(({ first }) => first).sort((a, b) => a - b);
}

async function listFiles(folder: string): Promise<readonly ArchiveFile[]> {
  const files = ((await readdir(folder).catch(nullIfNoSuchPath)) ?? []).flatMap((name): ArchiveFile[] => {
    const [, first, last] = SEALED_FILE_PATTERN.exec(name) ?? OPEN_FILE_PATTERN.exec(name) ?? [];
    return first === undefined ? [] : [{ name, first: Number(first), last: last === undefined ? null : Number(last) }];
  });
  // Of two overlapping files, the one that reaches further comes first. Open files come last. A power cut may bring an old one back.
  return files.sort((a, b) => (b.last ?? 0) - (a.last ?? 0) || b.first - a.first);
}
