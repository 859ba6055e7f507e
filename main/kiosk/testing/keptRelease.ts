import { existsSync, readdirSync } from 'node:fs';
import { mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { brotliCompressSync, brotliDecompressSync } from 'node:zlib';
import { Site } from '../../../e2e/harness/site';
import type { ShowResponse } from '../../../shared/api/responses';
import type { RefundsResponse } from '../../../shared/commands/refunds';
import { createAuthority } from '../../site/authority';
import { writeAuthority } from '../../site/create';
import { highWaterMarkFolder } from '../../site/folders';
import { renewSite } from '../../site/renew';
import { ticketPublicFile } from '../../site/ticketKeys';
import { ensureAnchor } from '../../storage/anchor';
import { writeDurably } from '../../storage/files';
import { APP_VERSION } from '../../version';

/** The folder with the data that earlier releases wrote and the last release's program. `releases/README.md` explains how they are made. */

const FOLDER = path.join(import.meta.dirname, 'releases');
const PROGRAM = path.join(FOLDER, 'cli.js.br');
/** The program of a release that predates cli.js. It contains only the kiosk, and takes no subcommand. */
const KIOSK_PROGRAM = path.join(FOLDER, 'kiosk.js.br');
const DATA_FILE_PATTERN = /^data-(.+)\.json\.br$/;
const MARKER = 'journal.exists';
const KIOSKS = [1, 2, 3];

/** Versions of the releases, newest first. */
export const RELEASES = readdirSync(FOLDER)
  .flatMap((name) => DATA_FILE_PATTERN.exec(name)?.[1] ?? [])
  .sort(new Intl.Collator('en', { numeric: true }).compare)
  .reverse();

function dataFile(version: string): string {
  return path.join(FOLDER, `data-${version}.json.br`);
}

/** The responses that a release gave for its data. */
export interface RecordedResponses {
  readonly show: Pick<ShowResponse, 'state' | 'log'>;
  readonly refunds: RefundsResponse;
  /** The code of a printed ticket that nobody has used. */
  readonly code: string;
}

interface ReleaseData {
  readonly uid: string;
  /** The public key that verifies the release's tickets. */
  readonly key: string;
  /** The responses that the release gave for these data. */
  readonly said: RecordedResponses;
  /** The contents of all data files as Latin-1 strings, keyed by their paths relative to the site's folder. */
  readonly files: Readonly<Record<string, string>>;
}

export async function saveRelease(site: Site, program: string, responses: RecordedResponses): Promise<void> {
  const files: Record<string, string> = {};
  for (const kiosk of KIOSKS) {
    for (const entry of await readdir(site.dataFolder(kiosk), { recursive: true, withFileTypes: true })) {
      const file = path.join(entry.parentPath, entry.name);
      if (entry.isFile()) files[path.relative(site.folder, file)] = await readFile(file, 'latin1');
    }
  }
  const { uid } = await site.readSite();
  const release: ReleaseData = { uid, key: await readFile(ticketPublicFile(site.siteFolder), 'utf8'), said: responses, files };
  await writeFile(PROGRAM, brotliCompressSync(await readFile(program)));
  await rm(KIOSK_PROGRAM, { force: true });
  await writeFile(dataFile(APP_VERSION), brotliCompressSync(JSON.stringify(release)));
}

/** Unpacks the program of the last release into a folder, as cli.js. */
export async function unpackReleaseProgram(folder: string): Promise<string> {
  await mkdir(folder, { recursive: true });
  const isKioskOnly = existsSync(KIOSK_PROGRAM);
  const program = brotliDecompressSync(await readFile(isKioskOnly ? KIOSK_PROGRAM : PROGRAM));
  await writeFile(path.join(folder, isKioskOnly ? 'kiosk.js' : 'cli.js'), program);
  if (isKioskOnly) await writeFile(path.join(folder, 'cli.js'), "process.argv.splice(2, 1);\nrequire('./kiosk.js');\n");
  return folder;
}

export async function unpackReleaseData(folder: string, version = RELEASES[0]!): Promise<Omit<ReleaseData, 'files'>> {
  const { files, ...rest } = JSON.parse(brotliDecompressSync(await readFile(dataFile(version))).toString()) as ReleaseData;
  for (const [name, text] of Object.entries(files)) {
    const file = path.join(folder, name);
    await mkdir(path.dirname(file), { recursive: true });
    if (path.basename(file) === MARKER) await rewriteMarker(file, JSON.parse(text));
    else if (!file.endsWith('.anchor')) await writeFile(file, text, 'latin1');
  }
  return rest;
}

/** Rewrites a folder's marker and deletes its high-water marks, so that the store does not reject the folder as a copy. */
async function rewriteMarker(file: string, owner: { readonly incarnation: string }): Promise<void> {
  const anchor = await ensureAnchor(file);
  await writeDurably(file, (createdAt) => JSON.stringify({ ...owner, made: createdAt, anchor }));
  for (const name of [owner.incarnation, `ledger-${owner.incarnation}`]) await rm(path.join(highWaterMarkFolder(), name), { force: true });
}

/** Creates a site with the data of the last release. It gets new certificates, because the original ones would eventually expire. */
export async function createSiteFromRelease(): Promise<{ readonly site: Site; readonly said: RecordedResponses }> {
  const site = await Site.create();
  const { said, uid, key } = await unpackReleaseData(site.folder);
  await site.editSite((file) => ({ ...file, uid }));
  await writeAuthority(site.siteFolder, await createAuthority('test', uid));
  await renewSite({ folder: site.siteFolder, kiosk: null, days: null });
  const publicKeysFile = ticketPublicFile(site.siteFolder);
  await writeFile(publicKeysFile, `${await readFile(publicKeysFile, 'utf8')}${key}`);
  return { site, said };
}
