import {
  hashKey,
  notifyManager,
  type Query,
  QueryClient,
  queryOptions,
  replaceEqualDeep,
  type UseQueryOptions,
  type UseQueryResult,
  // biome-ignore lint/style/noRestrictedImports: this file wraps it
  useQuery as useCachedQuery,
  useMutation,
} from '@tanstack/react-query';
import { applyPatch, type Operation } from 'fast-json-patch';
import { useRef } from 'react';
import { createStore } from 'zustand/vanilla';
import { hasAccess, PRINT_ACCESS } from '../../shared/api/access';
import type { WindowMode } from '../../shared/api/ipc';
import type { KioskView, SaleView } from '../../shared/api/service';
import { setClockOffset } from '../../shared/i18n/formatters';
import { setRegion, setSiteNames } from '../messages';
import { useIsHidden } from '../ui/Kept';
import { useSelect } from '../ui/select';
import { type Argument, type Arguments, call, type Result, type RouteName } from './call';

/**
 * The page's only cache. A query is refetched whenever the log changes, unless its `staleTime` is 'static', and is dropped when no screen
 * uses it. `networkMode` is 'always' because calls go to the main process, and must not pause when the machine is offline.
 */
export const queryClient = new QueryClient({
  defaultOptions: {
    queries: { networkMode: 'always', retry: false, gcTime: 0, staleTime: Infinity, refetchOnWindowFocus: false },
    mutations: { networkMode: 'always', gcTime: 0 },
  },
});
// Render results at once. By default, TanStack Query defers them with a timer.
notifyManager.setScheduler(queueMicrotask);

/** Routes that never need refetching, because the main process pushes their changes to the page. */
const PUSHED_ROUTES: readonly RouteName[] = ['view', 'printQueue', 'openSales', 'actions', 'traceVersion', 'guide'];
/** Routes that are loaded before the first render and stay cached even while no screen uses them. */
export const PRELOADED_ROUTES = ['view', 'settings', 'windowMode', 'checkout'] as const;

for (const route of PUSHED_ROUTES) queryClient.setQueryDefaults([route], { staleTime: 'static', structuralSharing: pickNewerResult });
for (const route of PRELOADED_ROUTES)
  queryClient.setQueryDefaults([route], { ...queryClient.getQueryDefaults([route]), staleTime: 'static', gcTime: Infinity });

/** Keeps the result with the higher version, because a response and a push may arrive out of order. */
function pickNewerResult(old: unknown, next: unknown): unknown {
  const version = (data: unknown) => (data as { version: number } | undefined)?.version ?? 0;
  return version(old) > version(next) ? old : replaceEqualDeep(old, next);
}

/** Returns the query options for reading a route with `useQuery`, `useQueries` or `prefetchQuery`. */
export function routeQuery<N extends RouteName>(route: N, ...argument: Arguments<N>) {
  return queryOptions<Result<N>>({ queryKey: [route, ...argument], queryFn: () => call(route, ...argument) });
}

/**
 * TanStack's `useQuery`, except that `data` never goes back to undefined for the same key. The cache is emptied when the screen locks, and
 * a form that is shown only with its data would be lost while that is loaded again, or fails to load.
 */
export function useQuery<Fetched, Data = Fetched>(options: UseQueryOptions<Fetched, Error, Data>): UseQueryResult<Data> {
  const result = useCachedQuery(options);
  // While a clerk's screens are hidden, the cache is a colleague's.
  const isHidden = useIsHidden();
  const key = hashKey(options.queryKey);
  const last = useRef<{ readonly key: string; readonly data: Data | undefined }>(null);
  if (!isHidden && (result.data !== undefined || result.isSuccess)) last.current = { key, data: result.data };
  if (last.current?.key !== key) last.current = null;
  return last.current === null || last.current.data === result.data ? result : ({ ...result, data: last.current.data } as typeof result);
}

export function useRoute<N extends RouteName>(route: N, ...argument: Arguments<N>) {
  return useQuery(routeQuery(route, ...argument));
}

const DEVICE_POLL_MS = 2_000;

/** Polls a route that searches drives or printers, so that a device shows up soon after it is plugged in. */
export function useDeviceRoute<N extends RouteName>(route: N, ...argument: Arguments<N>) {
  return useQuery({ ...routeQuery(route, ...argument), refetchInterval: DEVICE_POLL_MS });
}

/**
 * Returns a sale and keeps it up to date. Returns null while the sale is loading, if the id is null or unknown, or if `isWanted` returns
 * false.
 */
export function useSaleView(id: string | null, isWanted = (_sale: SaleView) => true) {
  const select = (sale: SaleView | null) => (sale !== null && isWanted(sale) ? sale : undefined);
  return useQuery({ ...routeQuery('sale', id ?? ''), enabled: id !== null, select }).data ?? null;
}

/** Returns a mutation that calls a route on demand. To submit a command to the log, use `useAction`. */
export function useCall<N extends Exclude<RouteName, 'execute' | 'approve'>>(route: N) {
  return useMutation({ mutationFn: (argument: Argument<N>) => call(route, ...([argument] as Arguments<N>)) });
}

export function getCached<N extends RouteName>(route: N): Result<N> | undefined {
  return queryClient.getQueryData([route]);
}

/** Calls `listener` with each result of a route that reaches the cache. Returns a function that ends this. */
export function onResult<N extends RouteName>(route: N, listener: (result: Result<N>) => void): () => void {
  return queryClient.getQueryCache().subscribe((event) => {
    if (event.type === 'updated' && event.action.type === 'success' && event.query.queryKey[0] === route) listener(event.query.state.data);
  });
}

const latestView = createStore<KioskView | null>(() => null);
// This is the first listener, so the others find the cache emptied of the last clerk's data.
onResult('view', (view) => {
  const previous = latestView.getState();
  if (previous !== null && sessionKey(previous) !== sessionKey(view))
    queryClient.removeQueries({ predicate: ({ queryKey }) => !['view', 'settings', 'windowMode'].includes(String(queryKey[0])) });
  setSiteNames({ events: view.events, clerks: view.session.clerks, packages: view.packages, lists: view.lists });
  setRegion(view.site.region);
  setClockOffset(view.clockOffMs);
  latestView.setState(view, true);
});

/** Returns the part of the kiosk's view that a component shows; see `useSelect`. The view must have been loaded. */
export function useView<T>(select: (view: KioskView) => T): T {
  return useSelect(latestView, (view) => select(view!));
}

/** Returns the whole view, which changes with every sale. It is for quiet screens and dialogs. */
export function useWholeView(): KioskView {
  return useView((view) => view);
}

/** Returns the print queue, or null while it is loading or if this clerk may not print. */
export function usePrintQueue() {
  return useQuery({ ...routeQuery('printQueue'), enabled: useView(({ session }) => hasAccess(session, PRINT_ACCESS)) }).data ?? null;
}

export function windowMode(): WindowMode {
  return getCached('windowMode') ?? 'plain';
}

/** Returns a key that changes whenever the session's state, its clerk or the clerk's permissions change. */
export function sessionKey({ session: { state, clerk } }: KioskView): string {
  return [state, clerk?.id, clerk?.permissions].join();
}

/** Subscribes the cache to updates from the main process. Call it once, before the first query. */
export function subscribeToKiosk(): void {
  const logPosition = (view?: KioskView) => `${view?.applied} ${view?.ballot} ${view?.reserve?.unreported.length} ${view?.reserve?.scans}`;
  /**
   * The last pushed result of each route, which is the base for the next patch. The query cache can't be used for this, because ordinary
   * fetches also write to it.
   */
  const lastResults = new Map<string, object>();
  window.kiosk.onUpdate((route, update) => {
    const base = lastResults.get(route);
    const result = 'result' in update ? update.result : base && applyPatch(base, update.patch as Operation[], false, false).newDocument;
    // Ignore a patch that has no base result to apply to. This happens right after the page is reloaded.
    if (result === undefined) return;
    lastResults.set(route, result);
    const previousView = getCached('view');
    queryClient.setQueryData([route], result);
    // Refetch when the log advances, and also when the ballot, the print queue or the open sales change, which needs no log entry.
    if (route === 'printQueue' || route === 'openSales' || logPosition(previousView) !== logPosition(getCached('view')))
      for (const query of queryClient.getQueryCache().getAll()) void refetch(query);
  });
}

const queuedRefetches = new Set<Query>();

/**
 * Refetches a query after a change. A fetch in flight may have missed the change, but it is allowed to finish first, because cancelling it
 * on every change would starve slow queries.
 */
async function refetch(query: Query): Promise<void> {
  if (query.isStatic() || queuedRefetches.has(query)) return;
  queuedRefetches.add(query);
  await query.promise?.catch(() => undefined);
  queuedRefetches.delete(query);
  await queryClient.invalidateQueries({ predicate: (other) => other === query });
}
