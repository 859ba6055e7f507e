import { describe, expect, it } from 'vitest';
import { EMPTY_LINE, editLine, recallLine } from './consoleHistory';

const HISTORY = ['status', 'buy 2', 'show'];

describe('earlier commands in the console', () => {
  it('are shown from the newest to the oldest', () => {
    let line = EMPTY_LINE;
    const recalledTexts = HISTORY.map(() => {
      line = recallLine(line, HISTORY, 'previous');
      return line.text;
    });
    expect(recalledTexts).toEqual(['show', 'buy 2', 'status']);
    expect(recallLine(line, HISTORY, 'previous').text).toBe('status');
    expect(recallLine(line, HISTORY, 'next').text).toBe('buy 2');
  });

  it('return to the unfinished line', () => {
    const draft = editLine(EMPTY_LINE, 'buy 1 fin');
    expect(recallLine(draft, HISTORY, 'next')).toEqual(draft);
    const recalledLine = recallLine(draft, HISTORY, 'previous');
    expect(recallLine(editLine(recalledLine, 'show --last 3'), HISTORY, 'next')).toEqual(draft);
  });

  it('are none at first', () => {
    expect(recallLine(EMPTY_LINE, [], 'previous')).toEqual(EMPTY_LINE);
    expect(recallLine(EMPTY_LINE, [], 'next')).toEqual(EMPTY_LINE);
  });
});
