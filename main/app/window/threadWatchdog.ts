const PING_INTERVAL_MS = 1_000;
/**
 * A thread counts as hung after this many missed pings. The limit is far higher than the page's, because killing a kiosk that is merely
 * busy could cost the site its majority.
 */
const MISSED_PINGS_MAX = 30;

/**
 * Watches the kiosk's thread. If the thread stops responding, this throws an uncaught error to end the process, so that the window
 * does not keep showing stale data. Pings are counted rather than timed, so suspending the process or the machine is not mistaken for a
 * hang.
 * @returns a function that ends the watch
 */
export function watchKioskThread(ping: () => Promise<unknown>): () => void {
  let missedPings = 0;
  const onResponse = () => {
    missedPings = 0;
  };
  const timer = setInterval(() => {
    missedPings += 1;
    if (missedPings > MISSED_PINGS_MAX) throw new Error("the kiosk's thread does not respond");
    void ping().then(onResponse);
  }, PING_INTERVAL_MS);
  return () => clearInterval(timer);
}

/**
 * Watches the main thread from the kiosk's thread. Returns a ping function that the main thread must call regularly. Watching begins with
 * the first ping. If the pings stop, the process is killed, because a hung main thread freezes the window and ignores signals. The kill is
 * not logged, because only the main thread writes the log file.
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
