import { X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { readdir, rm } from 'node:fs/promises';
import path from 'node:path';
import { z } from 'zod';
import type { KioskId } from '../../../shared/ballot';
import { listPinnedEnrolments, type SiteFile } from '../../../shared/domain/site/site';
import { tryParseJson } from '../../lib/json';
import { exists, FOLDER_MODE, makeFolder, TEMP_SUFFIX, writeDurably } from '../storage/files';
import { ignoreInGit } from '../storage/gitignore';
import { buildKeyring, EMPTY_KEYRING, type Keyring, type SavedKeyring, savedKeyringSchema } from './keyring';
import { exportKeys, findPinnedEnrolment, importKeys, type PrivateKeys } from './keys';
import { damagedFileFailure, type Failure, type Result, siteFilePath, unreadableFileFailure } from './load';
import { REPEAT_JOINING, replacementRemedy, toolCommand } from './remedies';

const KEYS_FILE = 'keys.json';
const LIST_KEYS_FILE = 'list-keys.json';
/** The files with private keys, including those that a crash in a write may have left. */
const SECRET_FILES = [KEYS_FILE, LIST_KEYS_FILE].flatMap((name) => [name, name + TEMP_SUFFIX]);
const KEYRING_FILE = 'keyring.json';

const keysFileSchema = z.strictObject({
  link: z.string(),
  signing: z.string(),
  certificate: z.string(),
  backupCode: z.string(),
});

/** The contents of a kiosk's keys.json: its private keys, its certificate and the backup code. */
export interface KioskKeys extends PrivateKeys {
  /** The self-signed certificate of the link key, in PEM. */
  readonly certificate: string;
  /** The code that encrypts the site's backups. It is the same at every kiosk, and is printed on the emergency sheet. */
  readonly backupCode: string;
}

/** Returns the folder with a kiosk's private keys and its keyring. */
export function keysFolder(siteFolder: string, kiosk: KioskId): string {
  return path.join(siteFolder, 'keys', `kiosk-${kiosk}`);
}

/** Returns the path of the file with a kiosk's private keys. */
export function keysFile(siteFolder: string, kiosk: KioskId): string {
  return path.join(keysFolder(siteFolder, kiosk), KEYS_FILE);
}

/** The files that a machine needs in order to run as a kiosk. Creating, joining or restoring a site produces them. */
export interface KioskFiles {
  /** The site file. It lists this kiosk and pins its keys. */
  readonly site: SiteFile;
  readonly kiosk: KioskId;
  readonly keys: Omit<KioskKeys, 'certificate'>;
  /** What the kiosk knows before it has a log. */
  readonly keyring: SavedKeyring;
}

/**
 * Writes a new kiosk's keyring, and its keys with a new certificate.
 * @throws the system's error
 */
export async function writeKeys(siteFolder: string, { kiosk, keys, keyring }: Omit<KioskFiles, 'site'>): Promise<void> {
  // Import the certificate library lazily, because it is large and a running kiosk does not need it.
  const { createCertificate } = await import('./certificate');
  const certificate = await createCertificate(keys.link);
  const folder = keysFolder(siteFolder, kiosk);
  await makeFolder(folder, FOLDER_MODE);
  await ignoreInGit(folder, ['*']);
  await writeKeyring(siteFolder, kiosk, keyring);
  await writeDurably(keysFile(siteFolder, kiosk), JSON.stringify({ ...exportKeys(keys), certificate, backupCode: keys.backupCode }));
}

/** Reads a kiosk's keys synchronously. At startup, reading a small file is faster than waiting for the thread pool. */
export function readKeys(siteFolder: string, kiosk: KioskId): Result<KioskKeys> {
  const file = keysFile(siteFolder, kiosk);
  try {
    const { certificate, backupCode, ...pems } = keysFileSchema.parse(tryParseJson(readFileSync(file, 'utf8')));
    const keys = importKeys(pems);
    if (!new X509Certificate(certificate).checkPrivateKey(keys.link)) throw new Error('the certificate is for another key');
    return { ok: true, value: { ...keys, certificate, backupCode } };
  } catch (error) {
    return describeReadError(`the keys of kiosk ${kiosk}`, file, error);
  }
}

/** Reads a kiosk's keys of guest lists. If the file is missing or damaged, there are none, and the kiosk asks the others for them. */
export function readListKeys(siteFolder: string, kiosk: KioskId): string[] {
  try {
    return z.array(z.string()).parse(JSON.parse(readFileSync(path.join(keysFolder(siteFolder, kiosk), LIST_KEYS_FILE), 'utf8')));
  } catch {
    return [];
  }
}

/** Replaces a kiosk's keys of guest lists. @throws the system's error */
export function writeListKeys(siteFolder: string, kiosk: KioskId, keys: readonly string[]): Promise<void> {
  return writeDurably(path.join(keysFolder(siteFolder, kiosk), LIST_KEYS_FILE), JSON.stringify(keys));
}

/** Deletes a kiosk's private keys. The keyring is kept, because restoring the kiosk's data requires it. @throws the system's error */
export async function deleteKeys(siteFolder: string, kiosk: KioskId): Promise<void> {
  for (const name of SECRET_FILES) await rm(path.join(keysFolder(siteFolder, kiosk), name), { force: true });
}

/** Deletes the private keys of all kiosks in a site's folder. The keyrings stay. @throws the system's error */
export async function deleteAllKeys(siteFolder: string): Promise<void> {
  const folder = path.join(siteFolder, 'keys');
  if (!(await exists(folder))) return;
  for (const file of await readdir(folder, { recursive: true }))
    if (SECRET_FILES.includes(path.basename(file))) await rm(path.join(folder, file), { force: true });
}

/** Saves a kiosk's keyring beside its keys. @throws the system's error, or ZodError if it could not be read again */
export async function writeKeyring(siteFolder: string, kiosk: KioskId, keyring: SavedKeyring): Promise<void> {
  await writeDurably(path.join(keysFolder(siteFolder, kiosk), KEYRING_FILE), JSON.stringify(savedKeyringSchema.parse(keyring)));
}

/**
 * Reads a kiosk's saved keyring, which is empty if there is no file. A damaged file is an error, because ignoring it could make this
 * kiosk trust a stolen one again.
 */
export function readKeyring(siteFolder: string, kiosk: KioskId): Result<SavedKeyring> {
  const folder = keysFolder(siteFolder, kiosk);
  const file = path.join(folder, KEYRING_FILE);
  try {
    return { ok: true, value: savedKeyringSchema.parse(tryParseJson(readFileSync(file, 'utf8'))) };
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return { ok: true, value: EMPTY_KEYRING };
    const remedy = replacementRemedy(folder, `copy ${KEYRING_FILE} from another kiosk of this site`);
    return withRemedy(describeReadError("the other kiosks' keys", file, error), remedy);
  }
}

/** Reads a kiosk's keys and its keyring, and checks that the site file in `siteFolder` pins those keys. */
export function loadKeys(
  siteFolder: string,
  site: SiteFile,
  kiosk: KioskId,
): Result<{ readonly keys: KioskKeys; readonly keyring: Keyring }> {
  const folder = keysFolder(siteFolder, kiosk);
  if (listPinnedEnrolments(site).length === 0) {
    const remedy = replacementRemedy(folder, `make a site from it (${toolCommand('site')} create --from FILE)`);
    const problem = `the site file in ${siteFolder} pins no keys, so it is only a template`;
    return damagedFileFailure(siteFilePath(siteFolder), `${problem}; ${remedy}`);
  }
  const remedy = replacementRemedy(
    folder,
    `copy site.json and keys/kiosk-${kiosk} from where the site was made, but don't replace ${KEYRING_FILE}; ${REPEAT_JOINING}`,
  );
  const keys = readKeys(siteFolder, kiosk);
  if (!keys.ok) return withRemedy(keys, remedy);
  if (findPinnedEnrolment(site, kiosk, keys.value) === undefined)
    return damagedFileFailure(
      keysFile(siteFolder, kiosk),
      `the keys in ${folder} are not those that the site file pins for kiosk ${kiosk}; ${remedy}`,
    );
  const saved = readKeyring(siteFolder, kiosk);
  if (!saved.ok) return saved;
  return { ok: true, value: { keys: keys.value, keyring: buildKeyring(site, saved.value) } };
}

function describeReadError(what: string, file: string, error: unknown): Failure {
  const { code, syscall } = error as NodeJS.ErrnoException;
  if (syscall === undefined) return damagedFileFailure(file, `${what} in ${file} are damaged`);
  return code === 'ENOENT' ? damagedFileFailure(file, `${what} in ${file} are missing`) : unreadableFileFailure(file, error);
}

/** Appends advice on replacing the file to a failure's message. No advice is added for a read error, because the file may be intact. */
function withRemedy(failure: Failure, remedy: string): Failure {
  return failure.isUnreadable ? failure : { ...failure, message: `${failure.message}; ${remedy}` };
}
