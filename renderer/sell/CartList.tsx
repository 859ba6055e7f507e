import { X } from 'lucide-react';
import { Fragment, useRef, useState } from 'react';
import { findLineNames, findName, formatOrderLine, spansSeveralEvents } from '../../shared/api/orderText';
import type { KioskView } from '../../shared/api/service';
import { getDayRange } from '../../shared/domain/day';
import { groupBy } from '../../shared/domain/groupBy';
import { getSiteTime } from '../api/clock';
import { isOffline } from '../features/stock/offline';
import { describeContents, describeLateness, type EventWithOffers } from '../features/stock/packages';
import { canBeSold } from '../features/stock/stock';
import { ignoreDoubleTap } from '../input/touch';
import { messages } from '../messages';
import { Button, IconButton } from '../ui/Button';
import { useEffect, useLayoutEffect } from '../ui/effects';
import { formatDayAndMonth, formatMoney } from '../ui/format';
import { type Cart, countTicketsByEvent, findCategory, listShortages } from './cart';
import { EventName } from './EventName';
import type { OrderEditor } from './useOrder';

/** A cart that overflows by no more than its padding hides nothing. */
const PADDING_PX = 8;
/** A low window makes room for this many lines and their headings. */
const LINES_IN_SIGHT = 4;

const isForSeveralEvents = (line: Cart[number]) => (line.package?.events.length ?? 1) > 1;
const findHeading = (line: Cart[number]) => (isForSeveralEvents(line) ? '' : line.event);

interface CartListProps {
  readonly order: OrderEditor;
  readonly events: readonly EventWithOffers[];
  readonly school: string;
  readonly view: KioskView;
  readonly onRemove: (line: Cart[number]) => void;
  readonly onClear: () => void;
}

/** Lists the cart's lines under the names of their events. If a small window has several events, each line names its own instead. */
export function CartList({ order, events, school, view, onRemove, onClear }: CartListProps) {
  const { cart, hold } = order;
  const { currency, timeZone } = view.site;
  const heldEvent = events.find(({ holds }) => holds?.some(({ id }) => id === hold?.id));
  const heldCount = countTicketsByEvent(cart).get(heldEvent?.id ?? '') ?? 0;
  const panel = useRef<HTMLElement>(null);
  const lines = useRef<HTMLDivElement>(null);
  const [isTooLong, setTooLong] = useState(false);
  useLayoutEffect(() => {
    const observer = new ResizeObserver(() => setTooLong(panel.current!.scrollHeight > panel.current!.clientHeight + PADDING_PX));
    for (const element of [panel.current!, lines.current!]) observer.observe(element);
    return () => observer.disconnect();
  }, []);
  // biome-ignore lint/correctness/useExhaustiveDependencies: scroll whenever the cart or the selected line changes
  useEffect(() => {
    panel.current?.querySelector('[data-chosen="true"]')?.scrollIntoView({ block: 'nearest' });
  }, [cart, order.event?.id, order.category?.id, isTooLong]);
  const today = getDayRange(getSiteTime(), timeZone, 0);
  const renderEventName = (event: string, describeDay = messages.cart.notToday) => {
    const starts = events.find(({ id }) => id === event)?.starts;
    const day = starts !== undefined && Date.parse(starts) >= today.to ? formatDayAndMonth(starts, timeZone) : null;
    return (
      <>
        <EventName name={findName(events, event)} school={school} />{' '}
        {day !== null && <strong className="cart-day text-warn">{describeDay(day)}</strong>}
      </>
    );
  };
  const renderLine = (line: Cart[number]) => {
    const { event, category, n, price: quotedPrice } = line;
    const { eventName, categoryName } = findLineNames(line, events);
    const { price = null, package: offer } = findCategory(line, events.filter(canBeSold)) ?? {};
    const [shortage, ...moreShortages] = isOffline(view) && offer ? [] : listShortages(line, cart, events);
    const shortageText = shortage && messages.cart.short(shortage, moreShortages.length, isOffline(view));
    const warning = shortageText ?? (offer && ((!isOffline(view) && offer.obstacle) || describeLateness(offer)));
    const isSelected = order.event?.id === event && order.category?.id === category;
    return (
      <li key={`${event}/${category}`} className="cart-line strip" data-chosen={isSelected}>
        <button type="button" className="cart-text flex-row" aria-pressed={isSelected} onClick={() => order.selectLine(line)}>
          <strong className="cart-what">{messages.sell.order(n, categoryName)}</strong>
          {spansSeveralEvents(cart) && !isForSeveralEvents(line) && (
            <span className="cart-line-event note">{renderEventName(event, String)}</span>
          )}
          <span className="cart-price bold numeric">
            {price !== null && price !== quotedPrice && <del>{formatMoney(quotedPrice * n, currency)}</del>}{' '}
            {price === null ? messages.cart.gone : formatMoney(price * n, currency)}
          </span>
          {warning && <span className="cart-note text-warn semibold">{warning}</span>}
          {!warning && offer && (
            <span className="cart-note note">
              {describeContents(
                offer.spec,
                events.filter(({ id }) => id === event),
              )}
              {isForSeveralEvents(line) && ` ${messages.packages.forEvents(offer.events.length)}`}
            </span>
          )}
        </button>
        <IconButton
          icon={X}
          kind="quiet"
          label={messages.cart.remove(formatOrderLine(n, eventName, categoryName, messages))}
          onClick={ignoreDoubleTap(() => onRemove(line))}
        />
      </li>
    );
  };
  return (
    <section
      className="cart stack scroll"
      aria-label={messages.cart.title}
      data-testid="cart"
      data-short={cart.length <= LINES_IN_SIGHT}
      ref={panel}
    >
      {hold !== null && <h2 className="cart-hold">{messages.holds.cart(hold.for, hold.n)}</h2>}
      {hold !== null && heldCount !== hold.n && <p className="text-warn semibold">{messages.holds.inCart(heldCount)}</p>}
      <div className="cart-lines stack" ref={lines}>
        {groupBy(cart, findHeading).map((group) => (
          <Fragment key={findHeading(group[0]!)}>
            <p className="cart-event semibold">
              {isForSeveralEvents(group[0]!) ? messages.packages.severalEvents : renderEventName(group[0]!.event)}
            </p>
            <ul className="stack">{group.map(renderLine)}</ul>
          </Fragment>
        ))}
      </div>
      <div className="cart-footer flex-row">
        <p className="fill text-warn semibold">{isTooLong && messages.cart.more(cart.length)}</p>
        <Button onClick={ignoreDoubleTap(onClear)}>{messages.cart.clear}</Button>
      </div>
    </section>
  );
}
