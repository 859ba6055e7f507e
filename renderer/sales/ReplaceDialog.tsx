import { useState } from 'react';
import type { KioskView, SaleView } from '../../shared/api/service';
import { formatTicketRanges } from '../../shared/i18n/ticketText';
import { OnlineDialog } from '../features/actions/OnlineDialog';
import { useAction } from '../features/actions/useAction';
import { toast } from '../features/feedback/Toast';
import { filterSelected, listValidTickets, TicketChoice, type TicketSelection, ticketKey } from '../features/sold-tickets/TicketChoice';
import { messages } from '../messages';
import { DialogActions, DialogForm } from '../ui/Dialog';
import { ErrorLine } from '../ui/errors';

/** Lets the clerk issue replacements, with new codes, for lost tickets. Scans are ignored, because a lost ticket can't be scanned. */
export function ReplaceDialog({ sale, view, onClose }: { sale: SaleView; view: KioskView; onClose: () => void }) {
  const tickets = listValidTickets(sale);
  const [selection, setSelection] = useState<TicketSelection>(tickets.length === 1 ? tickets.map(ticketKey) : []);
  const { run, busy, error, dialog } = useAction(onClose);
  const lostTickets = filterSelected(tickets, selection).map(({ event, number }) => ({ event, number }));
  const submit = async () => {
    if (lostTickets.length === 0 || busy) return;
    const response = await run({ op: 'replace', sale: sale.sale, tickets: lostTickets });
    if (!response?.ok) return;
    onClose();
    const done = messages.replacing.done(formatTicketRanges(response.tickets), response.tickets.length);
    if (response.notQueued) toast(`${done} ${messages.replacing.notQueued}`, { stays: true });
    else toast(`${done} ${messages.replacing.queued}`);
  };
  const title = messages.replacing.title(sale.sale);
  return (
    <OnlineDialog title={title} onClose={onClose}>
      <p>{messages.replacing.text}</p>
      <DialogForm onSubmit={submit}>
        <TicketChoice label={messages.replacing.tickets} view={view} tickets={tickets} selection={selection} onChange={setSelection} />
      </DialogForm>
      <ErrorLine error={error} />
      <DialogActions
        confirm={lostTickets.length === 0 ? messages.voiding.chooseTickets : messages.replacing.confirm(lostTickets.length)}
        disabled={busy || lostTickets.length === 0}
      />
      {dialog}
    </OnlineDialog>
  );
}
