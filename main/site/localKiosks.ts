import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { KioskId } from '../../shared/ballot';
import { KIOSK_ID_MAX } from '../../shared/constants';
import { countCommonEpochs } from '../log/epochs';
import { writeDurably } from '../storage/files';
import { keysFolder, readKeyring } from './keyFiles';
import { indexByKiosk, type SavedKeyring } from './keyring';
import { type Failure, toFailure } from './load';

/** A kiosk notes beside its keys where its data folder is. `audit` and `restore` need its log, and are given only the site's folder. */
const NOTE_FILE = 'data-folder.txt';

/** What the kiosks of one machine know. An installed machine has one kiosk, but a folder from `site create` can have several. */
export interface LocalKiosks {
  readonly keyring: SavedKeyring;
  /** The kiosks that have the newest epoch. */
  readonly current: readonly { readonly kiosk: KioskId; readonly dataFolder: string | null }[];
  /** Set if a keyring is damaged, or if two contradict each other. `keyring` may then be false, or lack a theft. */
  readonly failure: Failure | null;
}

/**
 * Reads the keyrings of the kiosks that have run from a site's folder or, if none has, all that it holds. The others are left out, because
 * the copy that `site add` has made for another machine is never updated.
 */
export function readLocalKiosks(siteFolder: string): LocalKiosks {
  const all = listKeyFolders(siteFolder).map((kiosk) => ({ kiosk, dataFolder: findDataFolder(siteFolder, kiosk) }));
  const haveRun = all.filter(({ dataFolder }) => dataFolder !== null);
  const results = (haveRun.length > 0 ? haveRun : all).map((local) => ({ ...local, saved: readKeyring(siteFolder, local.kiosk) }));
  const kiosks = results.flatMap(({ saved, ...local }) => (saved.ok ? [{ ...local, ...saved.value }] : []));
  const current = listCurrent(kiosks);
  const rival = current.find((other) => !hasEpochsOf(other, current[0]!));
  const [damage] = results.flatMap(({ saved }) => (saved.ok ? [] : [saved]));
  const folder = path.join(siteFolder, 'keys');
  const contradiction =
    rival &&
    toFailure(
      `the logs of kiosks ${current[0]!.kiosk} and ${rival.kiosk} contradict each other: rejoin the one that is outdated or deceived, or move its folder out of ${folder}`,
    );
  return { keyring: mergeKeyrings(kiosks), current, failure: damage ?? contradiction ?? null };
}

/** A theft or a lost key counts from any keyring. One that is behind does not say who has left, because a kiosk can be added again. */
export function mergeKeyrings(saved: readonly SavedKeyring[]): SavedKeyring {
  const current = listCurrent(saved);
  const byKiosk = <Item extends { readonly kiosk: KioskId }>(items: readonly Item[]) => [...indexByKiosk(items).values()];
  return {
    enrolments: byKiosk(current.flatMap(({ enrolments }) => enrolments)),
    inherited: byKiosk(saved.flatMap(({ inherited = [] }) => inherited)),
    stolen: [...new Set(saved.flatMap(({ stolen }) => stolen))],
    lost: [...new Set(saved.flatMap(({ lost }) => lost))],
    thefts: [...new Map(saved.flatMap(({ thefts = [] }) => thefts).map((theft) => [JSON.stringify(theft), theft])).values()],
    stolenKeys: [...new Set(saved.flatMap(({ stolenKeys = [] }) => stolenKeys))].slice(-KIOSK_ID_MAX),
    retired: [...new Set(current.flatMap(({ retired = [] }) => retired))],
    dropped: [...new Set(current.flatMap(({ dropped = [] }) => dropped))],
    recoveredAt: current[0]?.recoveredAt,
    epochs: current[0]?.epochs,
  };
}

/** Leaves out each keyring of whose log another has more. */
function listCurrent<Saved extends SavedKeyring>(saved: readonly Saved[]): readonly Saved[] {
  return saved.filter((keyring) => !saved.some((other) => hasEpochsOf(other, keyring) && !hasEpochsOf(keyring, other)));
}

/** Reports whether the first keyring has all epochs of the second. */
function hasEpochsOf({ epochs: ours = [] }: SavedKeyring, { epochs = [] }: SavedKeyring): boolean {
  return countCommonEpochs({ epochs }, { epochs: ours }) === epochs.length;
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
