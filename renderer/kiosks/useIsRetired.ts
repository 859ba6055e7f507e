import type { KioskSummary } from '../../shared/api/service';
import { useRoute } from '../api/queries';

/** Returns a function that reports whether a kiosk was removed from the members and is not connected. */
export function useIsRetired(): (kiosk: KioskSummary) => boolean {
  const changes = useRoute('membershipChanges').data ?? [];
  return ({ id, standing }) => {
    // Find the change that removed the kiosk; the list is newest first. Only an ordinary configuration change retires a kiosk. One that was
    // dropped by a recovery is expected to come back.
    const lastAsMember = changes.findIndex(({ members }) => members.includes(id));
    return standing === 'none' && changes[lastAsMember - 1]?.kind === 'configuration';
  };
}
