import type { Progress, Task } from '../../shared/api/progress';

/** Says that `done` of `total` parts of a task are done. */
export type Advance = (done: number, total: number) => void;

/** The tasks that are running in this thread, oldest first. */
const running = new Set<Progress>();

/** Runs work that may take seconds, so that the window can show it. Without a call of `advance`, the bar only says that it goes on. */
export async function runTask<T>(task: Task, work: (advance: Advance) => Promise<T>): Promise<T> {
  const progress = { task, fraction: null as number | null };
  running.add(progress);
  try {
    return await work((done, total) => {
      progress.fraction = total > 0 ? Math.min(1, done / total) : null;
    });
  } finally {
    running.delete(progress);
  }
}

/** Returns the task that began last, which is usually a step of the others, or null if none is running. */
export function getProgress(): Progress | null {
  const newest = [...running].at(-1);
  return newest === undefined ? null : { ...newest };
}
