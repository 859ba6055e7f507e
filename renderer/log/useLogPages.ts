import { queryOptions, replaceEqualDeep, useQueries } from '@tanstack/react-query';
import type { Slot } from '../../shared/ballot';
import { queryClient, routeQuery } from '../api/queries';
import { addBallotRuns, addFolds, type BallotRun, type Folds } from './rows';

/** Log entries per page, about two screenfuls. Pages are small because a busy site fetches the newest page on every update. */
const PAGE_SIZE = 25;
const PAGE_CACHE_MS = 10_000;

/** The layout of the list, as far as it is known from the pages loaded so far. */
export interface LogLayout {
  readonly firstSlot: Slot;
  readonly folds: Folds;
  readonly ballots: readonly BallotRun[];
}

/**
 * Loads the pages of the committed log that contain `slots`. As pages arrive, it calls `setLayout` with what they say about the layout.
 */
export function useLogPages(slots: readonly Slot[], layout: LogLayout, setLayout: (layout: LogLayout) => void) {
  const pageStarts = new Set(slots.map((slot) => slot - ((slot - 1) % PAGE_SIZE)));
  const results = useQueries({
    queries: [...pageStarts].map((from) =>
      queryOptions({
        ...routeQuery('log', { from, limit: PAGE_SIZE }),
        gcTime: PAGE_CACHE_MS,
        // Committed entries never change, so only a partial page needs to be refetched as the log grows.
        staleTime: ({ state }) => (state.data?.entries.length === PAGE_SIZE ? 'static' : Infinity),
      }),
    ),
  });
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
