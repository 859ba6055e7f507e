import { readdir, readFile, rm } from 'node:fs/promises';
import path from 'node:path';
import { z } from 'zod';
import { settingsSchema } from '../../../shared/api/settings';
import { type KioskId, kioskIdSchema } from '../../../shared/ballot';
import { DATA_FORMAT } from '../../../shared/constants';
import { portSchema, siteIdSchema } from '../../../shared/domain/site/site';
import { localized } from '../../../shared/i18n/messages';
import { tryParseJson } from '../../lib/json';
import { checkFormat } from '../storage/errors';
import { exists, FOLDER_MODE, makeFolder, move, syncFolder, writeDurably } from '../storage/files';
import { writeKioskFiles } from './create';
import { appHomeFolder, formerSitesFolder, installationFile, installedSiteFile, startOverFile } from './folders';
import { deleteAllKeys, type KioskFiles } from './keyFiles';
import { type Result, toFailure, unreadableFileFailure } from './load';

/** Records how this machine was set up for this user, including which kiosk to start if the command line names none. */
export const installationSchema = z.object({
  version: z.literal(DATA_FORMAT),
  site: siteIdSchema,
  kiosk: kioskIdSchema,
  /** Whether the window is full screen, blocks keyboard shortcuts, and needs a manager's PIN to quit. */
  kioskMode: z.boolean(),
  startAtLogin: z.boolean(),
  language: settingsSchema.shape.language,
  /** Whether tickets are printed without a preview. */
  printsAtOnce: z.boolean(),
  metrics: z.strictObject({ host: z.string(), port: portSchema }).nullable(),
});
export type Installation = z.infer<typeof installationSchema>;

export type InstallationChoices = Pick<Installation, 'kioskMode' | 'startAtLogin' | 'language' | 'printsAtOnce'> &
  Partial<Pick<Installation, 'metrics'>>;

/** The folder in which `install` assembles a site's files before moving them into place. No site can have this name. */
const STAGING_FOLDER = '_unfinished';

/**
 * `install` saves a copy of installed.json under this name in the site's folder. If the original is damaged or missing, the copy identifies
 * the folder that holds this machine's keys. The installed app must not touch any other folder, such as the demo's.
 */
const INSTALLATION_COPY_FILE = 'installation-copy.json';

/** Reads installed.json. The value is null if this machine has not been set up. */
export function readInstallation(home: string = appHomeFolder()): Promise<Result<Installation | null>> {
  return readInstallationFrom(installationFile(home));
}

/**
 * Returns the installation whose keys this machine has, even if installed.json is damaged, or was not yet replaced when `install` was
 * interrupted. The value is null if there is none. It fails only if installed.json can't be read, or is from another version.
 */
export async function findLastInstallation(home: string = appHomeFolder()): Promise<Result<Installation | null>> {
  const saved = await readInstallation(home);
  if (!saved.ok && saved.isUnreadable) return saved;
  const copy = await findInstallationCopy(home);
  const installation = (saved.ok ? saved.value : null) ?? copy;
  return { ok: true, value: copy === null ? installation : { ...installation!, site: copy.site, kiosk: copy.kiosk } };
}

export interface InstallOptions {
  readonly home?: string | undefined;
  /** A folder in `home` that becomes the kiosk's data folder. Without it, the kiosk starts with no data. */
  readonly data?: string | undefined;
}

/**
 * Installs a kiosk on this machine, after a site was created, joined or restored.
 *
 * The previously installed site's folder is moved to `_former`, and its private keys are deleted. The same happens to any existing folder
 * with the new site's name. installed.json is written last, so after a crash the machine is either fully set up or not set up at all.
 * @throws the system's error
 */
export async function install(
  files: KioskFiles,
  choices: InstallationChoices,
  { home = appHomeFolder(), data }: InstallOptions = {},
): Promise<Installation> {
  const { site } = files.site;
  const staging = path.join(home, STAGING_FOLDER);
  const installation: Installation = { metrics: null, ...choices, version: DATA_FORMAT, site, kiosk: files.kiosk };
  await removeUnfinishedInstall(home);
  await makeFolder(home, FOLDER_MODE);
  await writeKioskFiles(staging, files);
  await writeDurably(path.join(staging, INSTALLATION_COPY_FILE), JSON.stringify(installation));
  if (data !== undefined) await move(data, path.join(staging, `kiosk-${files.kiosk}`));
  await syncFolder(staging);
  const last = await findLastInstallation(home);
  for (const earlier of [last.ok ? last.value : null, installation]) if (earlier !== null) await moveToFormerSites(earlier.site, home);
  await move(staging, path.join(home, site));
  await syncFolder(home);
  await writeInstallation(installation, home);
  await cancelStartOver(home);
  return installation;
}

/** Writes installed.json. Changes take effect at the next start. */
export async function writeInstallation(installation: Installation, home: string = appHomeFolder()): Promise<void> {
  await writeDurably(installationFile(home), `${JSON.stringify(installation, null, 2)}\n`);
}

/** Like `writeInstallation`, for a kiosk that is running. Its copy follows, so that a repair does not undo the change. */
export async function changeInstallation(installation: Installation, home: string = appHomeFolder()): Promise<void> {
  await writeDurably(path.join(home, installation.site, INSTALLATION_COPY_FILE), JSON.stringify(installation));
  await writeInstallation(installation, home);
}

/** Makes the program start with the *Start over* screen, in this language. The kiosk's files stay as they are. @throws the system's error */
export function requestStartOver(language: Installation['language'], home: string = appHomeFolder()): Promise<void> {
  return writeDurably(startOverFile(home), language ?? '');
}

/** Returns what `requestStartOver` has saved, or null if the kiosk is to start as usual. */
export async function readStartOverRequest(home: string = appHomeFolder()): Promise<Pick<Installation, 'language'> | null> {
  const text = await readFile(startOverFile(home), 'utf8').catch(() => null);
  return text === null ? null : { language: installationSchema.shape.language.safeParse(text).data ?? null };
}

/** @throws the system's error */
export function cancelStartOver(home: string = appHomeFolder()): Promise<void> {
  return rm(startOverFile(home), { force: true });
}

/** Deletes the leftovers of an interrupted `install`, which may include keys. @throws the system's error */
export function removeUnfinishedInstall(home: string = appHomeFolder()): Promise<void> {
  return rm(path.join(home, STAGING_FOLDER), { recursive: true, force: true });
}

/** Returns the installed kiosk's number and the path of its site file. */
export function locateInstalledKiosk({ site, kiosk }: Installation, home?: string): { readonly kiosk: KioskId; readonly sitePath: string } {
  return { kiosk, sitePath: installedSiteFile(site, home) };
}

/** Deletes the private keys in a site's folder, and moves the folder to `_former`. It does nothing if the folder does not exist. */
async function moveToFormerSites(site: string, home: string): Promise<void> {
  const folder = path.join(home, site);
  if (!(await exists(folder))) return;
  await deleteAllKeys(folder);
  const formerSites = formerSitesFolder(home);
  await makeFolder(formerSites, FOLDER_MODE);
  let number = 1;
  while (await exists(path.join(formerSites, `${site}-${number}`))) number += 1;
  await move(folder, path.join(formerSites, `${site}-${number}`));
  await syncFolder(formerSites);
}

/** Searches the site folders for `INSTALLATION_COPY_FILE`, and returns its contents or null. `install` leaves at most one such file. */
async function findInstallationCopy(home: string): Promise<Installation | null> {
  if (!(await exists(home))) return null;
  for (const name of await readdir(home)) {
    const copy = await readInstallationFrom(path.join(home, name, INSTALLATION_COPY_FILE));
    if (copy.ok && copy.value?.site === name) return copy.value;
  }
  return null;
}

async function readInstallationFrom(file: string): Promise<Result<Installation | null>> {
  try {
    const saved = tryParseJson(await readFile(file, 'utf8'));
    const version = z.object({ version: z.int() }).safeParse(saved).data?.version;
    const refusal = version === undefined ? null : checkFormat(path.dirname(file), version);
    // Another version's installation is not damaged, so nothing may offer to replace it.
    if (refusal !== null) return { ...toFailure(refusal), isUnreadable: true };
    const parsed = installationSchema.safeParse(saved);
    return parsed.success ? { ok: true, value: parsed.data } : toFailure(localized('setup_damaged', file));
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'ENOTDIR') return { ok: true, value: null };
    return unreadableFileFailure(file, error);
  }
}
