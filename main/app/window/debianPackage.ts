import { stat } from 'node:fs/promises';
import { runCommand } from '../../lib/childProcess';

const PACKAGE = 'quorum-kiosk';
const QUERY_TIMEOUT_MS = 10_000;

/** Reports whether this program was installed from the `.deb`. */
export function isDebianPackage(): boolean {
  return process.execPath === `/opt/${PACKAGE}/${PACKAGE}`;
}

/** Returns the version of the package that has replaced the running one, or null if none has or dpkg has not finished. */
export async function findReplacement(): Promise<string | null> {
  try {
    if (!isDebianPackage() || (await stat('/proc/self/exe')).ino === (await stat(process.execPath)).ino) return null;
    const status = await runCommand('dpkg-query', ['--status', PACKAGE], QUERY_TIMEOUT_MS);
    return /^Status: \w+ ok installed$.*^Version: (\S{1,80})/ms.exec(status)?.[1] ?? null;
  } catch {
    // The package has been removed, so there is nothing to restart with.
    return null;
  }
}
