/** The times of so many rows in a row are noted together. */
const BLOCK_ROWS = 128;

/** Selects the rows whose time lies in [from, to), in ms since 1970. If `event` is set, they must also belong to that event. */
interface RowFilter<Event> {
  readonly event?: Event | undefined;
  readonly from?: number | undefined;
  readonly to?: number | undefined;
}

/** The earliest and the latest time of some rows. */
interface Span {
  earliest: number;
  latest: number;
}

export type RowIndexReader<Event> = Pick<RowIndex<Event>, 'mayHave' | 'findNext' | 'listRows'>;

/**
 * Finds the rows of a period or an event, so that today's report need not read the years before it. Late reports and wrong clocks mean that
 * rows are not in the order of time, so it keeps the span of times of each block of rows (a zone map). It is derived, and in no snapshot.
 */
export class RowIndex<Event> {
  private readonly blocks: Span[] = [];
  private readonly events = new Map<Event, Span & { readonly rows: number[] }>();

  /** Call it once for each event of a row, and for the rows in rising order. `at` is in ms since 1970. */
  add(row: number, at: number, event: Event): void {
    const block = Math.floor(row / BLOCK_ROWS);
    this.blocks[block] ??= { earliest: at, latest: at };
    widen(this.blocks[block], at);
    const entry = this.events.get(event);
    if (entry === undefined) this.events.set(event, { earliest: at, latest: at, rows: [row] });
    else if (entry.rows[entry.rows.length - 1] !== row) widen(entry, at).rows.push(row);
  }

  /** Returns false if no row matches. True does not mean that one does. */
  mayHave(filter: RowFilter<Event> & { readonly event: Event }): boolean {
    return overlaps(this.events.get(filter.event), filter);
  }

  /**
   * Returns the first row from `row` on, and below `end`, that may match, or else `end`. That row belongs to the filter's event, but the
   * caller must check its time.
   */
  findNext(row: number, end: number, filter: RowFilter<Event>): number {
    for (let next = row; ; next += BLOCK_ROWS - (next % BLOCK_ROWS)) {
      if (next < end && filter.event !== undefined) next = findAtLeast(this.events.get(filter.event)?.rows ?? [], next) ?? end;
      if (next >= end) return end;
      if (overlaps(this.blocks[Math.floor(next / BLOCK_ROWS)], filter)) return next;
    }
  }

  /** Yields the rows of an event that may match. The caller must check their times. */
  *listRows(filter: RowFilter<Event> & { readonly event: Event }): Iterable<number> {
    if (!this.mayHave(filter)) return;
    for (const row of this.events.get(filter.event)!.rows) if (overlaps(this.blocks[Math.floor(row / BLOCK_ROWS)], filter)) yield row;
  }
}

function widen<S extends Span>(span: S, at: number): S {
  if (at < span.earliest) span.earliest = at;
  if (at > span.latest) span.latest = at;
  return span;
}

function overlaps(span: Span | undefined, { from = Number.NEGATIVE_INFINITY, to = Number.POSITIVE_INFINITY }: RowFilter<unknown>): boolean {
  return span !== undefined && span.latest >= from && span.earliest < to;
}

function findAtLeast(sorted: readonly number[], least: number): number | undefined {
  let low = 0;
  for (let high = sorted.length; low < high;) {
    const middle = (low + high) >>> 1;
    if (sorted[middle]! < least) low = middle + 1;
    else high = middle;
  }
  return sorted[low];
}
