import { z } from 'zod';

/**
 * Returns a function that reports whether a value fits a schema. It never throws, and stops at the first mistake. `safeParse` would describe
 * each of the 300,000 mistakes that fit into a message, and hold up the sales for seconds. `z.validate` goes on after a number that is out
 * of range.
 */
export function createQuickCheck(schema: z.ZodType): (value: unknown) => boolean {
  let check: ((value: unknown) => unknown) | undefined;
  return (value) => {
    check ??= z.core.compileFn(schema, { assertOnly: true });
    try {
      return check(value) !== z.core.INVALID;
    } catch {
      return false;
    }
  };
}
