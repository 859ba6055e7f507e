import { useState } from 'react';
import type { KioskView, SaleView } from '../../shared/api/service';
import { REASON_LENGTH_MAX } from '../../shared/constants';
import { computeRefund } from '../../shared/domain/takings';
import { localized } from '../../shared/i18n/messages';
import { messages } from '../messages';
import { ToggleButton } from '../ui/Button';
import { Dialog, DialogActions, DialogForm } from '../ui/Dialog';
import { ErrorLine, messageError } from '../ui/errors';
import { TextField } from '../ui/fields';
import { formatMoney } from '../ui/format';
import { OfflineDialog } from './OfflineDialog';
import { isOffline } from './offline';
import { spansSeveralEvents } from './orderText';
import { toast } from './Toast';
import { useAction } from './useAction';

const REASONS = ['changed', 'wrong', 'payment', 'duplicate'] as const;

interface VoidDialogProps {
  /** The latest state of the sale to refund. It may change while the dialog is open. */
  readonly sale: SaleView;
  readonly view: KioskView;
  /** The initial value of the reason field. */
  readonly reason?: string;
  /** If set, only this event's tickets are selected initially. */
  readonly event?: string;
  readonly onClose: () => void;
}

function refundMethodText(cash: number, card: number, currency: string): string {
  if (cash > 0 && card > 0) return messages.payment.parts(formatMoney(cash, currency), formatMoney(card, currency));
  return messages.payment.kinds[card > 0 ? 'card' : 'cash'];
}

/** Returns the text that confirms a refund and says how much to pay back in cash and by card. */
export function refundedText(cash: number, card: number, currency: string): string {
  return [
    messages.voiding.done,
    ...(cash > 0 ? [messages.voiding.giveBack(formatMoney(cash, currency))] : []),
    ...(card > 0 ? [messages.result.backByCard(formatMoney(card, currency))] : []),
  ].join(' ');
}

/** Refunds a sale or some of its tickets. Asks for a reason, and for a manager's PIN if the clerk lacks the permission. */
export function VoidDialog({ sale, view, reason: initialReason = '', event: initialEvent, onClose }: VoidDialogProps) {
  const [reason, setReason] = useState(initialReason);
  const tickets = refundableTickets(sale);
  const [excludedKeys, setExcludedKeys] = useState<ReadonlySet<string>>(
    () => new Set(initialEvent === undefined ? [] : tickets.filter(({ event }) => event !== initialEvent).map(({ key }) => key)),
  );
  const { run, busy, error, setError, dialog } = useAction(onClose);
  const selection = tickets.filter(({ key }) => !excludedKeys.has(key));
  const total = selection.reduce((sum, { price }) => sum + price, 0);
  const refundableCents = tickets.reduce((sum, { price }) => sum + price, 0);
  const { cash, card } = computeRefund(sale.payment, refundableCents, refundableCents - total, view.site.currency);
  const usedCount = selection.filter((ticket) => ticket.used).length;
  const isValid = reason.trim() !== '' && selection.length > 0;
  const refundBasis = `${sale.payment.kind} ${refundableCents}`;
  const [confirmedBasis, setConfirmedBasis] = useState(refundBasis);
  const submit = async () => {
    if (!isValid || busy) return;
    setConfirmedBasis(refundBasis);
    // If the sale changed while the dialog was open, warn once: the clerk may have counted out the old amount already.
    if (refundBasis !== confirmedBasis && error?.code !== 'refund_changed')
      return setError(messageError(localized('refund_changed', sale.sale)));
    const response = await run({
      op: 'void',
      sale: sale.sale,
      reason: reason.trim(),
      // List each ticket, so that the request is refused if somebody else has refunded one of them meanwhile.
      tickets: selection.map(({ event: id, number }) => ({ event: id, number })),
      ...(usedCount > 0 ? { manager: true } : {}),
      expects: { cash, card },
    });
    if (!response?.ok) return;
    onClose();
    toast(refundedText(cash, card, view.site.currency));
  };
  if (isOffline(view) && !busy && error === null) return <OfflineDialog title={messages.voiding.title(sale.sale)} onClose={onClose} />;
  return (
    <Dialog title={messages.voiding.title(sale.sale)} onClose={onClose}>
      <p>
        {total > 0 &&
          `${messages.voiding.refund(formatMoney(cash + card, view.site.currency), refundMethodText(cash, card, view.site.currency))} `}
        {usedCount === 0 && messages.voiding.text}
      </p>
      {usedCount > 0 && <p className="dialog-warning">{messages.voiding.used(usedCount)}</p>}
      <DialogForm onSubmit={submit}>
        {tickets.length > 1 && <TicketChoice tickets={tickets} excludedKeys={excludedKeys} onChange={setExcludedKeys} />}
        <fieldset className="options">
          <legend className="label">{messages.common.reason}</legend>
          {REASONS.map((key) => {
            const text = messages.voiding.reasons[key];
            return (
              <ToggleButton key={key} on={reason === text} onClick={() => setReason(text)}>
                {text}
              </ToggleButton>
            );
          })}
        </fieldset>
        <TextField label={messages.voiding.otherReason} maxLength={REASON_LENGTH_MAX} value={reason} onValue={setReason} />
        <ErrorLine error={error ?? (tickets.length === 0 && !busy ? messageError(localized('already_void', sale.sale)) : null)} />
      </DialogForm>
      <DialogActions
        close={messages.voiding.keep}
        confirm={selection.length === tickets.length ? messages.voiding.do : messages.voiding.some(selection.length)}
        danger
        disabled={busy || !isValid}
      />
      {dialog}
    </Dialog>
  );
}

interface RefundableTicket {
  readonly key: string;
  readonly event: string;
  readonly number: number;
  readonly price: number;
  readonly used: boolean;
  /** The ticket's label, for example "2 · Child". */
  readonly text: string;
}

function refundableTickets({ items }: SaleView): readonly RefundableTicket[] {
  return items.flatMap(({ event, eventName, categoryName, price, tickets, states }) =>
    tickets.flatMap((number, index) => {
      if (states[index] === 'void') return [];
      const text = [number, ...(spansSeveralEvents(items) ? [eventName] : []), categoryName].join(' · ');
      return [{ key: `${event} ${number}`, event, number, price, used: states[index] === 'used', text }];
    }),
  );
}

interface TicketChoiceProps {
  readonly tickets: readonly RefundableTicket[];
  /** The keys of the tickets that the clerk has left out of the refund. */
  readonly excludedKeys: ReadonlySet<string>;
  readonly onChange: (excludedKeys: ReadonlySet<string>) => void;
}

function TicketChoice({ tickets, excludedKeys, onChange }: TicketChoiceProps) {
  // If all tickets are selected, a tap selects only the tapped one. So start from a state in which all tickets are excluded.
  const baseKeys = excludedKeys.size === 0 ? tickets.map(({ key }) => key) : [...excludedKeys];
  const toggle = (key: string) =>
    onChange(new Set(baseKeys.includes(key) ? baseKeys.filter((other) => other !== key) : [...baseKeys, key]));
  return (
    <fieldset className="options" data-testid="void-tickets">
      <legend className="label">{messages.voiding.tickets}</legend>
      <ToggleButton
        on={excludedKeys.size === 0}
        onClick={() => onChange(new Set(excludedKeys.size === 0 ? tickets.map(({ key }) => key) : []))}
      >
        {messages.voiding.all(tickets.length)}
      </ToggleButton>
      {tickets.map(({ key, text, used }) => (
        <ToggleButton key={key} on={excludedKeys.size > 0 && !excludedKeys.has(key)} onClick={() => toggle(key)}>
          {used ? `${text} · ${messages.voiding.wasUsed}` : text}
        </ToggleButton>
      ))}
    </fieldset>
  );
}
