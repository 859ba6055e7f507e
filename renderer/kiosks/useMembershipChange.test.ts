import { describe, expect, it } from 'vitest';
import type { ProgressResponse, RefusalReason, Response } from '../../shared/api/responses';
import { type ChangeRequest, getChangeKind, listSteps, stateAfterResponse } from './useMembershipChange';

const ADD_REQUEST: ChangeRequest = { op: 'add_kiosk', kiosk: 4, id: 'w1-a' };
const REMOVE_REQUEST: ChangeRequest = { op: 'change', change: 'remove', kiosk: 2, id: 'w1-b' };

function progress(step: ProgressResponse['progress'], percent = 0, requestId = 'w1-a'): ProgressResponse {
  return { ok: true, op: 'add_kiosk', kiosk: 4, requestId, progress: step, percent, awaited: [4] };
}

function refusal(reason: RefusalReason): Response {
  return { ok: false, op: 'add_kiosk', requestId: 'w1-a', reason, message: reason };
}

const DONE_RESPONSE = { ok: true, op: 'add_kiosk', requestId: 'w1-a', members: [1, 2, 3, 4] } as unknown as Response;

describe('a membership change', () => {
  it('is the same as add_kiosk or change add', () => {
    expect(getChangeKind(ADD_REQUEST)).toBe('add');
    expect(getChangeKind({ op: 'change', change: 'add', kiosk: 4 })).toBe('add');
    expect(getChangeKind(REMOVE_REQUEST)).toBe('remove');
    expect(getChangeKind({ op: 'retire', kiosk: 4 })).toBe('retire');
  });

  it('shows contacting, catching up with a percentage, voting, then member', () => {
    const stages = (response: ProgressResponse | null) =>
      listSteps(response, 'member').map(({ step, stage, percent }) => `${step} ${stage}${percent === null ? '' : ` ${percent}`}`);
    expect(stages(null)).toEqual(['contacting now', 'catching_up later', 'voting later', 'member later']);
    expect(stages(progress('catching_up', 80))).toEqual(['contacting done', 'catching_up now 80', 'voting later', 'member later']);
    for (const step of ['introducing', 'voting'] as const)
      expect(stages(progress(step))).toEqual(['contacting done', 'catching_up done', 'voting now', 'member later']);
  });

  it('ends as done, withdrawn or refused', () => {
    expect(stateAfterResponse(ADD_REQUEST, DONE_RESPONSE)).toEqual({ kind: 'done', request: ADD_REQUEST, members: [1, 2, 3, 4] });
    for (const reason of ['withdrawn', 'cancelled'] as const)
      expect(stateAfterResponse(ADD_REQUEST, refusal(reason))).toEqual({ kind: 'withdrawn', kiosk: 4 });
    expect(stateAfterResponse(ADD_REQUEST, refusal('unknown_kiosk'))).toMatchObject({ kind: 'refused' });
  });
});
