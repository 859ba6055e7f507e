import { toLocalIso } from '../domain/day';
import type { EventState } from '../domain/events/events';
import { isOver } from '../domain/events/eventTimes';
import { toLooseNameKey } from '../domain/names';
import type { VenueSettings } from '../domain/site/site';
import { guessMatchups } from './games';
import { getDay } from './match';
import { listSimilar } from './plan';

type Game = Pick<EventState, 'id' | 'name' | 'starts'>;

/**
 * Returns the other events that a game which is entered by hand may be, the likeliest first. It compares them as a calendar's import does.
 * But a season has return matches, so an event on another day counts only if one of the two still waits for its date.
 * @param now in ms since 1970
 */
export function listPossibleTwins(game: Game, events: readonly EventState[], site: VenueSettings, now: number): EventState[] {
  const day = getDay(game as EventState, site.timeZone);
  const candidates = events.filter((event) => {
    if (event.id === game.id || event.cancelled) return false;
    const awaitsDate = event.postponed === true || event.starts === undefined || day === null;
    return getDay(event, site.timeZone) === day || (awaitsDate && !isOver(event, now));
  });
  // No event starts in 1970, so a game without a date has no other's start.
  const entry = { uid: '', name: game.name, place: '', starts: toLocalIso(Date.parse(game.starts ?? '') || 0, site.timeZone) };
  const [matchup, ...others] = guessMatchups([entry, ...candidates.map(({ name }) => ({ name, place: '' }))], site.place);
  const opponents = new Map(candidates.map((event, index) => [event, others[index]!.opponent]));
  const named = candidates.filter(({ name }) => toLooseNameKey(name) === toLooseNameKey(game.name));
  return [...new Set([...named, ...listSimilar(entry, matchup!, candidates, opponents)])];
}
