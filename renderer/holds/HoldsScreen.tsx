import { BookmarkPlus } from 'lucide-react';
import { useState } from 'react';
import type { KioskView } from '../../shared/api/service';
import type { EventState, Hold } from '../../shared/domain/events';
import { parseTime } from '../../shared/domain/eventTimes';
import { useAction } from '../features/useAction';
import { singleTap } from '../input/touch';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { ErrorLine } from '../ui/errors';
import { formatFullDate } from '../ui/format';
import { EmptyState, PageHead } from '../ui/layout';
import { HoldDialog } from './HoldDialog';

interface HoldsScreenProps {
  readonly view: KioskView;
  /** Puts the tickets of a hold into the cart. */
  readonly onSell: (event: EventState, hold: Hold) => void;
}

/** Lists the holds in the order in which they expire. The buttons ignore a double tap, whose second tap would hit the next row. */
export function HoldsScreen({ view, onSell }: HoldsScreenProps) {
  const [making, setMaking] = useState(false);
  const { run, error, dialog } = useAction();
  const held = view.events
    .flatMap((event) => (event.holds ?? []).map((hold) => ({ event, hold })))
    .sort((a, b) => parseTime(a.hold.until) - parseTime(b.hold.until));
  return (
    <div className="page">
      <PageHead title={messages.holds.title}>
        <Button kind="primary" icon={BookmarkPlus} onClick={() => setMaking(true)}>
          {messages.holds.make}
        </Button>
      </PageHead>
      <ErrorLine error={error} />
      {held.length === 0 && <EmptyState title={messages.holds.none} hint={messages.holds.noneHint} />}
      <ul>
        {held.map(({ event, hold }) => (
          <li key={hold.id} className="open-row" data-testid={`hold-${hold.id}`}>
            <div className="open-text">
              <strong>{hold.for}</strong>
              <span>
                {[messages.common.tickets(hold.n), event.name, messages.holds.until(formatFullDate(hold.until, view.site.timeZone))].join(
                  ' · ',
                )}
              </span>
            </div>
            <div className="open-actions">
              <Button
                aria-label={messages.holds.releaseOf(hold.for)}
                onClick={singleTap(() => void run({ op: 'hold', action: { kind: 'release', hold: hold.id } }))}
              >
                {messages.holds.release}
              </Button>
              <Button
                kind="primary"
                aria-label={messages.holds.sellTo(hold.for)}
                disabled={!event.open}
                onClick={singleTap(() => onSell(event, hold))}
              >
                {messages.sell.sell}
              </Button>
            </div>
          </li>
        ))}
      </ul>
      {dialog}
      {making && <HoldDialog view={view} onClose={() => setMaking(false)} />}
    </div>
  );
}
