import { BookmarkPlus } from 'lucide-react';
import { useState } from 'react';
import type { EventState } from '../../shared/api/responses';
import type { KioskView } from '../../shared/api/service';
import type { Hold } from '../../shared/commands/fields';
import { parseTime } from '../../shared/domain/eventTimes';
import { useAction } from '../features/useAction';
import { singleTap } from '../input/touch';
import { messages } from '../messages';
import { ErrorLine } from '../ui/errors';
import { formatFullDate } from '../ui/format';
import { HoldDialog } from './HoldDialog';

interface HoldsScreenProps {
  readonly view: KioskView;
  /** Puts the tickets of a hold into the cart. */
  readonly onSell: (event: EventState, hold: Hold) => void;
}

/** Tickets that wait for somebody, the first to end first. A second tap would mean the next row, so it does not count. */
export function HoldsScreen({ view, onSell }: HoldsScreenProps) {
  const [making, setMaking] = useState(false);
  const { run, error, dialog } = useAction();
  const held = view.events
    .flatMap((event) => (event.holds ?? []).map((hold) => ({ event, hold })))
    .sort((a, b) => parseTime(a.hold.until) - parseTime(b.hold.until));
  return (
    <div className="page">
      <div className="page-head">
        <h2>{messages.holds.title}</h2>
        <div className="page-actions">
          <button type="button" className="button button-primary" onClick={() => setMaking(true)}>
            <BookmarkPlus aria-hidden="true" />
            {messages.holds.make}
          </button>
        </div>
      </div>
      <ErrorLine error={error} />
      {held.length === 0 && (
        <div className="empty">
          <h3>{messages.holds.none}</h3>
          <p>{messages.holds.noneHint}</p>
        </div>
      )}
      <ul>
        {held.map(({ event, hold }) => (
          <li key={hold.id} className="open-row" data-testid={`hold-${hold.id}`}>
            <div className="open-text">
              <strong>{hold.for}</strong>
              <span>
                {[messages.cart.count(hold.n), event.name, messages.holds.until(formatFullDate(hold.until, view.site.timeZone))].join(
                  ' · ',
                )}
              </span>
            </div>
            <div className="open-actions">
              <button
                type="button"
                className="button"
                aria-label={messages.holds.releaseOf(hold.for)}
                onClick={singleTap(() => void run({ op: 'hold', action: { kind: 'release', hold: hold.id } }))}
              >
                {messages.holds.release}
              </button>
              <button
                type="button"
                className="button button-primary"
                aria-label={messages.holds.sellTo(hold.for)}
                disabled={!event.open}
                onClick={singleTap(() => onSell(event, hold))}
              >
                {messages.holds.sell}
              </button>
            </div>
          </li>
        ))}
      </ul>
      {dialog}
      {making && <HoldDialog view={view} onClose={() => setMaking(false)} />}
    </div>
  );
}
