import { powerMonitor } from './electron';

/** Calls `slept` when this machine goes to sleep and when it wakes up, because the other kiosks may have sold meanwhile. */
export function watchSleep(slept: () => void): void {
  powerMonitor.on('suspend', slept);
  powerMonitor.on('resume', slept);
}
