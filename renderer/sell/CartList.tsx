import { Bookmark, X } from 'lucide-react';
import { useRef, useState } from 'react';
import type { CartLine } from '../../shared/api/checkout';
import { findLineNames, formatOrderLine, spansSeveralEvents } from '../../shared/api/orderText';
import { findCashPart } from '../../shared/domain/money/paymentKinds';
import { isOffline } from '../features/stock/offline';
import { describeContents, describeLateness, describeObstacle } from '../features/stock/packages';
import { canBeSold } from '../features/stock/stock';
import { ignoreSlidButtons } from '../input/touch';
import { messages } from '../messages';
import { Button, IconButton } from '../ui/Button';
import { useEffect } from '../ui/effects';
import { ErrorText, refusalError } from '../ui/errors';
import { formatDayAndMonth, formatMoney } from '../ui/format';
import { memo } from '../ui/select';
import { findCategory, listShortages } from './cart';
import type { Edit } from './checkout/events';
import { type Checkout, findHold, findSelected } from './checkout/state';
import { dispatch, useCheckout } from './checkout/store';
import { EventName } from './EventName';
import { useSelectionInView } from './useSelectionInView';

/** A cart that overflows by no more than its padding hides nothing. */
const PADDING_PX = 8;

/** Returns all that a line of the cart shows. */
function describeLine(line: CartLine, state: Checkout) {
  const { events, view, today, draft } = state;
  const { currency, timeZone } = view.site;
  const offline = isOffline(view);
  const own = events.filter(({ id }) => id === line.event);
  const { price = null, package: offer } = findCategory(line, own.filter(canBeSold)) ?? {};
  const [shortage, ...moreShortages] = offline && offer ? [] : listShortages(line, draft.cart, events);
  const isOwnShortage = !offer && shortage?.needed === line.n && moreShortages.length === 0;
  const shortageText =
    shortage && (isOwnShortage ? messages.cart.left(shortage.left, offline) : messages.cart.short(shortage, moreShortages.length, offline));
  const isForSeveralEvents = (line.package?.events.length ?? 1) > 1;
  const selected = findSelected(state);
  const starts = own[0]?.starts;
  return {
    line,
    ...findLineNames(line, events),
    isForSeveralEvents,
    namesEvent: spansSeveralEvents(draft.cart) && !isForSeveralEvents,
    /** Null if the event is today. */
    day: starts !== undefined && Date.parse(starts) >= today.to ? formatDayAndMonth(starts, timeZone) : null,
    isSelected: selected.event?.id === line.event && selected.offer?.id === line.category,
    amount: price === null ? messages.cart.gone : formatMoney(price * line.n, currency),
    oldAmount: price !== null && price !== line.price && formatMoney(line.price * line.n, currency),
    warning: shortageText ?? (offer && ((!offline && describeObstacle(offer)) || describeLateness(offer))),
    contents:
      offer &&
      describeContents(offer.spec, own, offer.namesakes) +
        (isForSeveralEvents ? ` ${messages.packages.forEvents(offer.events.length)}` : ''),
  };
}

type LineProps = ReturnType<typeof describeLine> & { readonly school: string };

/** Returns why the order in the cart was refused, until it is edited, and what to do about a part in cash. */
function describeRefusal({ sale, draft, view }: Checkout) {
  if (sale.kind !== 'returned' || draft.cart !== sale.pending.order.items) return null;
  const cash = findCashPart(sale.pending.order.payment);
  return { refusal: sale.refusal, cashBack: cash > 0 && messages.cart.cashPart(formatMoney(cash, view.site.currency)) };
}

const askForPickUp = () => dispatch({ type: 'ask', kind: 'pick_up' });

/** Lists the cart's lines like a receipt, under the name of their event. If there are several events, each line names its own. */
export function CartList({ school }: { readonly school: string }) {
  const lines = useCheckout((state) => state.draft.cart.map((line) => ({ ...describeLine(line, state), school })));
  const refused = useCheckout(describeRefusal);
  const hold = useCheckout((state) => findHold(state, state.draft.hold, state.draft.cart));
  const pickUp = useCheckout(({ draft }) => draft.pickUp);
  const mayKeep = useCheckout(({ view }) => !isOffline(view));
  const [isTooLong, setTooLong] = useState(false);
  const panel = useSelectionInView<HTMLDivElement>(`${lines.findIndex((line) => line.isSelected)} of ${lines.length}`);
  const list = useRef<HTMLUListElement>(null);
  useEffect(() => {
    const [outer, inner] = [panel.current!, list.current!];
    const observer = new ResizeObserver(() => setTooLong(inner.offsetHeight > outer.clientHeight + PADDING_PX));
    for (const element of [outer, inner]) observer.observe(element);
    return () => observer.disconnect();
  }, [panel]);
  const hasSeveralEvents = lines.some((line) => line.namesEvent || line.isForSeveralEvents);
  return (
    <section
      className="cart flex-column"
      aria-label={messages.cart.title}
      data-testid="cart"
      data-refused={refused !== null}
      onClickCapture={ignoreSlidButtons}
    >
      <header className="cart-head flex-row">
        <div className="fill semibold">
          {hold !== null && <h2 className="cart-hold">{messages.holds.cart(hold.for, hold.n)}</h2>}
          <p className="cart-event">{hasSeveralEvents ? messages.packages.severalEvents : lines[0] && renderEventName(lines[0])}</p>
          {isTooLong && <p className="text-warn">{messages.cart.more(lines.length)}</p>}
        </div>
        <Button kind="quiet" onClick={() => dispatch({ type: 'clear' })}>
          {messages.cart.clear}
        </Button>
      </header>
      <div className="cart-lines fill scroll" ref={panel}>
        <ul ref={list}>
          {lines.map((props) => (
            <Line key={`${props.line.event}/${props.line.category}`} {...props} />
          ))}
        </ul>
        {pickUp === undefined && mayKeep && lines.length > 0 && (
          <Button kind="quiet" className="cart-pick-up" icon={Bookmark} onClick={askForPickUp}>
            {messages.pickUp.keep}
          </Button>
        )}
      </div>
      {pickUp !== undefined && (
        <Button className="cart-pick-up" icon={Bookmark} onClick={askForPickUp}>
          <span>{messages.pickUp.for(pickUp)}</span>
        </Button>
      )}
      {hold !== null && hold.inCart !== hold.n && <p className="cart-footer text-warn semibold">{messages.holds.inCart(hold.inCart)}</p>}
      {refused && (
        <p className="cart-footer job-bad" role="alert">
          <strong>{messages.result.refused}.</strong>{' '}
          {['sold_out', 'not_enough'].includes(refused.refusal.reason) && lines.some((line) => line.warning) ? (
            messages.cart.tryAgain
          ) : (
            <ErrorText error={refusalError(refused.refusal)} />
          )}{' '}
          {refused.cashBack}
        </p>
      )}
    </section>
  );
}

function renderEventName({ eventName, school, day }: LineProps) {
  return (
    <>
      <EventName name={eventName} school={school} />{' '}
      {day !== null && <strong className="cart-day text-warn">{messages.cart.notToday(day)}</strong>}
    </>
  );
}

const Line = memo((props: LineProps) => {
  const { line, eventName, categoryName, namesEvent, isSelected, amount, oldAmount, warning, contents } = props;
  const on = (type: Extract<Edit, { price: unknown }>['type']) => () => dispatch({ type, price: line });
  const removeLabel = messages.cart.remove(formatOrderLine(line.n, eventName, categoryName, messages));
  return (
    <li className="cart-line" data-chosen={isSelected}>
      <button type="button" className="cart-text" aria-pressed={isSelected} onClick={on('select_line')}>
        <span className="cart-what semibold">{messages.sell.order(line.n, categoryName)}</span>
        <span className="cart-price bold numeric">
          {oldAmount && <del>{oldAmount}</del>} {amount}
        </span>
        {namesEvent && <span className="cart-line-event note">{renderEventName(props)}</span>}
        {(warning || contents) && <span className={`cart-note ${warning ? 'text-warn semibold' : 'note'}`}>{warning || contents}</span>}
      </button>
      <IconButton icon={X} kind="quiet" label={removeLabel} onClick={on('remove_line')} />
    </li>
  );
});
