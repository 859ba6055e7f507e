import type { KioskView } from '../../shared/api/service';
import type { EventState } from '../../shared/domain/events';
import { getGateChoiceEnd } from '../../shared/domain/eventTimes';
import { getSiteTime, useNow } from '../api/clock';
import { useSettings } from '../api/useSettings';

const CLOCK_INTERVAL_MS = 10_000;

/** Returns the events that can be chosen under "Entry for". The tickets of the others admit nobody. */
export function listChoosableEvents({ events }: KioskView): readonly EventState[] {
  return events.filter(({ cancelled, postponed }) => !cancelled && !postponed);
}

/** Returns the id of the event that is chosen under "Entry for", and a function that chooses one. Null stands for the events that are on. */
export function useChosenEvent(view: KioskView): readonly [string | null, (event: string | null) => void] {
  const [{ gate }, setSettings] = useSettings();
  const now = useNow(CLOCK_INTERVAL_MS);
  const event = listChoosableEvents(view).find(({ id }) => id === gate?.event);
  const isInForce = gate !== null && event !== undefined && now < getGateChoiceEnd(event, gate.chosenAt);
  return [isInForce ? gate.event : null, (id) => setSettings({ gate: id === null ? null : { event: id, chosenAt: getSiteTime() } })];
}
