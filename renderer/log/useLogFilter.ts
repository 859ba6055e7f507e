import { skipToken, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { LogEntryView, LoggedCommand } from '../../shared/api/log';
import type { Slot } from '../../shared/ballot';
import { call } from '../api/call';

type EntryPredicate = (entry: LogEntryView) => boolean;

function hasOp(...ops: LoggedCommand['op'][]): EntryPredicate {
  return ({ commands }) => commands.some(({ op }) => ops.includes(op));
}

const KIND_PREDICATES = {
  refused: ({ commands }) => commands.some(({ result }) => !result.ok && result.reason !== 'lent'),
  sales: hasOp('buy', 'hold', 'payment', 'import'),
  refunds: hasOp('void', 'cancel'),
  gate: hasOp('admit'),
  printing: hasOp('print', 'confirm', 'replace'),
  shifts: hasOp('shift'),
  setup: hasOp('event', 'clerk', 'reset-code', 'site'),
  kiosks: (entry) => !['batch', 'no-op'].includes(entry.kind) || hasOp('change', 'enrol', 'stolen', 'lend', 'settle', 'write-off')(entry),
} satisfies Record<string, EntryPredicate>;

export type LogKind = keyof typeof KIND_PREDICATES;
export const LOG_KINDS = Object.keys(KIND_PREDICATES) as LogKind[];

/** Returns the filter value for a kind of entry. It can't collide with an event filter, because event ids never contain a colon. */
export function toKindFilter(kind: LogKind): string {
  return `kind:${kind}`;
}

export function matchesFilter(entry: LogEntryView, filter: string): boolean {
  const kind = LOG_KINDS.find((other) => toKindFilter(other) === filter);
  return kind === undefined ? mentionsEvent(entry, filter) : KIND_PREDICATES[kind](entry);
}

/** The progress of a search through the committed log for the entries that match a filter. */
export interface LogScan {
  readonly filter: string;
  /** Matching slots, newest first. */
  readonly matches: readonly Slot[];
  /** The search has read the slots from `lowestSlot` to `highestSlot`, inclusive. If `lowestSlot` > `highestSlot`, it has read none yet. */
  readonly lowestSlot: Slot;
  readonly highestSlot: Slot;
}

/** A range of slots, including both ends. */
export interface SlotRange {
  readonly from: Slot;
  readonly to: Slot;
}

export function startScan(filter: string, applied: Slot): LogScan {
  return { filter, matches: [], lowestSlot: applied + 1, highestSlot: applied };
}

/**
 * Returns the next range of slots to read, or null if the search is complete. Newly added entries are read first. Older entries follow,
 * until there are `minMatches` matches and the search has reached slot `untilSlot`.
 */
export function findNextRange(
  scan: LogScan,
  applied: Slot,
  firstSlot: Slot,
  pageSize: number,
  minMatches: number,
  untilSlot: Slot,
): SlotRange | null {
  if (applied > scan.highestSlot) return { from: scan.highestSlot + 1, to: Math.min(applied, scan.highestSlot + pageSize) };
  const isComplete = scan.matches.length >= minMatches && scan.lowestSlot <= untilSlot;
  if (isComplete || scan.lowestSlot <= firstSlot) return null;
  return { from: Math.max(firstSlot, scan.lowestSlot - pageSize), to: scan.lowestSlot - 1 };
}

/** Returns a copy of `scan` with the matches from `range` added. `entries` are the log entries in that range, oldest first. */
export function advanceScan(scan: LogScan, range: SlotRange, entries: readonly LogEntryView[]): LogScan {
  const newMatches = entries
    .filter((entry) => matchesFilter(entry, scan.filter))
    .map(({ slot }) => slot)
    .reverse();
  if (range.from === scan.highestSlot + 1)
    return { ...scan, matches: [...newMatches, ...scan.matches], highestSlot: range.to, lowestSlot: Math.min(scan.lowestSlot, range.from) };
  if (range.to === scan.lowestSlot - 1) return { ...scan, matches: [...scan.matches, ...newMatches], lowestSlot: range.from };
  // Two renders may have read the same range. Ignore the second result.
  return scan;
}

export function mentionsEvent(entry: LogEntryView, event: string): boolean {
  if (entry.events?.some(({ id }) => id === event)) return true;
  return entry.commands.some((command) => listEventReferences(command).some((part) => part.event === event));
}

/** Returns the objects in a command or its result that refer to an event. */
function listEventReferences(command: LoggedCommand): readonly { readonly event: string }[] {
  const { op, result } = command;
  if (op === 'buy') return command.items;
  if (op === 'admit' || op === 'event') return [command];
  if ('items' in result) return result.items;
  if ('lent' in result) return result.lent;
  if ('heldBack' in result) return [...result.freed, ...result.heldBack];
  return [...('sales' in result ? result.sales.flatMap(({ items }) => items) : []), ...('freed' in result ? result.freed : [])];
}

const PAGE_SIZE = 500;

/** Finds the matching log entries, newest first. It keeps searching until it has `minMatches` matches and has reached slot `untilSlot`. */
export function useLogFilter(filter: string | null, applied: Slot, firstSlot: Slot, minMatches: number, untilSlot: Slot) {
  const [scan, setScan] = useState<LogScan | null>(null);
  const currentScan = filter === null ? null : scan?.filter === filter ? scan : startScan(filter, applied);
  const range = currentScan && findNextRange(currentScan, applied, firstSlot, PAGE_SIZE, minMatches, untilSlot);
  // The query key leaves out `applied`, so that a fetch in flight is not restarted each time the log grows.
  const { data, error, refetch } = useQuery({
    queryKey: ['log', filter, currentScan?.lowestSlot, currentScan?.highestSlot],
    queryFn:
      currentScan && range
        ? async () => advanceScan(currentScan, range, (await call('log', { from: range.from, limit: range.to - range.from + 1 })).entries)
        : skipToken,
    staleTime: 'static',
  });
  if ((data ?? currentScan) !== scan) setScan(data ?? currentScan);
  return { scan: currentScan, error, searching: range !== null && error === null, retry: () => void refetch() };
}
