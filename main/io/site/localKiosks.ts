import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { KioskId } from '../../../shared/ballot';
import { type KeyRecord, mergeKeys } from '../../../shared/domain/site/keys';
import { writeDurably } from '../storage/files';
import { demoSiteFile, installationFile, installedSiteFile, readJoinedKiosk, readNamedKiosk } from './folders';
import { keysFolder, readKeyring } from './keyFiles';
import type { SavedKeyring } from './keyring';
import type { Failure } from './load';

/** A kiosk notes beside its keys where its data folder is. `audit` and `restore` need its log, and are given only the site's folder. */
const NOTE_FILE = 'data-folder.txt';

/** What the kiosks of one machine know. An installed machine has one kiosk, but a folder from `site create` can have several. */
export interface LocalKiosks {
  /** Their keyrings together. A revocation in any of them counts. */
  readonly keyring: SavedKeyring;
  /** `dataFolder` is null for a kiosk that has never run here. */
  readonly kiosks: readonly { readonly kiosk: KioskId; readonly dataFolder: string | null }[];
  /** Set if a keyring is damaged. `keyring` may then lack a theft. */
  readonly failure: Failure | null;
}

/** Reads the keyrings in a site's folder. */
export function readLocalKiosks(siteFolder: string): LocalKiosks {
  const kiosks = listKeyFolders(siteFolder).map((kiosk) => ({ kiosk, dataFolder: findDataFolder(siteFolder, kiosk) }));
  const results = kiosks.map(({ kiosk }) => readKeyring(siteFolder, kiosk));
  const keys: readonly KeyRecord[] = results.flatMap((saved) => (saved.ok ? saved.value.keys : []));
  return { keyring: { keys: mergeKeys([], keys), log: null }, kiosks, failure: results.find((saved) => !saved.ok) ?? null };
}

/**
 * Returns this machine's only kiosk of a site, or null if it has none or several.
 * @param siteFile an absolute path. Without it, the demo's kiosks and the one that has joined with `--join` count.
 */
export function findOnlyKiosk(siteFile?: string): KioskId | null {
  if (siteFile === undefined) return existsSync(demoSiteFile()) ? null : (readJoinedKiosk()?.kiosk ?? null);
  // The installed kiosk counts even if its keys are lost, which `doctor` has to find out.
  const home = path.resolve(siteFile, '../..');
  const installed = readNamedKiosk(installationFile(home));
  if (installed !== null && installedSiteFile(installed.site, home) === siteFile) return installed.kiosk;
  const [kiosk = null, ...others] = listKeyFolders(path.dirname(siteFile));
  return others.length === 0 ? kiosk : null;
}

function listKeyFolders(siteFolder: string): readonly KioskId[] {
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
