/** Which events a guest list may get, and a manager's answers about them. */

import type { ListCommand, ListRequest } from '../../../../shared/commands/gate/list.format';
import { LIST_EVENTS_MAX } from '../../../../shared/constants';
import { hasOpenDoors } from '../../../../shared/domain/events/eventTimes';
import { isAnswered, isPast, listComingGames, listEventIds } from '../../../../shared/domain/gate/listEvents';
import type { GuestList } from '../../../../shared/domain/gate/lists';
import { type MessageFields, messageFields } from '../../../../shared/i18n/messages';
import { listMissingGates } from '../../../../shared/readiness/missingGates';
import { listUsedNumbers } from '../../../core/tickets';
import type { HandlerDeps } from '../handler';

type Answer = Extract<ListRequest['action'], { kind: 'admit' | 'decline' }>;
type EventsAction = Extract<ListCommand['action'], { kind: 'change' | 'decline' }>;

/**
 * Turns an answer into the action that records it.
 * @param earlierEvents those of an earlier attempt's action
 */
export function toAnswerAction(
  { kind, events }: Answer,
  list: GuestList,
  { engine }: HandlerDeps,
  earlierEvents?: string[],
  takesPlaces = list.takesPlaces,
): EventsAction {
  // An earlier "not for this event" stands. A decline names it again, so that its repeat finds the same events.
  const isOpen = (event: string) => (kind === 'admit' ? !isAnswered(list, event) : !listEventIds(list).includes(event));
  const coming = listComingGames(engine.shop.events(), engine.siteTime).map(({ id }) => id);
  const answered = events ?? earlierEvents ?? coming.filter(isOpen);
  if (kind === 'decline') return { kind, events: answered };
  return { kind: 'change', events: [...new Set([...(earlierEvents ?? listEventIds(list)), ...answered])], takesPlaces };
}

/** Returns why a list must not get, or decline, these events, or null. `list` is undefined for a new one. */
export function checkListEvents(
  { kind, events }: Pick<EventsAction, 'kind'> & { readonly events: readonly string[] },
  list: GuestList | undefined,
  { engine }: HandlerDeps,
): MessageFields | null {
  if (events.length === 0) return messageFields('list_nothing_to_answer');
  if (events.length > LIST_EVENTS_MAX) return messageFields('list_too_many_events', LIST_EVENTS_MAX);
  const saved = list === undefined ? [] : listEventIds(list);
  for (const event of engine.shop.events().filter(({ id }) => events.includes(id))) {
    if (kind === 'decline' && saved.includes(event.id)) return messageFields('list_has_event', list!.name, event.name);
    // The list would change the event's report, and admit nobody.
    if (kind === 'change' && !saved.includes(event.id) && isPast(event, engine.siteTime))
      return messageFields('list_event_past', event.name);
  }
  return null;
}

/** Refuses to change a list that has the places of the one it replaces, but no codes yet. The change would put them on sale. */
export function checkImported({ name, importedAt, events }: GuestList): MessageFields | null {
  return importedAt === undefined && events.some(({ places }) => places > 0) ? messageFields('list_awaits_codes', name) : null;
}

/**
 * Returns why a list must not be erased yet, or null. Without its key no gate can tell that a code of another list is used already. And a
 * gate that is cut off would go on taking this list, while the others take a newer one.
 */
export function checkErasing(list: GuestList, { engine: { shop, siteTime }, links, feed }: HandlerDeps): MessageFields | null {
  if (!links.listKeys.ids.includes(list.id)) return null;
  for (const event of shop.events().filter((other) => hasOpenDoors(other, siteTime))) {
    const other = shop.lists.current.find((candidate) => candidate.id !== list.id && listEventIds(candidate).includes(event.id));
    if (other !== undefined && listUsedNumbers(shop, list.id, event.id, shop.lists.listNumbers(list.id)).length > 0)
      return messageFields('list_in_use', list.name, event.name, other.name);
    const newer = shop.lists.current.findLast((candidate) => listEventIds(candidate).includes(event.id));
    if (newer === undefined || newer.id === list.id || !listEventIds(list).includes(event.id)) continue;
    const [missing] = listMissingGates(feed.sharedView, [{ event: event.id }], siteTime);
    if (missing !== undefined) return messageFields('list_at_missing_gate', list.name, missing.id, newer.name);
  }
  return null;
}
