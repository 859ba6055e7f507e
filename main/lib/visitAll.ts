import { setImmediate } from 'node:timers/promises';

/** A clerk's sale needs several turns of the event loop, and each waits for at most this long. */
const WORK_PER_TURN_MS = 4;

/** Calls `visit` for each item, and lets the kiosk's other work run in between. */
export async function visitAll<T>(items: Iterable<T>, visit: (item: T) => unknown): Promise<void> {
  let since = performance.now();
  for (const item of items) {
    visit(item);
    if (performance.now() - since < WORK_PER_TURN_MS) continue;
    await setImmediate();
    since = performance.now();
  }
}

/** Like `Array.map`, in the way of `visitAll`. */
export async function mapAll<T, R>(items: Iterable<T>, transform: (item: T) => R): Promise<R[]> {
  const results: R[] = [];
  await visitAll(items, (item) => results.push(transform(item)));
  return results;
}
