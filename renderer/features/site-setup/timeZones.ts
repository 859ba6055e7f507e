import type { EventAction } from '../../../shared/commands/events/event.format';
import { fromDateTimeInput, toDateTimeInput } from '../../../shared/domain/day';
import type { EventState } from '../../../shared/domain/events/events';
import { isOver } from '../../../shared/domain/events/eventTimes';
import { listKnown } from '../../../shared/domain/site/region';
import type { Option } from '../../ui/fields';
import { TIME_FIELDS } from '../event-forms/eventForm';

/** Lists the time zones, with the chosen one first. Each label starts with the city, as in "Berlin, Europe". */
export function listTimeZones(chosen: string): readonly Option[] {
  return [...new Set([chosen, ...listKnown('timeZone')])].map((value) => ({
    value,
    label: value.replaceAll('_', ' ').split('/').reverse().join(', '),
  }));
}

/**
 * Returns the changes with which events keep their dates and times of day when the time zone is corrected. It leaves out events that are
 * over in both zones, cancelled or postponed, and those with a time from a calendar, which was not typed in the wrong zone.
 * @param now the site's time, in ms since 1970
 */
export function keepLocalTimes(events: readonly EventState[], from: string, to: string, now: number): readonly EventAction[] {
  return events.flatMap((event): EventAction[] => {
    const { id, uid, allDay, cancelled, postponed } = event;
    const fields = TIME_FIELDS.filter((field) => event[field] !== undefined);
    const times = Object.fromEntries(fields.map((field) => [field, fromDateTimeInput(toDateTimeInput(event[field]!, from), to)]));
    const isMoved = fields.some((field) => toDateTimeInput(event[field]!, from) !== toDateTimeInput(event[field]!, to));
    const isPast = isOver(event, now) && isOver({ ...event, ...times }, now);
    if (!isMoved || isPast || cancelled || postponed || (uid !== undefined && !allDay)) return [];
    return [{ kind: 'change', event: id, ...times, ...(allDay && { allDay }) }];
  });
}
