import type { KioskSummary, KioskView } from '../api/service';
import type { KioskId } from '../ballot';
import { DAY_MS } from '../constants';
import { getDayRange } from '../domain/day';
import { isOnDay, isOver } from '../domain/events/eventTimes';
import { isKnown, isMember, isOnline } from './members';

/** A count of an event's guests, and the gates that are known to have admitted some. */
interface Figure {
  readonly event: string;
  readonly gates?: readonly { readonly kiosk: KioskId }[] | undefined;
}

/**
 * Returns the other kiosks whose scans may be missing from these figures: they are out of reach, or have yet to report. A kiosk that is
 * switched off can't be told from one that is cut off. So the result is empty unless guests are coming to one of the events or have just
 * come, and it leaves out a kiosk without a vote that has been silent for a day and has not admitted anybody.
 * @param now the site's time, in ms since 1970
 */
export function listMissingGates(
  { kiosks, events, site }: Pick<KioskView, 'kiosks' | 'events' | 'site'>,
  figures: readonly Figure[],
  now: number,
): KioskSummary[] {
  const today = getDayRange(now, site.timeZone, 0);
  const live = figures.filter((figure) => {
    const event = events.find(({ id }) => id === figure.event);
    return event !== undefined && (event.inside === undefined ? isOnDay(event, today, now) : !isOver(event, now - DAY_MS));
  });
  if (live.length === 0) return [];
  const hasAdmitted = ({ id }: KioskSummary) => live.some(({ gates }) => gates?.some(({ kiosk }) => kiosk === id));
  const isInUse = (kiosk: KioskSummary) => isMember(kiosk) || (kiosk.msSinceHeard ?? DAY_MS) < DAY_MS || hasAdmitted(kiosk);
  const isReached = (kiosk: KioskSummary) => isOnline(kiosk) || kiosks.some(({ reachablePeers }) => reachablePeers?.includes(kiosk.id));
  const isMissing = (kiosk: KioskSummary) => (isReached(kiosk) ? isOnline(kiosk) && (kiosk.report?.unreported ?? 0) > 0 : isInUse(kiosk));
  return kiosks.filter((kiosk) => !kiosk.isSelf && isKnown(kiosk) && isMissing(kiosk));
}
