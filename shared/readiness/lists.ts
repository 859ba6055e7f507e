import type { KioskView } from '../api/service';
import { getDayRange } from '../domain/day';
import type { EventState } from '../domain/events';
import { isOnDay, isOver, sortByDate } from '../domain/eventTimes';
import type { Check } from '../domain/findings';
import { isSeasonList, listEventIds } from '../domain/listEvents';
import type { Catalogue } from '../i18n/catalogue';
import { formatNames } from './checks';

/**
 * Returns a check for each of today's games, which names the guest lists that admit to it. It warns of a list that was probably forgotten.
 * @param now the site's time, in ms since 1970
 */
export function checkTodaysLists(
  { lists, events, site }: Pick<KioskView, 'lists' | 'events'> & { readonly site: Pick<KioskView['site'], 'timeZone'> },
  now: number,
  { ready: { lists: texts } }: Pick<Catalogue, 'ready'>,
): Check<'admits'>[] {
  const today = getDayRange(now, site.timeZone, 0);
  const schedule = events.filter(({ cancelled, postponed }) => !cancelled && !postponed);
  const todays = schedule.filter((event) => isOnDay(event, today, now));
  return sortByDate(todays, now).flatMap((game) => {
    if (isOver(game, now)) return [];
    const admitting = lists.filter((list) => list.count > 0 && listEventIds(list).includes(game.id));
    const forgotten = lists.filter((list) => isSeasonList(list) && isForgotten(listEventIds(list), game, schedule, todays));
    const what = texts.admits(game.name, admitting.length === 0 ? texts.none : formatNames(admitting));
    return forgotten.length === 0
      ? { name: 'admits', state: 'good', what, remedy: null, ...(admitting.length === 0 && { isNotApplicable: true }) }
      : { name: 'admits', state: 'warning', what: texts.refuses(what, formatNames(forgotten)), remedy: texts.refusesRemedy };
  });
}

/**
 * Reports whether a list with the events `listed` has had every game since its first, but lacks one of today's.
 * @param schedule the events in the order in which they were created
 */
function isForgotten(listed: readonly string[], game: EventState, schedule: readonly EventState[], todays: readonly EventState[]): boolean {
  // An event without a date, such as a parking permit, has no place among those with one.
  const games = schedule.filter(({ starts }) => (starts === undefined) === (game.starts === undefined));
  const getStart = ({ starts }: EventState) => (starts === undefined ? 0 : Date.parse(starts));
  const [first] = games.filter(({ id }) => listed.includes(id)).sort((a, b) => getStart(a) - getStart(b));
  if (first === undefined || listed.includes(game.id)) return false;
  const lacking = games.filter((other) => getStart(other) >= getStart(first) && !listed.includes(other.id) && !todays.includes(other));
  if (getStart(first) <= getStart(game)) return lacking.every((other) => getStart(other) > getStart(game));
  // The list's first game is still to come. It may be next term's list, unless today's game was added after that one.
  return lacking.length === 0 && games.indexOf(game) > games.indexOf(first);
}
