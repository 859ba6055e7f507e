/** The rules for events that the log does not have, because old logs must replay as they did. */

import { refusalFactory } from '../../../../shared/api/responses';
import type { EventRequest } from '../../../../shared/commands/events/event.format';
import { isSameGame, mayBeSameGame } from '../../../../shared/domain/events/eventTimes';
import { findCaseTwin, findTwiceNamed } from '../../../../shared/domain/names';
import { supports } from '../../../../shared/domain/site/features';
import type { EventSpec } from '../../../../shared/domain/site/site';
import { type MessageFields, messageFields } from '../../../../shared/i18n/messages';
import type { PoolReader } from '../../../core/tickets';
import { getVenueSettings } from '../../status/status';
import { copyFields, type Handler, isTyped } from '../handler';
import { addEventDetails, addListsLacking } from './eventDetails';

export const event: Handler<'event'> = {
  check(request, { requestId }, deps) {
    const mistake = findMistake(request, deps.engine.shop.inventory.pools, getVenueSettings(deps).timeZone);
    return mistake && refusalFactory('event', requestId)('not_allowed', mistake);
  },
  build({ doubleheader: _, ...request }, base, { engine }) {
    const hasFollowUps = request.action.kind !== 'create' && supports(engine.shop, 'eventFollowUps');
    return { ...copyFields(request, base), ...(hasFollowUps && { realigns: true as const }) };
  },
  amend: (response, request, deps, actor) =>
    isTyped(actor) ? addEventDetails(addListsLacking(response, request, deps), request, deps.engine) : response,
};

function findMistake({ action, doubleheader }: EventRequest, pools: readonly PoolReader[], timeZone: string): MessageFields | null {
  // A calendar's import has asked the manager already.
  const checkUntimed = (game: Game, isKnown = (_: Game) => false) => {
    if (doubleheader || game.uid !== undefined) return null;
    const twin = pools.find(({ spec, isCancelled }) => !isCancelled && mayBeSameGame(game, spec, timeZone) && !isKnown(spec));
    return twin === undefined ? null : messageFields('game_may_exist', twin.spec.name, twin.spec.id);
  };
  if (action.kind === 'create') {
    const twin = findCaseTwin(
      action.event.id,
      pools.map(({ spec }) => spec.id),
    );
    return twin === undefined
      ? (checkNames(action.event) ?? checkUnique(action.event, pools) ?? checkUntimed(action.event))
      : messageFields('event_exists', twin);
  }
  if (action.kind !== 'change') return null;
  const pool = pools.find(({ spec }) => spec.id === action.event);
  if (pool === undefined) return null;
  const { spec } = pool;
  if (pool.isCancelled) {
    const hasTime = [action.starts, action.ends, action.salesEnd].some((time) => time !== undefined);
    return hasTime ? messageFields('cancelled_for_good', spec.name) : checkNames(action);
  }
  const { name = spec.name, uid = spec.uid } = action;
  const { starts, allDay } = action.starts === undefined ? spec : action;
  const after = { id: spec.id, name, uid, starts: starts ?? undefined, allDay };
  // Two games that are alike already can still be edited.
  if (isSameGame(after, spec)) return checkNames(action);
  const wasAlike = (other: Game) => other === spec || isSameGame(spec, other) || mayBeSameGame(spec, other, timeZone);
  return checkNames(action) ?? checkUnique(after, pools) ?? checkUntimed(after, wasAlike);
}

function checkNames({ name, categories = [] }: { [Key in 'name' | 'categories']?: EventSpec[Key] | undefined }): MessageFields | null {
  if ([name, ...categories.map((price) => price.name)].some((text) => text?.trim() === '')) return messageFields('name_blank');
  const twice = findTwiceNamed(categories);
  return twice === undefined ? null : messageFields('price_name_twice', twice.name);
}

type Game = Pick<EventSpec, 'id' | 'name' | 'starts' | 'allDay' | 'uid'>;

/** A second event for one game would be a second pool for one ground. A calendar that lists two games alike means two. */
function checkUnique(game: Game, pools: readonly PoolReader[]): MessageFields | null {
  const twin = pools.find(
    ({ spec, isCancelled }) => !isCancelled && isSameGame(game, spec) && (game.uid === undefined || spec.uid === undefined),
  );
  return twin === undefined ? null : messageFields('game_exists', twin.spec.name, twin.spec.id);
}
