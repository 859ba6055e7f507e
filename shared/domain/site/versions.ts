import { FIRST_RELEASES, OLDEST_RELEASE } from '../../constants';

/** Compares two versions of the program, such as 0.9.0 and 0.10.0. */
export function isOlderVersion(version: string, other: string): boolean {
  // Every view compares each kiosk's version, which is usually the same, and `localeCompare` with options is slow.
  return version !== other && version.localeCompare(other, 'en', { numeric: true }) < 0;
}

/** The command version of `OLDEST_RELEASE`. Every kiosk that can link to this one supports it. */
export const LINKED_COMMANDS_VERSION = FIRST_RELEASES.findLastIndex((first) => !isOlderVersion(OLDEST_RELEASE, first)) + 1;

/** Returns the oldest release that may run a log with a command version, or undefined if this program does not know that version. */
export function findNeededRelease(commandsVersion: number): string | undefined {
  const first = FIRST_RELEASES[commandsVersion - 1];
  return first !== undefined && commandsVersion <= LINKED_COMMANDS_VERSION ? OLDEST_RELEASE : first;
}
