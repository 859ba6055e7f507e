import { readdirSync } from 'node:fs';
import { mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { brotliCompressSync, brotliDecompressSync } from 'node:zlib';
import { Site } from '../../../e2e/harness/site';
import { assignFreePorts } from '../../../scripts/ports.mjs';
import type { ShowResponse } from '../../../shared/api/responses';
import type { RefundsResponse } from '../../../shared/commands/refunds';
import { highWaterMarkFolder } from '../../site/folders';
import { ensureAnchor } from '../../storage/anchor';
import { writeDurably } from '../../storage/files';
import { MARKER_FILE } from '../../storage/format';
import { markPaths } from '../../storage/highWaterMark';
import { LEDGER_FILE, readLedger, writeCounter } from '../../storage/ledgerFile';
import { APP_VERSION } from '../../version';

/** The folder with the data that earlier releases wrote and the last release's program. `releases/README.md` explains how they are made. */

const RELEASES_FOLDER = path.join(import.meta.dirname, 'releases');
const PROGRAM = 'cli.js.br';
const DATA_FILE_PATTERN = /^data-(.+)\.json\.br$/;
const KIOSKS = [1, 2, 3];
/** An encrypted backup and its code, in the site's folder. */
export const BACKUP_FILE = 'kept.backup';
export const BACKUP_CODE_FILE = 'kept.code';

/** Versions of the releases, newest first. */
export const RELEASES = readdirSync(RELEASES_FOLDER)
  .flatMap((name) => DATA_FILE_PATTERN.exec(name)?.[1] ?? [])
  .sort(new Intl.Collator('en', { numeric: true }).compare)
  .reverse();

function dataFile(version: string): string {
  return path.join(RELEASES_FOLDER, `data-${version}.json.br`);
}

/** The responses that a release gave for its data. */
export interface RecordedResponses {
  readonly show: Pick<ShowResponse, 'state' | 'log'>;
  readonly refunds: RefundsResponse;
  /** The codes of two printed tickets that nobody has used: one from before the last snapshot, and one from after it. */
  readonly codes: readonly string[];
}

interface ReleaseData {
  readonly uid: string;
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
  await writeFile(path.join(RELEASES_FOLDER, PROGRAM), brotliCompressSync(await readFile(program)));
  await writeFile(dataFile(APP_VERSION), brotliCompressSync(JSON.stringify(release)));
}

/** Unpacks the last release's program into `folder`, and returns `folder`. */
export async function unpackReleaseProgram(folder: string): Promise<string> {
  await mkdir(folder, { recursive: true });
  await writeFile(path.join(folder, 'cli.js'), brotliDecompressSync(await readFile(path.join(RELEASES_FOLDER, PROGRAM))));
  return folder;
}

export async function unpackReleaseData(version: string, folder: string): Promise<Omit<ReleaseData, 'files'>> {
  const { files, ...rest } = JSON.parse(brotliDecompressSync(await readFile(dataFile(version))).toString()) as ReleaseData;
  for (const [name, text] of Object.entries(files)) {
    const file = path.join(folder, name);
    await mkdir(path.dirname(file), { recursive: true });
    if (!file.endsWith('.anchor')) await writeFile(file, text, 'latin1');
  }
  for (const name of Object.keys(files)) if (path.basename(name) === MARKER_FILE) await adopt(path.join(folder, path.dirname(name)));
  return rest;
}

/** Gives a data folder a new anchor and a new counter for its ledger, so that the store does not reject the folder as a copy. */
async function adopt(folder: string): Promise<void> {
  const file = path.join(folder, MARKER_FILE);
  const owner: { readonly incarnation: string } = JSON.parse(await readFile(file, 'utf8'));
  await writeDurably(file, JSON.stringify({ ...owner, anchor: await ensureAnchor(file) }));
  const options = { folder, marksFolder: highWaterMarkFolder() };
  const counterName = `ledger-${owner.incarnation}`;
  for (const name of [owner.incarnation, counterName]) await rm(markPaths(options, name)[0], { force: true });
  const [, counter] = markPaths(options, counterName);
  await mkdir(path.dirname(counter), { recursive: true });
  await writeCounter(counter, (await readLedger(path.join(folder, LEDGER_FILE))).records.length);
}

/** Creates a site with the data of a release. */
export async function createSiteFromRelease(version: string): Promise<{ readonly site: Site; readonly said: RecordedResponses }> {
  const site = await Site.create();
  const { said } = await unpackReleaseData(version, site.folder);
  await assignFreePorts(site.siteFile);
  return { site, said };
}
