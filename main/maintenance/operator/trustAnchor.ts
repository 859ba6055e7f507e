import type { KioskId } from '../../../shared/ballot';
import { type KeyRecord, listKiosksIn, mergeKeys } from '../../../shared/domain/site/keys';
import type { SiteFile } from '../../../shared/domain/site/site';
import { readKeys } from '../../io/site/keyFiles';
import { buildKeyring, Keyring } from '../../io/site/keyring';
import { formatFingerprint } from '../../io/site/keys';
import { readLocalKiosks } from '../../io/site/localKiosks';
import { type BackupHeader, type BackupTrailer, isBackupSignedBy } from './backupFile';

/**
 * Trusted facts about a site, against which a backup's signature is checked. They must come from outside the backup, because anybody can
 * generate keys and sign a backup with them.
 */
export interface TrustAnchor {
  readonly uid: string | null;
  readonly keys: readonly KeyRecord[];
  /**
   * The kiosks whose signature is enough. Anybody else's backup must agree with the log in each of `dataFolders`. It is null on a machine
   * that has no kiosk, and therefore can't know who belongs to the site now.
   */
  readonly believed: readonly KioskId[] | null;
  /** The data folders of those believed kiosks that have run on this machine. */
  readonly dataFolders: readonly string[];
  /** Why this machine's keyrings can't be trusted, or null. No backup is verified then. */
  readonly problem: string | null;
  /** The site's fingerprint as printed on its emergency sheet, or null if the operator has not entered it. */
  readonly fingerprint: string | null;
  /** The code that decrypts the site's automatic backups, or null if no kiosk's key file could be read. */
  readonly backupCode: string | null;
}

export const NO_TRUST_ANCHOR: TrustAnchor = {
  uid: null,
  keys: [],
  believed: null,
  dataFolders: [],
  problem: null,
  fingerprint: null,
  backupCode: null,
};

/** Builds an anchor from a site file and from the kiosks' key folders beside it. */
export function loadTrustAnchor(siteFolder: string, site: SiteFile): TrustAnchor {
  const { keyring: saved, kiosks, failure } = readLocalKiosks(siteFolder);
  const { keys } = buildKeyring(site, saved);
  const believed = listKiosksIn(keys, 'known');
  const ownKeys = site.kiosks.map(({ id }) => readKeys(siteFolder, id)).find(({ ok }) => ok);
  return {
    uid: site.uid,
    keys,
    believed: kiosks.length === 0 ? null : believed,
    dataFolders: kiosks.flatMap(({ kiosk, dataFolder }) => (believed.includes(kiosk) && dataFolder !== null ? [dataFolder] : [])),
    problem: failure?.message ?? null,
    fingerprint: null,
    backupCode: ownKeys?.ok ? ownKeys.value.backupCode : null,
  };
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
function traceSigner(keyring: Keyring, kiosk: KioskId): Signer {
  const enrolments = keyring.chain(kiosk);
  const root = enrolments.at(-1);
  const chain = enrolments.map((enrolment) => enrolment.kiosk);
  return {
    chain,
    stolen: chain.filter((other) => keyring.stateOf(other) === 'stolen'),
    fingerprint: root?.by === null ? formatFingerprint(keyring.uid, root) : null,
  };
}

export interface SignatureCheck {
  /**
   * The outcome, as printed by `audit --json`:
   * - `checked`: the signature is valid, and the signer belongs to the site.
   * - `not_checked`: verification has failed, or there is no trusted key to verify against.
   */
  readonly signature: 'checked' | 'not_checked';
  /** Who signed the backup. It is null if the signature is missing or invalid. */
  readonly signer: Signer | null;
  /** Why the backup must not be trusted, or null. */
  readonly problem: string | null;
}

const FORGED_MESSAGE = 'it is not signed by this site: it was changed, or made elsewhere';
/** The problem of a backup that may be genuine, but whose signature can't be checked because there is no anchor. */
export const NO_TRUST_ANCHOR_MESSAGE =
  "nothing shows that its signer belongs to your site: add --site FILE, or --fingerprint with the one on the site's emergency sheet";

/** Checks a backup's signature against the keys that the anchor trusts. If that fails, `problem` in the result says why. */
export function checkSignature(header: BackupHeader, trailer: BackupTrailer, anchor: TrustAnchor): SignatureCheck {
  const fail = (problem: string, signer: Signer | null = null) => ({ signature: 'not_checked', signer, problem }) as const;
  if (anchor.problem !== null) return fail(anchor.problem);
  if (trailer.signature === null) return fail('it is not signed: the kiosk that wrote it had no key of the site');
  // If the anchor and the backup have different keys for a kiosk, the anchor's keys win.
  const keyring = new Keyring(header.uid, [], { keys: mergeKeys(anchor.keys, header.keys), log: null });
  const enrolment = keyring.get(header.kiosk);
  if (enrolment === undefined || !isBackupSignedBy(header.uid, trailer, enrolment.signing)) return fail(FORGED_MESSAGE);
  const signer = traceSigner(keyring, header.kiosk);
  const pins = anchor.keys.map(({ enrolment }) => enrolment.kiosk);
  const pinIndex = signer.chain.findIndex((kiosk) => pins.includes(kiosk));
  // A thief can use a stolen key to sign backups and to enrol more kiosks. So reject the backup if any kiosk in the chain is stolen, from
  // the signer up to and including the first pinned kiosk (one that the anchor knows). A stolen kiosk further up the chain does not matter,
  // because the pinned kiosk was enrolled before the theft was reported.
  const stolenKiosk = (pinIndex < 0 ? [header.kiosk] : signer.chain.slice(0, pinIndex + 1)).find((kiosk) => signer.stolen.includes(kiosk));
  if (stolenKiosk !== undefined)
    return fail(`kiosk ${stolenKiosk} was STOLEN, so the thief may have made this backup: use one of another kiosk`, signer);
  if (anchor.fingerprint !== null && normalize(anchor.fingerprint) !== normalize(signer.fingerprint ?? 'none'))
    return fail(`its fingerprint is not ${anchor.fingerprint}: it was made elsewhere, or the emergency sheet is another one`, signer);
  if (anchor.fingerprint === null && pinIndex < 0) return fail(pins.length === 0 ? NO_TRUST_ANCHOR_MESSAGE : FORGED_MESSAGE, signer);
  return { signature: 'checked', signer, problem: null };
}

function normalize(fingerprint: string): string {
  return fingerprint.toUpperCase().replace(/[\s-]/g, '');
}
