import { useRef } from 'react';
import { hasAccess } from '../../shared/api/access';
import type { SaleView } from '../../shared/api/service';
import { hasOpenDoors } from '../../shared/domain/events/eventTimes';
import { describeRefused, formatNumbers } from '../../shared/i18n/checkInText';
import { useSaleView } from '../api/queries';
import { PinDialog } from '../features/actions/ApprovalDialog';
import { listValidItems } from '../features/sold-tickets/TicketChoice';
import { ignoreDoubleTap } from '../input/touch';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { formatTime, joinFacts } from '../ui/format';
import { memo } from '../ui/select';
import { useCheckout } from './checkout/store';
import type { CompletedSale } from './saleState';
import { useCheckIn, useHasCheckedIn } from './useCheckIn';

/** Offers *Check in* for each of a sale's events whose doors are open. */
export const CheckIn = memo(({ sold }: { readonly sold: CompletedSale }) => {
  const events = useCheckout(({ view, now }) =>
    (hasAccess(view.session, ['manual']) ? view.events : [])
      .filter((event) => sold.items.some((item) => item.event === event.id) && hasOpenDoors(event, now))
      .map(({ id, name, starts, allDay }) => ({
        id,
        name,
        time: allDay ? name : formatTime(starts!, view.site.timeZone).replace(' ', '\u00a0'),
      })),
  );
  const sale = useSaleView(events.length > 0 ? sold.sale : null);
  // A name is long, so the time tells the events apart where it can.
  const tag = new Set(events.map(({ time }) => time)).size === events.length ? 'time' : 'name';
  const ids = events.map(({ id }) => id);
  return (
    sale &&
    events.map((event, index) => (
      <EventCheckIn key={event.id} sale={sale} event={event.id} tag={event[tag]} laterEvents={ids.slice(index + 1)} />
    ))
  );
});

interface EventCheckInProps {
  readonly sale: SaleView;
  readonly event: string;
  readonly tag: string;
  /** The ids of the events whose buttons follow. */
  readonly laterEvents: readonly string[];
}

function EventCheckIn({ sale, event, tag, laterEvents }: EventCheckInProps) {
  const { gate } = messages;
  const button = useRef<HTMLButtonElement>(null);
  const { action, used, own, refused, isBusy, isDone, run, needsPin, closePin } = useCheckIn(sale, event, () => button.current !== null);
  // There is room for one undo. It is that of the sale's last event whose guests were checked in here.
  const showsUndo = !useHasCheckedIn(sale, laterEvents);
  const label = (text: string) => joinFacts(text, sale.items.some((item) => item.event !== event) && gate.forEvent(tag));
  const idPrices = new Set(listValidItems(sale).flatMap((item) => (item.event === event && item.checkId ? item.categoryName : [])));
  const entries = used.length > 0 && joinFacts(gate.done.in, formatNumbers(used, messages));
  const outcome = isBusy ? messages.actions.checking : describeRefused(refused, messages) || entries;
  const subject = <p className="approval-subject">{joinFacts(gate.wholeSale.undo, formatNumbers(own, messages))}</p>;
  return (
    <>
      {idPrices.size > 0 && action === 'in' && <p className="result-note text-warn">{label(gate.checkId([...idPrices].join(', ')))}</p>}
      {outcome && (
        <div className="result-entries flex-row">
          <p className={refused.length > 0 ? 'result-note text-bad' : 'result-note'}>{label(outcome)}</p>
          {action === 'undo' && showsUndo && (
            <Button className="guarded-longer" disabled={isBusy} onClick={ignoreDoubleTap(run)}>
              {gate.wholeSale.undo}
            </Button>
          )}
        </div>
      )}
      {/* It keeps its place when it is done, so that a second tap can't hit the undo. */}
      <Button className="result-check-in" ref={button} disabled={isBusy || isDone} onClick={ignoreDoubleTap(run)}>
        <span>{label(gate.wholeSale.in)}</span>
      </Button>
      {needsPin && <PinDialog requiredPermission="clerks" subject={subject} onSubmit={run} onClose={closePin} />}
    </>
  );
}
