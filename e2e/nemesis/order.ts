/**
 * Compares real time with the order of the log. The log fixes the order of all writes, so a history is linearizable if and only if two
 * conditions hold. The times of the writes must allow that order. And every read must fit at a position after the operations that ended
 * before it, and before the writes that began after it. This is Wing and Gong's condition for a known order of writes, and checking it
 * takes O(N log N) time.
 */

/** A write with its position in the log. It may have been requested several times. */
export interface Write<T> {
  readonly position: number;
  /** When the write was first requested. */
  readonly start: number;
  /** When the write was first answered, or Infinity if it never was. */
  readonly end: number;
  readonly subject: T;
}

/** A range of positions, including both ends. */
export type Span = readonly [first: number, last: number];

/** A response, together with the log positions at which it would be correct. */
export interface Read<T> {
  /** The positions at which the response is correct, in ascending order. The list is empty if it was never correct. */
  readonly spans: readonly Span[];
  readonly start: number;
  readonly end: number;
  /** True for an unconfirmed read. Such a read may be out of date, but must not include a write that was requested after it ended. */
  readonly mayBeOld: boolean;
  readonly subject: T;
}

/** Returns the pairs of writes in which `second` is later in the log, but was answered before `first` was requested. */
export function findOutOfOrderWrites<T>(writes: readonly Write<T>[]): { readonly first: Write<T>; readonly second: Write<T> }[] {
  const violations = [];
  let lastStartedWrite: Write<T> | null = null;
  for (const write of [...writes].sort((a, b) => a.position - b.position)) {
    if (lastStartedWrite !== null && lastStartedWrite.start > write.end) violations.push({ first: lastStartedWrite, second: write });
    if (lastStartedWrite === null || write.start > lastStartedWrite.start) lastStartedWrite = write;
  }
  return violations;
}

export interface MisplacedRead<T> {
  /**
   * A `stale-read` misses a write that was answered before the read began. A `read-went-back` misses something that an earlier read had
   * seen. A `future-read` includes a write that was requested after the read had ended.
   */
  readonly kind: 'impossible-read' | 'stale-read' | 'read-went-back' | 'future-read';
  readonly read: Read<T>;
  /** The write or the earlier read that the offending read contradicts. */
  readonly other?: Write<T> | Read<T>;
}

export function findMisplacedReads<T>(reads: readonly Read<T>[], writes: readonly Write<T>[]): MisplacedRead<T>[] {
  // For each read, find the first write in the log that was requested after the read had ended.
  const firstUnseen = new Map<Read<T>, Write<T> | undefined>();
  const byStart = [...writes].sort((a, b) => a.start - b.start);
  let unseenWrite: Write<T> | undefined;
  for (const read of [...reads].sort((a, b) => b.end - a.end)) {
    while (byStart.length > 0 && byStart.at(-1)!.start > read.end) {
      const write = byStart.pop()!;
      if (unseenWrite === undefined || write.position < unseenWrite.position) unseenWrite = write;
    }
    firstUnseen.set(read, unseenWrite);
  }

  // Give each read the lowest possible position. `newest` is the operation with the highest position among those that ended before the read
  // began.
  const positions = new Map<Write<T> | Read<T> | undefined, number>(writes.map((write) => [write, write.position]));
  const positionOf = (operation: Write<T> | Read<T> | undefined) => positions.get(operation) ?? 0;
  const byEnd = [...writes, ...reads].sort((a, b) => (a.end > b.end ? -1 : Number(a.end < b.end)));
  let newest: Write<T> | Read<T> | undefined;
  let newestWrite: Write<T> | undefined;
  const violations: MisplacedRead<T>[] = [];
  for (const read of [...reads].sort((a, b) => a.start - b.start)) {
    while (byEnd.at(-1)!.end < read.start) {
      const operation = byEnd.pop()!;
      if (positionOf(operation) > positionOf(newest)) newest = operation;
      if ('position' in operation && operation.position > positionOf(newestWrite)) newestWrite = operation;
    }
    const floor = read.mayBeOld ? 0 : positionOf(newest);
    const span = read.spans.find(([, last]) => last >= floor);
    const position = Math.max(floor, span?.[0] ?? 0);
    const other = firstUnseen.get(read);
    if (read.spans.length === 0) violations.push({ kind: 'impossible-read', read });
    else if (span === undefined && read.spans.at(-1)![1] < positionOf(newestWrite))
      violations.push({ kind: 'stale-read', read, other: newestWrite! });
    else if (span === undefined) violations.push({ kind: 'read-went-back', read, other: newest! });
    else if (other !== undefined && position >= other.position) violations.push({ kind: 'future-read', read, other });
    else if (!read.mayBeOld) positions.set(read, position);
  }
  return violations;
}
