import { mkdir, readdir, readFile, rm } from 'node:fs/promises';
import path from 'node:path';
import { crc32 } from 'node:zlib';
import { z } from 'zod';
import { DATA_FORMAT } from '../../../shared/constants';
import { localized } from '../../../shared/i18n/messages';
import { SNAPSHOT_PART_BYTES, type Snapshot, type SnapshotPart } from '../../core/formats/snapshot';
import { SNAPSHOT_PART_KINDS } from '../../core/formats/values';
import { newerFormatError, requireFormat, StorageError } from './errors';
import { FOLDER_MODE, nullIfMissing, nullIfNoSuchPath, syncFolder, writeDurably } from './files';
import { encodeLines, scan } from './line';

const FOLDER = 'snapshot';
const MANIFEST_NAME = /^manifest-\d{12}\.db$/;
const PART_NAME = /^part-\d{12}-\d{5}\.bin$/;
const PARALLEL_READS = 16;

/** The only record in a manifest: the slot of the snapshot, and its parts in order. */
const manifestSchema = z.strictObject({
  slot: z.int().min(1),
  hash: z.string().length(64),
  parts: z
    .array(
      z.strictObject({
        kind: z.enum(SNAPSHOT_PART_KINDS),
        file: z.string().regex(PART_NAME),
        bytes: z.int().min(1).max(SNAPSHOT_PART_BYTES),
        crc: z.int().min(0),
      }),
    )
    .min(1),
});
type Manifest = z.infer<typeof manifestSchema>;

/**
 * Stores snapshots on disk. A snapshot consists of one file per part, and a checksummed manifest that lists the parts. Parts that have not
 * changed since the last snapshot are not written again.
 */
export class SnapshotFolder {
  private readonly folder: string;
  private readonly storedParts = new WeakMap<Uint8Array, Manifest['parts'][number]>();

  constructor(dataFolder: string) {
    this.folder = path.join(dataFolder, FOLDER);
  }

  /** Returns the newest complete snapshot, or null, and deletes all others. @throws StorageError if it is damaged */
  async load(): Promise<Snapshot | null> {
    await mkdir(this.folder, { recursive: true, mode: FOLDER_MODE });
    const manifest = await this.readLatestManifest();
    if (manifest === null) return null;
    const snapshot = await this.readParts(manifest);
    // Sync the folder before deleting the older snapshot. If an earlier run was killed while saving, the new manifest's directory entry may
    // not be durable yet.
    await syncFolder(this.folder);
    await this.removeUnused(manifest);
    return snapshot;
  }

  /** Like `load`, but changes nothing. The kiosk may be running. @throws StorageError if the snapshot is damaged, or the system's error */
  async read(): Promise<Snapshot | null> {
    const name = await this.findLatestManifest();
    try {
      const manifest = await this.readLatestManifest();
      return manifest && (await this.readParts(manifest));
    } catch (error) {
      // The kiosk deletes a snapshot once it has saved the next.
      if ((await this.findLatestManifest()) === name) throw error;
      return this.read();
    }
  }

  /** Saves a snapshot, and deletes the previous one only when the new one is durable. Calls must not overlap. */
  async save(snapshot: Snapshot): Promise<void> {
    const parts: Manifest['parts'] = [];
    for (const [index, part] of snapshot.parts.entries()) {
      const existingPart = this.storedParts.get(part.bytes);
      parts.push(existingPart ?? (await this.writePart(snapshot.slot, index, part)));
    }
    const manifest: Manifest = { slot: snapshot.slot, hash: snapshot.hash, parts };
    await writeDurably(this.manifestFile(snapshot.slot), encodeLines([JSON.stringify({ _id: 1, version: DATA_FORMAT, m: manifest })]));
    for (const [index, part] of snapshot.parts.entries()) this.storedParts.set(part.bytes, parts[index]!);
    await this.removeUnused(manifest);
  }

  private manifestFile(slot: number): string {
    return path.join(this.folder, `manifest-${String(slot).padStart(12, '0')}.db`);
  }

  private async writePart(slot: number, index: number, { kind, bytes }: SnapshotPart): Promise<Manifest['parts'][number]> {
    const file = `part-${String(slot).padStart(12, '0')}-${String(index).padStart(5, '0')}.bin`;
    await writeDurably(path.join(this.folder, file), bytes);
    return { kind, file, bytes: bytes.length, crc: crc32(bytes) };
  }

  /** Returns the newest manifest, or null, without changing any file. @throws StorageError if it is damaged */
  async readLatestManifest(): Promise<Manifest | null> {
    const name = await this.findLatestManifest();
    if (name === undefined) return null;
    const file = path.join(this.folder, name);
    const { payloads, tail } = scan(await readFile(file));
    if (tail !== 'whole' || payloads[0] === undefined) throw damagedError(file);
    const { version, m } = JSON.parse(payloads[0]) as { version?: unknown; m?: unknown };
    requireFormat(file, version);
    const parsed = manifestSchema.safeParse(m);
    if (!parsed.success) throw newerFormatError(file);
    if (this.manifestFile(parsed.data.slot) !== file) throw damagedError(file);
    return parsed.data;
  }

  private async findLatestManifest(): Promise<string | undefined> {
    const names = (await readdir(this.folder).catch(nullIfNoSuchPath)) ?? [];
    return names
      .filter((name) => MANIFEST_NAME.test(name))
      .sort()
      .at(-1);
  }

  private async readParts(manifest: Manifest): Promise<Snapshot> {
    const parts: SnapshotPart[] = [];
    for (let start = 0; start < manifest.parts.length; start += PARALLEL_READS) {
      parts.push(...(await Promise.all(manifest.parts.slice(start, start + PARALLEL_READS).map((part) => this.readPart(part)))));
    }
    return { slot: manifest.slot, hash: manifest.hash, parts };
  }

  private async readPart(part: Manifest['parts'][number]): Promise<SnapshotPart> {
    const file = path.join(this.folder, part.file);
    const bytes = await readFile(file).catch(nullIfMissing);
    if (bytes === null || bytes.length !== part.bytes || crc32(bytes) !== part.crc) throw damagedError(file);
    this.storedParts.set(bytes, part);
    return { kind: part.kind, bytes };
  }

  private async removeUnused(manifest: Manifest): Promise<void> {
    const neededFiles = new Set([path.basename(this.manifestFile(manifest.slot)), ...manifest.parts.map(({ file }) => file)]);
    for (const name of await readdir(this.folder)) if (!neededFiles.has(name)) await rm(path.join(this.folder, name), { force: true });
  }
}

function damagedError(file: string): StorageError {
  return new StorageError('damaged', localized('snapshot_damaged', file));
}
