import type { Read, Write } from '../order';

interface Operation {
  readonly start: number;
  readonly end: number;
  /** A write's position in the log; null for a read. */
  readonly position: number | null;
  /** For a read, reports whether its response is correct once `position` writes have taken effect. */
  readonly holds: (position: number) => boolean;
}

/**
 * Tries all orders of operations that real time and the log's order of writes allow (Wing and Gong, with Lowe's cache of dead ends). It
 * is slow but simple.
 * @param writes must have the positions 1, 2, 3 and so on, without gaps
 * @returns true if one order explains every answer
 */
export function isLinearizable<T>(reads: readonly Read<T>[], writes: readonly Write<T>[]): boolean {
  const operations: Operation[] = [
    ...writes.map(({ start, end, position }) => ({ start, end, position, holds: () => true })),
    ...reads.map(({ start, end, spans }) => ({
      start,
      end,
      position: null,
      holds: (position: number) => spans.some(([first, last]) => first <= position && position <= last),
    })),
  ];
  const deadEnds = new Set<string>();
  const search = (linearized: ReadonlySet<Operation>, writeCount: number): boolean => {
    if (linearized.size === operations.length) return true;
    const key = operations.map((operation) => (linearized.has(operation) ? 1 : 0)).join('');
    if (deadEnds.has(key)) return false;
    const pending = operations.filter((operation) => !linearized.has(operation));
    const firstEnd = Math.min(...pending.map(({ end }) => end));
    for (const operation of pending) {
      const { start, position, holds } = operation;
      const fits = position === null ? holds(writeCount) : position === writeCount + 1;
      if (start > firstEnd || !fits) continue;
      if (search(new Set(linearized).add(operation), position ?? writeCount)) return true;
    }
    deadEnds.add(key);
    return false;
  };
  return search(new Set(), 0);
}
