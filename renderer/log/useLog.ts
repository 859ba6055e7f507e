import { queryOptions, replaceEqualDeep, useQueries } from '@tanstack/react-query';
import type { Slot } from '../../shared/ballot';
import { queryClient, routeQuery } from '../api/queries';
import { useEffect } from '../ui/effects';
import { addNoOps, type Folds } from './folds';

/** Entries per page: about two screenfuls. On a busy site, every update shows a page that has not been loaded yet. */
const PAGE = 25;
/** A page that was scrolled out of sight is kept this long. */
const KEPT_MS = 10_000;

/** The layout of the list, as far as it is known from the pages loaded so far. */
export interface LogShape {
  /** First slot of this kiosk's log. */
  readonly firstSlot: Slot;
  readonly folds: Folds;
}

/** Loads the pages of the committed log that hold these slots, and adds what they reveal to the shape of the list. */
export function useLog(slots: readonly Slot[], shape: LogShape, setShape: (shape: LogShape) => void) {
  const starts = new Set(slots.map((slot) => slot - ((slot - 1) % PAGE)));
  const results = useQueries({
    queries: [...starts].map((from) =>
      queryOptions({
        ...routeQuery('log', { from, limit: PAGE }),
        gcTime: KEPT_MS,
        // Committed entries never change, so only a page that is not full follows the log.
        staleTime: ({ state }) => (state.data?.entries.length === PAGE ? 'static' : Infinity),
      }),
    ),
  });
  const pages = results.flatMap(({ data }) => data ?? []);
  const error = results.find(({ isError }) => isError)?.error ?? null;
  const revealed = replaceEqualDeep(shape, {
    firstSlot: results.toSorted((a, b) => b.dataUpdatedAt - a.dataUpdatedAt)[0]?.data?.firstSlot ?? shape.firstSlot,
    folds: addNoOps(
      shape.folds,
      pages.flatMap(({ entries }) => entries),
    ),
  });
  useEffect(() => {
    setShape(revealed);
  }, [revealed, setShape]);
  const bySlot = new Map(pages.flatMap(({ entries }) => entries.map((entry) => [entry.slot, entry])));
  return {
    entryAt: (slot: Slot) => bySlot.get(slot) ?? null,
    error,
    retry: () => void queryClient.invalidateQueries({ queryKey: ['log'] }),
  };
}
