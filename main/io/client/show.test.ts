import { expect, it } from 'vitest';
import type { Response } from '../../../shared/api/responses';
import type { ShowRequest } from '../../../shared/commands/site/show';
import { collectShowResponse } from './show';

const APPLIED = 600;

/** A kiosk whose answers to these of the requests, counted from 1, come too late. */
function answerExcept(lateRequests: readonly number[]) {
  let count = 0;
  return async ({ from = 1, last = 1 }: ShowRequest) => {
    count += 1;
    if (lateRequests.includes(count))
      return { ok: false, op: 'show', reason: 'unreachable', message: 'the kiosk does not answer' } as const;
    const log = Array.from({ length: last }, (_, index) => ({ slot: from + index }));
    return { ok: true, op: 'show', state: { applied: APPLIED }, log, nextSlot: from + last } as unknown as Response;
  };
}

it('lists the whole log although a paused terminal has let the request for a page time out', async () => {
  const log = Array.from({ length: APPLIED }, (_, index) => ({ slot: index + 1 }));
  expect(await collectShowResponse(answerExcept([2, 4]), { op: 'show', from: 1 })).toMatchObject({ ok: true, log });
});

it('gives up on a kiosk that stays silent', async () => {
  expect(await collectShowResponse(answerExcept([2, 3]), { op: 'show', from: 1 })).toMatchObject({ ok: false, reason: 'unreachable' });
});
