// Files are parsed in web workers, so that a malformed one can't stall the page, and the page does not load the parsers.

import { AppError, describeError, type LocalizedMessage } from '../../../shared/i18n/messages';

type Reply<Result> = { readonly result: Result } | { readonly error: LocalizedMessage };

/** Makes a function the work of the web worker that calls this. */
export function serveInWorker<Values extends unknown[]>(work: (...values: Values) => unknown): void {
  self.onmessage = async ({ data }: MessageEvent<Values>) => {
    try {
      self.postMessage({ result: await work(...data) });
    } catch (error) {
      self.postMessage({ error: describeError(error) });
    }
  };
}

/** Calls the function that a new worker serves, and ends the worker. Rejects with that function's AppError, or after `timeoutMs` with `tooSlow`. */
export function runInWorker<Work extends (...values: never[]) => unknown>(
  worker: Worker,
  values: Parameters<Work>,
  timeoutMs: number,
  tooSlow: LocalizedMessage,
): Promise<Awaited<ReturnType<Work>>> {
  return new Promise<Awaited<ReturnType<Work>>>((resolve, reject) => {
    setTimeout(() => reject(new AppError(tooSlow)), timeoutMs);
    worker.onmessage = ({ data }: MessageEvent<Reply<Awaited<ReturnType<Work>>>>) =>
      'result' in data ? resolve(data.result) : reject(new AppError(data.error));
    worker.onerror = ({ message }) => reject(new Error(message));
    worker.postMessage(values);
  }).finally(() => worker.terminate());
}
