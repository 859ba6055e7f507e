import { createPrivateKey, X509Certificate } from 'node:crypto';
import { stat } from 'node:fs/promises';
import path from 'node:path';
import { EXPIRY_WARNING_MS } from '../../shared/constants';
import { AUTHORITY_FILES } from './create';
import { readIfExists } from './files';
import {
  authorityFolder,
  BUNDLE_FILES,
  type Bundle,
  bundleFolder,
  checkBundle,
  loadSite,
  type Result,
  readExpiry,
  readSerial,
  siteFileIn,
} from './load';
import { toolCommand } from './remedies';
import { loadTicketKey, loadTicketPublicKeys, TICKET_KEY_FILE, ticketPublicFile } from './ticketKeys';

/** The permission bits for group and others, which a key file must not have. */
const GROUP_OTHER_BITS = 0o077;

export interface SiteCheck {
  /** One message per problem. The list is empty if everything is fine. */
  readonly problems: readonly string[];
  /** Number of bundles that were checked. An installed kiosk only has its own. */
  readonly bundles: number;
}

/** Checks a site's folder. A folder with the certificate authority needs every kiosk's bundle; any other folder needs at least one. */
export async function checkSite(folder: string): Promise<Result<SiteCheck>> {
  const siteResult = await loadSite(siteFileIn(folder));
  if (!siteResult.ok) return siteResult;
  const { uid, kiosks, revoked = [] } = siteResult.value;
  const problems: string[] = [];
  const authority = await checkAuthority(folder, problems);
  let bundles = 0;
  for (const { id } of kiosks) {
    const bundle = await readBundle(bundleFolder(folder, id));
    if (bundle === null) {
      if (authority !== null)
        problems.push(`kiosk ${id} has no bundle: make it with \`${toolCommand('site')} add ${folder} --kiosk ${id}\``);
      continue;
    }
    bundles += 1;
    problems.push(...(await findBundleProblems(folder, id, bundle, { uid, authority, revoked })));
  }
  if (bundles === 0 && authority === null) problems.push(`there is neither an authority nor any kiosk's bundle in ${folder}`);
  return { ok: true, value: { problems, bundles } };
}

async function findBundleProblems(
  folder: string,
  kiosk: number,
  bundle: Partial<Bundle>,
  { uid, authority, revoked }: { readonly uid: string; readonly authority: string | null; readonly revoked: readonly string[] },
): Promise<string[]> {
  const bundlePath = bundleFolder(folder, kiosk);
  const { key, cert, ca } = bundle;
  if (key === undefined || cert === undefined || ca === undefined) {
    const missingFiles = (['key', 'cert', 'ca'] as const).filter((part) => bundle[part] === undefined).map((part) => BUNDLE_FILES[part]);
    return [`the bundle in ${bundlePath} lacks ${missingFiles.join(', ')}: copy the whole bundle from where the site was made`];
  }
  const problem = checkBundle(bundlePath, kiosk, { key, cert, ca }, new Date(), uid);
  if (problem !== null) return [problem];
  if (authority !== null && ca.trim() !== authority.trim()) {
    return [`the bundle in ${bundlePath} is of another authority than the one in ${authorityFolder(folder)}: the two can't link`];
  }
  const renewCommand = `${toolCommand('site')} renew ${folder} --kiosk ${kiosk}`;
  if (revoked.includes(readSerial(cert))) return [`the certificate in ${bundlePath} is revoked: make a new one with \`${renewCommand}\``];
  const expiresAt = readExpiry({ key, cert, ca });
  if (expiresAt < Date.now() + EXPIRY_WARNING_MS)
    return [
      `the certificate in ${bundlePath} expires on ${new Date(expiresAt).toISOString().slice(0, 10)}: make a new one with \`${renewCommand}\``,
    ];
  const ticketKey = await loadTicketKey(folder, kiosk, uid);
  if (!ticketKey.ok) return [ticketKey.message];
  const publicKeys = await loadTicketPublicKeys(folder);
  // The public key file is only required next to the authority. A kiosk can do without it: it is for checking tickets elsewhere.
  if (!publicKeys.ok && authority !== null) return [publicKeys.message];
  const [ownKey] = ticketKey.value.publicKeys;
  const [newestKey] = publicKeys.ok ? publicKeys.value : [];
  if (publicKeys.ok && !publicKeys.value.some((key) => ownKey?.equals(key)))
    return [`the signing key in ${bundlePath} is not that of ${ticketPublicFile(folder)}: copy both from where the site was made`];
  // An old signing key is only an error next to the authority, because a kiosk may get the new public keys before its new bundle.
  if (authority !== null && newestKey !== undefined && ownKey?.equals(newestKey) === false)
    return [`the signing key in ${bundlePath} is an old one: run \`${toolCommand('site')} rotate ${folder}\`, which was cut short, again`];
  return [
    ...(await checkKeyMode(path.join(bundlePath, BUNDLE_FILES.key))),
    ...(await checkKeyMode(path.join(bundlePath, TICKET_KEY_FILE))),
  ];
}

/** Checks the authority, adding to `problems`. Returns its certificate, or null if there is none, as on an installed kiosk. */
async function checkAuthority(folder: string, problems: string[]): Promise<string | null> {
  const authorityPath = authorityFolder(folder);
  const [key, cert] = await Promise.all([
    readIfExists(path.join(authorityPath, AUTHORITY_FILES.key)),
    readIfExists(path.join(authorityPath, AUTHORITY_FILES.cert)),
  ]);
  if (key === null && cert === null) return null;
  if (key === null || cert === null) {
    problems.push(
      `the authority in ${authorityPath} lacks ${key === null ? AUTHORITY_FILES.key : AUTHORITY_FILES.cert}: no kiosk can be added`,
    );
    return cert;
  }
  try {
    if (!new X509Certificate(cert).checkPrivateKey(createPrivateKey(key)))
      problems.push(`the authority's key in ${authorityPath} does not belong to its certificate`);
  } catch {
    problems.push(`the authority in ${authorityPath} can't be read: it is not a PEM key and certificate`);
  }
  problems.push(...(await checkKeyMode(path.join(authorityPath, AUTHORITY_FILES.key))));
  return cert;
}

async function readBundle(folder: string): Promise<Partial<Bundle> | null> {
  const [key, cert, ca] = await Promise.all(
    (['key', 'cert', 'ca'] as const).map((part) => readIfExists(path.join(folder, BUNDLE_FILES[part]))),
  );
  if (key == null && cert == null && ca == null) return null;
  return { ...(key == null ? {} : { key }), ...(cert == null ? {} : { cert }), ...(ca == null ? {} : { ca }) };
}

async function checkKeyMode(keyFile: string): Promise<string[]> {
  // Skip the check on Windows, where the file mode does not reflect the permissions.
  if (process.platform === 'win32' || ((await stat(keyFile)).mode & GROUP_OTHER_BITS) === 0) return [];
  return [`the key ${keyFile} can be read by others: chmod 600 it`];
}
