import { rm } from 'node:fs/promises';
import path from 'node:path';
import type { KioskId } from '../../../shared/ballot';
import { describeError, localized } from '../../../shared/i18n/messages';
import { writeKioskFiles } from '../../io/site/create';
import {
  appHomeFolder,
  dataFolder,
  defaultSiteFile,
  installedSiteFile,
  joinedKioskFile,
  readJoinedKiosk,
  restoredDataFolder,
} from '../../io/site/folders';
import { findLastInstallation, type Installation, type InstallationChoices, install } from '../../io/site/installation';
import { deleteKeys, type KioskFiles, keysFolder } from '../../io/site/keyFiles';
import { checkOwnFolders, loadSite, type Result, toFailure } from '../../io/site/load';
import { toolCommand } from '../../io/site/remedies';
import { readSiteFiles } from '../../io/site/siteFiles';
import { StorageError } from '../../io/storage/errors';
import { exists, FOLDER_MODE, makeFolder, writeDurably } from '../../io/storage/files';
import { readOwner } from '../../io/storage/format';
import { type Lock, lockFolder } from '../../io/storage/lock';
import { type JoinOptions, joinSite } from './joiner';
import { checkOldData, copySettings, findKeptName, keepBackupTarget, type OldKiosk, readOldKiosk, setDataAside } from './oldKiosk';

/**
 * Starting over: a stopped kiosk hands in its data, and becomes a new kiosk. Only its fences change before the site has welcomed it, and
 * whatever a crash leaves after that can start over again. See "Pairing" in docs/above-paxos.md.
 */

export interface StartOverOptions extends Omit<JoinOptions, 'old'> {
  /** The data folder, or null for the default. */
  readonly data: string | null;
}

/**
 * Starts the installed kiosk over. It keeps its name, unless `options` has one, and its settings.
 * @param choices apply only if the machine has no installation left
 */
export async function startInstalledKioskOver(
  options: StartOverOptions,
  choices: InstallationChoices,
  home: string = appHomeFolder(),
): Promise<Result<Installation>> {
  const last = await findLastInstallation(home);
  if (!last.ok) return last;
  const { value: installation } = last;
  const old = installation && (await readOldKiosk(installation.kiosk, installedSiteFile(installation.site, home), options.data, home));
  const wrongData = old && (await checkOldData(old, installedSiteFile(installation.site, home), options.data !== null));
  if (wrongData !== null) return wrongData;
  return startOver(old, options, home, async (files) => {
    if (old === null) return { ok: true, value: await install(files, choices, { home }) };
    const data = restoredDataFolder(home);
    await rm(data, { recursive: true, force: true });
    await copySettings(old.data, data);
    // `install` sets only the default data folder aside.
    if (options.data !== null) await setDataAside(old);
    const value = await install(files, installation!, { home, data });
    await keepBackupTarget(old, installedSiteFile(value.site, home), value.kiosk);
    return { ok: true, value };
  });
}

/**
 * Starts a kiosk of a source checkout over, and returns its new number. It becomes the kiosk that has joined, with a site file of its own in
 * the home folder. Its old site file is not used again, because other kiosks may share it, and it pins the keys of the old log.
 * @param which the old kiosk, as far as the command line names it
 */
export async function startCheckoutKioskOver(
  which: { readonly kiosk: KioskId | null; readonly sitePath: string | null },
  options: StartOverOptions,
  home: string = appHomeFolder(),
): Promise<Result<KioskId>> {
  const owner = options.data === null ? null : await readOwner(options.data);
  const joined = readJoinedKiosk(home);
  const kiosk = which.kiosk ?? owner?.kiosk ?? (which.sitePath === null ? joined?.kiosk : undefined);
  if (kiosk === undefined) return toFailure('give the number of the kiosk that starts over');
  // After a power cut, joined.json may already have the new number, while the command that is repeated has the old one.
  const isRepeated = joined !== null && (await isUnfinished(joined, home)) && (await exists(dataFolder(joined.site, kiosk, home)));
  const oldSitePath = which.sitePath ?? (isRepeated ? installedSiteFile(joined.site, home) : defaultSiteFile(kiosk, home));
  const foreign = checkOwnFolders(keysFolder(path.dirname(oldSitePath), kiosk));
  if (foreign !== null) return foreign;
  const old = await readOldKiosk(kiosk, oldSitePath, options.data, home);
  // A typing error must not make a new kiosk that leaves the old one's data behind.
  if (old.keys === null && !(await exists(old.data)) && joined?.kiosk !== kiosk)
    return toFailure(
      `kiosk ${kiosk} has no keys beside ${oldSitePath}, and no data in ${old.data}; check its number, --site and --data${joined === null ? '' : `. This machine has joined as kiosk ${joined.kiosk}`}`,
    );
  if (owner !== null && owner.kiosk !== kiosk)
    return toFailure(`${old.data} holds the data of kiosk ${owner.kiosk}, not of kiosk ${kiosk}`);
  const otherHome = `set QUORUM_HOME to another folder, and start over with: ${kiosk} --site ${oldSitePath} --data ${old.data}`;
  const checkHome = async (site: string | undefined) => {
    const other = await findOtherKiosk(site, { kiosk, sitePath: oldSitePath }, home);
    const remedy =
      old.keys === null && other === joined?.kiosk
        ? `if kiosk ${kiosk} has started over already, start that one: ${toolCommand('kiosk')} ${other}. Otherwise ${otherHome}`
        : otherHome;
    return other === null ? null : toFailure(`kiosk ${other} has its files in ${home}; ${remedy}`);
  };
  return (
    (await checkHome(old.site?.site)) ??
    (await checkOldData(old, oldSitePath, options.data !== null)) ??
    startOver(old, options, home, async (files) => {
      const { site } = files.site;
      const refusal = await checkHome(site);
      if (refusal !== null) return refusal;
      const sitePath = installedSiteFile(site, home);
      const data = options.data ?? dataFolder(site, files.kiosk, home);
      await setDataAside(old);
      if (data !== old.data) {
        // A recovery can give a number again, so an earlier kiosk may have left its data here.
        await setDataAside({ kiosk: files.kiosk, data, site: null, keyring: null });
        await copySettings(old.data, data);
      }
      await deleteKeys(path.dirname(oldSitePath), kiosk);
      await writeDurably(joinedKioskFile(home), `${JSON.stringify({ site, kiosk: files.kiosk })}\n`);
      await writeKioskFiles(path.dirname(sitePath), files);
      await keepBackupTarget(old, sitePath, files.kiosk);
      return { ok: true, value: files.kiosk };
    })
  );
}

/** Reports whether saving the kiosk that joined.json names was interrupted: it has never run, and its site file lacks it. */
export async function isUnfinished({ site, kiosk }: { readonly site: string; readonly kiosk: KioskId }, home: string): Promise<boolean> {
  const file = await loadSite(installedSiteFile(site, home));
  const isMissing = file.ok ? !file.value.kiosks.some(({ id }) => id === kiosk) : !(await exists(installedSiteFile(site, home)));
  return isMissing && (await readOwner(dataFolder(site, kiosk, home))) === null;
}

/** Returns a working kiosk, other than `old`, that would lose joined.json or its site file if a kiosk of `site` were saved in `home`. */
async function findOtherKiosk(site: string | undefined, old: { kiosk: KioskId; sitePath: string }, home: string): Promise<KioskId | null> {
  const file = site === undefined ? null : await loadSite(installedSiteFile(site, home));
  const listed = file?.ok ? file.value.kiosks.map(({ id }) => ({ site: file.value.site, kiosk: id })) : [];
  for (const other of [readJoinedKiosk(home) ?? [], listed].flat()) {
    const sitePath = installedSiteFile(other.site, home);
    const isOld = other.kiosk === old.kiosk && sitePath === old.sitePath;
    if (!isOld && (await readSiteFiles(sitePath, other.kiosk)).ok) return other.kiosk;
  }
  return null;
}

/** Pairs and saves, while the old data folder is locked. The old kiosk could otherwise sell what the hand-in lacks. */
async function startOver<T>(
  old: OldKiosk | null,
  options: StartOverOptions,
  home: string,
  save: (files: KioskFiles) => Promise<Result<T>>,
): Promise<Result<T>> {
  let lock: Lock | null = null;
  try {
    await makeFolder(home, FOLDER_MODE);
    if (old !== null && (await exists(old.data))) lock = await lockFolder(old.data);
    const files = await joinSite({ ...options, name: options.name ?? (old && findKeptName(old)), old });
    return files.ok ? await save(files.value) : files;
  } catch (error) {
    if (error instanceof StorageError)
      return toFailure(error.fault === 'locked' ? localized('start_over_running', old!.kiosk) : describeError(error));
    const { code, syscall, path: file = home } = error as NodeJS.ErrnoException;
    if (syscall === undefined) throw error;
    return toFailure(localized('setup_unwritable', file, code ?? syscall));
  } finally {
    await lock?.release();
  }
}
