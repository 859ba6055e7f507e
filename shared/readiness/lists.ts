import type { KioskView } from '../api/service';
import { getDayRange } from '../domain/day';
import { isOnDay, isOver, sortByDate } from '../domain/events/eventTimes';
import { findListsLacking, listEventIds } from '../domain/gate/listEvents';
import type { Check } from '../domain/site/findings';
import type { Catalogue } from '../i18n/catalogue';
import { formatNames } from './readyChecks';

/**
 * Returns a check for each of today's games, which names the guest lists that admit to it. It warns of each season's list that
 * nobody has answered for.
 * @param now the site's time, in ms since 1970
 */
export function checkTodaysLists(
  { lists, events, site }: Pick<KioskView, 'lists' | 'events'> & { readonly site: Pick<KioskView['site'], 'timeZone'> },
  now: number,
  { ready: { lists: texts } }: Pick<Catalogue, 'ready'>,
): (Check<'admits'> & { readonly event: string })[] {
  const today = getDayRange(now, site.timeZone, 0);
  const todays = events.filter((event) => !event.cancelled && !event.postponed && isOnDay(event, today, now));
  return sortByDate(todays, now).flatMap((game) => {
    if (isOver(game, now)) return [];
    const admitting = lists.filter((list) => list.count > 0 && listEventIds(list).includes(game.id));
    const lacking = findListsLacking(lists, game.id);
    const what = texts.admits(game.name, admitting.length === 0 ? texts.none : formatNames(admitting));
    const check = { name: 'admits', event: game.id } as const;
    return lacking.length === 0
      ? { ...check, state: 'good', what, remedy: null, ...(admitting.length === 0 && { isNotApplicable: true }) }
      : { ...check, state: 'warning', what: texts.refuses(what, formatNames(lacking)), remedy: texts.refusesRemedy };
  });
}
