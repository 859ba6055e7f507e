import { createPrivateKey, X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { KioskId } from '../../shared/ballot';
import { certificateName, type KioskSpec, parseSite, type SiteFile } from '../../shared/domain/site';
import { describeError, type LocalizedMessage, toEnglish } from '../../shared/i18n/messages';
import { isInstalled, renewalInstructions, replacementRemedy, toolCommand } from './remedies';

/** A value or an error. `message` is the error in English, and `said` is the same error in a form that can be translated. */
export type Result<T> =
  { readonly ok: true; readonly value: T } | { readonly ok: false; readonly message: string; readonly said: LocalizedMessage };

/** What a kiosk needs to link with others: its key, its certificate and the authority's certificate, in PEM. */
export interface Bundle {
  readonly key: string;
  readonly cert: string;
  readonly ca: string;
}

export const BUNDLE_FILES = { key: 'kiosk.key', cert: 'kiosk.crt', ca: 'ca.crt' } as const;

export function refused(reason: string | LocalizedMessage): {
  readonly ok: false;
  readonly message: string;
  readonly said: LocalizedMessage;
} {
  const said = typeof reason === 'string' ? describeError(reason) : reason;
  return { ok: false, message: toEnglish(said), said };
}

export function siteFileIn(folder: string): string {
  return path.join(folder, 'site.json');
}

/** Returns the certificate authority's folder. It must stay with the operator, because anyone with its key can create a kiosk. */
export function authorityFolder(siteFolder: string): string {
  return path.join(siteFolder, 'authority');
}

/** Returns a kiosk's bundle folder. It is under `certificates`, because the data folder next to the site file may have the same name. */
export function bundleFolder(siteFolder: string, kiosk: KioskId): string {
  return path.join(siteFolder, 'certificates', certificateName(kiosk));
}

/** Reads and validates a site file. An error message names the file and the location of the problem in it. */
export async function loadSite(file: string): Promise<Result<SiteFile>> {
  const demoHint = isInstalled() ? '' : ', or run `npm start` for the demo site';
  const createHint = `make one with \`${toolCommand('site')} create <folder> --site ID\`${demoHint}`;
  const text = readText(file, 'site file', replacementRemedy(file, createHint));
  return text.ok ? parseSiteText(file, text.value) : text;
}

/** Checks the text of a site file. `file` is only used in the error. */
export function parseSiteText(file: string, text: string): Result<SiteFile> {
  // Some editors write a byte order mark at the start.
  const parsed = parseSite(text.replace(/^\uFEFF/, ''));
  if (parsed.ok) return { ok: true, value: parsed.site };
  const remedy = replacementRemedy(file, '');
  return refused(`the site file ${file} is invalid: ${parsed.message}${remedy === '' ? '' : `; ${remedy}`}`);
}

export function findKiosk(site: SiteFile, file: string, kiosk: KioskId): Result<KioskSpec> {
  const spec = site.kiosks.find(({ id }) => id === kiosk);
  if (spec !== undefined) return { ok: true, value: spec };
  const knownIds = site.kiosks.map(({ id }) => id).join(', ');
  return refused(`kiosk ${kiosk} is not in the site file ${file}; it names kiosks ${knownIds}`);
}

/**
 * Reads and checks a kiosk's bundle. With `uid`, it must also belong to that site.
 * @param now the time at which the bundle must be valid; null skips that check, for a machine whose clock may be set later
 */
export async function loadBundle(siteFolder: string, kiosk: KioskId, uid?: string, now: Date | null = new Date()): Promise<Result<Bundle>> {
  const folder = bundleFolder(siteFolder, kiosk);
  const createHint = `make it with \`${toolCommand('site')} add ${siteFolder} --kiosk ${kiosk}\`, or copy it from where the site was made`;
  const remedy = replacementRemedy(folder, createHint);
  const read = (part: keyof Bundle, what: string) => readText(path.join(folder, BUNDLE_FILES[part]), what, remedy);
  const [key, cert, ca] = [read('key', 'key'), read('cert', 'certificate'), read('ca', "authority's certificate")];
  if (!key.ok) return key;
  if (!cert.ok) return cert;
  if (!ca.ok) return ca;
  const bundle = { key: key.value, cert: cert.value, ca: ca.value };
  const problem = checkBundle(folder, kiosk, bundle, now, uid);
  return problem === null ? { ok: true, value: bundle } : refused(problem);
}

/** Returns a description of what is wrong with a bundle, or null if it is valid. */
export function checkBundle(folder: string, kiosk: KioskId, bundle: Bundle, now: Date | null, uid?: string): string | null {
  const remedy = replacementRemedy(folder, 'copy the whole bundle from where the site was made');
  const certificate = readCertificate(bundle.cert);
  if (certificate === null) return `the certificate ${path.join(folder, BUNDLE_FILES.cert)} can't be read: it is not a PEM certificate`;
  const authority = readCertificate(bundle.ca);
  if (authority === null) return `the certificate ${path.join(folder, BUNDLE_FILES.ca)} can't be read: it is not a PEM certificate`;
  const name = subjectField(certificate, 'CN');
  if (name !== certificateName(kiosk)) {
    return `the certificate in ${folder} is that of ${name ?? 'nobody'}, not of ${certificateName(kiosk)}: each kiosk has its own bundle`;
  }
  if (!certificate.checkIssued(authority) || !certificate.verify(authority.publicKey)) {
    return `the certificate in ${folder} was not made by the authority in its ${BUNDLE_FILES.ca}: ${remedy}`;
  }
  const authorityUid = subjectField(authority, 'OU');
  if (uid !== undefined && authorityUid !== uid) {
    return `the bundle in ${folder} is of another site (uid ${authorityUid ?? 'unknown'}), not of this one (uid ${uid}): ${remedy}`;
  }
  for (const { validFrom, validTo } of [certificate, authority]) {
    if (now !== null && (now < new Date(validFrom) || now > new Date(validTo))) {
      return `the certificates in ${folder} are good from ${validFrom} to ${validTo}, and now is ${now.toUTCString()}: set the clock, or renew them ${renewalInstructions(kiosk)}`;
    }
  }
  try {
    if (certificate.checkPrivateKey(createPrivateKey(bundle.key))) return null;
    return `the key in ${folder} does not belong to its certificate: ${remedy}`;
  } catch {
    return `the key ${path.join(folder, BUNDLE_FILES.key)} can't be read: it is not a PEM key`;
  }
}

/** When a bundle stops being valid, in ms since 1970. */
export function readExpiry(bundle: Bundle): number {
  return Math.min(...[bundle.cert, bundle.ca].map((text) => Date.parse(new X509Certificate(text).validTo)));
}

/** When a bundle starts being valid, in ms since 1970. */
export function readValidFrom(bundle: Bundle): number {
  return Math.max(...[bundle.cert, bundle.ca].map((text) => Date.parse(new X509Certificate(text).validFrom)));
}

/** Returns a certificate's serial number, in the format of the site file's list of revoked certificates. */
export function readSerial(certificate: string): string {
  return new X509Certificate(certificate).serialNumber.toUpperCase();
}

/** Reads a text file synchronously, because during start-up, waiting for the thread pool takes longer than reading a small file. */
function readText(file: string, what: string, remedy: string): Result<string> {
  try {
    return { ok: true, value: readFileSync(file, 'utf8') };
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT') return refused(`there is no ${what} ${file}; ${remedy}`);
    if (code === 'EISDIR') return refused(`the ${what} ${file} is a folder; name the file in it`);
    return refused(`the ${what} ${file} can't be read (${code ?? String(error)})`);
  }
}

function readCertificate(pem: string): X509Certificate | null {
  try {
    return new X509Certificate(pem);
  } catch {
    return null;
  }
}

/** Returns one field of a certificate's subject; null if it is absent. */
export function subjectField(certificate: X509Certificate, part: 'CN' | 'OU'): string | null {
  const line = certificate.subject.split('\n').find((other) => other.startsWith(`${part}=`));
  return line === undefined ? null : line.slice(part.length + 1);
}
