import type { KioskView } from '../../../shared/api/service';
import { isOffline } from '../stock/offline';

/** Whether this kiosk's figures and lists are as of its last contact with the others, with or without a reserve. */
export function isCutOff(view: Pick<KioskView, 'reserve' | 'connection'>): boolean {
  return isOffline(view) || view.connection === 'cut_off';
}
