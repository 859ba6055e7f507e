import { Pencil } from 'lucide-react';
import type { Hold } from '../../shared/domain/events/events';
import { parseTime } from '../../shared/domain/events/eventTimes';
import { ignoreDoubleTap } from '../input/touch';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { type DisplayError, ErrorLine } from '../ui/errors';
import { formatTimeRange } from '../ui/format';
import { ListRow, type RowAction } from '../ui/List';

/** A hold that expires within this time is highlighted. */
const EXPIRES_SOON_MS = 15 * 60_000;

export interface HoldListItem {
  readonly event: string;
  readonly hold: Hold;
  /** True if the clerk has just released the hold. Its row stays until the clerk leaves the screen, so that the release can be undone. */
  readonly isReleased: boolean;
  /** True if the hold lapsed while a clock was wrong, and its tickets were taken. The clerk can only release it, which removes its row. */
  readonly isLost: boolean;
}

interface HoldRowProps extends HoldListItem {
  readonly timeZone: string;
  readonly now: number;
  readonly isPostponed: boolean;
  readonly error: DisplayError | null;
  readonly onRelease: () => void;
  readonly onUndo: () => void;
  /** Undefined while the event is not on sale, and for a lost hold. */
  readonly onSell: (() => void) | undefined;
  readonly onEdit: (() => void) | undefined;
}

/**
 * The row for one hold. Its buttons ignore the second tap of a double tap, because the first tap may move another button under the finger.
 */
export function HoldRow({ hold, isReleased, isLost, timeZone, now, isPostponed, error, onRelease, onUndo, onSell, onEdit }: HoldRowProps) {
  const texts = messages.holds;
  const until = parseTime(hold.until);
  const sell: RowAction = {
    label: messages.sell.sell,
    'aria-label': texts.sellTo(hold.for),
    disabled: !onSell,
    onClick: onSell && ignoreDoubleTap(onSell),
  };
  const release = { 'aria-label': texts.releaseLabel(hold.for), onClick: ignoreDoubleTap(onRelease) };
  const undo: RowAction = { label: texts.undo, 'aria-label': texts.undoLabel(hold.for), onClick: ignoreDoubleTap(onUndo) };
  const expiry = (
    <span className={isLost || until - now < EXPIRES_SOON_MS ? 'text-warn semibold' : undefined}>
      {isLost ? texts.lost : texts.until(formatTimeRange(until, null, timeZone))}
    </span>
  );
  return (
    <ListRow
      className="hold"
      aria-live="polite"
      title={hold.for}
      detail={isReleased ? texts.released : isPostponed && !isLost ? texts.waits : expiry}
      value={messages.common.tickets(hold.n)}
      tone={isReleased ? 'quiet' : undefined}
      action={isReleased ? undo : isLost ? { label: texts.release, ...release } : sell}
      footer={<ErrorLine error={error} />}
    >
      {!isReleased && !isLost && (
        <div className="cluster">
          <Button icon={Pencil} aria-label={texts.edit(hold.for)} disabled={!onEdit} onClick={onEdit && ignoreDoubleTap(onEdit)}>
            {messages.common.edit}
          </Button>
          <Button {...release}>{texts.release}</Button>
        </div>
      )}
    </ListRow>
  );
}
