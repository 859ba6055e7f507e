import { readdir, readFile, stat } from 'node:fs/promises';
import path from 'node:path';
import { z } from 'zod';
import { tryParseJson } from '../json';
import { requireFormat } from './errors';
import { nullIfMissing } from './files';
import { SEGMENT_NAME } from './journal';
import { decodeLine } from './line';

/** The file that distinguishes a new data folder from one that has lost its journal. */
export const MARKER_FILE = 'journal.exists';
const MARKER_BYTES_MAX = 65_536;

const markerSchema = z.object({ version: z.int().optional() });
const firstLineSchema = z.object({ h: z.object({ version: z.int() }) });

/**
 * Refuses a data folder that has another format. It only reads, and has to come before anything that repairs or quarantines. The journal's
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

/** Returns the site and kiosk that own a data folder, or null if the path is not a data folder. */
export async function readOwner(data: string): Promise<{ readonly uid: string; readonly kiosk: number } | null> {
  const file = path.join(data, MARKER_FILE);
  // On a drive, the file may be huge, or a pipe that never ends.
  const stats = await stat(file).catch(() => null);
  const text = stats?.isFile() && stats.size <= MARKER_BYTES_MAX ? await readFile(file, 'utf8').catch(() => '') : '';
  return z.object({ uid: z.string(), kiosk: z.number() }).safeParse(tryParseJson(text)).data ?? null;
}
