import type { KioskView } from '../../shared/api/service';
import type { Settings } from '../../shared/api/settings';
import { toDateInput } from '../../shared/domain/day';
import type { EventState } from '../../shared/domain/events/events';
import { getGateChoiceEnd } from '../../shared/domain/events/eventTimes';
import { getSiteTime, useNow } from '../api/clock';
import { useSettings } from '../api/useSettings';
import { useEffect } from '../ui/effects';

const CLOCK_INTERVAL_MS = 10_000;

/** Returns the events that can be chosen under "Entry for". The tickets of the others admit nobody. */
export function listChoosableEvents({ events }: KioskView): readonly EventState[] {
  return events.filter(({ cancelled, postponed }) => !cancelled && !postponed);
}

/** Returns the id of the event that is chosen under "Entry for" at `now`, in ms since 1970. Null stands for the events that are on. */
export function findChosenEvent(view: KioskView, { gate }: Pick<Settings, 'gate'>, now: number): string | null {
  const event = listChoosableEvents(view).find(({ id }) => id === gate?.event);
  if (gate === null || event === undefined) return null;
  // This kiosk may not have seen the event while it was postponed. So a new day ends the choice too, and no new time prolongs it.
  const times = getChoiceTimes(event, gate.chosenAt, view);
  const { day, endsAt } = gate.times ?? times;
  return day === times.day && now < Math.min(endsAt, times.endsAt) ? event.id : null;
}

function getChoiceTimes(event: EventState, chosenAt: number, { site }: KioskView) {
  const day = event.starts === undefined ? null : toDateInput(Date.parse(event.starts), site.timeZone);
  return { day, endsAt: getGateChoiceEnd(event, chosenAt) };
}

/** Returns the result of `findChosenEvent`, and a function that chooses an event. A choice that has ended is deleted. */
export function useChosenEvent(view: KioskView): readonly [string | null, (event: string | null) => void] {
  const [settings, setSettings] = useSettings();
  const chosen = findChosenEvent(view, settings, useNow(CLOCK_INTERVAL_MS));
  // A kiosk that is still loading its log may lack the event.
  const hasEnded = chosen === null && view.events.some(({ id }) => id === settings.gate?.event);
  useEffect(() => {
    if (hasEnded) setSettings({ gate: null });
  }, [hasEnded, setSettings]);
  const choose = (id: string | null) => {
    const [event, chosenAt] = [view.events.find((other) => other.id === id), getSiteTime()];
    setSettings({ gate: event === undefined ? null : { event: event.id, chosenAt, times: getChoiceTimes(event, chosenAt, view) } });
  };
  return [chosen, choose];
}
