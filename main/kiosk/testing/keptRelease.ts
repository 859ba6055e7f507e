import { createPublicKey } from 'node:crypto';
import { existsSync, readdirSync } from 'node:fs';
import { mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { brotliCompressSync, brotliDecompressSync } from 'node:zlib';
import { BUILD_FOLDER } from '../../../e2e/harness/process';
import { Site } from '../../../e2e/harness/site';
import { assignFreePorts } from '../../../scripts/ports.mjs';
import type { ShowResponse } from '../../../shared/api/responses';
import type { RefundsResponse } from '../../../shared/commands/refunds';
import { generateSiteKeys, writeSite } from '../../site/create';
import { highWaterMarkFolder } from '../../site/folders';
import { encodeSigningKey } from '../../site/keys';
import { ensureAnchor } from '../../storage/anchor';
import { writeDurably } from '../../storage/files';
import { APP_VERSION } from '../../version';

/** The folder with the data that earlier releases wrote and the last release's program. `releases/README.md` explains how they are made. */

const FOLDER = path.join(import.meta.dirname, 'releases');
const PROGRAM = path.join(FOLDER, 'cli.js.br');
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
  /** The public key that verifies the tickets of 0.1.0. Later releases have their site file and their kiosks' keys in `files` instead. */
  readonly key?: string;
  /** The responses that the release gave for these data. */
  readonly said: RecordedResponses;
  /** The contents of all data files as Latin-1 strings, keyed by their paths relative to the site's folder. */
  readonly files: Readonly<Record<string, string>>;
}

export async function saveRelease(site: Site, program: string, responses: RecordedResponses): Promise<void> {
  const files: Record<string, string> = {};
  for (const folder of [site.siteFolder, ...KIOSKS.map((kiosk) => site.dataFolder(kiosk))]) {
    for (const entry of await readdir(folder, { recursive: true, withFileTypes: true })) {
      const file = path.join(entry.parentPath, entry.name);
      if (entry.isFile()) files[path.relative(site.folder, file)] = await readFile(file, 'latin1');
    }
  }
  const { uid } = await site.readSite();
  const release: ReleaseData = { uid, said: responses, files };
  await writeFile(PROGRAM, brotliCompressSync(await readFile(program)));
  await writeFile(dataFile(APP_VERSION), brotliCompressSync(JSON.stringify(release)));
}

/**
 * Returns a folder with the last release's program. Version 0.1.0 can't link with current kiosks, so its program is not kept. Until there
 * is a newer release, this returns the current build.
 */
export async function unpackReleaseProgram(folder: string): Promise<string> {
  if (!existsSync(PROGRAM)) return BUILD_FOLDER;
  await mkdir(folder, { recursive: true });
  await writeFile(path.join(folder, 'cli.js'), brotliDecompressSync(await readFile(PROGRAM)));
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

/** Creates a site with the data of the last release. The kiosks of 0.1.0 had no keys of their own, so they get new ones. */
export async function createSiteFromRelease(): Promise<{ readonly site: Site; readonly said: RecordedResponses }> {
  const site = await Site.create();
  const { said, uid, key } = await unpackReleaseData(site.folder);
  if (key === undefined) await assignFreePorts(site.siteFile);
  else {
    const draft = { ...(await site.readSite()), uid, oldTicketKeys: [encodeSigningKey(createPublicKey(key))] };
    await writeSite(site.siteFile, await generateSiteKeys(site.siteFolder, draft));
  }
  return { site, said };
}
