import { createReadStream } from 'node:fs';
import { readdir, readFile, stat } from 'node:fs/promises';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { z } from 'zod';
import { readHeaderText } from '../../core/formats/snapshot';
import { needsNewerProgram } from '../../core/formats/values';
import { tryParseJson } from '../../lib/json';
import { isNewerData, newerFormatError, requireFormat } from './errors';
import { nullIfMissing } from './files';
import { listSegments, SEGMENT_NAME, segmentFile } from './journal';
import { decodeLine, salvage } from './line';
import { SnapshotFolder } from './snapshots';

/** The file that distinguishes a new data folder from one that has lost its journal. */
export const MARKER_FILE = 'journal.exists';
/** More than a marker file or a segment's header needs. */
const HEAD_BYTES = 1024 * 1024;

const ownerSchema = z.object({ uid: z.string(), kiosk: z.number() });
const markerSchema = z.object({ version: z.int().optional() });
const firstLineSchema = z.object({ h: z.object({ version: z.int() }) });

/**
 * Refuses a data folder that has another format. It only reads, and has to come before anything that repairs or sets aside. The journal's
 * header decides, because it has a checksum. Without an intact one, the marker file does.
 * @throws StorageError, or the system's error
 */
export async function requireFolderFormat(folder: string): Promise<void> {
  const read = async (name: string) => (await readFile(path.join(folder, name), 'latin1').catch(nullIfMissing)) ?? '';
  for (const name of (await readdir(folder)).filter((other) => SEGMENT_NAME.test(other))) {
    const [line = ''] = (await read(name)).split('\n', 1);
    const header = firstLineSchema.safeParse(tryParseJson(decodeLine(line) ?? '')).data?.h;
    if (header !== undefined) return requireFormat(folder, header.version);
  }
  const marker = markerSchema.safeParse(tryParseJson(await read(MARKER_FILE))).data;
  if (marker !== undefined) requireFormat(folder, marker.version);
}

/**
 * Refuses a data folder whose log has a newer version of the commands, by its snapshot or its journal. Whatever else seems wrong with such
 * a folder, only the newer program can judge it. This only reads, and skips what is damaged.
 * @throws StorageError
 */
export async function requireKnownCommands(folder: string): Promise<void> {
  const snapshot = await new SnapshotFolder(folder).read().catch((error: unknown) => (isNewerData(error) ? Promise.reject(error) : null));
  let isNewer = snapshot !== null && needsNewerProgram(tryParseJson(readHeaderText(snapshot)));
  for (const number of await listSegments(folder).catch(() => [])) {
    const payloads = await readFile(segmentFile(folder, number)).then(salvage, () => []);
    isNewer ||= payloads.some((payload) => needsNewerProgram((tryParseJson(payload) as { r?: { value?: unknown } } | undefined)?.r?.value));
  }
  if (isNewer) throw newerFormatError(folder);
}

/**
 * Returns the site and kiosk that own a data folder, or null if the path is not a data folder. The journal's header decides, because it has
 * a checksum. Without an intact one, the marker file does.
 */
export async function readOwner(data: string): Promise<Readonly<z.infer<typeof ownerSchema>> | null> {
  const segment = (await readdir(data).catch(() => [])).find((name) => SEGMENT_NAME.test(name));
  const [line = ''] = segment === undefined ? [] : (await readHead(path.join(data, segment))).split('\n', 1);
  const header = z.object({ h: ownerSchema }).safeParse(tryParseJson(decodeLine(line) ?? '')).data?.h;
  return header ?? ownerSchema.safeParse(tryParseJson(await readHead(path.join(data, MARKER_FILE)))).data ?? null;
}

/** Returns the start of a file, or '' if it can't be read. On a drive, the file may be huge, or a pipe that never ends. */
async function readHead(file: string): Promise<string> {
  if (!(await stat(file).catch(() => null))?.isFile()) return '';
  return text(createReadStream(file, { end: HEAD_BYTES - 1, encoding: 'latin1' })).catch(() => '');
}
