import type { EventEmitter } from 'node:events';

const PING_INTERVAL_MS = 1_000;
/**
 * A thread counts as hung after this many missed pings. The limit is far higher than the page's, because killing a kiosk that is merely
 * busy could cost the site its majority.
 */
const MISSED_PINGS_MAX = 30;

/**
 * Throws an uncaught error, which ends the process, if the kiosk's thread exits or stops responding. Otherwise the window would go on
 * showing its last view. Pings are counted rather than timed, so a pause of the whole process or machine does not count.
 */
export function watchKioskThread(worker: EventEmitter, ping: () => Promise<unknown>): void {
  worker.once('exit', (status) => {
    throw new Error(`the kiosk's thread exited with status ${status}`);
  });
  let missedPings = 0;
  const onResponse = () => {
    missedPings = 0;
  };
  setInterval(() => {
    missedPings += 1;
    if (missedPings > MISSED_PINGS_MAX) throw new Error("the kiosk's thread does not respond");
    void ping().then(onResponse);
  }, PING_INTERVAL_MS);
}

/**
 * Watches the main thread from the kiosk's thread. Returns the function that the main thread must call as its ping. If the pings stop after
 * the first one, the process is killed, because a hung main thread freezes the window and ignores signals. The kill is not logged, because
 * only the main thread writes the log file.
 */
export function watchMainThread(): () => void {
  let missedPings: number | null = null;
  setInterval(() => {
    if (missedPings === null) return;
    missedPings += 1;
    if (missedPings > MISSED_PINGS_MAX) process.kill(process.pid, 'SIGKILL');
  }, PING_INTERVAL_MS);
  return () => {
    missedPings = 0;
  };
}
