import type { KioskView } from '../../shared/api/service';
import type { ReserveView } from '../../shared/domain/reserves';
import { ticketRanges } from '../../shared/i18n/ticketText';
import { mightBeOffline } from '../features/offline';
import { findName } from '../features/orderText';
import { messages } from '../messages';
import { formatTimestamp } from '../ui/format';

/** Lists which kiosk holds which tickets in reserve, as far as this kiosk knows. */
export function ReserveList({ view }: { view: KioskView }) {
  if (view.reserves.length === 0) return null;
  const reserves = view.reserves.map((reserve) => withoutSoldHere(reserve, view));
  return (
    <section className="card history" aria-label={messages.reserve.title}>
      <h3>{messages.reserve.title}</h3>
      <ul>
        {reserves.map(({ id, kiosk, since, state, items }) => (
          <li key={id} className="history-row">
            <span>
              <strong>{messages.reserve.holds(kiosk, items.flatMap(({ tickets }) => tickets).length)}</strong>{' '}
              {state !== 'open' && <span className="chip chip-lost">{messages.reserve.states[state]}</span>}
              {state === 'open' && kiosk !== view.kiosk.id && mightBeOffline(view, kiosk) && (
                <span className="chip chip-low">{messages.reserve.maybeSold}</span>
              )}
            </span>
            <span>
              {items
                .map(({ event, tickets }) => `${findName(view.events, event)}: ${messages.result.numbers(ticketRanges(tickets))}`)
                .join(' · ')}
            </span>
            {state === 'lost' && <span>{messages.reserve.lostText(id)}</span>}
            <span className="quiet">{messages.reserve.since(id, formatTimestamp(since, view.site.timeZone))}</span>
          </li>
        ))}
      </ul>
    </section>
  );
}

/** The log lacks this kiosk's unreported sales. They took the lowest numbers of its reserve. */
function withoutSoldHere(reserve: ReserveView, { kiosk, reserve: own }: KioskView): ReserveView {
  if (reserve.kiosk !== kiosk.id || reserve.state !== 'open' || !own?.unreported.length) return reserve;
  const items = reserve.items.flatMap(({ event, tickets }) => {
    const n = own.left.find((left) => left.event === event)?.n ?? 0;
    return n === 0 ? [] : [{ event, tickets: tickets.slice(-n) }];
  });
  return { ...reserve, items };
}
