/** How long a click or an assertion waits for the page. It then fails with its line number, long before the whole test times out. */
export const WAIT_TIMEOUT_MS = 60_000;
