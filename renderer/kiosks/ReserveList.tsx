import type { KioskView } from '../../shared/service';
import { ticketRanges } from '../../shared/ticketWords';
import { mightBeAlone } from '../common/alone';
import { logTime } from '../common/format';
import { messages } from '../messages';

/** Who holds which tickets in reserve, as far as the log knows. */
export function ReserveList({ view }: { view: KioskView }) {
  if (view.reserves.length === 0) return null;
  const name = (event: string) => view.events.find(({ id }) => id === event)?.name ?? event;
  return (
    <section className="card history" aria-label={messages.reserve.title}>
      <h3>{messages.reserve.title}</h3>
      <ul>
        {view.reserves.map(({ id, kiosk, since, state, items }) => (
          <li key={id} className="history-row">
            <span>
              <strong>{messages.reserve.holds(kiosk, items.flatMap(({ tickets }) => tickets).length)}</strong>{' '}
              {state !== 'open' && <span className="chip chip-lost">{messages.reserve.states[state]}</span>}
              {state === 'open' && mightBeAlone(view, kiosk) && <span className="chip chip-low">{messages.reserve.maybeSold}</span>}
            </span>
            <span>
              {items.map(({ event, tickets }) => `${name(event)}: ${messages.result.numbers(ticketRanges(tickets))}`).join(' · ')}
            </span>
            <span className="quiet">{messages.reserve.since(id, logTime(since, view.site.timeZone))}</span>
          </li>
        ))}
      </ul>
    </section>
  );
}
