import { useQuery } from '@tanstack/react-query';
import { CalendarX } from 'lucide-react';
import { useState } from 'react';
import type { KioskView } from '../../shared/api/service';
import type { DueRefund, RefundsResponse } from '../../shared/commands/refunds';
import { ticketRanges } from '../../shared/i18n/ticketText';
import { routeQuery, useSaleView } from '../api/queries';
import { findName } from '../features/orderText';
import { VoidDialog } from '../features/VoidDialog';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Dialog, DialogActions } from '../ui/Dialog';
import { formatMoney } from '../ui/format';
import { ScrollRegion } from '../ui/layout';

/** Shows the totals of the refunds that are due for cancelled events, with a button that lists them. It is hidden if none are due. */
export function Refunds({ view }: { view: KioskView }) {
  const [listed, setListed] = useState(false);
  const due = useRefunds(view);
  const { currency } = view.site;
  if (due === null || (due.sales === 0 && !listed)) return null;
  const text = due.sales === 0 ? messages.refunds.none : messages.refunds.left(due.sales, due.tickets, formatMoney(due.total, currency));
  return (
    <section className="refunds-line flex-row" aria-label={messages.refunds.title} data-testid="refunds">
      <CalendarX aria-hidden="true" />
      <strong>{text}</strong>
      <Button onClick={() => setListed(true)}>{messages.common.refund}</Button>
      {listed && (
        <Dialog title={messages.refunds.title} onClose={() => setListed(false)}>
          <p>
            {text} {due.cash > 0 && messages.refunds.cash(formatMoney(due.cash, currency))}
          </p>
          <RefundList due={due} view={view} />
          <DialogActions close={messages.common.close} />
        </Dialog>
      )}
    </section>
  );
}

function RefundList({ due, view }: { due: RefundsResponse; view: KioskView }) {
  const [chosen, setChosen] = useState<DueRefund | null>(null);
  const sale = useSaleView(chosen?.sale ?? null);
  return (
    <>
      <ScrollRegion className="open-list flex-column scroll" aria-label={messages.refunds.title}>
        <ul>
          {due.due.map((one) => (
            <li key={`${one.sale} ${one.event}`} className="open-row" data-testid="due-refund">
              <div className="open-text">
                <strong>
                  {formatMoney(one.total, view.site.currency)} · {messages.payment.kinds[one.payment]}
                </strong>
                <span>
                  {[
                    messages.result.sale(one.sale),
                    findName(view.events, one.event),
                    messages.sales.tickets(ticketRanges(one.tickets), one.tickets.length),
                  ].join(' · ')}
                </span>
              </div>
              <div className="open-actions">
                <Button kind="primary" aria-label={messages.commands.refund(one.sale)} onClick={() => setChosen(one)}>
                  {messages.common.refund}
                </Button>
              </div>
            </li>
          ))}
        </ul>
      </ScrollRegion>
      {chosen !== null && sale !== null && (
        <VoidDialog sale={sale} event={chosen.event} view={view} reason={messages.refunds.reason} onClose={() => setChosen(null)} />
      )}
    </>
  );
}

/** Null while no event is cancelled, or before the first answer. */
function useRefunds({ events }: KioskView): RefundsResponse | null {
  const { data } = useQuery({ ...routeQuery('refunds'), enabled: events.some(({ cancelled }) => cancelled) });
  return data?.ok && data.op === 'refunds' ? data : null;
}
