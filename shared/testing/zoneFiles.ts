import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';

const ZIC = '/usr/sbin/zic';
/** Why `compileZones` can't run on this machine, or null if it can. */
export const ZIC_OBSTACLE = process.platform === 'linux' && existsSync(ZIC) ? null : 'needs Linux with zic';

/** The two futures of British Columbia: it keeps changing its clocks, or it stays on daylight saving time from March 2026 on. */
const VANCOUVER = {
  changing: 'Zone America/Vancouver -8:00 Canada P%sT',
  fixed: 'Zone America/Vancouver -8:00 Canada P%sT 2026 Mar 9\n-7:00 - MST',
};
const CANADA = 'Rule Canada 2007 max - Mar Sun>=8 2:00 1:00 D\nRule Canada 2007 max - Nov Sun>=1 2:00 0 S';

/**
 * Compiles a folder for `TZDIR` that has only America/Vancouver. A `slim` file lists no future changes of the clocks, but ends with a rule.
 */
export function compileZones(folder: string, future: keyof typeof VANCOUVER, size: 'slim' | 'fat' = 'slim'): string {
  execFileSync(ZIC, ['-b', size, '-d', folder, '-'], { input: `${CANADA}\n${VANCOUVER[future]}\n` });
  return folder;
}
