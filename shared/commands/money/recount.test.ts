import { expect, it } from 'vitest';
import { recount } from './recount.format';

it('a new recount needs a reason that can be seen, but the log takes what it has', () => {
  const isAccepted = (reason: string) => recount.requestSchema.safeParse({ op: 'recount', shift: 1, counted: 0, reason }).success;
  expect(['\u200b', ' \u2060 \u3164', '?', '誤\u200b'].map(isAccepted)).toEqual([false, false, true, true]);
  expect(recount.commandSchema.shape.reason.safeParse('\u200b').success).toBe(true);
});
