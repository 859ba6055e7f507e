import { randomBytes } from 'node:crypto';
import { readdir, rm } from 'node:fs/promises';
import path from 'node:path';
import type { KioskId } from '../../../shared/ballot';
import type { Enrolment } from '../../../shared/domain/site/enrolment';
import { guessRegion } from '../../../shared/domain/site/region';
import { type EventSpec, type KioskSpec, parseSite, type SiteFile } from '../../../shared/domain/site/site';
import { exists, FOLDER_MODE, makeFolder, writeDurably } from '../storage/files';
import { ignoreInGit } from '../storage/gitignore';
import { generateBackupCode } from './backupCode';
import { type KioskFiles, keysFolder, writeKeys } from './keyFiles';
import { EMPTY_KEYRING } from './keyring';
import { derivePublicKeys, enrolRoot, generateKeys, signEnrolment } from './keys';
import { checkNames, type Result, siteFilePath, toFailure } from './load';

const UID_BYTES = 12;
const FILE_MODE = 0o644;

/** The default port of the first kiosk. The other kiosks get the following ports. */
export const BASE_PORT = 7401;
export const LOCAL_HOST = '127.0.0.1';

export interface CreateOptions {
  readonly folder: string;
  readonly site: string;
  readonly kiosks: number;
  /** The number of initial members. For example, 3 means kiosks 1 to 3. */
  readonly members: number;
  readonly host: string;
  readonly basePort: number;
  readonly currency?: string | undefined;
  readonly timeZone?: string | undefined;
  /** By default, it is guessed from the time zone. */
  readonly region?: string | undefined;
  readonly events: readonly EventSpec[];
  /**
   * An existing site file to use as a template, or null. It supplies the place, the kiosks' names and priorities, and the defaults for
   * `currency` and `timeZone`. Its region is kept unless another time zone is given.
   */
  readonly templateSite: SiteFile | null;
}

/** Creates a site's folder, with site.json and the keys of each kiosk. It never overwrites a site. @throws the system's error */
export async function createSite(options: CreateOptions): Promise<Result<SiteFile>> {
  const { folder } = options;
  const file = siteFilePath(folder);
  if (await exists(file)) return toFailure(`there is a site in ${folder} already; choose another folder, or remove that one`);
  const draft = buildDraftSite(options);
  const parsed = parseSite(JSON.stringify(draft));
  if (!parsed.ok) return toFailure(`no site can be made of this: ${parsed.message}`);
  const garbled = checkNames('the site file', parsed.site);
  if (garbled !== null) return garbled;
  // This marker file exists while a site is being created. If an interrupted run has left it behind, creation may start over.
  const markerFile = path.join(folder, '.unfinished');
  if (!(await exists(markerFile)) && (await exists(path.dirname(keysFolder(folder, 1)))))
    return toFailure(`${folder} holds the keys of a site whose site.json is gone; bring that file back, or choose another folder`);
  await makeSiteFolder(folder);
  await writeDurably(markerFile, '');
  const site = await generateSiteKeys(folder, parsed.site);
  // Write this file last: a folder with a site file is complete.
  await writeSite(file, site);
  await rm(markerFile);
  return { ok: true, value: site };
}

/**
 * Generates and writes the keys of all kiosks. The first kiosk signs its own enrolment and those of the others. Returns a copy of the site
 * file that pins the new public keys.
 */
export async function generateSiteKeys(folder: string, draft: SiteFile): Promise<SiteFile> {
  const [rootId, ...otherIds] = draft.kiosks.map(({ id }) => id) as [KioskId, ...KioskId[]];
  const root = { ...generateKeys(), backupCode: generateBackupCode() };
  let site = pinKeys(draft, enrolRoot(draft.uid, rootId, root));
  await writeKeys(folder, { kiosk: rootId, keys: root, keyring: EMPTY_KEYRING });
  for (const kiosk of otherIds) {
    const keys = { ...root, ...generateKeys() };
    site = pinKeys(site, signEnrolment(site.uid, { kiosk, ...derivePublicKeys(keys), by: rootId }, root.signing));
    await writeKeys(folder, { kiosk, keys, keyring: EMPTY_KEYRING });
  }
  return site;
}

/** Returns a copy of the site file in which a kiosk's entry has the enrolment's public keys. */
export function pinKeys(site: SiteFile, { kiosk, ...keys }: Enrolment): SiteFile {
  return { ...site, kiosks: site.kiosks.map((spec) => (spec.id === kiosk ? { ...spec, keys } : spec)) };
}

/** Writes a kiosk's keys, its keyring and, last, the site file into a site's folder. @throws the system's error */
export async function writeKioskFiles(folder: string, files: KioskFiles): Promise<void> {
  await makeSiteFolder(folder, FOLDER_MODE);
  await writeKeys(folder, files);
  await writeSite(siteFilePath(folder), files.site);
}

/** Returns a random `uid` for a new site. */
export function generateUid(): string {
  return randomBytes(UID_BYTES).toString('hex');
}

function buildDraftSite(options: CreateOptions): SiteFile {
  const { templateSite } = options;
  const currency = options.currency ?? templateSite?.currency ?? 'USD';
  const timeZone = options.timeZone ?? templateSite?.timeZone ?? 'America/Los_Angeles';
  const kiosks = Array.from({ length: options.kiosks }, (_, index): KioskSpec => {
    const id = index + 1;
    const template = templateSite?.kiosks.find((kiosk) => kiosk.id === id);
    return {
      id,
      name: template?.name ?? `Kiosk ${id}`,
      host: options.host,
      port: options.basePort + index,
      priority: template?.priority ?? 0,
    };
  });
  return {
    site: options.site,
    uid: generateUid(),
    currency,
    timeZone,
    region: options.region ?? (templateSite?.timeZone === timeZone ? templateSite.region : guessRegion({ timeZone, currency })),
    place: templateSite?.place ?? '',
    kiosks,
    members: kiosks.slice(0, options.members).map(({ id }) => id),
    events: [...options.events],
  };
}

/** Replaces a site file atomically. Every user may read it, because it has no private keys. @throws the system's error */
export function writeSite(file: string, site: SiteFile): Promise<void> {
  return writeDurably(file, `${JSON.stringify(site, null, 2)}\n`, FILE_MODE);
}

/** Creates a site's folder. If the folder is new or empty, Git is told to ignore the site file. */
async function makeSiteFolder(folder: string, mode?: number): Promise<void> {
  await makeFolder(folder, mode);
  if ((await readdir(folder)).length === 0) await ignoreInGit(folder, ['site.json']);
}
