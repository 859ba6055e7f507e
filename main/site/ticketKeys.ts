import { createPrivateKey, createPublicKey, generateKeyPairSync, type KeyObject } from 'node:crypto';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { KioskId } from '../../shared/ballot';
import { type LocalizedMessage, localized } from '../../shared/i18n/messages';
import { writeDurably } from '../storage/files';
import { readIfExists, writeKey } from './files';
import { bundleFolder, type Result, refused } from './load';
import { replacementRemedy, toolCommand } from './remedies';

/**
 * The site's key for signing tickets. The private key is kept in the authority's folder and in each kiosk's bundle, because a kiosk must
 * be able to print without a network. The public key, which verifies tickets, is in a file next to site.json. After a key rotation, older
 * public keys stay in that file, and their tickets stay valid until those keys are dropped.
 */
export const TICKET_KEY_FILE = 'tickets.key';
const TICKET_PUBLIC_FILE = 'tickets.pub';
/** The file of dropped public keys. Tickets signed with those keys are invalid, but old backups are still verified with them. */
const DROPPED_KEYS_FILE = 'tickets.old.pub';
const FILE_MODE = 0o644;
const KEY_TYPE = 'ed25519';
const PUBLIC_KEY_PATTERN = /-----BEGIN PUBLIC KEY-----[^-]*-----END PUBLIC KEY-----/g;
/** The maximum number of valid public keys. It is limited because a forged ticket code has to be checked against every key. */
const PUBLIC_KEYS_MAX = 16;

interface TicketKey {
  readonly uid: string;
  readonly privateKey: KeyObject;
  readonly publicKeys: readonly KeyObject[];
}

export function ticketPublicFile(siteFolder: string): string {
  return path.join(siteFolder, TICKET_PUBLIC_FILE);
}

/**
 * Makes the site's key and copies it to all bundles. After an interruption it continues with the same key.
 * @param bundles the folders of the bundles
 */
export async function makeTicketKey(siteFolder: string, authority: string, bundles: readonly string[]): Promise<void> {
  const key = (await readIfExists(path.join(authority, TICKET_KEY_FILE))) ?? newKey();
  await distributeKey(key, authority, bundles);
  // Write the public key last, so that its presence means that every bundle has the private key.
  await writeDurably(ticketPublicFile(siteFolder), toPublicPem(createPublicKey(createPrivateKey(key))), FILE_MODE);
}

/** Makes a new signing key. Tickets signed with older ones stay valid. @returns the number of valid keys */
export async function rotateTicketKey(siteFolder: string, authority: string, bundles: readonly string[]): Promise<Result<number>> {
  const currentKeys = await loadTicketPublicKeys(siteFolder);
  if (!currentKeys.ok) return currentKeys;
  if (currentKeys.value.length >= PUBLIC_KEYS_MAX)
    return refused(
      `${currentKeys.value.length} keys for tickets are good already: take the old ones off with ${toolCommand('site')} drop-old-keys first`,
    );
  const key = newKey();
  const validKeys = [createPublicKey(createPrivateKey(key)), ...currentKeys.value];
  // Publish the key before anything is signed with it.
  await writeDurably(ticketPublicFile(siteFolder), validKeys.map(toPublicPem).join(''), FILE_MODE);
  await distributeKey(key, authority, bundles);
  return { ok: true, value: validKeys.length };
}

/** Drops all but the newest key, which invalidates tickets signed with older ones. Returns the number of valid keys, which is 1. */
export async function dropOldTicketKeys(siteFolder: string, authority: string, bundles: readonly string[]): Promise<Result<number>> {
  const key = await readIfExists(path.join(authority, TICKET_KEY_FILE));
  if (key === null) return refused(`there is no signing key in ${authority}; make one with ${toolCommand('site')} create of the same site`);
  const currentKeys = await loadTicketPublicKeys(siteFolder);
  if (!currentKeys.ok) return currentKeys;
  const ownKey = createPublicKey(createPrivateKey(key));
  const droppedPems = currentKeys.value.filter((other) => !other.equals(ownKey)).map(toPublicPem);
  if (droppedPems.length === currentKeys.value.length)
    return refused(
      `the signing key in ${authority} is not listed in ${ticketPublicFile(siteFolder)}, so every ticket would become invalid`,
    );
  const file = path.join(siteFolder, DROPPED_KEYS_FILE);
  if (droppedPems.length > 0) await writeDurably(file, droppedPems.join('') + ((await readIfExists(file)) ?? ''), FILE_MODE);
  await makeTicketKey(siteFolder, authority, bundles);
  return { ok: true, value: 1 };
}

function newKey(): string {
  return generateKeyPairSync(KEY_TYPE).privateKey.export({ type: 'pkcs8', format: 'pem' }).toString();
}

function toPublicPem(key: KeyObject): string {
  return key.export({ type: 'spki', format: 'pem' }).toString();
}

async function distributeKey(key: string, authority: string, bundles: readonly string[]): Promise<void> {
  for (const folder of [authority, ...bundles]) await writeKey(path.join(folder, TICKET_KEY_FILE), key);
}

/** Copies the site's signing key into a new bundle. It does nothing while the site is being created and has no key yet. */
export async function copyTicketKey(authority: string, bundle: string): Promise<void> {
  const key = await readIfExists(path.join(authority, TICKET_KEY_FILE));
  if (key !== null) await writeKey(path.join(bundle, TICKET_KEY_FILE), key);
}

/** Reads a kiosk's signing key and the valid public keys. A kiosk without a signing key can sell, but can't print tickets. */
export async function loadTicketKey(siteFolder: string, kiosk: KioskId, uid: string): Promise<Result<TicketKey>> {
  const file = path.join(bundleFolder(siteFolder, kiosk), TICKET_KEY_FILE);
  const key = readKeyFile(file, localized('ticket_key_missing', file));
  if (!key.ok) return key;
  try {
    const privateKey = createPrivateKey(key.value);
    if (privateKey.asymmetricKeyType === KEY_TYPE) {
      const ownKey = createPublicKey(privateKey);
      const publishedKeys = await loadTicketPublicKeys(siteFolder);
      const otherKeys = publishedKeys.ok ? publishedKeys.value.filter((other) => !other.equals(ownKey)) : [];
      return { ok: true, value: { uid, privateKey, publicKeys: [ownKey, ...otherKeys] } };
    }
  } catch {
    // A key that can't be parsed is reported below, like a key of the wrong type.
  }
  return refused(localized('ticket_key_wrong', file));
}

/** Reads the public keys whose tickets are valid, newest first. */
export async function loadTicketPublicKeys(siteFolder: string): Promise<Result<readonly KeyObject[]>> {
  const file = ticketPublicFile(siteFolder);
  const text = readKeyFile(
    file,
    `the public key ${file} is missing; ${replacementRemedy(file, 'copy it from where the site was made, next to site.json')}`,
  );
  if (!text.ok) return text;
  const keys = parsePublicKeys(text.value);
  if (keys !== null && keys.length > 0 && keys.length <= PUBLIC_KEYS_MAX) return { ok: true, value: keys };
  return refused(`the public key ${file} is invalid: ${replacementRemedy(file, 'copy it from where the site was made')}`);
}

/** Reads the dropped public keys, for checking old backups. */
export async function loadDroppedPublicKeys(siteFolder: string): Promise<readonly KeyObject[]> {
  return parsePublicKeys((await readIfExists(path.join(siteFolder, DROPPED_KEYS_FILE))) ?? '') ?? [];
}

function parsePublicKeys(text: string): readonly KeyObject[] | null {
  try {
    const keys = (text.match(PUBLIC_KEY_PATTERN) ?? []).map((pem) => createPublicKey(pem));
    return keys.every(({ asymmetricKeyType }) => asymmetricKeyType === KEY_TYPE) ? keys : null;
  } catch {
    return null;
  }
}

function readKeyFile(file: string, missingMessage: string | LocalizedMessage): Result<string> {
  try {
    return { ok: true, value: readFileSync(file, 'utf8') };
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    return refused(code === 'ENOENT' ? missingMessage : localized('ticket_key_unreadable', file, code ?? String(error)));
  }
}
