/** The work of this thread that may take seconds. The window shows it. */

import type { Progress, Task } from '../../shared/api/progress';

/** Says that `done` of `total` parts of a task are done. */
export type Advance = (done: number, total: number) => void;

/** Oldest first. */
const running: { readonly task: Task; readonly advance: Advance; readonly getFraction: () => number | null }[] = [];

/** Runs a task. Until it is advanced, and after its last part, its bar only says that it goes on. */
export async function runTask<T>(task: Task, work: (advance: Advance) => Promise<T>): Promise<T> {
  let fraction: number | null = null;
  const advance: Advance = (done, total) => {
    fraction = done < total ? done / total : null;
  };
  const entry = { task, advance, getFraction: () => fraction };
  running.push(entry);
  try {
    return await work(advance);
  } finally {
    running.splice(running.indexOf(entry), 1);
  }
}

/** For the readers of a history, which serve many tasks. */
export function advanceNewestTask(done: number, total: number): void {
  running.at(-1)?.advance(done, total);
}

/** Returns the task that began last, which is usually a step of the others, or null if none is running. */
export function getProgress(): Progress | null {
  const newest = running.at(-1);
  return newest === undefined ? null : { task: newest.task, fraction: newest.getFraction() };
}
