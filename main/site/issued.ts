import path from 'node:path';
import type { KioskId } from '../../shared/ballot';
import { certificateName, type SiteFile } from '../../shared/domain/site';
import { writeDurably } from '../storage/files';
import { readIfExists } from './files';
import { authorityFolder } from './load';

const FILE_MODE = 0o644;

/** Returns the path of the file that lists every certificate ever issued, oldest first, as a kiosk name and a serial number per line. */
function issuedFile(siteFolder: string): string {
  return path.join(authorityFolder(siteFolder), 'issued.txt');
}

/** Adds a certificate to the issued list. Call this before writing the certificate anywhere, because an unlisted one can't be revoked. */
export async function recordIssued(siteFolder: string, kiosk: KioskId, serial: string): Promise<void> {
  const file = issuedFile(siteFolder);
  await writeDurably(file, `${(await readIfExists(file)) ?? ''}${certificateName(kiosk)} ${serial}\n`, FILE_MODE);
}

/** Serial numbers of all certificates of a kiosk, oldest first. */
export async function readIssuedSerials(siteFolder: string, kiosk: KioskId): Promise<readonly string[]> {
  const lines = ((await readIfExists(issuedFile(siteFolder))) ?? '').split('\n');
  const prefix = `${certificateName(kiosk)} `;
  return lines.filter((line) => line.startsWith(prefix)).map((line) => line.slice(prefix.length));
}

/** Reports whether a kiosk's newest certificate is revoked, which means that the kiosk was stolen and has not been replaced yet. */
export async function isKioskRevoked(siteFolder: string, kiosk: KioskId, { revoked = [] }: SiteFile): Promise<boolean> {
  const newest = (await readIssuedSerials(siteFolder, kiosk)).at(-1);
  return newest !== undefined && revoked.includes(newest);
}

export async function kiosksInUse(siteFolder: string, site: SiteFile): Promise<readonly KioskId[]> {
  const kiosks: KioskId[] = [];
  for (const { id } of site.kiosks) if (!(await isKioskRevoked(siteFolder, id, site))) kiosks.push(id);
  return kiosks;
}
