import path from 'node:path';
import type { z } from 'zod';
import type { KioskId } from '../../../shared/ballot';
import { findGarbledName } from '../../../shared/domain/garbled';
import { type KioskSpec, parseJsonFile, type SiteFile, siteSchema } from '../../../shared/domain/site/site';
import { AppError, describeError, type LocalizedMessage, localized, toEnglish } from '../../../shared/i18n/messages';
import { isFolderOfOtherUser } from '../storage/owner';
import { readTextFileSync } from '../storage/textFile';
import { dataFolder, defaultSiteFile, installedSiteFile, readJoinedKiosk } from './folders';
import { demoCommand, isInstalled, REPEAT_JOINING, replacementRemedy, toolCommand } from './remedies';

/** A value, or a `Failure` that says why there is none. */
export type Result<T> = { readonly ok: true; readonly value: T } | Failure;

export interface Failure {
  readonly ok: false;
  /** The error in English. */
  readonly message: string;
  /** The same error, or a summary of it, in a form that can be translated. */
  readonly said: LocalizedMessage;
  /** Set if the system could not read a file that exists. The file may be intact, and the error may be temporary. */
  readonly isUnreadable?: true;
}

/** Returns a failed result. A plain string is shown as it is in every language. */
export function toFailure(reason: string | LocalizedMessage): Failure {
  const said = typeof reason === 'string' ? describeError(reason) : reason;
  return { ok: false, message: toEnglish(said), said };
}

/**
 * Returns a failed result for a missing or damaged file that a kiosk needs in order to start. The window shows only the file's name.
 * @param message the details and the remedy, for the log file and the command line
 */
export function damagedFileFailure(file: string, message: string): Failure {
  return { ok: false, message, said: localized('setup_damaged', file) };
}

/** Returns a failed result for a file that exists but can't be read. */
export function unreadableFileFailure(file: string, error: unknown): Failure {
  const code = (error as NodeJS.ErrnoException).code ?? String(error);
  return { ...toFailure(localized('file_failed', 'load', file, code)), isUnreadable: true };
}

export function siteFilePath(folder: string): string {
  return path.join(folder, 'site.json');
}

/** Reads and validates a site file. An error message names the file and the location of the problem in it. */
export async function loadSite(file: string, schema: z.ZodType<SiteFile> = siteSchema): Promise<Result<SiteFile>> {
  let text: string;
  try {
    text = readTextFileSync(file);
  } catch (error) {
    if (error instanceof AppError) return toFailure(error.said);
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'EISDIR') return damagedFileFailure(file, `the site file ${file} is a folder; name the file in it`);
    if (code !== 'ENOENT') return unreadableFileFailure(file, error);
    const joined = isInstalled() ? null : readJoinedKiosk();
    if (joined !== null && path.resolve(file) === installedSiteFile(joined.site))
      return damagedFileFailure(file, `there is no site file ${file}; ${REPEAT_JOINING}`);
    const demoHint = isInstalled() ? '' : `, or run \`${demoCommand()}\` for the demo site`;
    const createHint = `make one with \`${toolCommand('site')} create <folder> --site ID\`${demoHint}`;
    return damagedFileFailure(file, `there is no site file ${file}; ${replacementRemedy(file, createHint)}`);
  }
  return parseSiteText(file, text, schema);
}

/** Parses and validates the text of a site file. `file` is only used in the error. */
export function parseSiteText(file: string, text: string, schema: z.ZodType<SiteFile> = siteSchema): Result<SiteFile> {
  const parsed = parseJsonFile(schema, text);
  if (parsed.ok) return { ok: true, value: parsed.site };
  const remedy = replacementRemedy(file, '');
  return damagedFileFailure(file, `the site file ${file} is invalid: ${parsed.message}${remedy === '' ? '' : `; ${remedy}`}`);
}

/** Returns a failure if a site file or a template has a garbled name, and otherwise null. Call it before the names become a site's. */
export function checkNames(file: string, contents: object): Failure | null {
  const name = findGarbledName(contents);
  return name === undefined ? null : toFailure(localized('file_not_utf8', file, name));
}

/** Returns a kiosk's entry in a site file. `file` is only used in the error. */
export function findKiosk(site: SiteFile, file: string, kiosk: KioskId): Result<KioskSpec> {
  const spec = site.kiosks.find(({ id }) => id === kiosk);
  if (spec !== undefined) return { ok: true, value: spec };
  const knownIds = site.kiosks.map(({ id }) => id).join(', ');
  return damagedFileFailure(
    file,
    `kiosk ${kiosk} is not in the site file ${file}; it names kiosks ${knownIds}${adviseOnMissingKiosk(site, file)}`,
  );
}

/**
 * Returns advice to append if a site file lacks the kiosk, or '' if there is none. Starting over replaces the site file in the home folder, so
 * a power cut or an old command line can lead to this.
 */
function adviseOnMissingKiosk(site: SiteFile, file: string): string {
  if (isInstalled()) return replacementRemedy(file, '') === '' ? '' : `; ${REPEAT_JOINING}`;
  const joined = readJoinedKiosk();
  if (joined === null || path.resolve(file) !== installedSiteFile(joined.site)) return '';
  if (!site.kiosks.some(({ id }) => id === joined.kiosk)) return `; ${REPEAT_JOINING}`;
  return `; this machine has joined as kiosk ${joined.kiosk}, so start it with: ${toolCommand('kiosk')} ${joined.kiosk}`;
}

export interface KioskLocation {
  readonly siteFile: string;
  readonly site: SiteFile;
  readonly spec: KioskSpec;
  /** The kiosk's data folder. It may not exist. */
  readonly data: string;
}

/** Looks up a kiosk in its site file. `paths` overrides the defaults, which are `defaultSiteFile` and the standard data folder. */
export async function locateKiosk(
  kiosk: KioskId,
  paths: { readonly site?: string; readonly data?: string },
): Promise<Result<KioskLocation>> {
  const siteFile = paths.site ?? defaultSiteFile(kiosk);
  const site = await loadSite(siteFile);
  if (!site.ok) return site;
  const spec = findKiosk(site.value, siteFile, kiosk);
  if (!spec.ok) return spec;
  return { ok: true, value: { siteFile, site: site.value, spec: spec.value, data: paths.data ?? dataFolder(site.value.site, kiosk) } };
}

/** Returns a failure if another user owns one of these folders, and otherwise null. Call it before anything is written there. */
export function checkOwnFolders(...folders: readonly string[]): Failure | null {
  const folder = folders.find(isFolderOfOtherUser);
  return folder === undefined ? null : toFailure(localized('folder_of_other_user', folder));
}
