import { readFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import path from 'node:path';
import { z } from 'zod';
import type { KioskId } from '../../shared/ballot';
import { tryParseJson } from '../json';
import { FOLDER_MODE, makeFolder, writeDurably } from '../storage/files';
import { ignoreInGit } from '../storage/gitignore';
import { EMPTY_KEYRING, type Keyring, type SavedKeyring, savedKeyringSchema } from './keyring';
import { exportKeys, importKeys, type PrivateKeys } from './keys';
import { type Result, refused } from './load';

const KEYS_FILE = 'keys.json';
const KEYRING_FILE = 'keyring.json';

const keysFileSchema = z.strictObject({ link: z.string(), signing: z.string(), certificate: z.string(), backupCode: z.string() });

/** Everything secret that a kiosk has. */
export interface KioskKeys extends PrivateKeys {
  /** The self-signed certificate of the link key, in PEM. */
  readonly certificate: string;
  /** The code that encrypts the site's backups. It is the same at every kiosk, and is printed on the recovery sheet. */
  readonly backupCode: string;
}

/** Returns the folder with a kiosk's private keys and its keyring. */
export function keysFolder(siteFolder: string, kiosk: KioskId): string {
  return path.join(siteFolder, 'keys', `kiosk-${kiosk}`);
}

/** Writes a kiosk's keys, with a new certificate that carries its chain from `keyring`. @throws the system's error */
export async function writeKeys(siteFolder: string, kiosk: KioskId, keys: Omit<KioskKeys, 'certificate'>, keyring: Keyring): Promise<void> {
  // The certificate library is large, and a running kiosk does not need it.
  const { createCertificate } = await import('./certificate');
  const certificate = await createCertificate(keys.link, keyring.chain(kiosk));
  const folder = keysFolder(siteFolder, kiosk);
  await makeFolder(folder, FOLDER_MODE);
  await ignoreInGit(folder, ['*']);
  await writeDurably(path.join(folder, KEYS_FILE), JSON.stringify({ ...exportKeys(keys), certificate, backupCode: keys.backupCode }));
}

/** Reads a kiosk's keys. It is synchronous, because at start-up the thread pool takes longer than reading a small file. */
export function readKeys(siteFolder: string, kiosk: KioskId): Result<KioskKeys> {
  const file = path.join(keysFolder(siteFolder, kiosk), KEYS_FILE);
  try {
    const { certificate, backupCode, ...pems } = keysFileSchema.parse(tryParseJson(readFileSync(file, 'utf8')));
    return { ok: true, value: { ...importKeys(pems), certificate, backupCode } };
  } catch (error) {
    return refused(`the keys of kiosk ${kiosk} in ${file} ${describeFault(error)}`);
  }
}

/** Deletes a kiosk's private keys. Its keyring stays, because that is needed to restore its data. @throws the system's error */
export function deleteKeys(siteFolder: string, kiosk: KioskId): Promise<void> {
  return rm(path.join(keysFolder(siteFolder, kiosk), KEYS_FILE), { force: true });
}

/** Saves a kiosk's keyring beside its keys. @throws the system's error */
export function writeKeyring(siteFolder: string, kiosk: KioskId, keyring: SavedKeyring): Promise<void> {
  return writeDurably(path.join(keysFolder(siteFolder, kiosk), KEYRING_FILE), JSON.stringify(keyring));
}

/** Reads a kiosk's saved keyring, which is empty if it has never saved one. A damaged one is an error: it may have listed a theft. */
export function readKeyring(siteFolder: string, kiosk: KioskId): Result<SavedKeyring> {
  const file = path.join(keysFolder(siteFolder, kiosk), KEYRING_FILE);
  try {
    return { ok: true, value: savedKeyringSchema.parse(tryParseJson(readFileSync(file, 'utf8'))) };
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return { ok: true, value: EMPTY_KEYRING };
    return refused(`the other kiosks' keys in ${file} ${describeFault(error)}`);
  }
}

function describeFault(error: unknown): string {
  const { code, syscall } = error as NodeJS.ErrnoException;
  if (syscall === undefined) return 'are damaged';
  return code === 'ENOENT' ? 'are missing' : `can't be read (${code})`;
}
