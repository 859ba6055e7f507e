import { LIST_EVENTS_MAX, MAX_EVENTS, MAX_LISTS } from '../constants';
import { listEventIds } from '../domain/gate/listEvents';
import type { Check } from '../domain/site/findings';
import { formatNumber } from '../i18n/formatters';
import { type ReadinessTexts, type SiteFacts, warningFinding } from './readyChecks';

/** From this share of a limit on, there is still time to act before the site refuses something on a game night. */
const WARNING_SHARE = 0.9;

/** Warns of each count that grows with the seasons and is near its limit. */
export function checkLimits(
  { events, lists, erasedListCount = 0, site }: SiteFacts,
  { ready: { limits } }: ReadinessTexts,
): Check<'limits'>[] {
  const check = (count: number, max: number, describe: (used: string, max: string) => string, remedy: string): Check<'limits'>[] =>
    count < WARNING_SHARE * max
      ? []
      : [{ name: 'limits', ...warningFinding(describe(formatNumber(count, site.region), formatNumber(max, site.region)), remedy) }];
  return [
    ...check(events.length, MAX_EVENTS, limits.events, limits.eventsRemedy),
    ...check(lists.length + erasedListCount, MAX_LISTS, limits.lists, limits.listsRemedy),
    ...lists.flatMap((list) =>
      check(listEventIds(list).length, LIST_EVENTS_MAX, (used, max) => limits.listEvents(list.name, used, max), limits.listEventsRemedy),
    ),
  ];
}
