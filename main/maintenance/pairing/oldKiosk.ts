import { readdir, readFile } from 'node:fs/promises';
import path from 'node:path';
import type { KioskId } from '../../../shared/ballot';
import type { SiteFile } from '../../../shared/domain/site/site';
import { localized } from '../../../shared/i18n/messages';
import { readIncarnation } from '../../io/history/dataFolder';
import { writeSite } from '../../io/site/create';
import { dataFolder } from '../../io/site/folders';
import { keysFolder, readKeyring, readKeys, writeKeyring } from '../../io/site/keyFiles';
import { buildKeyring, EMPTY_KEYRING, type SavedKeyring } from '../../io/site/keyring';
import type { PrivateKeys } from '../../io/site/keys';
import { type Failure, loadSite, siteFilePath, toFailure } from '../../io/site/load';
import { findDataFolder } from '../../io/site/localKiosks';
import { FENCES_FILE, readFences, writeFences } from '../../io/storage/fenceFile';
import { exists, FOLDER_MODE, makeFolder, move, nullIfMissing, syncFolder, writeDurably } from '../../io/storage/files';
import { readOwner } from '../../io/storage/format';
import { FORMER_FOLDER, SETTINGS_FILES } from '../../io/storage/setAside';
import { runTask } from '../../lib/tasks';
import { type HandIn, handInSchema, readHandIn } from '../handIn';
import { type BackupRecord, backupRecordFile, readBackupRecord } from '../operator/backupRecord';
import type { HandInScope } from './protocol';

/** What a machine has before it starts over. A file that is missing or damaged must not keep it from that, and is null here. */
export interface OldKiosk {
  readonly kiosk: KioskId;
  /** The data folder. It may not exist. */
  readonly data: string;
  /** The uid of its site. */
  readonly uid: string | null;
  readonly incarnation?: string | undefined;
  readonly site: SiteFile | null;
  readonly keys: PrivateKeys | null;
  readonly keyring: SavedKeyring | null;
  readonly backups: BackupRecord;
}

/**
 * Reads what is left of a kiosk, and changes nothing.
 * @param data its data folder, or null for the default
 */
export async function readOldKiosk(kiosk: KioskId, sitePath: string, data: string | null, home: string): Promise<OldKiosk> {
  const folder = path.dirname(sitePath);
  const [loaded, keys, keyring] = [await loadSite(sitePath), readKeys(folder, kiosk), readKeyring(folder, kiosk)];
  const site = loaded.ok ? loaded.value : null;
  const dataPath = data ?? dataFolder(site?.site ?? path.basename(folder), kiosk, home);
  return {
    kiosk,
    data: dataPath,
    uid: site?.uid ?? (await readOwner(dataPath))?.uid ?? null,
    incarnation: await readIncarnation(dataPath),
    site,
    keys: keys.ok ? keys.value : null,
    keyring: keyring.ok ? keyring.value : null,
    backups: readBackupRecord(backupRecordFile(sitePath, kiosk)),
  };
}

/**
 * Reads what the machine hands in. A log that the site would refuse counts as unread, or a false one could keep it from starting over.
 * @throws StorageError if the data have another version's format, or the system's error
 */
export async function readOldData({ kiosk, data, site, keyring }: OldKiosk, scope: HandInScope): Promise<HandIn> {
  const { keys } = site === null ? (keyring ?? EMPTY_KEYRING) : buildKeyring(site, keyring ?? EMPTY_KEYRING);
  const whole = scope === 'all' ? await runTask('handIn', () => readHandIn(data, { keys })) : null;
  if (whole !== null && handInSchema.safeParse(whole).success) return whole;
  // The other keys may come from the false log too.
  const ledgers = await readHandIn(data, { ledgersOnly: true, keys: keys.filter(({ enrolment }) => enrolment.kiosk === kiosk) });
  return whole === null ? ledgers : { ...ledgers, unread: [data, ...ledgers.unread] };
}

/**
 * Refuses a data folder that is not the one with the kiosk's sales. The site would hear that there is nothing to hand in.
 * @param isNamed whether the user has named the folder
 */
export async function checkOldData({ kiosk, data }: OldKiosk, sitePath: string, isNamed: boolean): Promise<Failure | null> {
  if ((await readOwner(data)) !== null) return null;
  const lastUsed = findDataFolder(path.dirname(sitePath), kiosk);
  if (lastUsed !== null && (await readOwner(lastUsed))?.kiosk === kiosk)
    return toFailure(localized('start_over_data_elsewhere', data, lastUsed));
  // A kiosk that has never run has no folder yet, and neither has one whose start over was cut short after it had moved the site's.
  return (isNamed || lastUsed !== null) && !(await exists(data)) ? toFailure(localized('start_over_data_missing', data)) : null;
}

/**
 * Keeps the old kiosk from selling offline until it has caught up with a leader. A site that has its hand-in may retire it and write off
 * its reserve, even if this machine never hears of that.
 * @throws StorageError, or the system's error
 */
export async function fenceOldKiosk({ kiosk, data }: OldKiosk): Promise<void> {
  if (await exists(data))
    await writeFences(data, { ...(await readFences(data)), revoked: { reason: localized('start_over_unfinished', kiosk) } });
}

/** Returns the name that a kiosk keeps. It is null for a name such as "Kiosk 2", which would not fit the new number. */
export function findKeptName({ site, kiosk }: OldKiosk): string | null {
  const name = site?.kiosks.find(({ id }) => id === kiosk)?.name ?? null;
  return name === `Kiosk ${kiosk}` ? null : name;
}

/**
 * Moves all but the settings from a data folder to `former/N/kiosk-K` in it. `former/N` looks like a site's folder without private keys, so
 * `import` and `restore` can read it. Setting it aside would not do, because a kiosk reports such ledgers by itself.
 * @throws the system's error
 */
export async function setDataAside({ kiosk, data, site, keyring }: Pick<OldKiosk, 'kiosk' | 'data' | 'site' | 'keyring'>): Promise<void> {
  const list = async (folder: string) =>
    ((await readdir(path.join(data, folder)).catch(nullIfMissing)) ?? []).map((name) => path.join(folder, name));
  const staying = [FORMER_FOLDER, 'printing', ...SETTINGS_FILES];
  const names = [...(await list('')), ...(await list('printing'))].filter((name) => !staying.includes(name));
  if (names.length === 0) return;
  let number = 1;
  while (await exists(path.join(data, FORMER_FOLDER, String(number)))) number += 1;
  const siteFolder = path.join(data, FORMER_FOLDER, String(number));
  const target = path.join(siteFolder, `kiosk-${kiosk}`);
  await makeFolder(path.join(target, 'printing'), FOLDER_MODE);
  await makeFolder(keysFolder(siteFolder, kiosk), FOLDER_MODE);
  if (site !== null) await writeSite(siteFilePath(siteFolder), site);
  if (keyring !== null) await writeKeyring(siteFolder, kiosk, keyring);
  // The fence goes last, so that a crash leaves no ledger without it.
  names.sort((a, b) => Number(a === FENCES_FILE) - Number(b === FENCES_FILE));
  for (const name of names) await move(path.join(data, name), path.join(target, name));
  for (const folder of [path.join(target, 'printing'), target, data]) await syncFolder(folder);
}

/** Copies the machine's settings from one data folder to another, which it creates if necessary. @throws the system's error */
export async function copySettings(from: string, to: string): Promise<void> {
  await makeFolder(path.join(to, 'printing'), FOLDER_MODE);
  for (const name of SETTINGS_FILES) {
    const contents = await readFile(path.join(from, name)).catch(nullIfMissing);
    if (contents !== null) await writeDurably(path.join(to, name), contents);
  }
}

/** Gives the new kiosk the old one's drive for backups. The old backups are not passed on, so it never deletes them. */
export async function keepBackupTarget({ backups }: OldKiosk, sitePath: string, kiosk: KioskId): Promise<void> {
  const record: BackupRecord = { ...backups, good: [], milestones: null, thefts: 0 };
  await writeDurably(backupRecordFile(sitePath, kiosk), JSON.stringify(record));
}
