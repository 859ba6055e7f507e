import { beforeEach, expect, it, vi } from 'vitest';
import { Budget, SOURCES_MAX } from './budget';

beforeEach(() => void vi.useFakeTimers());

/** Lets the sources take turns in spending one unit, and returns how many they get. */
function drain(budget: Budget, pickSource: (turn: number) => string, group?: string): number {
  let count = 0;
  for (let turn = 0; turn < 1_000; turn += 1) {
    if (budget.balance(pickSource(turn), group) < 1) continue;
    budget.spend(1, pickSource(turn), group);
    count += 1;
  }
  return count;
}

it.each([
  ['one source', () => 'a', 40, 10],
  ['any number of sources', String, 60, 20],
])('%s get a burst, and then a steady rate', (_what, pickSource, burst, perSecond) => {
  const budget = new Budget(10, 40);
  expect(drain(budget, pickSource)).toBe(burst);
  vi.advanceTimersByTime(1_000);
  expect(drain(budget, pickSource)).toBe(perSecond);
  vi.advanceTimersByTime(1_000_000);
  expect(drain(budget, pickSource)).toBe(burst);
});

it('a source leaves something for its group, and a group leaves everything for the others', () => {
  const budget = new Budget(10, 40);
  expect([drain(budget, () => 'a'), drain(budget, () => 'b'), drain(budget, () => 'c', 'other')]).toEqual([40, 20, 40]);
});

it('a debt is paid off first, and few sources are remembered', () => {
  const budget = new Budget(10, 40);
  budget.spend(100, 'a');
  vi.advanceTimersByTime(1_000);
  expect(budget.balance('a')).toBe(-50);
  for (let source = 0; source < SOURCES_MAX; source += 1) budget.spend(0, String(source));
  expect(budget.balance('a', 'other')).toBe(40);
});
