import type { Result } from '../api/call';
import { routeQuery, useQuery } from '../api/queries';

const POLL_INTERVAL_MS = 1_000;

/** Whether a majority has confirmed that this kiosk's data is current and, if not, how old it is. The age is null if it predates the start. */
export type Freshness = NonNullable<Result<'freshness'>>;

/** Polls whether this kiosk's data is up to date while `enabled` is true. Returns null before the first response. */
export function useFreshness(enabled: boolean): Freshness | null {
  const { data = null } = useQuery({
    ...routeQuery('freshness'),
    // Include `enabled` in the key, so that a stale result is not shown when polling resumes.
    queryKey: ['freshness', enabled],
    enabled,
    staleTime: 'static',
    refetchInterval: POLL_INTERVAL_MS,
  });
  return data;
}
