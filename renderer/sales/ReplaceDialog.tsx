import { useState } from 'react';
import type { KioskView, SaleView } from '../../shared/api/service';
import { formatTicketRanges } from '../../shared/i18n/ticketText';
import { type Draft, FormDialog, useForm } from '../features/actions/FormDialog';
import { toast } from '../features/feedback/Toast';
import { filterSelected, listValidTickets, TicketChoice, type TicketSelection, ticketKey } from '../features/sold-tickets/TicketChoice';
import { messages } from '../messages';

export function toReplaceRequest(sale: SaleView, selection: TicketSelection): Draft<'replace'> {
  const tickets = filterSelected(listValidTickets(sale), selection).map(({ event, number }) => ({ event, number }));
  return tickets.length === 0 ? 'incomplete' : { op: 'replace', sale: sale.sale, tickets };
}

/** Lets the clerk issue replacements, with new codes, for lost tickets. Scans are ignored, because a lost ticket can't be scanned. */
export function ReplaceDialog({ sale, view, onClose }: { sale: SaleView; view: KioskView; onClose: () => void }) {
  const tickets = listValidTickets(sale);
  const [selection, setSelection] = useState<TicketSelection>(tickets.length === 1 ? tickets.map(ticketKey) : []);
  const texts = messages.replacing;
  const form = useForm({
    toRequest: () => toReplaceRequest(sale, selection),
    onSaved({ tickets: numbers, notQueued }) {
      const done = texts.done(formatTicketRanges(numbers), numbers.length);
      toast(`${done} ${notQueued ? texts.notQueued : texts.queued}`, { stays: Boolean(notQueued) });
    },
    onClose,
  });
  const count = filterSelected(tickets, selection).length;
  const confirm = count === 0 ? messages.voiding.chooseTickets : texts.confirm(count);
  return (
    <FormDialog form={form} onlineOnly title={texts.title(sale.sale)} intro={<p>{texts.text}</p>} confirm={confirm}>
      <TicketChoice label={texts.tickets} view={view} tickets={tickets} selection={selection} onChange={setSelection} />
    </FormDialog>
  );
}
