import { hasAccess } from '../../shared/api/access';
import { countLocalStock, isOffline } from '../features/stock/offline';
import { canBeSold } from '../features/stock/stock';
import { ignoreDoubleTap } from '../input/touch';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { capitalize } from '../ui/format';
import { type Checkout, findSelected, listEvents } from './checkout/state';
import { dispatch, useCheckout } from './checkout/store';
import { type EventObstacle, findDisabledReason, findEventObstacle } from './sellCheck';

export interface IdleProps {
  readonly onNavigate: (screen: 'events' | 'shift') => void;
}

/** What keeps the next sale from beginning. The button of `remedy` selects an event, or opens a screen. */
interface Matter {
  readonly title: string;
  readonly text?: string;
  readonly remedy?: { readonly label: string } & ({ readonly event: string } | { readonly screen: 'events' | 'shift' });
}

/** An event may have seats left although the quota of each of its prices is used up. */
function findUsedUpPrices(state: Checkout): EventObstacle | null {
  const { event } = findSelected(state);
  return event?.categories.every(({ left }) => left === 0) ? { event, reason: 'sold_out' } : null;
}

function findMatter(state: Checkout): Matter | null {
  const { view } = state;
  const { result, reserve, sell } = messages;
  const [reason, obstacle, offline] = [findDisabledReason(state), findEventObstacle(state) ?? findUsedUpPrices(state), isOffline(view)];
  if (!offline && view.notSellingCause)
    return { title: result.notNow, text: `${capitalize(messages.notSelling(view.notSellingCause, view.kiosk.id))}.` };
  if (listEvents(state).length === 0) {
    const title = sell.disabled.no_event;
    return view.session.shift ? { title, text: result.closeShift, remedy: { label: result.toShift, screen: 'shift' } } : { title };
  }
  if (offline && countLocalStock(view) === 0) return { title: result.notNow, text: reserve.usedUpText };
  if (obstacle !== null) {
    const other = listEvents(state).find((event) => canBeSold(event) && event.id !== obstacle.event.id);
    const isElsewhere = obstacle.reason === 'no_reserve' || obstacle.reason === 'none_here';
    return {
      title: sell.disabled[obstacle.reason](obstacle.event.name),
      ...(isElsewhere && { text: reserve.sendElsewhere }),
      ...(other
        ? { remedy: { label: result.switchTo(other.name), event: other.id } }
        : hasAccess(view.session, ['events']) && { remedy: { label: sell.toEvents, screen: 'events' } }),
    };
  }
  // The button that opens a shift stands where Sell is.
  if (reason === 'no_shift') return { title: result.noShift, text: result.noShiftHint };
  return reason === 'no_quantity' ? null : { title: result.notNow };
}

/** Fills the counter between two sales. It says that the kiosk is ready only if a tap on a price would begin a sale that can be made. */
export function Idle({ onNavigate }: IdleProps) {
  const [matter, offline, hasRoom] = useCheckout((state) => [findMatter(state), isOffline(state.view), state.cleared === null] as const);
  const { result, reserve } = messages;
  const ready: Matter = offline ? { title: reserve.keepSelling, text: reserve.workingText } : { title: result.none, text: result.noneHint };
  const { title, text, remedy } = matter ?? ready;
  return (
    <>
      {matter === null && hasRoom && <PitchIllustration />}
      <h2>{title}</h2>
      {text && <p>{text}</p>}
      {remedy && (
        <Button
          key={remedy.label}
          className="result-remedy"
          onClick={ignoreDoubleTap(() =>
            'event' in remedy ? dispatch({ type: 'select_event', event: remedy.event }) : onNavigate(remedy.screen),
          )}
        >
          <span>{remedy.label}</span>
        </Button>
      )}
    </>
  );
}

/** A decorative drawing of a football pitch, shown while there is no sale to display. */
function PitchIllustration() {
  return (
    <svg className="pitch-mark" viewBox="0 0 240 120" aria-hidden="true">
      <rect x="3" y="3" width="234" height="114" rx="4" />
      <path d="M120 3v114M3 30h34v60H3M237 30h-34v60h34M37 48a16 16 0 0 1 0 24M203 48a16 16 0 0 0 0 24" />
      <circle cx="120" cy="60" r="26" />
      <circle className="pitch-spot" cx="120" cy="60" r="3" />
    </svg>
  );
}
