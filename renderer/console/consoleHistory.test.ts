import { describe, expect, it } from 'vitest';
import { EMPTY_LINE, editLine, recallLine } from './consoleHistory';

const HISTORY = ['status', 'buy 2', 'show'];

describe('earlier commands in the console', () => {
  it('are shown from the newest to the oldest', () => {
    let line = EMPTY_LINE;
    const recalledTexts = HISTORY.map(() => {
      line = recallLine(line, HISTORY, 'back');
      return line.text;
    });
    expect(recalledTexts).toEqual(['show', 'buy 2', 'status']);
    expect(recallLine(line, HISTORY, 'back').text).toBe('status');
    expect(recallLine(line, HISTORY, 'on').text).toBe('buy 2');
  });

  it('return to the unfinished line', () => {
    const draft = editLine(EMPTY_LINE, 'buy 1 fin');
    expect(recallLine(draft, HISTORY, 'on')).toEqual(draft);
    const recalledLine = recallLine(draft, HISTORY, 'back');
    expect(recallLine(editLine(recalledLine, 'show --last 3'), HISTORY, 'on')).toEqual(draft);
  });

  it('are none at first', () => {
    expect(recallLine(EMPTY_LINE, [], 'back')).toEqual(EMPTY_LINE);
    expect(recallLine(EMPTY_LINE, [], 'on')).toEqual(EMPTY_LINE);
  });
});
