/** Sets of ticket numbers, as ascending ranges that do not overlap. */

import { buildArray } from './buildArray';

export type Range = readonly [first: number, count: number];

/** Adds a range to ascending, non-adjacent ranges. Returns false, and changes nothing, if they already have one of its numbers. */
export function insertRange(ranges: Range[], [first, count]: Range): boolean {
  const end = first + count;
  const index = findIndexAbove(ranges, first);
  const [below, above] = [ranges[index - 1], ranges[index]];
  if ((below !== undefined && below[0] + below[1] > first) || (above !== undefined && end > above[0])) return false;
  const joinsBelow = below !== undefined && below[0] + below[1] === first;
  const joinsAbove = above !== undefined && above[0] === end;
  const from = joinsBelow ? below[0] : first;
  const to = joinsAbove ? above[0] + above[1] : end;
  ranges.splice(joinsBelow ? index - 1 : index, Number(joinsBelow) + Number(joinsAbove), [from, to - from]);
  return true;
}

/** Removes the numbers from `first` to `last` from ascending ranges, and returns those that were there. */
export function removeRange(ranges: Range[], first: number, last: number): Range[] {
  const from = Math.max(0, findIndexAbove(ranges, first) - 1);
  const overlapping = ranges.slice(from, findIndexAbove(ranges, last));
  ranges.splice(from, overlapping.length, ...subtractRange(overlapping, first, last));
  return clipRanges(overlapping, first, last);
}

/** Returns the index of the first of the ascending ranges that starts above `number`, by binary search. */
export function findIndexAbove(ranges: readonly Range[], number: number): number {
  let low = 0;
  for (let high = ranges.length; low < high;) {
    const middle = (low + high) >> 1;
    if (ranges[middle]![0] > number) high = middle;
    else low = middle + 1;
  }
  return low;
}

export function isInRange(number: number, [first, count]: Range): boolean {
  return number >= first && number < first + count;
}

/** Returns a copy of `ranges` with the numbers from `first` to `last` removed. */
export function subtractRange(ranges: readonly Range[], first: number, last: number): Range[] {
  const rest: Range[] = [];
  for (const [start, count] of ranges) {
    const end = start + count - 1;
    const below: Range = [start, Math.min(end + 1, first) - start];
    const above: Range = [Math.max(start, last + 1), end - Math.max(start - 1, last)];
    if (below[1] > 0) rest.push(below);
    if (above[1] > 0) rest.push(above);
  }
  return rest;
}

export function countNumbers(ranges: readonly Range[]): number {
  return ranges.reduce((sum, [, count]) => sum + count, 0);
}

/** Groups ascending numbers into [first, count] ranges. For example, 1, 2, 3 and 7 become [1, 3] and [7, 1]. */
export function toRanges(numbers: readonly number[]): Range[] {
  const ranges: [number, number][] = [];
  for (const number of numbers) {
    const last = ranges.at(-1);
    if (last !== undefined && last[0] + last[1] === number) last[1] += 1;
    else ranges.push([number, 1]);
  }
  return ranges;
}

export function expandRange([first, count]: Range): number[] {
  return buildArray(count, (index) => first + index);
}

export function expandRanges(ranges: readonly Range[]): number[] {
  return ranges.length === 1 ? expandRange(ranges[0]!) : ranges.flatMap(expandRange);
}

export function hasNumber(ranges: readonly Range[], number: number): boolean {
  return isInRange(number, ranges[findIndexAbove(ranges, number) - 1] ?? [0, 0]);
}

/** Returns the numbers of any ranges as ascending, non-adjacent ones. */
export function joinRanges(ranges: readonly Range[]): Range[] {
  const joined: [number, number][] = [];
  for (const [first, count] of ranges.toSorted(([a], [b]) => a - b)) {
    const last = joined.at(-1);
    if (last !== undefined && first <= last[0] + last[1]) last[1] = Math.max(last[1], first + count - last[0]);
    else joined.push([first, count]);
  }
  return joined;
}

export function intersectRanges(ranges: readonly Range[], others: readonly Range[]): Range[] {
  return ranges.flatMap(([first, count]) => {
    const last = first + count - 1;
    return clipRanges(others.slice(Math.max(0, findIndexAbove(others, first) - 1), findIndexAbove(others, last)), first, last);
  });
}

export function subtractRanges(ranges: readonly Range[], others: readonly Range[]): Range[] {
  const starts = [1, ...others.map(([first, count]) => first + count)];
  const gaps = starts.map((start, index): Range => [start, (others[index]?.[0] ?? Number.MAX_SAFE_INTEGER) - start]);
  return intersectRanges(ranges, gaps);
}

/** Returns the first `n` numbers in selling order, as ranges in that order. */
export function takeFirst(ranges: readonly Range[], n: number, downward: boolean): Range[] {
  let left = n;
  return (downward ? ranges.toReversed() : ranges).flatMap(([first, count]): Range[] => {
    const taken = Math.min(count, left);
    left -= taken;
    return taken > 0 ? [[downward ? first + count - taken : first, taken]] : [];
  });
}

function clipRanges(ranges: readonly Range[], first: number, last: number): Range[] {
  return ranges
    .map(([start, count]): Range => [Math.max(start, first), Math.min(start + count, last + 1) - Math.max(start, first)])
    .filter(([, count]) => count > 0);
}
