import { CalendarX } from 'lucide-react';
import { useState } from 'react';
import { findName } from '../../shared/api/orderText';
import type { KioskView } from '../../shared/api/service';
import type { DueRefund, RefundsResponse } from '../../shared/commands/sales/refunds';
import { formatTicketRanges } from '../../shared/i18n/ticketText';
import { routeQuery, useQuery, useSaleView } from '../api/queries';
import { VoidDialog } from '../features/sold-tickets/VoidDialog';
import { messages } from '../messages';
import { Dialog, DialogActions } from '../ui/Dialog';
import { formatMoney } from '../ui/format';
import { List, ListRow } from '../ui/List';
import { ScrollRegion } from '../ui/layout';

/**
 * Shows how much is still to be refunded for cancelled events, with a button that opens the list. Renders nothing if no refunds are due.
 */
export function Refunds({ view }: { view: KioskView }) {
  const [listOpen, setListOpen] = useState(false);
  const refunds = useRefunds(view);
  const { currency } = view.site;
  if (refunds === null || (refunds.sales === 0 && !listOpen)) return null;
  const text =
    refunds.sales === 0
      ? messages.refunds.none
      : messages.refunds.left(refunds.sales, refunds.tickets, formatMoney(refunds.total, currency));
  return (
    <>
      <List aria-label={messages.refunds.title} data-testid="refunds">
        <ListRow
          lead={<CalendarX />}
          title={text}
          tone="waits"
          action={{ label: messages.common.refund, onClick: () => setListOpen(true) }}
        />
      </List>
      {listOpen && (
        <Dialog title={messages.refunds.title} onClose={() => setListOpen(false)}>
          <p>
            {text} {refunds.cash > 0 && messages.refunds.cash(formatMoney(refunds.cash, currency))}
          </p>
          <RefundList refunds={refunds} view={view} />
          <DialogActions close={messages.common.close} />
        </Dialog>
      )}
    </>
  );
}

function RefundList({ refunds, view }: { refunds: RefundsResponse; view: KioskView }) {
  const [selection, setSelection] = useState<DueRefund | null>(null);
  const sale = useSaleView(selection?.sale ?? null);
  return (
    <>
      <ScrollRegion className="scroll" aria-label={messages.refunds.title}>
        <List>
          {refunds.due.map((refund) => (
            <ListRow
              key={`${refund.sale} ${refund.event}`}
              data-testid="due-refund"
              title={`${messages.result.sale(refund.sale)} · ${messages.commands.numbers(formatTicketRanges(refund.tickets), refund.tickets.length)}`}
              detail={findName(view.events, refund.event)}
              value={
                <>
                  {formatMoney(refund.total, view.site.currency)}
                  <span className="quiet">{messages.payment.kinds[refund.payment]}</span>
                </>
              }
              action={{
                label: messages.common.refund,
                'aria-label': messages.commands.refund(refund.sale),
                onClick: () => setSelection(refund),
              }}
            />
          ))}
        </List>
      </ScrollRegion>
      {selection !== null && sale !== null && (
        <VoidDialog sale={sale} event={selection.event} view={view} reason={messages.refunds.reason} onClose={() => setSelection(null)} />
      )}
    </>
  );
}

/** Returns the refunds that are due, or null while loading or if no event is cancelled. During an outage, the last answer stays. */
function useRefunds({ events }: KioskView): RefundsResponse | null {
  const { data } = useQuery({ ...routeQuery('refunds'), enabled: events.some(({ cancelled }) => cancelled) });
  const [refunds, setRefunds] = useState<RefundsResponse | null>(null);
  if (data?.ok && data.op === 'refunds' && data !== refunds) setRefunds(data);
  return refunds;
}
