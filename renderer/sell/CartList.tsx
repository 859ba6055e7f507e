import { Minus, Plus, X } from 'lucide-react';
import { Fragment, useRef, useState } from 'react';
import type { CartLine } from '../../shared/api/checkout';
import { findLineNames, formatOrderLine, spansSeveralEvents } from '../../shared/api/orderText';
import { groupBy } from '../../shared/domain/groupBy';
import { isOffline } from '../features/stock/offline';
import { describeContents, describeLateness, describeObstacle } from '../features/stock/packages';
import { canBeSold } from '../features/stock/stock';
import { ignoreSlidButtons } from '../input/touch';
import { messages } from '../messages';
import { Button, IconButton } from '../ui/Button';
import { useEffect } from '../ui/effects';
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
  const shortageText = shortage && messages.cart.short(shortage, moreShortages.length, offline);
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
      offer && describeContents(offer.spec, own) + (isForSeveralEvents ? ` ${messages.packages.forEvents(offer.events.length)}` : ''),
  };
}

type LineProps = ReturnType<typeof describeLine> & { readonly school: string };

/** Lists the cart's lines under the names of their events. If a small window has several events, each line names its own instead. */
export function CartList({ school }: { readonly school: string }) {
  const lines = useCheckout((state) => state.draft.cart.map((line) => ({ ...describeLine(line, state), school })));
  const hold = useCheckout((state) => findHold(state, state.draft.hold, state.draft.cart));
  const [isTooLong, setTooLong] = useState(false);
  // A new count or warning must not scroll minus and plus away from the finger.
  const panel = useSelectionInView(`${lines.findIndex((line) => line.isSelected)} of ${lines.length}`);
  const list = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const [outer, inner] = [panel.current!, list.current!];
    const observer = new ResizeObserver(() => setTooLong(outer.scrollHeight > outer.clientHeight + PADDING_PX));
    for (const element of [outer, inner]) observer.observe(element);
    return () => observer.disconnect();
  }, [panel]);
  // Other lines don't repeat the selected line's warning. They would grow, and push minus and plus away.
  const shownWarning = lines.find((line) => line.isSelected)?.warning;
  const findWarning = ({ warning, isSelected }: LineProps) => (isSelected || warning !== shownWarning ? warning : undefined);
  const findHeading = ({ line, isForSeveralEvents }: LineProps) => (isForSeveralEvents ? '' : line.event);
  return (
    <section
      className="cart stack scroll"
      aria-label={messages.cart.title}
      data-testid="cart"
      ref={panel}
      onClickCapture={ignoreSlidButtons}
    >
      {hold !== null && <h2 className="cart-hold">{messages.holds.cart(hold.for, hold.n)}</h2>}
      <div className="cart-lines stack" ref={list}>
        {groupBy(lines, findHeading).map((group) => (
          <Fragment key={findHeading(group[0]!)}>
            <p className="cart-event semibold">
              {group[0]!.isForSeveralEvents ? messages.packages.severalEvents : renderEventName(group[0]!, messages.cart.notToday)}
            </p>
            <ul className="stack">
              {group.map((props) => (
                <Line key={`${props.line.event}/${props.line.category}`} {...props} warning={findWarning(props)} />
              ))}
            </ul>
          </Fragment>
        ))}
      </div>
      <div className="cart-footer flex-row">
        <div className="fill text-warn semibold">
          {hold !== null && hold.inCart !== hold.n && <p>{messages.holds.inCart(hold.inCart)}</p>}
          {isTooLong && <p>{messages.cart.more(lines.length)}</p>}
        </div>
        <Button onClick={() => dispatch({ type: 'clear' })}>{messages.cart.clear}</Button>
      </div>
    </section>
  );
}

function renderEventName({ eventName, school, day }: LineProps, describeDay: (day: string) => string) {
  return (
    <>
      <EventName name={eventName} school={school} /> {day !== null && <strong className="cart-day text-warn">{describeDay(day)}</strong>}
    </>
  );
}

const Line = memo((props: LineProps) => {
  const { line, eventName, categoryName, namesEvent, isSelected, amount, oldAmount, warning, contents } = props;
  const on = (type: Extract<Edit, { price: unknown }>['type']) => () => dispatch({ type, price: line });
  const removeLabel = messages.cart.remove(formatOrderLine(line.n, eventName, categoryName, messages));
  const note = (warning || contents) && (
    <span className={`cart-note ${warning ? 'text-warn semibold' : 'note'}`}>{warning || contents}</span>
  );
  return (
    <li className="cart-line" data-chosen={isSelected}>
      <button type="button" className="cart-text flex-row" aria-pressed={isSelected} onClick={on('select_line')}>
        <strong className="cart-what numeric">{messages.sell.order(line.n, categoryName)}</strong>
        {namesEvent && <span className="cart-line-event note">{renderEventName(props, String)}</span>}
        <span className="cart-price bold numeric">
          {oldAmount && <del>{oldAmount}</del>} {amount}
        </span>
        {!isSelected && note}
      </button>
      {isSelected && <IconButton icon={Minus} label={messages.cart.oneFewer(categoryName)} onClick={on('remove_one')} />}
      {isSelected && <IconButton icon={Plus} label={messages.cart.oneMore(categoryName)} onClick={on('add_one')} />}
      <IconButton icon={X} kind="quiet" label={removeLabel} onClick={on('remove_line')} />
      {isSelected && note}
    </li>
  );
});
