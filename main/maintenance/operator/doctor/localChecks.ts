import { constants } from 'node:fs';
import { access, lstat, readFile, rm, stat } from 'node:fs/promises';
import path from 'node:path';
import type { Check } from '../../../../shared/domain/site/findings';
import { findNeededRelease } from '../../../../shared/domain/site/versions';
import { readStoredLog } from '../../../io/history/dataFolder';
import { keysFile, keysFolder } from '../../../io/site/keyFiles';
import type { Keyring } from '../../../io/site/keyring';
import { formatFingerprint } from '../../../io/site/keys';
import { checkOwnFolders } from '../../../io/site/load';
import { isNewerData, StorageError } from '../../../io/storage/errors';
import { isAccessibleToOthers, writeDurably } from '../../../io/storage/files';
import { readOwner } from '../../../io/storage/format';
import { APP_VERSION } from '../../../lib/version';
import { readOfflineWork } from '../offlineWork';

export function goodCheck(name: string, what: string): Check {
  return { name, state: 'good', what, remedy: null };
}

export function warningCheck(name: string, what: string, remedy: string): Check {
  return { name, state: 'warning', what, remedy };
}

/** Returns a failed check. `remedy` may be omitted if `what` already says what to do. */
export function badCheck(name: string, what: string, remedy: string | null = null): Check {
  return { name, state: 'bad', what, remedy };
}

const NODE_MINIMUM = [20, 18] as const;

export function checkRuntime(version: string): Check {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  const isRecent = major > NODE_MINIMUM[0] || (major === NODE_MINIMUM[0] && minor >= NODE_MINIMUM[1]);
  return isRecent
    ? goodCheck('runtime', `Node ${version}`)
    : badCheck('runtime', `Node ${version} is too old`, `install Node ${NODE_MINIMUM.join('.')} or later`);
}

/** Checks that a kiosk's keys are still trusted by the site, and that no other user of this machine can read them. */
export async function checkKeys(siteFolder: string, kiosk: number, keyring: Keyring): Promise<Check> {
  const state = keyring.stateOf(kiosk);
  if (state !== 'known')
    return badCheck('keys', `they are ${state.replace('_', ' ')}, so no kiosk links with this one`, 'let it start over');
  const foreign = checkOwnFolders(keysFolder(siteFolder, kiosk));
  if (foreign !== null) return badCheck('keys', foreign.message);
  const file = keysFile(siteFolder, kiosk);
  if (isAccessibleToOthers(await stat(file))) return badCheck('keys', `${file} can be read by others on this machine`, `chmod 600 ${file}`);
  return goodCheck(
    'keys',
    `the site file pins them; the site's fingerprint is ${formatFingerprint(keyring.uid, keyring.chain(kiosk).at(-1)!)}`,
  );
}

/** Checks that a data folder is writable, is private, and belongs to this kiosk. A folder that does not exist yet passes. */
export async function checkDataFolder(data: string, uid: string, kiosk: number): Promise<Check> {
  const name = 'data folder';
  const userRemedy = 'run the kiosk and the doctor as the user whose folder it is';
  const stats = await lstat(data).catch((error: NodeJS.ErrnoException) => error);
  if (stats instanceof Error) {
    if (stats.code === 'ENOENT') return goodCheck(name, `${data} does not exist, and will be made at the next start`);
    return badCheck(name, `${data} can't be accessed (${stats.code})`, userRemedy);
  }
  const accessError = await access(data, constants.R_OK | constants.W_OK | constants.X_OK).then(
    () => null,
    ({ code }: NodeJS.ErrnoException) => code,
  );
  if (accessError === 'EROFS')
    return badCheck(
      name,
      `${data} is on a read-only disk`,
      'the system makes a failing disk read-only: look at the system log, and check the disk',
    );
  if (accessError !== null) return badCheck(name, `${data} can't be written by this user`, userRemedy);
  const foreign = checkOwnFolders(data);
  if (foreign !== null) return badCheck(name, foreign.message);
  if (isAccessibleToOthers(stats))
    return warningCheck(name, `${data} can be opened by others on this machine`, `chmod 700 ${data}; the kiosk does so when it starts`);
  const log = await readStoredLog(data).catch((error: Error) => error);
  if (log instanceof StorageError && log.fault === 'format') return badCheck(name, log.message, await describeNeededVersion(data, log));
  if (log instanceof Error) return badCheck(name, `${data} can't be read (${log.message})`, userRemedy);
  const owner = await readOwner(data);
  if (owner !== null && (owner.uid !== uid || owner.kiosk !== kiosk))
    return badCheck(
      name,
      `${data} belongs to kiosk ${owner.kiosk} of the site with uid ${owner.uid}`,
      'give this kiosk a folder of its own, with --data',
    );
  if (owner === null) return goodCheck(name, `${data} is empty`);
  if (log.damage !== null && log.history.folder === data)
    return warningCheck(name, log.damage, 'start the kiosk while the others run, and it loads what is missing from them');
  return goodCheck(name, `${data} is this kiosk's own, and needs version ${findNeededRelease(log.shop.commandsVersion)} or later`);
}

/** Names the version for data that this program can't read. Only the kiosk's log file knows it. */
async function describeNeededVersion(data: string, error: StorageError): Promise<string> {
  const text = await readFile(path.join(data, 'logs', 'kiosk.log'), 'utf8').catch(() => '');
  const version = [...text.matchAll(/ runs: version ([\w.+-]{1,40}),/g)].at(-1)?.[1] ?? APP_VERSION;
  if (version !== APP_VERSION) return `it needs version ${version}, with which it was last used`;
  return `it needs a version ${isNewerData(error) ? 'after' : 'before'} ${APP_VERSION}`;
}

/** Checks that the offline sales in a data folder can be read. Returns null if there are none. */
export async function checkLedger(data: string, uid: string): Promise<Check | null> {
  const work = await readOfflineWork(data, uid);
  if (!work.ok) return badCheck('ledger', work.message);
  const { length } = work.value.sales;
  return length === 0 ? null : goodCheck('ledger', `it has ${length} offline sales, reported or not`);
}

/** Checks that a durable write succeeds on the data folder's disk. */
export async function checkWriting(data: string): Promise<Check> {
  const folder = await findExistingFolder(data);
  const probeFile = path.join(folder, `.doctor-${process.pid}`);
  try {
    await writeDurably(probeFile, 'probe');
    return goodCheck('writing', `a durable write succeeds in ${folder}`);
  } catch (error) {
    return badCheck(
      'writing',
      `nothing can be written in ${folder} (${(error as NodeJS.ErrnoException).code})`,
      'check the disk: is it full, read-only or failing? Its errors are in the system log',
    );
  } finally {
    await rm(probeFile, { force: true }).catch(() => undefined);
  }
}

async function findExistingFolder(folder: string): Promise<string> {
  for (let candidate = folder; ; candidate = path.dirname(candidate)) {
    const stats = await stat(candidate).catch(() => null);
    if (stats?.isDirectory() || candidate === path.dirname(candidate)) return candidate;
  }
}
