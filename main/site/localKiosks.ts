import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { KioskId } from '../../shared/ballot';
import { writeDurably } from '../storage/files';
import { keysFolder, readKeyring } from './keyFiles';
import type { SavedKeyring } from './keyring';
import type { Failure } from './load';

/** A kiosk notes beside its keys where its data folder is. `audit` and `restore` need its log, and are given only the site's folder. */
const NOTE_FILE = 'data-folder.txt';

interface LocalKiosk {
  readonly kiosk: KioskId;
  readonly keyring: SavedKeyring;
  readonly dataFolder: string | null;
}

/**
 * Reads the keyrings by which the tools go: those of the kiosks that have run from a site's folder or, if none has, all that it holds. The
 * copy that `site add` has made for another machine is never updated. `failure` is set if a keyring can't be read.
 */
export function readLocalKiosks(siteFolder: string): { readonly kiosks: readonly LocalKiosk[]; readonly failure: Failure | null } {
  const all = listKeyFolders(siteFolder).map((kiosk) => ({ kiosk, dataFolder: findDataFolder(siteFolder, kiosk) }));
  const haveRun = all.filter(({ dataFolder }) => dataFolder !== null);
  const kiosks: LocalKiosk[] = [];
  let failure: Failure | null = null;
  for (const local of haveRun.length > 0 ? haveRun : all) {
    const saved = readKeyring(siteFolder, local.kiosk);
    if (saved.ok) kiosks.push({ ...local, keyring: saved.value });
    else failure = saved;
  }
  return { kiosks, failure };
}

function listKeyFolders(siteFolder: string): readonly KioskId[] {
  try {
    return readdirSync(path.join(siteFolder, 'keys')).flatMap((name) => /^kiosk-(\d+)$/.exec(name)?.slice(1).map(Number) ?? []);
  } catch {
    return [];
  }
}

/** Returns the data folder that a kiosk has last used, or null if it has never run here. */
function findDataFolder(siteFolder: string, kiosk: KioskId): string | null {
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
