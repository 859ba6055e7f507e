import { queryOptions, replaceEqualDeep, useQueries } from '@tanstack/react-query';
import { useState } from 'react';
import type { Slot } from '../../shared/ballot';
import { call } from '../api/call';
import { getCached, queryClient, routeQuery, useQuery } from '../api/queries';
import { addBallotRuns, addFolds, type LogLayout } from './rows';

/** Log entries per page, about a screenful. Pages are small because a busy site fetches the newest page on every update. */
const PAGE_SIZE = 10;
const PAGE_CACHE_MS = 10_000;

function listPageQueries(slots: readonly Slot[]) {
  return [...new Set(slots.map((slot) => slot - ((slot - 1) % PAGE_SIZE)))].map((from) =>
    queryOptions({
      ...routeQuery('log', { from, limit: PAGE_SIZE }),
      gcTime: PAGE_CACHE_MS,
      // Committed entries never change, so only a partial page needs to be refetched as the log grows.
      staleTime: ({ state }) => (state.data?.entries.length === PAGE_SIZE ? 'static' : Infinity),
    }),
  );
}

/** Returns the last applied slot, and whose messages are kept. It advances once its entries are loaded, so new rows are drawn only once. */
export function useLogHead() {
  const queryFn = async () => {
    const { applied } = getCached('view')!;
    const pages = listPageQueries([applied, Math.max(1, applied - PAGE_SIZE)]).map((page) => queryClient.prefetchQuery(page));
    const [traced] = await Promise.all([call('traceTopics').catch(() => null), ...pages]);
    return { applied, traced };
  };
  const [firstHead] = useState({ applied: getCached('view')!.applied, traced: null });
  return useQuery({ queryKey: ['logHead'], queryFn }).data ?? firstHead;
}

/** Loads the pages of the log that contain `slots`. As pages arrive, it calls `setLayout` with what they say about the layout. */
export function useLogPages(slots: readonly Slot[], layout: LogLayout, setLayout: (layout: LogLayout) => void) {
  const results = useQueries({ queries: listPageQueries(slots) });
  const entries = results.flatMap(({ data }) => data?.entries ?? []);
  const error = results.find(({ isError }) => isError)?.error ?? null;
  const nextLayout = replaceEqualDeep(layout, {
    firstSlot: results.toSorted((a, b) => b.dataUpdatedAt - a.dataUpdatedAt)[0]?.data?.firstSlot ?? layout.firstSlot,
    folds: addFolds(layout.folds, entries),
    ballots: addBallotRuns(layout.ballots, entries),
  });
  if (nextLayout !== layout) setLayout(nextLayout);
  const entriesBySlot = new Map(entries.map((entry) => [entry.slot, entry]));
  return {
    entryAt: (slot: Slot) => entriesBySlot.get(slot) ?? null,
    error,
    retry: () => void queryClient.invalidateQueries({ queryKey: ['log'] }),
  };
}
