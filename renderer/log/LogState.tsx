import type { KioskView } from '../../shared/api/service';
import { siteTime } from '../api/clock';
import { isMember } from '../features/members';
import { eventsOnSale } from '../features/stock';
import { messages } from '../messages';
import { formatNumber } from '../ui/format';
import type { Freshness } from './useFreshness';

/** The state after the log: members, leader, last applied slot, tickets left. */
export function LogState({ view, fresh }: { view: KioskView; fresh: Freshness | null }) {
  const members = view.kiosks.filter(isMember).map(({ id }) => id);
  const onSale = eventsOnSale(view.events, siteTime());
  return (
    <section className="log-state" aria-label={messages.log.state}>
      <span className="chip">{messages.log.members(members.join(' '))}</span>
      <span className="chip">{messages.log.leader(view.leader)}</span>
      <span className="chip">{messages.log.applied(view.applied)}</span>
      {fresh !== null && (
        <span className={`chip ${fresh.confirmed ? 'chip-member' : 'chip-low'}`}>
          {fresh.confirmed ? messages.log.confirmed : messages.log.unconfirmed(fresh.ageSeconds)}
        </span>
      )}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable by the keyboard */}
      <ul className="log-stock" aria-label={messages.events.title} tabIndex={0}>
        {[...onSale, ...view.events.filter((event) => !onSale.includes(event))].map(({ id, name, remaining, capacity }) => (
          <li key={id}>
            <span>{name}</span> <strong>{messages.sell.left(formatNumber(remaining), formatNumber(capacity))}</strong>
          </li>
        ))}
      </ul>
    </section>
  );
}
