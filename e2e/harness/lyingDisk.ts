import { readdir, readFile, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { highWaterMarkFolder } from '../../main/io/site/folders';
import { nullIfMissing } from '../../main/io/storage/files';
import { MARKER_FILE } from '../../main/io/storage/format';
import { markPaths } from '../../main/io/storage/highWaterMark';

/** Matches every message about a forked log. Kiosks whose disks are honest never say this. */
export const FORK_PATTERN = /so tickets may have been sold twice/;

/**
 * Makes the disk of a stopped kiosk lie from now on. Call the result once the kiosk is stopped again: the disk then loses all that was
 * written since, also to the marks outside the data folder. The files keep their inodes, so the kiosk can't tell.
 */
export async function startLying(folder: string): Promise<() => Promise<void>> {
  const { incarnation } = JSON.parse(await readFile(path.join(folder, MARKER_FILE), 'utf8'));
  const marks = [incarnation, `ledger-${incarnation}`].flatMap((name) => markPaths({ folder, marksFolder: highWaterMarkFolder() }, name));
  const readFiles = async () => {
    const entries = await readdir(folder, { recursive: true, withFileTypes: true });
    const files = [...marks, ...entries.flatMap((entry) => (entry.isFile() ? path.join(entry.parentPath, entry.name) : []))];
    return new Map(await Promise.all(files.map(async (file) => [file, await readFile(file).catch(nullIfMissing)] as const)));
  };
  const before = await readFiles();
  return async () => {
    const after = await readFiles();
    for (const file of new Set([...before.keys(), ...after.keys()])) {
      const bytes = before.get(file) ?? null;
      if (bytes === null) await rm(file, { force: true });
      else if (!after.get(file)?.equals(bytes)) await writeFile(file, bytes);
    }
  };
}
