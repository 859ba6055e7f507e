import type { KioskSummary } from '../../shared/api/service';
import { useRoute } from '../api/queries';

/** Returns a function that reports whether a kiosk was removed from the members and is not connected. */
export function useIsRetired(): (kiosk: KioskSummary) => boolean {
  const changes = useRoute('membershipChanges').data ?? [];
  return ({ id, standing }) => {
    // The changes are listed newest first. A kiosk that a recovery has left out was not retired, and is expected back.
    const lastAsMember = changes.findIndex(({ members }) => members.includes(id));
    return standing === 'none' && changes[lastAsMember - 1]?.kind === 'configuration';
  };
}
