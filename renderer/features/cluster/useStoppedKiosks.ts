import type { KioskId } from '../../../shared/ballot';
import { isMember } from '../../../shared/readiness/members';
import { routeQuery, useQuery, useView, windowMode } from '../../api/queries';

const POLL_MS = 500;

/** Returns the members that a demo window can start, because they are not running. Outside the demo there are none. */
export function useStoppedKiosks(): readonly KioskId[] {
  const missing = useView(({ kiosks }) => kiosks.filter((kiosk) => isMember(kiosk) && !kiosk.isConnected).map(({ id }) => id));
  const { data = [] } = useQuery({
    ...routeQuery('stoppedKiosks'),
    // With the kiosks in the key, the result of an earlier outage is not shown.
    queryKey: ['stoppedKiosks', missing],
    enabled: windowMode() === 'demo' && missing.length > 0,
    staleTime: 'static',
    refetchInterval: POLL_MS,
  });
  return data;
}
