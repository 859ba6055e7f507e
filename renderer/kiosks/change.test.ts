import { describe, expect, it } from 'vitest';
import type { Answer, ProgressAnswer, Reason } from '../../shared/api/responses';
import { afterAnswer, type ChangeRequest, kindOf, stepsOf } from './change';

const ADD: ChangeRequest = { op: 'add_kiosk', kiosk: 4, id: 'w1-a' };
const REMOVE: ChangeRequest = { op: 'change', change: 'remove', kiosk: 2, id: 'w1-b' };

function progress(step: ProgressAnswer['progress'], percent = 0, requestId = 'w1-a'): ProgressAnswer {
  return { ok: true, op: 'add_kiosk', kiosk: 4, requestId, progress: step, percent };
}

function refused(reason: Reason): Answer {
  return { ok: false, op: 'add_kiosk', requestId: 'w1-a', reason, message: reason };
}

const DONE = { ok: true, op: 'add_kiosk', requestId: 'w1-a', members: [1, 2, 3, 4] } as unknown as Answer;

describe('a membership change', () => {
  it('is the same as add_kiosk or change add', () => {
    expect(kindOf(ADD)).toBe('add');
    expect(kindOf({ op: 'change', change: 'add', kiosk: 4 })).toBe('add');
    expect(kindOf(REMOVE)).toBe('remove');
  });

  it('shows contacting, catching up with a percentage, voting, then member', () => {
    const stages = (at: ProgressAnswer | null) =>
      stepsOf(at).map(({ step, stage, percent }) => `${step} ${stage}${percent === null ? '' : ` ${percent}`}`);
    expect(stages(null)).toEqual(['contacting now', 'catching_up later', 'voting later', 'member later']);
    expect(stages(progress('catching_up', 80))).toEqual(['contacting done', 'catching_up now 80', 'voting later', 'member later']);
    expect(stages(progress('voting', 100))).toEqual(['contacting done', 'catching_up done', 'voting now', 'member later']);
  });

  it('ends as done, withdrawn or refused', () => {
    expect(afterAnswer(ADD, DONE)).toEqual({ kind: 'done', request: ADD, members: [1, 2, 3, 4] });
    for (const reason of ['withdrawn', 'cancelled'] as const)
      expect(afterAnswer(ADD, refused(reason))).toEqual({ kind: 'taken_back', kiosk: 4 });
    expect(afterAnswer(ADD, refused('unknown_kiosk'))).toMatchObject({ kind: 'refused' });
  });
});
