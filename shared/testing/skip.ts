import { beforeEach, type TestContext } from 'vitest';

declare module 'vitest' {
  interface TaskMeta {
    /** `npm test` prints this next to the skipped test's name. */
    skipReason?: string;
  }
}

/** Skips a test that can't run on this machine. With CI=true, such a skip counts as a failure. */
export function skipBecause(context: TestContext, reason: string): never {
  context.task.meta.skipReason = reason;
  return context.skip(reason);
}

/** Skips all tests of the current group, before their other hooks run. It does nothing if the reason is null. */
export function skipAllBecause(reason: string | null): void {
  beforeEach((context) => {
    if (reason !== null) skipBecause(context, reason);
  });
}
