import { describe, expect, it } from 'vitest';
import { EMPTY_LINE, editLine, recallLine } from './consoleHistory';

const EARLIER = ['status', 'buy 2', 'show'];

describe('earlier commands in the console', () => {
  it('are shown from the newest to the oldest', () => {
    let line = EMPTY_LINE;
    const seen = EARLIER.map(() => {
      line = recallLine(line, EARLIER, 'back');
      return line.text;
    });
    expect(seen).toEqual(['show', 'buy 2', 'status']);
    expect(recallLine(line, EARLIER, 'back').text).toBe('status');
    expect(recallLine(line, EARLIER, 'on').text).toBe('buy 2');
  });

  it('return to the unfinished line', () => {
    const typing = editLine(EMPTY_LINE, 'buy 1 fin');
    expect(recallLine(typing, EARLIER, 'on')).toEqual(typing);
    const back = recallLine(typing, EARLIER, 'back');
    expect(recallLine(editLine(back, 'show --last 3'), EARLIER, 'on')).toEqual(typing);
  });

  it('are none at first', () => {
    expect(recallLine(EMPTY_LINE, [], 'back')).toEqual(EMPTY_LINE);
    expect(recallLine(EMPTY_LINE, [], 'on')).toEqual(EMPTY_LINE);
  });
});
