import { Option } from 'commander';
import type { KioskId } from '../../../shared/ballot';
import { KIOSK_ID_MAX } from '../../../shared/constants';
import { resolveUserPath } from '../../io/site/folders';
import { findOnlyKiosk } from '../../io/site/localKiosks';
import { demoCommand } from '../../io/site/remedies';
import { UsageError } from './command';

/** The options and value parsers that several commands share. Every parser throws a `UsageError` if its text is invalid. */

/** Returns a parser for integers from `min` to `max`, written in plain digits. `name` is used in its error message. */
export function createIntegerParser(name: string, min: number, max = Number.MAX_SAFE_INTEGER): (text: string) => number {
  return (text) => {
    const value = Number(text);
    if (/^\d+$/.test(text) && value >= min && value <= max) return value;
    throw new UsageError(`${name} is a whole number from ${min} to ${max}, not "${text}"`);
  };
}

export const parseKioskId: (text: string) => KioskId = createIntegerParser('a kiosk id', 1, KIOSK_ID_MAX);

export const KIOSK_ID_HELP = "the kiosk's number (default: the only kiosk on this machine)";

/** Returns the kiosk that a command without a number is for. `site` is the value of `--site`. @throws UsageError if that is not clear */
export function requireOnlyKiosk(site: string | undefined): KioskId {
  const kiosk = findOnlyKiosk(site);
  if (kiosk === null) throw new UsageError("give the kiosk's number");
  return kiosk;
}

/** Resolves a path relative to the folder in which the user typed the command. @throws UsageError if it is empty or is an option */
export function parsePath(text: string): string {
  if (text === '') throw new UsageError('the name of a file or folder is empty');
  // Commander treats the next word as the option's value even if it is another option, so `--data --headless` would name a folder.
  if (text.startsWith('--')) throw new UsageError(`the name of a file or folder is missing before ${text}`);
  return resolveUserPath(text);
}

/** Returns the `--site` option. On an installed kiosk it defaults to `installedSite`. */
export function createSiteOption(
  installedSite?: string,
  description = `the site's site.json (default: the demo site of ${demoCommand()})`,
): Option {
  const option = new Option('--site <file>', installedSite === undefined ? description : "the site's site.json").argParser(parsePath);
  return installedSite === undefined ? option : option.default(installedSite, 'the site that this machine was set up for');
}

/** Returns the `--data` option. Its value is an absolute path. */
export function createDataOption(): Option {
  const description = "the kiosk's data folder (default: the site's folder in $QUORUM_HOME or in your data folder)";
  return new Option('--data <dir>', description).argParser(parsePath);
}

export function createFingerprintOption(): Option {
  return new Option('--fingerprint <text>', "the fingerprint on the site's emergency sheet, against which a backup's signer is checked");
}

/** The values of `createSiteOption` and `createDataOption`, as absolute paths. */
export interface PathOptions {
  readonly site?: string;
  readonly data?: string;
}
