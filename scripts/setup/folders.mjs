import { spawnSync } from 'node:child_process';
import { accessSync, constants, mkdirSync, renameSync, rmSync } from 'node:fs';
import { errorCode, SetupError } from './report.mjs';

/** On Windows, a virus scanner holds new files for a while. These are the errors that it causes, and the pauses between the attempts. */
const BUSY_CODES = ['EPERM', 'EACCES', 'EBUSY'];
const BUSY_DELAYS_MS = [100, 200, 400, 800, 1600, 3200, 6400];

/**
 * Renames a file or folder, and waits while another program holds it.
 * @param {string} from
 * @param {string} to
 * @throws SetupError if it is still held after 13 s
 */
export function move(from, to) {
  for (let attempt = 0; ; attempt += 1) {
    try {
      return renameSync(from, to);
    } catch (error) {
      const code = errorCode(error) ?? '';
      if (!BUSY_CODES.includes(code)) throw error;
      if (attempt === BUSY_DELAYS_MS.length)
        throw new SetupError(
          `${from} can't be renamed (${code}). If a virus scanner or a kiosk is using it, try again when that has ended`,
        );
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, BUSY_DELAYS_MS[attempt]);
    }
  }
}

/** Deletes a folder if it exists, and waits while another program holds it. @param {string} folder */
export function removeFolder(folder) {
  rmSync(folder, { recursive: true, force: true, maxRetries: BUSY_DELAYS_MS.length });
}

/** Makes a folder if it is missing, and reports whether this user can write there. @param {string} folder */
export function tryMakeFolder(folder) {
  try {
    mkdirSync(folder, { recursive: true });
    accessSync(folder, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

/**
 * Makes a folder that is usually in the user's home folder, and returns it.
 * @param {string} folder
 * @param {string} variable the environment variable that puts it elsewhere
 * @throws SetupError if this user can't write there
 */
export function makeUserFolder(folder, variable) {
  if (!tryMakeFolder(folder)) throw new SetupError(`${folder} can't be written: set ${variable} to a folder that you can write to.`);
  return folder;
}

/**
 * On Windows, lets Chromium's sandbox read what will be put into a folder. Electron aborts if its folder inherits an entry for some
 * AppContainer, but none for ALL APPLICATION PACKAGES (Electron issue 54382). The second group is that of the restricted packages. A failure
 * is ignored, because some drives have no access lists.
 * @param {string} folder
 */
export function openToSandbox(folder, platform = process.platform) {
  if (platform === 'win32') spawnSync('icacls', [folder, '/grant', '*S-1-15-2-1:(OI)(CI)(RX)', '*S-1-15-2-2:(OI)(CI)(RX)']);
}
