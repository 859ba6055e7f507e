import { createInterface } from 'node:readline';

/**
 * Progress of the set-up: one line per step on stderr, so that stdout only has the program's own output. A step with nothing to do prints
 * nothing.
 */

/** An error of the set-up that is shown without a stack trace. */
export class SetupError extends Error {}

/** The system's codes for a file that this user may not write. */
export const DENIED_CODES = ['EACCES', 'EPERM', 'EROFS'];

/** Writes a line to standard error. @param {string} line */
export function log(line) {
  process.stderr.write(`${line}\n`);
}

/** Asks the user at the terminal. Without one, and after Ctrl-D, the answer is no. Ctrl-C ends the process. @param {string} question */
export async function confirm(question) {
  if (!process.stdin.isTTY) return false;
  const prompt = createInterface({ input: process.stdin, output: process.stderr }).on('SIGINT', () => process.exit(130));
  const answer = await new Promise((resolve) => prompt.on('close', () => resolve('')).question(`${question} [y/N] `, resolve));
  prompt.close();
  return /^\s*y(es)?\s*$/i.test(answer);
}

/**
 * Runs one step and prints how long it took. Texts passed to `progress` are only shown on a terminal.
 * @template T
 * @param {string} what
 * @param {(progress: (text: string) => void) => Promise<T> | T} run
 * @returns {Promise<T>}
 */
export async function step(what, run) {
  const startedAt = performance.now();
  process.stderr.write(`- ${what} ...`);
  let lastText = '';
  /** @param {string} text */
  const progress = (text) => {
    if (process.stderr.isTTY && text !== lastText) process.stderr.write(`\r- ${what} ... ${text}`);
    lastText = text;
  };
  try {
    const result = await run(progress);
    process.stderr.write(` ${((performance.now() - startedAt) / 1000).toFixed(1)} s\n`);
    return result;
  } catch (error) {
    process.stderr.write(' failed\n');
    throw error;
  }
}

/** Returns the message of something that was thrown. @param {unknown} error */
export function errorMessage(error) {
  return error instanceof Error ? error.message : String(error);
}

/** Returns the system's code of an error, for example "EEXIST". @param {unknown} error */
export function errorCode(error) {
  return /** @type {NodeJS.ErrnoException} */ (error).code;
}

/**
 * Prints an error and exits with status 1.
 * @param {unknown} error
 * @returns {never}
 */
export function exitWithError(error) {
  const { code = '', path: file } = /** @type {NodeJS.ErrnoException} */ (error ?? {});
  if (file !== undefined && DENIED_CODES.includes(code))
    log(`Access to ${file} is denied (${code}): make it and its folder writable for this user.`);
  else log(error instanceof Error && !(error instanceof SetupError) ? (error.stack ?? error.message) : errorMessage(error));
  process.exit(1);
}
