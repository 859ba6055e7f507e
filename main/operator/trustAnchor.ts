import { createPublicKey } from 'node:crypto';
import { readdir, readFile } from 'node:fs/promises';
import path from 'node:path';
import type { KioskId } from '../../shared/ballot';
import type { SiteFile } from '../../shared/domain/site';
import { readKeyring, readKeys } from '../site/keyFiles';
import { buildKeyring, EMPTY_KEYRING, Keyring, type SavedKeyring } from '../site/keyring';
import { encodeSigningKey, formatFingerprint } from '../site/keys';
import { type BackupHeader, type BackupTrailer, isBackupSignedBy } from './backupFile';

/** The file in which version 0.1.0 kept its active public keys for verifying tickets. */
const OLD_KEYS_FILE = 'tickets.pub';
/** The file in which version 0.1.0 kept its retired public keys. */
const RETIRED_KEYS_FILE = 'tickets.old.pub';
const PUBLIC_KEY_PATTERN = /-----BEGIN PUBLIC KEY-----[^-]*-----END PUBLIC KEY-----/g;

/**
 * Trusted facts about a site, against which a backup's signature is checked. They must come from outside the backup, because anybody can
 * generate keys and sign a backup with them.
 */
export interface TrustAnchor {
  readonly uid: string | null;
  readonly keyring: SavedKeyring;
  /** The site's fingerprint as printed on its recovery sheet, or null if the operator has not entered it. */
  readonly fingerprint: string | null;
  /** The public keys that verify backups written by version 0.1.0. */
  readonly oldKeys: readonly string[];
  /** The code that decrypts the site's automatic backups, or null if no kiosk's key file could be read. */
  readonly backupCode: string | null;
}

export const NO_TRUST_ANCHOR: TrustAnchor = { uid: null, keyring: EMPTY_KEYRING, fingerprint: null, oldKeys: [], backupCode: null };

/** Builds an anchor from a site file and from the kiosks' key folders beside it. Files that can't be read are skipped. */
export async function loadTrustAnchor(siteFolder: string, site: SiteFile): Promise<TrustAnchor> {
  const kiosks = (await readdir(path.join(siteFolder, 'keys')).catch(() => [])).flatMap((name) => /^kiosk-(\d+)$/.exec(name)?.[1] ?? []);
  const keyrings = kiosks.map((kiosk) => readKeyring(siteFolder, Number(kiosk))).flatMap((saved) => (saved.ok ? [saved.value] : []));
  const keys = site.kiosks.map(({ id }) => readKeys(siteFolder, id)).find(({ ok }) => ok);
  const oldKeys = await Promise.all([readOldTicketKeys(siteFolder), readPublicKeys(path.join(siteFolder, RETIRED_KEYS_FILE))]);
  return {
    uid: site.uid,
    keyring: buildKeyring(site, ...keyrings).export(),
    fingerprint: null,
    oldKeys: [...(site.oldTicketKeys ?? []), ...oldKeys.flat()],
    backupCode: keys?.ok ? keys.value.backupCode : null,
  };
}

/** Reads the public ticket keys that version 0.1.0 kept in the site folder. Returns an empty list if their file can't be read. */
export function readOldTicketKeys(siteFolder: string): Promise<readonly string[]> {
  return readPublicKeys(path.join(siteFolder, OLD_KEYS_FILE));
}

async function readPublicKeys(file: string): Promise<readonly string[]> {
  try {
    return ((await readFile(file, 'utf8')).match(PUBLIC_KEY_PATTERN) ?? []).map((pem) => encodeSigningKey(createPublicKey(pem)));
  } catch {
    return [];
  }
}

export interface Signer {
  /** The kiosk that signed, then the one that enrolled it, and so on. */
  readonly chain: readonly KioskId[];
  /** The kiosks in `chain` that are known to be stolen. */
  readonly stolen: readonly KioskId[];
  /** The fingerprint of the chain's root, or null if the chain does not reach a root. */
  readonly fingerprint: string | null;
}

/** Follows the chain of enrolments from a kiosk to the kiosk that enrolled it, and so on up to the site's root key. */
export function traceSigner(keyring: Keyring, kiosk: KioskId): Signer {
  const enrolments = keyring.chain(kiosk);
  const root = enrolments.at(-1);
  const chain = enrolments.map((enrolment) => enrolment.kiosk);
  return {
    chain,
    stolen: chain.filter((other) => keyring.trustLevel(other) === 'stolen'),
    fingerprint: root?.by === null ? formatFingerprint(keyring.uid, root) : null,
  };
}

export interface SignatureCheck {
  /**
   * The outcome, as printed by `audit --json`:
   * - `checked`: the signature is valid, and the signer belongs to the site.
   * - `checked_old`: the signature is valid, but was made with the key that all kiosks shared in version 0.1.0.
   * - `not_checked`: verification has failed, or there is no trusted key to verify against.
   */
  readonly signature: 'checked' | 'checked_old' | 'not_checked';
  /** Who signed the backup. It is null if the signature is missing or invalid, or if version 0.1.0 wrote the backup. */
  readonly signer: Signer | null;
  /** Why the backup must not be trusted, or null. */
  readonly problem: string | null;
}

const FORGED_MESSAGE = 'it is not signed by this site: it was changed, or made elsewhere';
/** The error messages for a backup that may be genuine, but whose signature can't be checked because there is no anchor. */
export const NO_TRUST_ANCHOR_MESSAGES = {
  new: "nothing shows that its signer belongs to your site: add --site FILE, or --fingerprint with the one on the site's recovery sheet",
  old: `it is of version 0.1.0, and its signature is not checked: add --site FILE, with ${OLD_KEYS_FILE} of that version next to that file`,
};

/** Checks a backup's signature against the keys that the anchor trusts. If that fails, `problem` in the result says why. */
export function checkSignature(header: BackupHeader, trailer: BackupTrailer, anchor: TrustAnchor): SignatureCheck {
  const fail = (problem: string, signer: Signer | null = null) => ({ signature: 'not_checked', signer, problem }) as const;
  if (trailer.signature === null) return fail('it is not signed: the kiosk that wrote it had no key of the site');
  if (header.keyring === undefined) {
    if (anchor.oldKeys.length === 0)
      return fail(anchor.fingerprint === null ? NO_TRUST_ANCHOR_MESSAGES.old : 'it is of version 0.1.0, whose backups have no fingerprint');
    const isSigned = anchor.oldKeys.some((key) => isBackupSignedBy(header.uid, trailer, key));
    return isSigned ? { signature: 'checked_old', signer: null, problem: null } : fail(FORGED_MESSAGE);
  }
  // If the anchor and the backup have different keys for a kiosk, the anchor's keys win.
  const stolen = [...anchor.keyring.stolen, ...header.keyring.stolen];
  const keyring = new Keyring(header.uid, header.keyring.enrolments, { ...anchor.keyring, stolen });
  const enrolment = keyring.get(header.kiosk);
  if (enrolment === undefined || !isBackupSignedBy(header.uid, trailer, enrolment.signing)) return fail(FORGED_MESSAGE);
  const signer = traceSigner(keyring, header.kiosk);
  const pins = anchor.keyring.enrolments.map(({ kiosk }) => kiosk);
  const pinIndex = signer.chain.findIndex((kiosk) => pins.includes(kiosk));
  // A thief can use a stolen key to sign backups and to enrol more kiosks. So reject the backup if any kiosk in the chain is stolen, from
  // the signer up to and including the first pinned kiosk (one that the anchor knows). A stolen kiosk further up the chain does not matter,
  // because the pinned kiosk was enrolled before the theft was reported.
  const stolenKiosk = (pinIndex < 0 ? [header.kiosk] : signer.chain.slice(0, pinIndex + 1)).find((kiosk) => stolen.includes(kiosk));
  if (stolenKiosk !== undefined)
    return fail(`kiosk ${stolenKiosk} was STOLEN, so the thief may have made this backup: use one of another kiosk`, signer);
  if (anchor.fingerprint !== null && normalize(anchor.fingerprint) !== normalize(signer.fingerprint ?? 'none'))
    return fail(`its fingerprint is not ${anchor.fingerprint}: it was made elsewhere, or the recovery sheet is another one`, signer);
  if (anchor.fingerprint === null && pinIndex < 0) return fail(pins.length === 0 ? NO_TRUST_ANCHOR_MESSAGES.new : FORGED_MESSAGE, signer);
  return { signature: 'checked', signer, problem: null };
}

function normalize(fingerprint: string): string {
  return fingerprint.toUpperCase().replace(/[\s-]/g, '');
}
