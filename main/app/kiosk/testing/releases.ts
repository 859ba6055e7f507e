import { readdirSync } from 'node:fs';
import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { execOutput, ROOT } from '../../../../e2e/harness/process';
import type { Site } from '../../../../e2e/harness/site';
import { assignFreePorts } from '../../../../scripts/ports.mjs';
import type { ShowResponse } from '../../../../shared/api/responses';
import { highWaterMarkFolder } from '../../../io/site/folders';
import { ensureAnchor } from '../../../io/storage/anchor';
import { FILE_MODE, FOLDER_MODE } from '../../../io/storage/files';
import { MARKER_FILE } from '../../../io/storage/format';
import { markPaths } from '../../../io/storage/highWaterMark';
import { LEDGER_FILE, readLedger, writeCounter } from '../../../io/storage/ledgerFile';
import { bundleCli } from './bundle';

/** Has a folder with sample data for each release. Its README says what they are for. */
export const RELEASES_FOLDER = path.join(import.meta.dirname, 'releases');
/** The versions of the releases, oldest first. */
export const RELEASES = readdirSync(RELEASES_FOLDER)
  .filter((name) => /^\d+\.\d+\.\d+$/.test(name))
  .sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));

/** The only kiosk of a sample. */
export const SAMPLE_KIOSK = 1;
export const BACKUP_FILE = 'sample.backup';
export const RESPONSES_FILE = 'responses.json';
/** The commands whose responses a sample records, beside `show`. */
const QUERIES = ['refunds', 'shifts', 'lists', 'attendance gala-1', 'will-call'];

/** What a release said about its sample. Later releases may add fields. */
export interface Responses {
  readonly slot: number;
  readonly hash: string;
  readonly events: ShowResponse['state']['events'];
  readonly queries: Readonly<Record<string, unknown>>;
  /** The code of a ticket that nobody has used. */
  readonly code: string;
}

/** Asks the running kiosk of a sample. */
export async function readResponses(site: Site): Promise<Omit<Responses, 'code'>> {
  const { state } = await site.askUntilOk<ShowResponse>(SAMPLE_KIOSK, { op: 'show' });
  const { responses } = await site.runClient(SAMPLE_KIOSK, [], { input: QUERIES.join('\n') });
  const refusal = responses.find(({ ok }) => !ok);
  if (refusal !== undefined) throw new Error(JSON.stringify(refusal));
  const queries = Object.fromEntries(responses.map(({ line, ...response }) => [QUERIES[line - 1], response]));
  return { slot: state.applied, hash: state.hash, events: state.events, queries };
}

/** Copies the files in `from` whose relative paths pass `filter`, for their owner alone. */
export async function copyFiles(from: string, to: string, filter: (name: string) => boolean = () => true): Promise<void> {
  for (const entry of await readdir(from, { recursive: true, withFileTypes: true })) {
    const name = path.relative(from, path.join(entry.parentPath, entry.name));
    if (!entry.isFile() || !filter(name)) continue;
    await mkdir(path.dirname(path.join(to, name)), { recursive: true, mode: FOLDER_MODE });
    await writeFile(path.join(to, name), await readFile(path.join(from, name)), { mode: FILE_MODE });
  }
}

/** Puts a sample into the empty folder of `site`, as if its kiosk had written it there. Returns the recorded responses. */
export async function unpackSample(sample: string, site: Site): Promise<Responses> {
  await copyFiles(sample, site.folder);
  await assignFreePorts(site.siteFile);
  // A kiosk refuses a copied data folder. So give it a new anchor, and a counter for its ledger.
  const folder = site.dataFolder(SAMPLE_KIOSK);
  const markerFile = path.join(folder, MARKER_FILE);
  const marker: { readonly incarnation: string } = JSON.parse(await readFile(markerFile, 'utf8'));
  await writeFile(markerFile, JSON.stringify({ ...marker, anchor: await ensureAnchor(markerFile) }));
  const [, counter] = markPaths({ folder, marksFolder: highWaterMarkFolder() }, `ledger-${marker.incarnation}`);
  await mkdir(path.dirname(counter), { recursive: true });
  await writeCounter(counter, (await readLedger(path.join(folder, LEDGER_FILE))).records.length);
  return JSON.parse(await readFile(path.join(sample, RESPONSES_FILE), 'utf8'));
}

/** Returns the commit of a release, which is the one that recorded its sample. Returns null in a checkout that lacks the history. */
export async function findReleaseCommit(version: string): Promise<string | null> {
  const git = (...args: readonly string[]) => execOutput('git', '-C', ROOT, ...args).catch(() => '');
  if ((await git('rev-parse', '--is-shallow-repository')).trim() !== 'false') return null;
  // Moving the sample changes it too, so take the oldest commit that has it, in whichever folder.
  const commits = await git('log', '--reverse', '--format=%H', '--', `*/releases/${version}/${RESPONSES_FILE}`);
  return commits.split('\n')[0] || null;
}

/** Puts the sources of a commit into `sources` in `folder`, with the packages of that commit's lock file. Returns their path. */
export async function checkOutCommit(commit: string, folder: string): Promise<string> {
  const [sources, archive] = [path.join(folder, 'sources'), path.join(folder, 'sources.tar')];
  await mkdir(sources, { recursive: true });
  await execOutput('git', '-C', ROOT, 'archive', '--output', archive, commit);
  await execOutput('tar', '-xf', archive, '-C', sources);
  await execOutput('npm', 'ci', '--prefix', sources, '--omit=dev', '--ignore-scripts', '--prefer-offline', '--no-audit', '--no-fund');
  return sources;
}

/** Builds the command-line program of a commit in `folder`. Returns `folder`. */
export async function buildCommit(commit: string, folder: string): Promise<string> {
  await bundleCli(folder, [], await checkOutCommit(commit, folder));
  return folder;
}
