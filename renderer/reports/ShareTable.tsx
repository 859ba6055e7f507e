import type { Figures } from '../../shared/api/reports';
import { messages } from '../messages';
import { formatMoney, formatNumber } from '../ui/format';

interface Row extends Figures {
  readonly key: string;
  readonly name: string;
  /** Tickets left, if this applies. */
  readonly left?: number;
}

interface ShareTableProps {
  readonly title: string;
  readonly currency: string;
  readonly rows: readonly Row[];
  /** Title of the column for tickets left, if there is one. */
  readonly left?: string;
}

/** A table with a bar in each row. */
export function ShareTable({ title, currency, rows, left }: ShareTableProps) {
  const most = Math.max(1, ...rows.map(({ cents, backCents }) => cents - backCents));
  const mostTickets = Math.max(1, ...rows.map(({ tickets, backTickets }) => tickets - backTickets));
  const free = rows.every(({ cents }) => cents === 0);
  return (
    <section className="card share">
      <table className="figures">
        <caption>{title}</caption>
        <thead>
          <tr>
            <th scope="col">
              <span className="visually-hidden">{title}</span>
            </th>
            <th scope="col">{messages.reports.tickets}</th>
            {left !== undefined && <th scope="col">{left}</th>}
            <th scope="col">{messages.reports.revenue}</th>
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => {
            const tickets = row.tickets - row.backTickets;
            const cents = row.cents - row.backCents;
            const share = free ? tickets / mostTickets : cents / most;
            return (
              <tr key={row.key}>
                <th scope="row">
                  <span className="share-name">{row.name}</span>
                  <span className="share-bar" aria-hidden="true">
                    <span style={{ width: `${Math.max(0, 100 * share)}%` }} />
                  </span>
                </th>
                <td>{formatNumber(tickets)}</td>
                {left !== undefined && <td>{formatNumber(row.left ?? 0)}</td>}
                <td>{formatMoney(cents, currency)}</td>
              </tr>
            );
          })}
        </tbody>
      </table>
      {rows.length === 0 && <p className="empty">{messages.reports.none}</p>}
    </section>
  );
}
