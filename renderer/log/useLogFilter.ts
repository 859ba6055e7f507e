import { hashKey, skipToken } from '@tanstack/react-query';
import { useMemo, useState } from 'react';
import {
  describeLoggedCommand,
  describeOutcome,
  listHandedIn,
  listNewSales,
  listSupersededSales,
  type SiteContext,
} from '../../shared/api/commandText';
import type { HandedInChange } from '../../shared/api/handedIn';
import type { LogEntryView, LoggedCommand } from '../../shared/api/log';
import { findName } from '../../shared/api/orderText';
import { SEARCH_SALES_MAX } from '../../shared/api/reports';
import type { Slot } from '../../shared/ballot';
import { SYSTEM_CLERK } from '../../shared/constants';
import { prepareSearch, type Search, spellRow } from '../../shared/domain/sales/search';
import { call } from '../api/call';
import { routeQuery, useQuery } from '../api/queries';
import { messages } from '../messages';
import { formatTime, formatTimestamp } from '../ui/format';
import { describeEntry } from './entryText';

export const LOG_KINDS = ['refused', 'sales', 'refunds', 'gate', 'printing', 'shifts', 'setup', 'kiosks'] as const;
type LogKind = (typeof LOG_KINDS)[number];

/** The filter that each command is always under. `listKinds` adds those that depend on what it has done. */
const KIND_BY_OP: Readonly<Record<LoggedCommand['op'], LogKind>> = {
  buy: 'sales',
  hold: 'sales',
  paid: 'sales',
  payment: 'sales',
  void: 'refunds',
  cancel: 'refunds',
  admit: 'gate',
  print: 'printing',
  confirm: 'printing',
  replace: 'printing',
  shift: 'shifts',
  recount: 'shifts',
  bank: 'shifts',
  event: 'setup',
  list: 'setup',
  clerk: 'setup',
  package: 'setup',
  'reset-code': 'setup',
  site: 'setup',
  change: 'kiosks',
  update: 'kiosks',
  enrol: 'kiosks',
  stolen: 'kiosks',
  lend: 'kiosks',
  settle: 'kiosks',
  import: 'kiosks',
  withhold: 'kiosks',
  merge: 'kiosks',
  'write-off': 'kiosks',
};

/** A handed-in change is under the filters of the command that made it in the lost log. */
function listKinds(command: LoggedCommand, site: SiteContext): readonly (LogKind | false)[] {
  return [
    ...[command, ...listHandedIn(command, site)].flatMap(listKindsOfChange),
    isRefused(command) && 'refused',
    listNewSales(command).length > 0 && 'sales',
    listSupersededSales(command).length > 0 && 'refunds',
  ];
}

function listKindsOfChange(change: HandedInChange): readonly (LogKind | false)[] {
  const isCallOff = change.op === 'event' && 'action' in change && change.action.action.kind === 'cancel';
  return [KIND_BY_OP[change.op], isCallOff && 'refunds', change.op === 'payment' && 'shifts'];
}

/** Reports whether a command, or one of the changes that it has handed in, was refused for good. */
export function isRefused({ op, result }: LoggedCommand): boolean {
  return result.ok ? op === 'merge' && result.skipped > 0 : result.reason !== 'lent';
}

/** Returns the filter value for a kind of entry. It can't collide with an event filter, because event ids never contain a colon. */
export function toKindFilter(kind: LogKind): string {
  return `kind:${kind}`;
}

/** Selects the entries that are in the scope and match the search. */
export interface LogFilter {
  /** An event id, a value returned by `toKindFilter`, or null for all entries. */
  readonly scope: string | null;
  readonly search: string;
  /** The sales to the guests whom the search names. Their entries match too, although most do not carry the name. */
  readonly guestSales: readonly string[];
}

/** Returns the filter for what the user has chosen and typed, or null if that selects everything. */
export function useFilterOf(scope: string | null, text: string): LogFilter | null {
  const search = text.trim();
  const { data: guestSales } = useQuery({
    ...routeQuery('search', { text: search, limit: SEARCH_SALES_MAX }),
    enabled: /^\D{3,}$/.test(search),
    select: ({ sales, isBroad }) => (isBroad ? [] : sales.map(({ sale }) => sale)),
  });
  return useMemo(
    () => (scope === null && search === '' ? null : { scope, search, guestSales: guestSales ?? [] }),
    [scope, search, guestSales],
  );
}

/** A filter is tried on thousands of rows, so its search is prepared once for each kiosk. */
const searches = new WeakMap<LogFilter, Map<number, Search>>();

/** The kiosk matches only as "kiosk 2", or a search for ticket 2 would find all of its rows. So those words are left out for its rows. */
function findSearch(filter: LogFilter, kiosk: number, site: SiteContext): Search {
  const byKiosk = searches.get(filter) ?? searches.set(filter, new Map()).get(filter)!;
  const prepare = () => prepareSearch(filter.search.replace(new RegExp(`${messages.common.kiosk(kiosk)}\\b`, 'i'), ''), site);
  return byKiosk.get(kiosk) ?? byKiosk.set(kiosk, prepare()).get(kiosk)!;
}

/** Returns what a command's row shows, and each ticket within its ranges. */
function listTexts(command: LoggedCommand, site: SiteContext): string[] {
  const { result, at, clerk, approver = '' } = command;
  const items = 'sales' in result ? result.sales.flatMap((sale) => sale.items) : 'items' in result ? result.items : [];
  return [
    describeLoggedCommand(command, site),
    describeOutcome(command, site),
    formatTime(at, site.timeZone),
    ...[clerk, approver, ...('sellers' in command ? command.sellers : [])]
      .filter((id) => id !== SYSTEM_CLERK)
      .map((id) => findName(site.clerks, id)),
    items.flatMap(({ tickets }) => tickets).join(' '),
    result.duplicate ? messages.log.duplicate : '',
  ];
}

function isInScope(command: LoggedCommand, scope: string, site: SiteContext): boolean {
  return (
    listKinds(command, site).some((kind) => kind !== false && toKindFilter(kind) === scope) ||
    listEventReferences(command).some(({ event }) => event === scope)
  );
}

/** @param label what the row says in the command's place, if anything */
export function commandMatchesFilter(command: LoggedCommand, filter: LogFilter, site: SiteContext, label = ''): boolean {
  const { scope, search, guestSales } = filter;
  if (scope !== null && !isInScope(command, scope, site)) return false;
  if (search === '' || search === command.requestId) return true;
  const sales = [command, ...listHandedIn(command, site)].map((change) => 'sale' in change && change.sale);
  if ([...sales, ...listNewSales(command)].some((sale) => sale && guestSales.includes(sale))) return true;
  const { words, matches } = findSearch(filter, command.kiosk, site);
  if (matches(spellRow({ texts: [label, ...listTexts(command, site)] }))) return true;
  // The date counts only as a whole, or ticket 9 and the clerk Jan would find all rows of January 9.
  const mayBeDate = words.some(({ isNumber }) => isNumber) && (words.length > 1 || /\d[.:]\d/.test(search));
  return mayBeDate && matches(spellRow({ texts: [formatTimestamp(command.at, site.timeZone), formatTime(command.at, site.timeZone)] }));
}

export function matchesFilter(entry: LogEntryView, filter: LogFilter, site: SiteContext): boolean {
  const { kind, events = [], commands } = entry;
  const label = describeEntry(entry) ?? '';
  if (commands.length > 0) return commands.some((command) => commandMatchesFilter(command, filter, site, label));
  const { scope, search } = filter;
  const isEntryInScope = scope === toKindFilter('kiosks') ? kind !== 'batch' && kind !== 'no-op' : events.some(({ id }) => id === scope);
  if (search === '') return isEntryInScope;
  // No kiosk has the number 0.
  return (scope === null || isEntryInScope) && findSearch(filter, 0, site).matches(spellRow({ texts: [label] }));
}

/** The progress of a search through the committed log for the entries that match a filter. */
export interface LogScan {
  readonly filter: LogFilter;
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

export function startScan(filter: LogFilter, applied: Slot): LogScan {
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
  if (op === 'buy') return result.ok ? result.items : command.items;
  if (op === 'admit' || op === 'event') return [command];
  if (op === 'hold') return result.ok ? [result] : command.action.action.kind === 'make' ? [command.action.action] : [];
  if (op === 'merge') return command.changes?.filter((fact) => 'event' in fact) ?? [];
  if (op === 'import' && command.handedIn !== undefined) return command.handedIn.items;
  if (op === 'write-off' && command.soldUpTo !== undefined) return command.soldUpTo;
  if ('numbers' in result) return result.numbers ?? [];
  if ('items' in result) return result.items;
  if ('lent' in result) return result.lent;
  if ('heldBack' in result) return [...result.freed, ...result.heldBack];
  return [...('sales' in result ? result.sales.flatMap(({ items }) => items) : []), ...('freed' in result ? result.freed : [])];
}

const PAGE_SIZE = 500;

/** Finds the matching log entries, newest first. It keeps searching until it has `minMatches` matches and has reached slot `untilSlot`. */
export function useLogFilter(
  filter: LogFilter | null,
  site: SiteContext,
  applied: Slot,
  firstSlot: Slot,
  minMatches: number,
  untilSlot: Slot,
) {
  const [scan, setScan] = useState<LogScan | null>(null);
  const currentScan = filter === null ? null : hashKey([scan?.filter]) === hashKey([filter]) ? scan : startScan(filter, applied);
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
