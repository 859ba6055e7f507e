/** A priority queue of tasks, ordered by simulated time in ms. Tasks with the same time run in the order in which they were added. */
export class Scheduler {
  now = 0;
  /** The tasks in reverse order. Most new tasks are due soon, so their place is found near the end. */
  private readonly tasks: { readonly at: number; readonly run: () => void }[] = [];

  after(delayMs: number, run: () => void): void {
    const at = this.now + Math.max(0, delayMs);
    this.tasks.splice(this.tasks.findLastIndex((task) => task.at > at) + 1, 0, { at, run });
  }

  /** Runs the next task if it is due by `limit`. Returns false if no task is due. */
  step(limit: number): boolean {
    const next = this.tasks.at(-1);
    if (next === undefined || next.at > limit) {
      this.now = Math.max(this.now, limit);
      return false;
    }
    this.tasks.pop();
    this.now = next.at;
    next.run();
    return true;
  }
}
