import type { KioskView } from '../../../shared/api/service';
import { isOffline } from '../stock/offline';

/** Whether this kiosk's figures and lists are as of its last contact with the others, with or without a reserve. */
export function isCutOff(view: Pick<KioskView, 'reserve' | 'connection' | 'memberCount' | 'reachableMemberCount'>): boolean {
  // A kiosk also waits during an election, when its figures are current.
  const isInMinority = view.connection === 'waiting' && view.memberCount > 0 && 2 * view.reachableMemberCount <= view.memberCount;
  return isOffline(view) || view.connection === 'cut_off' || isInMinority;
}
