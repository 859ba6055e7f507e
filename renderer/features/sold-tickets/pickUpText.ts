import type { KioskView, SaleView } from '../../../shared/api/service';
import type { PickedUp } from '../../../shared/domain/sales/willCall';
import { getSiteTime } from '../../api/clock';
import { messages } from '../../messages';
import { formatShortDateTime, joinFacts } from '../../ui/format';

/** Says whether a sale that was kept for pick-up still waits, or where and when it was picked up. */
export function describePickUp(pickedUp: PickedUp | undefined, { kiosks, site }: Pick<KioskView, 'kiosks' | 'site'>): string {
  if (pickedUp === undefined) return messages.pickUp.waits;
  const place = kiosks.find(({ id }) => id === pickedUp.kiosk)?.name ?? messages.common.kiosk(pickedUp.kiosk);
  const time = formatShortDateTime(pickedUp.at, site.timeZone, getSiteTime());
  return messages.pickUp[pickedUp.by === 'print' ? 'pickedUp' : 'checkedIn'](place, time);
}

/** Like `describePickUp`, and says how many tickets that were, if a rest still waits. */
export function describePickUpOf({ pickedUp, rest, items }: SaleView, view: Pick<KioskView, 'kiosks' | 'site'>): string {
  const validCount = items.flatMap(({ states, cancelled }) => states.filter((state) => !cancelled && state !== 'void')).length;
  return joinFacts(rest && messages.pickUp.part(validCount - rest.tickets.length, validCount), describePickUp(pickedUp, view));
}
