import { skipToken, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { LogEntryView, LoggedCommand } from '../../shared/api/log';
import type { Slot } from '../../shared/ballot';
import { matchesSearch } from '../../shared/domain/search';
import { formatId } from '../../shared/i18n/ticketText';
import { call } from '../api/call';
import { describeLoggedCommand, describeResult, listNewSales, listSupersededSales, type SiteContext } from '../features/commandText';
import { findName } from '../features/orderText';

export const LOG_KINDS = ['refused', 'sales', 'refunds', 'gate', 'printing', 'shifts', 'setup', 'kiosks'] as const;
type LogKind = (typeof LOG_KINDS)[number];

/** The filter that each command is always under. `listKinds` adds those that depend on what it has done. */
const KIND_BY_OP: Readonly<Record<LoggedCommand['op'], LogKind>> = {
  buy: 'sales',
  hold: 'sales',
  payment: 'sales',
  void: 'refunds',
  cancel: 'refunds',
  admit: 'gate',
  print: 'printing',
  confirm: 'printing',
  replace: 'printing',
  shift: 'shifts',
  event: 'setup',
  clerk: 'setup',
  'reset-code': 'setup',
  site: 'setup',
  change: 'kiosks',
  enrol: 'kiosks',
  stolen: 'kiosks',
  lend: 'kiosks',
  settle: 'kiosks',
  import: 'kiosks',
  'write-off': 'kiosks',
};

function listKinds(command: LoggedCommand): readonly (LogKind | false)[] {
  const { op, result } = command;
  return [
    KIND_BY_OP[op],
    !result.ok && result.reason !== 'lent' && 'refused',
    listNewSales(command).length > 0 && 'sales',
    (listSupersededSales(command).length > 0 || (op === 'event' && command.action.action.kind === 'cancel')) && 'refunds',
    op === 'payment' && 'shifts',
  ];
}

/** Returns the filter value for a kind of entry. It can't collide with an event filter, because event ids never contain a colon. */
export function toKindFilter(kind: LogKind): string {
  return `kind:${kind}`;
}

/** A filter that begins with this is a search for the rest of it. */
export const SEARCH_PREFIX = 'search:';

/** Reports whether a command's row has every word of `search`. A number must match whole, and also finds a ticket within a range. */
function hasWords(command: LoggedCommand, search: string, site: SiteContext): boolean {
  const { result, clerk, approver = '' } = command;
  const items = 'sales' in result ? result.sales.flatMap((sale) => sale.items) : 'items' in result ? result.items : [];
  const text = [
    describeLoggedCommand(command, site),
    result.ok ? describeResult(command, result, site) : '',
    ...[clerk, approver].map((id) => findName(site.clerks, id)),
    ...items.flatMap(({ tickets }) => tickets),
    ...('sales' in result ? result.sales.map(({ sale }) => formatId(sale)) : []),
  ].join(' ');
  const numbers: readonly string[] = text.match(/\d+(?:[-.,:]\d+)*/g) ?? [];
  return search.split(/\s+/).every((word) => (/^\d/.test(word) ? numbers.includes(word) : matchesSearch(text, word)));
}

export function commandMatchesFilter(command: LoggedCommand, filter: string, site: SiteContext): boolean {
  if (filter.startsWith(SEARCH_PREFIX)) return hasWords(command, filter.slice(SEARCH_PREFIX.length), site);
  return (
    listKinds(command).some((kind) => kind !== false && toKindFilter(kind) === filter) ||
    listEventReferences(command).some(({ event }) => event === filter)
  );
}

export function matchesFilter({ kind, events = [], commands }: LogEntryView, filter: string, site: SiteContext): boolean {
  if (filter === toKindFilter('kiosks') && kind !== 'batch' && kind !== 'no-op') return true;
  return events.some(({ id }) => id === filter) || commands.some((command) => commandMatchesFilter(command, filter, site));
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
export function advanceScan(scan: LogScan, range: SlotRange, entries: readonly LogEntryView[], site: SiteContext): LogScan {
  const newMatches = entries
    .filter((entry) => matchesFilter(entry, scan.filter, site))
    .map(({ slot }) => slot)
    .reverse();
  if (range.from === scan.highestSlot + 1)
    return { ...scan, matches: [...newMatches, ...scan.matches], highestSlot: range.to, lowestSlot: Math.min(scan.lowestSlot, range.from) };
  if (range.to === scan.lowestSlot - 1) return { ...scan, matches: [...scan.matches, ...newMatches], lowestSlot: range.from };
  // Two renders may have read the same range. Ignore the second result.
  return scan;
}

/** Returns the objects in a command or its result that refer to an event. */
function listEventReferences(command: LoggedCommand): readonly { readonly event: string }[] {
  const { op, result } = command;
  if (op === 'buy') return command.items;
  if (op === 'admit' || op === 'event') return [command];
  if (op === 'hold' && command.action.action.kind === 'make') return [command.action.action];
  if ('items' in result) return result.items;
  if ('lent' in result) return result.lent;
  if ('heldBack' in result) return [...result.freed, ...result.heldBack];
  return [...('sales' in result ? result.sales.flatMap(({ items }) => items) : []), ...('freed' in result ? result.freed : [])];
}

const PAGE_SIZE = 500;

/** Finds the matching log entries, newest first. It keeps searching until it has `minMatches` matches and has reached slot `untilSlot`. */
export function useLogFilter(
  filter: string | null,
  site: SiteContext,
  applied: Slot,
  firstSlot: Slot,
  minMatches: number,
  untilSlot: Slot,
) {
  const [scan, setScan] = useState<LogScan | null>(null);
  const currentScan = filter === null ? null : scan?.filter === filter ? scan : startScan(filter, applied);
  const range = currentScan && findNextRange(currentScan, applied, firstSlot, PAGE_SIZE, minMatches, untilSlot);
  // The query key leaves out `applied`, so that a fetch in flight is not restarted each time the log grows.
  const { data, error, refetch } = useQuery({
    queryKey: ['log', filter, currentScan?.lowestSlot, currentScan?.highestSlot],
    queryFn:
      currentScan && range
        ? async () =>
            advanceScan(currentScan, range, (await call('log', { from: range.from, limit: range.to - range.from + 1 })).entries, site)
        : skipToken,
    staleTime: 'static',
  });
  if ((data ?? currentScan) !== scan) setScan(data ?? currentScan);
  return { scan: currentScan, error, searching: range !== null && error === null, retry: () => void refetch() };
}
