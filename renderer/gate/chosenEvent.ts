import type { KioskView } from '../../shared/api/service';
import type { Settings } from '../../shared/api/settings';
import type { EventState } from '../../shared/domain/events';
import { getGateChoiceEnd } from '../../shared/domain/eventTimes';
import { getSiteTime, useNow } from '../api/clock';
import { useSettings } from '../api/useSettings';

const CLOCK_INTERVAL_MS = 10_000;

/** Returns the events that can be chosen under "Entry for". The tickets of the others admit nobody. */
export function listChoosableEvents({ events }: KioskView): readonly EventState[] {
  return events.filter(({ cancelled, postponed }) => !cancelled && !postponed);
}

/** Returns the id of the event that is chosen under "Entry for" at `now`, in ms since 1970. Null stands for the events that are on. */
export function findChosenEvent(view: KioskView, { gate }: Settings, now: number): string | null {
  const event = listChoosableEvents(view).find(({ id }) => id === gate?.event);
  return gate !== null && event !== undefined && now < getGateChoiceEnd(event, gate.chosenAt) ? gate.event : null;
}

/** Returns the result of `findChosenEvent`, and a function that chooses an event. */
export function useChosenEvent(view: KioskView): readonly [string | null, (event: string | null) => void] {
  const [settings, setSettings] = useSettings();
  const chosen = findChosenEvent(view, settings, useNow(CLOCK_INTERVAL_MS));
  return [chosen, (id) => setSettings({ gate: id === null ? null : { event: id, chosenAt: getSiteTime() } })];
}
