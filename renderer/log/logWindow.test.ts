import { describe, expect, it } from 'vitest';
import { findAnchor, logWindow, ROWS_MAX } from './logWindow';

const ROW_PX = 72;
const BROWSER_MAX_PX = 2 ** 25;

describe('the listed section of the log', () => {
  it('is the whole log if a browser can scroll that far', () => {
    expect(logWindow(1, 100_000, null)).toEqual({ newest: 100_000, oldest: 1 });
    expect(logWindow(500, 1_000, null)).toEqual({ newest: 1_000, oldest: 500 });
    expect(logWindow(1, 0, null)).toEqual({ newest: 0, oldest: 1 });
    expect(ROWS_MAX * ROW_PX).toBeLessThan(BROWSER_MAX_PX);
  });

  it('leaves out the oldest of a million entries', () => {
    const { newest, oldest } = logWindow(1, 1_000_000, null);
    expect(newest).toBe(1_000_000);
    expect(newest - oldest + 1).toBe(ROWS_MAX);
  });

  it('moves for a slot outside of it, and stays for one inside', () => {
    expect(findAnchor(999_000, 1, 1_000_000, null)).toBeNull();
    for (const slot of [1, 2, 300_000, 500_000]) {
      const anchor = findAnchor(slot, 1, 1_000_000, null);
      const { newest, oldest } = logWindow(1, 1_000_000, anchor);
      expect(slot >= oldest && slot <= newest).toBe(true);
    }
    const oldestAnchor = findAnchor(1, 1, 1_000_000, null);
    expect(findAnchor(1_000_000, 1, 1_000_000, oldestAnchor)).toBeNull();
  });
});
