import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { KioskId } from '../../shared/ballot';
import { keysFolder } from '../site/keyFiles';
import { writeDurably } from '../storage/files';

/** A kiosk notes beside its keys where its data folder is. `audit` and `restore` need its log, and are given only the site's folder. */
const NOTE_FILE = 'data-folder.txt';

/** Returns the kiosks that have a folder for their keys in the site's folder. */
export function listLocalKiosks(siteFolder: string): readonly KioskId[] {
  try {
    return readdirSync(path.join(siteFolder, 'keys')).flatMap((name) => /^kiosk-(\d+)$/.exec(name)?.slice(1).map(Number) ?? []);
  } catch {
    return [];
  }
}

/** Returns the data folder that a kiosk has last used, or null if it has never run here. */
export function findDataFolder(siteFolder: string, kiosk: KioskId): string | null {
  try {
    return path.resolve(siteFolder, readFileSync(path.join(keysFolder(siteFolder, kiosk), NOTE_FILE), 'utf8'));
  } catch {
    return null;
  }
}

/** @throws the system's error */
export async function noteDataFolder(siteFolder: string, kiosk: KioskId, dataFolder: string): Promise<void> {
  if (findDataFolder(siteFolder, kiosk) === path.resolve(dataFolder)) return;
  await writeDurably(path.join(keysFolder(siteFolder, kiosk), NOTE_FILE), path.relative(siteFolder, dataFolder) || '.');
}
