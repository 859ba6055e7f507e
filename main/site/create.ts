import { createPrivateKey, randomBytes, X509Certificate } from 'node:crypto';
import { readFile, rm, stat } from 'node:fs/promises';
import path from 'node:path';
import type { KioskId } from '../../shared/ballot';
import type { Enrolment } from '../../shared/domain/enrolment';
import { type EventSpec, type KioskSpec, listPins, parseSite, type SiteFile } from '../../shared/domain/site';
import { FOLDER_MODE, writeDurably } from '../storage/files';
import { createAuthority, createKioskCertificate, type KeyAndCertificate } from './authority';
import { makeSiteFolder, writeKey } from './files';
import { kiosksInUse, recordIssued } from './issued';
import { type KioskKeys, readKeys, writeKeyring, writeKeys } from './keyFiles';
import { Keyring, type SavedKeyring } from './keyring';
import { derivePublicKeys, enrolRoot, generateKeys, signEnrolment } from './keys';
import { authorityFolder, BUNDLE_FILES, bundleFolder, loadSite, type Result, readSerial, refused, siteFileIn, subjectField } from './load';
import { newCode } from './seal';
import { copyTicketKey, dropOldTicketKeys, makeTicketKey, rotateTicketKey, ticketPublicFile } from './ticketKeys';

const UID_BYTES = 12;
const FILE_MODE = 0o644;

export const AUTHORITY_FILES = { key: 'ca.key', cert: 'ca.crt' } as const;

/** Default port of the first kiosk. The others count up from it. */
export const BASE_PORT = 7401;
export const LOCAL_HOST = '127.0.0.1';

export interface CreateOptions {
  readonly folder: string;
  readonly site: string;
  readonly kiosks: number;
  /** Number of founding members, starting with kiosk 1. */
  readonly members: number;
  readonly host: string;
  readonly basePort: number;
  /** The site's currency, or null to take it from the site file in `from`. */
  readonly currency?: string | null;
  readonly timeZone?: string | null;
  readonly events: readonly EventSpec[];
  /** Another site file from which to copy the place, currency, time zone, and the kiosks' names and priorities. */
  readonly from: SiteFile | null;
}

/** Makes a site: site.json, its authority and a bundle per kiosk. Never overwrites an existing site. */
export async function createSite(options: CreateOptions): Promise<Result<{ readonly site: SiteFile }>> {
  const { folder } = options;
  const file = siteFileIn(folder);
  if (await exists(file)) return refused(`there is a site in ${folder} already; choose another folder, or remove that one`);
  const draft = draftSite(options);
  const parsed = parseSite(JSON.stringify(draft));
  if (!parsed.ok) return refused(`no site can be made of this: ${parsed.message}`);
  // This marker file exists while a site is being created. If an interrupted run has left it behind, creation may start over.
  const markerFile = path.join(folder, '.unfinished');
  const leftovers = [authorityFolder(folder), path.join(folder, 'certificates'), ticketPublicFile(folder)];
  if (!(await exists(markerFile)) && (await Promise.all(leftovers.map(exists))).includes(true)) {
    return refused(`${folder} holds certificates of a site whose site.json is gone; bring that file back, or choose another folder`);
  }
  await makeSiteFolder(folder);
  await writeDurably(markerFile, '');
  const authority = await createAuthority(options.site, draft.uid);
  await writeAuthority(folder, authority);
  for (const { id, host } of parsed.site.kiosks) await writeBundle(folder, authority, id, host);
  await makeTicketKey(folder, authorityFolder(folder), await listBundleFolders(folder, parsed.site));
  // Write this file last: a folder with a site file is complete.
  const root = { ...generateKeys(), backupCode: newCode() };
  let site = pin(parsed.site, enrolRoot(draft.uid, 1, root));
  await writeKeys(folder, 1, root, new Keyring(site.uid, listPins(site)));
  for (const { id } of parsed.site.kiosks.slice(1)) site = await makeKeys(folder, site, id, 1, root);
  await writeSite(file, site);
  await rm(markerFile);
  return { ok: true, value: { site } };
}

/** Returns the site with a kiosk's keys pinned. */
export function pin(site: SiteFile, { kiosk, ...keys }: Enrolment): SiteFile {
  return { ...site, kiosks: site.kiosks.map((spec) => (spec.id === kiosk ? { ...spec, keys } : spec)) };
}

/** Makes and writes the keys of a kiosk, enrolled by kiosk `by`. Returns the site with these keys pinned. */
async function makeKeys(
  folder: string,
  site: SiteFile,
  kiosk: KioskId,
  by: KioskId,
  signer: Omit<KioskKeys, 'certificate'>,
): Promise<SiteFile> {
  const keys = { ...generateKeys(), backupCode: signer.backupCode };
  const pinnedSite = pin(site, signEnrolment(site.uid, { kiosk, ...derivePublicKeys(keys), by }, signer.signing));
  await writeKeys(folder, kiosk, keys, new Keyring(site.uid, listPins(pinnedSite)));
  return pinnedSite;
}

/** What a machine needs to be a kiosk of a site that it has created, joined or restored. */
export interface KioskFiles {
  /** It lists this kiosk, with its keys pinned. */
  readonly site: SiteFile;
  readonly kiosk: KioskId;
  readonly keys: Omit<KioskKeys, 'certificate'>;
  readonly keyring: SavedKeyring;
}

/** Writes a kiosk's keys, its keyring and, last, the site file into a site's folder. @throws the system's error */
export async function writeKioskFiles(folder: string, { site, kiosk, keys, keyring }: KioskFiles): Promise<void> {
  await makeSiteFolder(folder, FOLDER_MODE);
  await writeKeys(folder, kiosk, keys, new Keyring(site.uid, listPins(site), keyring));
  await writeKeyring(folder, kiosk, keyring);
  await writeSite(siteFileIn(folder), site);
}

/** Creates a new key for signing tickets or, with `dropOldKeys`, invalidates the old keys instead. Returns the number of valid keys. */
export async function changeTicketKeys(folder: string, dropOldKeys: boolean): Promise<Result<number>> {
  const loaded = await loadSiteWithAuthority(folder);
  if (!loaded.ok) return loaded;
  const bundles = await listBundleFolders(folder, loaded.value.site);
  return (dropOldKeys ? dropOldTicketKeys : rotateTicketKey)(folder, authorityFolder(folder), bundles);
}

/** The folders of the bundles that get a signing key: all except those of stolen kiosks. */
async function listBundleFolders(folder: string, site: SiteFile): Promise<readonly string[]> {
  const bundles: string[] = [];
  for (const kiosk of await kiosksInUse(folder, site)) {
    const bundle = bundleFolder(folder, kiosk);
    if (await exists(bundle)) bundles.push(bundle);
  }
  return bundles;
}

export interface AddOptions {
  readonly folder: string;
  readonly kiosk: KioskId;
  /** The new kiosk's host, or null to use the host of the site's other kiosks, provided that they all share one. */
  readonly host: string | null;
  /** The new kiosk's port, or null to use the one after the highest port of the other kiosks on that host. */
  readonly port: number | null;
}

/** Adds a kiosk to the site file and makes its bundle, or makes a missing bundle of a kiosk that is already in the file. */
export async function addKiosk(options: AddOptions): Promise<Result<KioskSpec>> {
  const { folder, kiosk } = options;
  const file = siteFileIn(folder);
  const loaded = await loadSiteWithAuthority(folder);
  if (!loaded.ok) return loaded;
  const { site, authority } = loaded.value;
  const existingSpec = site.kiosks.find(({ id }) => id === kiosk);
  if (existingSpec !== undefined) {
    // The CA certificate is written last, so the bundle is complete if it exists.
    if (await exists(path.join(bundleFolder(folder, kiosk), BUNDLE_FILES.ca)))
      return refused(`kiosk ${kiosk} is in the site file ${file} already`);
    if ((options.host ?? existingSpec.host) !== existingSpec.host || (options.port ?? existingSpec.port) !== existingSpec.port) {
      return refused(
        `kiosk ${kiosk} is in the site file ${file} at ${existingSpec.host}:${existingSpec.port}; change its address there first`,
      );
    }
    await writeBundle(folder, authority, kiosk, existingSpec.host);
    return { ok: true, value: existingSpec };
  }
  const address = findFreeAddress(site, options);
  if (!address.ok) return address;
  const spec: KioskSpec = { id: kiosk, name: `Kiosk ${kiosk}`, ...address.value, priority: 0 };
  const kiosks = [...site.kiosks, spec].sort((a, b) => a.id - b.id);
  const parsed = parseSite(JSON.stringify({ ...site, kiosks }));
  if (!parsed.ok) return refused(`kiosk ${kiosk} can't be added: ${parsed.message}`);
  await writeBundle(folder, authority, kiosk, spec.host);
  const signer = readKeys(folder, 1);
  if (!signer.ok) return signer;
  await writeSite(file, await makeKeys(folder, parsed.site, kiosk, 1, signer.value));
  return { ok: true, value: spec };
}

function draftSite(options: CreateOptions): SiteFile {
  const { from, currency, timeZone } = options;
  const kiosks = Array.from({ length: options.kiosks }, (_, index): KioskSpec => {
    const id = index + 1;
    const template = from?.kiosks.find((kiosk) => kiosk.id === id);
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
    uid: randomBytes(UID_BYTES).toString('hex'),
    currency: currency ?? from?.currency ?? 'USD',
    timeZone: timeZone ?? from?.timeZone ?? 'America/Los_Angeles',
    place: from?.place ?? '',
    kiosks,
    members: kiosks.slice(0, options.members).map(({ id }) => id),
    events: [...options.events],
  };
}

function findFreeAddress(site: SiteFile, options: AddOptions): Result<{ host: string; port: number }> {
  const hosts = new Set(site.kiosks.map((kiosk) => kiosk.host));
  const [onlyHost] = hosts;
  const host = options.host ?? (hosts.size === 1 ? onlyHost : undefined);
  if (host === undefined) return refused(`the kiosks of this site have several hosts: say --host for kiosk ${options.kiosk}`);
  const ports = site.kiosks.filter((kiosk) => kiosk.host === host).map(({ port }) => port);
  return { ok: true, value: { host, port: options.port ?? (ports.length === 0 ? BASE_PORT : Math.max(...ports) + 1) } };
}

/** Reads a site and its authority, and checks that they belong together. Another site's would issue unusable bundles over good ones. */
export async function loadSiteWithAuthority(folder: string): Promise<Result<{ site: SiteFile; authority: KeyAndCertificate }>> {
  const site = await loadSite(siteFileIn(folder));
  if (!site.ok) return site;
  const authorityPath = authorityFolder(folder);
  try {
    const [key, cert] = await Promise.all([
      readFile(path.join(authorityPath, AUTHORITY_FILES.key), 'utf8'),
      readFile(path.join(authorityPath, AUTHORITY_FILES.cert), 'utf8'),
    ]);
    const certificate = new X509Certificate(cert);
    if (subjectField(certificate, 'OU') !== site.value.uid || !certificate.checkPrivateKey(createPrivateKey(key)))
      return refused(`the authority in ${authorityPath} is not this site's; restore it from your copy of the site's folder`);
    return { ok: true, value: { site: site.value, authority: { key, cert } } };
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT') return refused(`the site's authority is not in ${authorityPath}; certificates are made where the site was made`);
    return refused(`the site's authority in ${authorityPath} can't be read (${code ?? String(error)})`);
  }
}

/** Issues a new key and certificate for a kiosk, valid for `days` days, and writes the kiosk's bundle. */
export async function writeBundle(
  folder: string,
  authority: KeyAndCertificate,
  kiosk: KioskId,
  host: string,
  days?: number,
): Promise<void> {
  const bundlePath = bundleFolder(folder, kiosk);
  const pair = await createKioskCertificate(authority, kiosk, host, days);
  await recordIssued(folder, kiosk, readSerial(pair.cert));
  await writePair(bundlePath, BUNDLE_FILES, pair);
  await copyTicketKey(authorityFolder(folder), bundlePath);
  await writeDurably(path.join(bundlePath, BUNDLE_FILES.ca), authority.cert, FILE_MODE);
}

export async function writeAuthority(folder: string, authority: KeyAndCertificate): Promise<void> {
  await writePair(authorityFolder(folder), AUTHORITY_FILES, authority);
}

async function writePair(folder: string, names: { readonly key: string; readonly cert: string }, pair: KeyAndCertificate): Promise<void> {
  await writeKey(path.join(folder, names.key), pair.key);
  await writeDurably(path.join(folder, names.cert), pair.cert, FILE_MODE);
}

export function writeSite(file: string, site: SiteFile): Promise<void> {
  return writeDurably(file, `${JSON.stringify(site, null, 2)}\n`, FILE_MODE);
}

async function exists(file: string): Promise<boolean> {
  return stat(file).then(
    () => true,
    (error: NodeJS.ErrnoException) => {
      if (error.code === 'ENOENT') return false;
      throw error;
    },
  );
}
