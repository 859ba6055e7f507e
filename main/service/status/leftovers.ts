import type { KioskId } from '../../../shared/ballot';
import { DAY_MS, HOUR_MS } from '../../../shared/constants';
import { getDayRange } from '../../../shared/domain/day';
import { isOver } from '../../../shared/domain/events/eventTimes';
import type { Leftover } from '../../../shared/domain/site/leftovers';
import type { ShopReader } from '../../core/tickets';

/** What began on an earlier day is not left over until it is this old, because an evening may run past midnight. */
const EVENING_MS = 12 * HOUR_MS;

/** Lists all that is left over, for the messages, "Ready for tonight?" and `doctor`. `now` is the site's time, in ms since 1970. */
export function listLeftovers(shop: ShopReader, now: number, isInService: (kiosk: KioskId) => boolean): Leftover[] {
  const findDayStart = (at: number) => getDayRange(at, shop.venueSettings!.timeZone, 0).from;
  const countDaysSince = (at: number) => (now - at < EVENING_MS ? 0 : Math.round((findDayStart(now) - findDayStart(at)) / DAY_MS));
  const shifts = shop.shifts.openShifts
    .map(({ shift, kiosk, openedAt }) => ({ shift, kiosk, days: countDaysSince(openedAt), isInService: isInService(kiosk) }))
    .flatMap((shift): Leftover[] => (shift.days > 0 || !shift.isInService ? [{ kind: 'shift', ...shift }] : []));
  const events = shop.inventory.pools.flatMap(({ spec, refundsDue, isPostponed, reopenedAt }): Leftover[] => {
    const event = { event: spec.id, name: spec.name };
    if (refundsDue !== null) return [{ kind: 'refunds', ...event, tickets: refundsDue.tickets }];
    if (isPostponed) return spec.starts === undefined || isOver(spec, now) ? [{ kind: 'postponed', ...event }] : [];
    return reopenedAt !== null && countDaysSince(reopenedAt) > 0 ? [{ kind: 'reopened', ...event }] : [];
  });
  return [...shifts, ...events];
}
