import { notifyManager, type Query, QueryClient, queryOptions, replaceEqualDeep, useMutation, useQuery } from '@tanstack/react-query';
import { applyPatch, type Operation } from 'fast-json-patch';
import type { WindowMode } from '../../shared/api/ipc';
import type { KioskView } from '../../shared/api/service';
import { type Argument, type Arguments, call, type Result, type RouteName } from './call';

/**
 * The page's only cache. A query follows the log unless its `staleTime` is 'static', and is dropped when no screen uses it. The main
 * process is reachable without a network, so `networkMode` is 'always'.
 */
export const queryClient = new QueryClient({
  defaultOptions: {
    queries: { networkMode: 'always', retry: false, gcTime: 0, staleTime: Infinity, refetchOnWindowFocus: false },
    mutations: { networkMode: 'always', gcTime: 0 },
  },
});
// Render results at once. By default, TanStack Query defers them with a timer.
notifyManager.setScheduler(queueMicrotask);

/** The main process pushes the changes of these routes. */
const PUSHED_ROUTES: readonly RouteName[] = ['view', 'printQueue', 'openSales', 'actions'];
/** These are loaded before the first render, and stay cached while no screen uses them. */
export const PRELOADED = ['view', 'settings', 'windowMode', 'till'] as const;

for (const route of PUSHED_ROUTES) queryClient.setQueryDefaults([route], { staleTime: 'static', structuralSharing: keepNewer });
for (const route of PRELOADED)
  queryClient.setQueryDefaults([route], { ...queryClient.getQueryDefaults([route]), staleTime: 'static', gcTime: Infinity });

/** Keeps the result with the higher version, because a response and a push may arrive out of order. */
function keepNewer(old: unknown, next: unknown): unknown {
  const version = (data: unknown) => (data as { version: number } | undefined)?.version ?? 0;
  return version(old) > version(next) ? old : replaceEqualDeep(old, next);
}

/** Returns the options that read a route with `useQuery` and its relatives. */
export function routeQuery<N extends RouteName>(route: N, ...argument: Arguments<N>) {
  return queryOptions<Result<N>>({ queryKey: [route, ...argument], queryFn: () => call(route, ...argument) });
}

export function useRoute<N extends RouteName>(route: N, ...argument: Arguments<N>) {
  return useQuery(routeQuery(route, ...argument));
}

/** Reads a sale, and keeps it up to date. Returns null for no id, for an unknown one, and while loading. */
export function useSaleView(id: string | null) {
  return useQuery({ ...routeQuery('sale', id ?? ''), enabled: id !== null }).data ?? null;
}

/** Calls a route that changes something on this machine. To change the log, use `useAction`. */
export function useCall<N extends Exclude<RouteName, 'execute' | 'approve'>>(route: N) {
  return useMutation({ mutationFn: (argument: Argument<N>) => call(route, ...([argument] as Arguments<N>)) });
}

export function cached<N extends RouteName>(route: N): Result<N> | undefined {
  return queryClient.getQueryData([route]);
}

export function windowMode(): WindowMode {
  return cached('windowMode') ?? 'plain';
}

/** Changes whenever somebody else uses the window, or the clerk's permissions change. */
export function sessionKey({ session: { state, clerk } }: KioskView): string {
  return [state, clerk?.id, clerk?.permissions].join();
}

/** Connects the cache with the main process. Call it once, before the first query. */
export function subscribeToKiosk(): void {
  const logPosition = (view?: KioskView) => `${view?.applied} ${view?.reserve?.unreported.length}`;
  /** The result of each route's last update. The cache can't be patched directly, because responses change it too. */
  const lastResults = new Map<string, object>();
  window.kiosk.onUpdate((route, update) => {
    const base = lastResults.get(route);
    const result = 'result' in update ? update.result : base && applyPatch(base, update.patch as Operation[], false, false).newDocument;
    // Ignore a patch to a result that the page received before it was reloaded.
    if (result === undefined) return;
    lastResults.set(route, result);
    const before = cached('view');
    queryClient.setQueryData([route], result);
    const after = cached('view');
    if (before && after && sessionKey(before) !== sessionKey(after))
      queryClient.removeQueries({ predicate: ({ queryKey }) => !['view', 'settings', 'windowMode'].includes(String(queryKey[0])) });
    // Prints of an offline kiosk and the list of open sales also change while the log stands still.
    if (route === 'printQueue' || route === 'openSales' || logPosition(before) !== logPosition(after))
      for (const query of queryClient.getQueryCache().getAll()) void refetch(query);
  });
}

const queuedRefetches = new Set<Query>();

/** Fetches a query again after the fetch in flight, which may have missed the change. Cancelling that one would starve slow queries. */
async function refetch(query: Query): Promise<void> {
  if (query.isStatic() || queuedRefetches.has(query)) return;
  queuedRefetches.add(query);
  await query.promise?.catch(() => undefined);
  queuedRefetches.delete(query);
  await queryClient.invalidateQueries({ queryKey: query.queryKey, exact: true });
}
