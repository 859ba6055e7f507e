import { isHousekeeping, isStep } from '../../../shared/api/housekeeping';
import type { LogEntryView } from '../../../shared/api/log';
import type { LogPageView } from '../../../shared/api/service';
import type { KioskId, Slot } from '../../../shared/ballot';

/** No window has room for more. */
const CELLS_MAX = 8;
/** A busy site has large entries, and the last few fill the strip. */
const PAGE_SIZE = CELLS_MAX;
/** How far back to look for entries that somebody has asked for. */
const SLOTS_MAX = 160;

/** What the strip says of a slot. */
export type LogCell = { readonly slot: Slot } & (
  | { readonly kind: 'members'; readonly members: readonly KioskId[] }
  | { readonly kind: 'sale'; readonly tickets: readonly number[] }
  | { readonly kind: 'other'; readonly op: string; readonly isRefused: boolean }
);

export interface LogTail {
  readonly applied: Slot;
  /** The newest first. */
  readonly cells: readonly LogCell[];
}

export const EMPTY_TAIL: LogTail = { applied: 0, cells: [] };

/** Brings the end of the log up to the slot `applied`. It reads only the slots that are new, and no more than the strip can show. */
export async function extendTail(
  tail: LogTail,
  applied: Slot,
  read: (from: Slot, limit: number) => Promise<LogPageView>,
): Promise<LogTail> {
  const known = tail.applied > applied ? EMPTY_TAIL : tail;
  const oldest = Math.max(known.applied, applied - SLOTS_MAX) + 1;
  const cells: LogCell[] = [];
  for (let to = applied; to >= oldest && cells.length < CELLS_MAX; to -= PAGE_SIZE) {
    const from = Math.max(oldest, to - PAGE_SIZE + 1);
    const { entries } = await read(from, to - from + 1);
    cells.push(...entries.flatMap((entry) => (entry.slot <= to && toCell(entry)) || []).reverse());
  }
  return { applied, cells: [...cells, ...known.cells].slice(0, CELLS_MAX) };
}

/** Returns null for an entry that nobody has asked for, and for the steps of a print. */
function toCell({ slot, kind, members, inForce, commands }: LogEntryView): LogCell | null {
  const asked = commands.filter((command) => !isHousekeeping(command) && !isStep(command));
  if (members !== undefined && (kind === 'founding' || (inForce !== undefined && asked.length > 0)))
    return { slot, kind: 'members', members };
  const tickets = asked.flatMap(({ op, result }) => (op === 'buy' && result.ok && !result.duplicate ? result.tickets : []));
  if (tickets.length > 0) return { slot, kind: 'sale', tickets };
  return asked[0] === undefined ? null : { slot, kind: 'other', op: asked[0].op, isRefused: !asked[0].result.ok };
}
