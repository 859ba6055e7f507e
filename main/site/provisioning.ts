import { createCipheriv, createDecipheriv, randomBytes } from 'node:crypto';
import path from 'node:path';
import { z } from 'zod';
import { PROVISIONING_MAX_LENGTH } from '../../shared/api/assistant';
import { type KioskId, kioskIdSchema } from '../../shared/ballot';
import { siteIdSchema, siteSchema } from '../../shared/domain/site';
import { localized } from '../../shared/i18n/messages';
import { makeFolder, writeDurably } from '../storage/files';
import { ignoreInGit } from '../storage/gitignore';
import { makeSiteFolder, readIfExists, writeKey } from './files';
import { isKioskRevoked, kiosksInUse } from './issued';
import { BUNDLE_FILES, bundleFolder, checkBundle, loadBundle, loadSite, type Result, refused, siteFileIn } from './load';
import { toolCommand } from './remedies';
import { CIPHER, deriveKey, newCode, SALT_BYTES, SCRYPT_COST, SCRYPT_COST_MAX, TAG_BYTES } from './seal';
import { TICKET_KEY_FILE, ticketPublicFile } from './ticketKeys';

/**
 * A provisioning file sets up one machine as one kiosk. It has the site file and that kiosk's bundle, but neither the authority's key nor
 * another kiosk's. It is encrypted, so a lost USB stick is useless without the code, which is sent separately.
 */

const FORMAT = 'quorum-kiosk-provisioning';
export const PROVISIONING_EXTENSION = '.provision';

const IV_BYTES = 12;
const FILE_MODE = 0o644;
const PRIVATE_FOLDER_MODE = 0o700;

const hexSchema = (bytes: number) => z.string().regex(new RegExp(`^[0-9a-f]{${bytes * 2}}$`), `must be ${bytes} bytes in hexadecimal`);
const pemSchema = z.string().min(1).max(16_384);

/** The header of a provisioning file, which can be read without the code. */
const headerSchema = z.strictObject({
  format: z.literal(FORMAT),
  version: z.literal(1),
  site: siteIdSchema,
  uid: z.string().max(64),
  kiosk: kioskIdSchema,
  name: z.string().max(80),
});
export type ProvisioningHeader = z.infer<typeof headerSchema>;

const envelopeSchema = z.strictObject({
  ...headerSchema.shape,
  cost: z.int().min(SCRYPT_COST).max(SCRYPT_COST_MAX),
  salt: hexSchema(SALT_BYTES),
  iv: hexSchema(IV_BYTES),
  tag: hexSchema(TAG_BYTES),
  sealed: z.base64(),
});
type Envelope = z.infer<typeof envelopeSchema>;

const contentsSchema = z.strictObject({
  site: siteSchema,
  kiosk: kioskIdSchema,
  bundle: z.strictObject({ key: pemSchema, cert: pemSchema, ca: pemSchema }),
  /** This kiosk's private key for signing tickets, and the site's public keys. Each is null if its file is missing. */
  ticketKey: pemSchema.nullable(),
  ticketPublicKey: pemSchema.nullable(),
});
export type Provisioning = z.infer<typeof contentsSchema>;

/** Returns the header as the cipher's associated data. It is authenticated along with the contents, so tampering is detected. */
function associatedData(
  { format, version, site, uid, kiosk, name }: ProvisioningHeader,
  { cost, salt }: Pick<Envelope, 'cost' | 'salt'>,
): Buffer {
  return Buffer.from(JSON.stringify([format, version, site, uid, kiosk, name, cost, salt]));
}

export async function gatherProvisioning(siteFolder: string, kiosk: KioskId): Promise<Result<Provisioning>> {
  const site = await loadSite(siteFileIn(siteFolder));
  if (!site.ok) return site;
  if (!site.value.kiosks.some(({ id }) => id === kiosk)) {
    return refused(
      `kiosk ${kiosk} is not in ${siteFileIn(siteFolder)}: add it with \`${toolCommand('site')} add ${siteFolder} --kiosk ${kiosk}\``,
    );
  }
  if (await isKioskRevoked(siteFolder, kiosk, site.value))
    return refused(
      `the certificate of kiosk ${kiosk} is revoked: make a new one with \`${toolCommand('site')} renew ${siteFolder} --kiosk ${kiosk}\``,
    );
  const bundle = await loadBundle(siteFolder, kiosk, site.value.uid);
  if (!bundle.ok) return bundle;
  const { key, cert, ca } = bundle.value;
  return {
    ok: true,
    value: {
      site: site.value,
      kiosk,
      bundle: { key, cert, ca },
      ticketKey: await readIfExists(path.join(bundleFolder(siteFolder, kiosk), TICKET_KEY_FILE)),
      ticketPublicKey: await readIfExists(ticketPublicFile(siteFolder)),
    },
  };
}

export async function sealProvisioning(contents: Provisioning, code: string): Promise<string> {
  const { site, kiosk } = contents;
  const header: ProvisioningHeader = {
    format: FORMAT,
    version: 1,
    site: site.site,
    uid: site.uid,
    kiosk,
    name: site.kiosks.find(({ id }) => id === kiosk)?.name ?? '',
  };
  const salt = randomBytes(SALT_BYTES).toString('hex');
  const iv = randomBytes(IV_BYTES);
  const cipher = createCipheriv(CIPHER, await deriveKey(code, salt, SCRYPT_COST), iv).setAAD(
    associatedData(header, { cost: SCRYPT_COST, salt }),
  );
  const ciphertext = Buffer.concat([cipher.update(JSON.stringify(contents), 'utf8'), cipher.final()]);
  const envelope: Envelope = {
    ...header,
    cost: SCRYPT_COST,
    salt,
    iv: iv.toString('hex'),
    tag: cipher.getAuthTag().toString('hex'),
    sealed: ciphertext.toString('base64'),
  };
  return `${JSON.stringify(envelope, null, 1)}\n`;
}

export interface WrittenProvisioning {
  readonly kiosk: KioskId;
  readonly name: string;
  readonly file: string;
  readonly code: string;
}

/** Writes a provisioning file, each with its own code, for the kiosk `onlyKiosk` or, if that is null, for every kiosk that is not revoked. */
export async function writeProvisioning(
  siteFolder: string,
  outputFolder: string,
  onlyKiosk: KioskId | null,
): Promise<Result<readonly WrittenProvisioning[]>> {
  const site = await loadSite(siteFileIn(siteFolder));
  if (!site.ok) return site;
  // Check all kiosks first: a refusal must not leave new files whose codes nobody has seen.
  const allContents: Provisioning[] = [];
  for (const kiosk of onlyKiosk === null ? await kiosksInUse(siteFolder, site.value) : [onlyKiosk]) {
    const contents = await gatherProvisioning(siteFolder, kiosk);
    if (!contents.ok) return contents;
    allContents.push(contents.value);
  }
  const writtenFiles: WrittenProvisioning[] = [];
  await makeFolder(outputFolder, PRIVATE_FOLDER_MODE);
  await ignoreInGit(outputFolder, [`*${PROVISIONING_EXTENSION}*`]);
  for (const contents of allContents) {
    const { kiosk } = contents;
    const code = newCode();
    const file = path.join(outputFolder, `${site.value.site}-kiosk-${kiosk}${PROVISIONING_EXTENSION}`);
    await writeDurably(file, await sealProvisioning(contents, code));
    const name = site.value.kiosks.find(({ id }) => id === kiosk)?.name ?? '';
    writtenFiles.push({ kiosk, name, file, code });
  }
  return { ok: true, value: writtenFiles };
}

function readEnvelope(text: string): Result<Envelope> {
  const invalidFile = localized('no_provisioning_file');
  if (text.length > PROVISIONING_MAX_LENGTH) return refused(invalidFile);
  try {
    const parsed = envelopeSchema.safeParse(JSON.parse(text.replace(/^\uFEFF/, '')));
    return parsed.success ? { ok: true, value: parsed.data } : refused(invalidFile);
  } catch {
    return refused(invalidFile);
  }
}

/** Reads which kiosk a provisioning file is for. The header is not authenticated until the file is decrypted. */
export function readProvisioningHeader(text: string): Result<ProvisioningHeader> {
  const envelope = readEnvelope(text);
  if (!envelope.ok) return envelope;
  const { format, version, site, uid, kiosk, name } = envelope.value;
  return { ok: true, value: { format, version, site, uid, kiosk, name } };
}

/** Opens a provisioning file with its code, and checks that its contents belong together. */
export async function openProvisioning(text: string, code: string): Promise<Result<Provisioning>> {
  const envelopeResult = readEnvelope(text);
  if (!envelopeResult.ok) return envelopeResult;
  const envelope = envelopeResult.value;
  let json: string;
  try {
    const key = await deriveKey(code, envelope.salt, envelope.cost);
    const decipher = createDecipheriv(CIPHER, key, Buffer.from(envelope.iv, 'hex'), { authTagLength: TAG_BYTES })
      .setAAD(associatedData(envelope, envelope))
      .setAuthTag(Buffer.from(envelope.tag, 'hex'));
    json = decipher.update(envelope.sealed, 'base64', 'utf8') + decipher.final('utf8');
  } catch {
    return refused(localized('wrong_code', envelope.kiosk));
  }
  const parsed = contentsSchema.safeParse(JSON.parse(json));
  if (!parsed.success) return refused(localized('file_of_other_version'));
  const { site, kiosk, bundle } = parsed.data;
  if (kiosk !== envelope.kiosk || site.uid !== envelope.uid || !site.kiosks.some(({ id }) => id === kiosk))
    return refused(localized('file_contradicts_itself'));
  const problem = checkBundle('the provisioning file', kiosk, bundle, new Date(), site.uid);
  return problem === null ? { ok: true, value: parsed.data } : refused(localized('file_unusable', problem));
}

/**
 * Writes the site file and the kiosk's bundle to a folder. Files of the same site are replaced, for example after a renewal. Those of
 * another site are left alone.
 */
export async function installProvisioning(
  { site, kiosk, bundle, ticketKey, ticketPublicKey }: Provisioning,
  folder: string,
): Promise<Result<string>> {
  const file = siteFileIn(folder);
  if ((await readIfExists(file)) !== null) {
    // If the old file can't be read, the new one replaces it.
    const existingSite = await loadSite(file);
    if (existingSite.ok && existingSite.value.uid !== site.uid)
      return refused(localized('site_in_the_way', site.site, folder, existingSite.value.uid));
  }
  const bundlePath = bundleFolder(folder, kiosk);
  await makeSiteFolder(folder, PRIVATE_FOLDER_MODE);
  await writeKey(path.join(bundlePath, BUNDLE_FILES.key), bundle.key);
  await writeDurably(path.join(bundlePath, BUNDLE_FILES.cert), bundle.cert, FILE_MODE);
  await writeDurably(path.join(bundlePath, BUNDLE_FILES.ca), bundle.ca, FILE_MODE);
  if (ticketKey !== null) await writeKey(path.join(bundlePath, TICKET_KEY_FILE), ticketKey);
  if (ticketPublicKey !== null) await writeDurably(ticketPublicFile(folder), ticketPublicKey, FILE_MODE);
  // Write the site file last, so that its presence means that the installation is complete.
  await writeDurably(file, `${JSON.stringify(site, null, 2)}\n`, FILE_MODE);
  return { ok: true, value: file };
}
