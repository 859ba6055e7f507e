import { canImport, countStrandedTickets, type Game, isLaterHere, isListedElsewhere } from '../../shared/calendar/plan';
import { toDateTimeInput } from '../../shared/domain/day';
import type { EventState } from '../../shared/domain/events/events';
import { getSiteTime } from '../api/clock';
import { useView } from '../api/queries';
import { leavesTicketsUsed } from '../features/event-forms/eventForm';
import { messages } from '../messages';
import { SegmentedControl } from '../ui/fields';
import { formatEventStart, joinFacts } from '../ui/format';

interface GameRowProps {
  readonly game: Game;
  readonly checked: boolean;
  /** `movedId` is the id of the similar event that this game is said to be. */
  readonly onChecked: (checked: boolean, movedId?: string) => void;
}

/** How many similar events a row offers. */
const SIMILAR_MAX = 4;
/** The answer "New", which is no event's id. */
const NEW = '+';

/** One row of the import checklist. It shows a calendar entry, and what importing it would do. */
export function GameRow({ game, checked, onChecked }: GameRowProps) {
  const timeZone = useView(({ site }) => site.timeZone);
  const { entry, status, venue } = game;
  const texts = messages.calendar;
  const isElsewhere = isListedElsewhere(game);
  const isNotHome = venue !== 'home' && (status === 'new' || (status === 'unchanged' && isElsewhere));
  const tone = isElsewhere ? 'low' : isNotHome ? 'closed' : CHIP_TONES[status];
  const venueText = venue === 'away' ? texts.venues.away : entry.place === '' ? texts.venues.unknown : texts.venues.elsewhere;
  const warning = describeWarning(game, timeZone);
  const existingName = status === 'new' ? undefined : game.event?.name;
  const similar = game.similar.slice(0, SIMILAR_MAX);
  const isUnanswered = similar.length > 0 && !checked;
  const moved = status === 'moved' ? game.event : status === 'new' ? similar[0] : undefined;
  const strandedCount = moved === undefined ? 0 : countStrandedTickets(moved, getSiteTime());
  const labelMove = (event: EventState) =>
    similar.length === 1
      ? texts.statuses.moved
      : joinFacts(texts.movedOption(formatEventStart(event, timeZone)), event.name !== entry.name && event.name);
  return (
    <li className="list-row">
      <label className="check list-row-main game">
        <input
          type="checkbox"
          checked={checked}
          disabled={!canImport(game) || isUnanswered}
          onChange={({ target }) => onChecked(target.checked)}
        />
        <span className="row-text">
          <strong>{entry.name}</strong>
          <span>{[formatEventStart(entry, timeZone), entry.place].filter(Boolean).join(' · ')}</span>
          {existingName !== undefined && existingName !== entry.name && <span>{texts.listedAs(existingName)}</span>}
          {warning !== null && <em className="game-warning">{warning}</em>}
          {strandedCount > 0 && <em className="game-warning">{texts.validAgain(strandedCount)}</em>}
          {status === 'moved' && movesUsedTickets(game, timeZone) && <em className="game-warning">{texts.usedTickets}</em>}
          {isElsewhere && <em className="game-warning">{texts.notHomeGame}</em>}
        </span>
        {(isNotHome || !isUnanswered) && <span className={`chip chip-${tone}`}>{isNotHome ? venueText : texts.statuses[status]}</span>}
      </label>
      {similar.length > 0 && (
        <div className="list-row-more">
          <SegmentedControl
            label={texts.movedOrNew}
            value={isUnanswered ? '' : status === 'new' ? NEW : (game.event?.id ?? '')}
            options={[...similar.map((event) => ({ value: event.id, label: labelMove(event) })), { value: NEW, label: texts.statuses.new }]}
            onChange={(answer) => onChecked(true, answer === NEW ? undefined : answer)}
          />
        </div>
      )}
    </li>
  );
}

const CHIP_TONES = {
  new: 'member',
  typed: 'member',
  moved: 'low',
  postponed: 'low',
  postponed_here: 'low',
  cancelled: 'removed',
  cancelled_here: 'removed',
  unchanged: 'closed',
  past: 'closed',
} as const;

function describeWarning(game: Game, timeZone: string): string | null {
  const texts = messages.calendar;
  const [similar] = game.similar;
  if (game.status === 'new') return similar ? texts.similar(similar.name, formatEventStart(similar, timeZone)) : null;
  if (game.status === 'moved') return texts.movedFrom(formatEventStart(game.event, timeZone), game.event.sold);
  if (game.status === 'postponed_here') return texts.postponedHere;
  if (game.status === 'cancelled_here') return texts.cancelledHere;
  if (game.status === 'postponed' && game.event !== undefined) {
    if (game.event.postponed) return texts.awaitsDate;
    return isLaterHere(game.entry, game.event) ? texts.laterHere(formatEventStart(game.event, timeZone)) : texts.willPause(game.event.sold);
  }
  return game.status === 'cancelled' && game.event !== undefined && !game.event.cancelled ? texts.notCancelled(game.event.sold) : null;
}

/** Reports whether importing a game gives another day to an event that has let guests in. */
export function movesUsedTickets(game: Game, timeZone: string): boolean {
  return game.status === 'moved' && leavesTicketsUsed(game.event, toDateTimeInput(game.entry.starts, timeZone), timeZone);
}
