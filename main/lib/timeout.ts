/** The error that `withTimeout` throws. Its `code` is the one that the operating system uses for a timeout. */
export class TimeoutError extends Error {
  override readonly name = 'TimeoutError';
  readonly code = 'ETIMEDOUT';
}

/**
 * Waits at most `limitMs` milliseconds for a promise, and passes on its result or its error.
 *
 * A timeout does not cancel the work, which may still take effect. The caller must release any resources, such as a socket or a page. A
 * result or an error that arrives after the timeout is ignored.
 *
 * @param what names the work in the error message, for example "the print page"
 * @throws TimeoutError if the promise has not settled in time
 */
export function withTimeout<T>(work: Promise<T>, limitMs: number, what: string): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new TimeoutError(`${what} timed out after ${limitMs / 1_000} s`)), limitMs);
    work.finally(() => clearTimeout(timer)).then(resolve, reject);
  });
}
