/** Compares two versions of the program, such as 0.9.0 and 0.10.0. */
export function isOlderVersion(version: string, other: string): boolean {
  return version.localeCompare(other, 'en', { numeric: true }) < 0;
}
