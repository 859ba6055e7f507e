import { useState } from 'react';
import { findCashTaken } from '../../../shared/api/actions';
import { quoteRefund } from '../../../shared/api/refundQuote';
import type { ScannedTicket } from '../../../shared/api/reports';
import type { KioskView, SaleView } from '../../../shared/api/service';
import type { VoidResponse } from '../../../shared/commands/sales/void.format';
import { REASON_LENGTH_MAX } from '../../../shared/constants';
import { hasTakenPlace } from '../../../shared/domain/events/eventTimes';
import { localized } from '../../../shared/i18n/messages';
import { formatTicketRanges } from '../../../shared/i18n/ticketText';
import { call } from '../../api/call';
import { getSiteTime } from '../../api/clock';
import { useRoute } from '../../api/queries';
import { ignoreDoubleTap } from '../../input/touch';
import { useDialogScan } from '../../input/useScan';
import { messages } from '../../messages';
import { ToggleButton } from '../../ui/Button';
import { Dialog, DialogActions, DialogForm } from '../../ui/Dialog';
import { ErrorLine, inputError, messageError, toDisplayError } from '../../ui/errors';
import { FieldGroup, TextField } from '../../ui/fields';
import { formatMoney, formatTimestamp } from '../../ui/format';
import { type Draft, useForm } from '../actions/FormDialog';
import { OnlineDialog } from '../actions/OnlineDialog';
import { useDelayedActions } from '../actions/useAction';
import { describeFailure, LargeAmount, RefundDue, showRefundToast } from '../cash/LargeAmount';
import { HandedOverWarning } from './HandedOverWarning';
import { TerminalWarning } from './TerminalWarning';
import {
  filterSelected,
  findSupersedingReplacement,
  listValidTickets,
  TicketChoice,
  type TicketSelection,
  ticketKey,
} from './TicketChoice';

const REASONS = ['changed', 'wrong', 'payment', 'duplicate'] as const;

interface VoidDialogProps {
  /** The latest state of the sale to refund. It may change while the dialog is open. */
  readonly sale: SaleView;
  readonly view: KioskView;
  /** The initial value of the reason field. */
  readonly reason?: string;
  /** The cancelled event whose tickets are selected initially. By default, those of all cancelled events are. */
  readonly event?: string;
  /** Tickets that the clerk has already scanned. If there are any, only those whose code is still current are selected initially. */
  readonly scans?: readonly ScannedTicket[];
  readonly onClose: () => void;
}

/** Refunds a sale or some of its tickets. Asks for a reason, and for a manager's PIN if the clerk lacks the permission. */
export function VoidDialog({ sale, view, reason: initialReason = '', event, scans: initialScans = [], onClose }: VoidDialogProps) {
  const [reason, setReason] = useState(initialReason);
  /** The button that the clerk has tapped. It counts, and not the wording of the reason, which can be edited. */
  const [cause, setCause] = useState<(typeof REASONS)[number] | null>(null);
  const [wasCashTaken, setCashTaken] = useState<boolean | null>(null);
  const tickets = listValidTickets(sale);
  const [scans, setScans] = useState(initialScans);
  const listCurrentKeys = (list: readonly ScannedTicket[]) => list.filter((scan) => !findSupersedingReplacement(sale, scan)).map(ticketKey);
  const [choice, setChoice] = useState<TicketSelection>(() => {
    if (scans.length > 0) return listCurrentKeys(scans);
    const dueEvents = event === undefined ? view.events.filter(({ cancelled }) => cancelled).map(({ id }) => id) : [event];
    return tickets.filter((ticket) => tickets.length === 1 || dueEvents.includes(ticket.event)).map(ticketKey);
  });
  const selection = filterSelected(tickets, choice);
  // A replaced ticket needs its new code or a manager, because the customer may be somebody who found the lost original.
  const unscannedReplacements = selection
    .filter((ticket) => !listCurrentKeys(scans).includes(ticketKey(ticket)))
    .flatMap(({ replacement }) => replacement ?? []);
  const refundableCents = tickets.reduce((sum, { price }) => sum + price, 0);
  const { currency } = view.site;
  const { data: facts, error: factsError } = useRoute('refundFacts', sale.sale);
  // List each ticket, so that the request is refused if somebody else has refunded one of them meanwhile.
  const chosen = selection.map(({ event, number }) => ({ event, number }));
  const wish = { tickets: chosen, unpaid: cause === 'payment' || undefined, cashTaken: wasCashTaken || undefined };
  const quote = facts && chosen.length > 0 ? quoteRefund(sale, facts, wish) : null;
  const isUnanswered = quote?.asksAboutCash === true && wasCashTaken === null;
  const checkElsewhere = quote?.back.check && sale.kiosk !== view.kiosk.id ? messages.checks.inOtherDrawer(sale.kiosk) : null;
  const advice = checkElsewhere ?? (quote?.awaitsUpdate && !isUnanswered ? messages.voiding.awaitsUpdate : null);
  const actions = useDelayedActions();
  const usedCount = selection.filter((ticket) => ticket.isUsed).length;
  const events = view.events.filter(({ id }) => selection.some((ticket) => ticket.event === id));
  const pastEvents = events.filter((one) => hasTakenPlace(one, getSiteTime()));
  const goesOnSale = events.length > 0 && !events.some(({ cancelled }) => cancelled);
  const manager = usedCount > 0 || unscannedReplacements.length > 0;
  const draft: Draft<'void'> =
    quote === null || isUnanswered || reason.trim() === ''
      ? 'incomplete'
      : { op: 'void', sale: sale.sale, reason: reason.trim(), tickets: chosen, ...(manager && { manager }), ...quote.fields };
  const isValid = draft !== 'incomplete';
  const refundBasis = `${sale.payment.kind} ${refundableCents}`;
  const [confirmedBasis, setConfirmedBasis] = useState(refundBasis);
  // If the sale changed while the dialog was open, warn once: the clerk may have counted out the old amount already.
  const warn = (): boolean => {
    setConfirmedBasis(refundBasis);
    const isNews = refundBasis !== confirmedBasis && error?.code !== 'refund_changed';
    if (isNews) setError(messageError(localized('refund_changed', sale.sale)));
    return isNews;
  };
  // The response counts. The shift may have been closed just now, and its check is then on the way to the bank.
  const onSaved = ({ refund, noLongerOwed = 0 }: VoidResponse) =>
    showRefundToast(refund, currency, describeFailure({ noLongerOwed }, currency)[0] ?? (refund.owed ? null : advice));
  const { submit, disabled, busy, error, setError, dialog } = useForm({ toRequest: () => draft, warn, onSaved, onClose });
  const addScan = async (text: string) => {
    const { scanned } = await call('search', { text, limit: 1 });
    if (scanned?.sale !== sale.sale) return setError(inputError(() => messages.voiding.otherSale(sale.sale)));
    const isValid = tickets.some((ticket) => ticketKey(ticket) === ticketKey(scanned));
    setError(isValid ? null : messageError(localized('ticket_refunded', sale.sale)));
    setScans((old) => [...old, scanned]);
    setChoice((old) => [...old, ...listCurrentKeys([scanned])]);
  };
  useDialogScan((text) => busy || void addScan(text).catch((cause) => setError(toDisplayError(cause))));
  const chooseCause = (key: (typeof REASONS)[number]) => {
    setCause(key);
    setReason(messages.voiding.reasons[key]);
  };
  const editReason = (text: string) => {
    // Words may be added to the button's. Any other text is another reason.
    if (cause !== null && !text.startsWith(messages.voiding.reasons[cause])) setCause(null);
    setReason(text);
  };
  const describeNextStep = () => {
    if (selection.length === 0) return messages.voiding.chooseTickets;
    if (isUnanswered) return messages.voiding.cash.choose;
    if (reason.trim() === '') return messages.voiding.chooseReason;
    return selection.length === tickets.length ? messages.voiding.confirm : messages.voiding.confirmPartial(selection.length);
  };
  if (findCashTaken(actions, sale.sale)?.state === 'changing')
    return (
      <Dialog title={messages.voiding.title(sale.sale)} onClose={onClose}>
        <ErrorLine error={messageError(localized('change_waits', sale.sale))} />
        <DialogActions close={messages.common.close} />
      </Dialog>
    );
  return (
    <OnlineDialog className="refund-dialog" title={messages.voiding.title(sale.sale)} onClose={onClose}>
      <div className="refund-summary stack" data-ready={isValid}>
        {quote !== null && !isUnanswered ? (
          <RefundDue refund={quote.back} currency={currency} isPlanned />
        ) : (
          <span className="refund-due flex-column">
            <LargeAmount
              label={isUnanswered ? messages.voiding.cash.part : messages.voiding.chooseTickets}
              amount={formatMoney(quote?.booked.cash ?? 0, currency)}
              testId="refund-due"
            />
          </span>
        )}
        {quote?.asksAboutCash && (
          <FieldGroup className="options" label={messages.voiding.cash.question(formatMoney(quote.booked.cash, currency))}>
            {[true, false].map((answer) => (
              <ToggleButton key={String(answer)} pressed={wasCashTaken === answer} onClick={() => setCashTaken(answer)}>
                {messages.voiding.cash[answer ? 'yes' : 'no']}
              </ToggleButton>
            ))}
          </FieldGroup>
        )}
        {advice && <p className="dialog-warning">{advice}</p>}
        {quote !== null &&
          !isUnanswered &&
          describeFailure(quote, currency).map((text) => (
            <p key={text} className="hint">
              {text}
            </p>
          ))}
        <HandedOverWarning sale={sale} />
        <TerminalWarning sale={sale} className="dialog-warning" />
        <ReplacedCodeWarning sale={sale} scans={scans} view={view} />
        {unscannedReplacements.length > 0 && (
          <p className="dialog-warning">
            {messages.voiding.replaced(formatTicketRanges(unscannedReplacements.map(({ number }) => number)), unscannedReplacements.length)}
          </p>
        )}
        {pastEvents.length > 0 && <p className="dialog-warning">{messages.voiding.past(pastEvents[0]!.name, pastEvents.length)}</p>}
        {usedCount > 0 && <p className="dialog-warning">{messages.voiding.used(usedCount)}</p>}
        {usedCount + pastEvents.length === 0 && <p className="hint">{messages.voiding[goesOnSale ? 'text' : 'onlyInvalid']}</p>}
        <ErrorLine
          error={error ?? factsError ?? (tickets.length === 0 && !busy ? messageError(localized('already_void', sale.sale)) : null)}
        />
      </div>
      <TicketChoice label={messages.voiding.tickets} view={view} tickets={tickets} selection={choice} onChange={setChoice} />
      <DialogForm onSubmit={submit}>
        <FieldGroup className="options" label={messages.common.reason}>
          {REASONS.map((key) => {
            const text = messages.voiding.reasons[key];
            return (
              <ToggleButton key={key} pressed={cause === key} onClick={ignoreDoubleTap(() => chooseCause(key))}>
                {text}
              </ToggleButton>
            );
          })}
        </FieldGroup>
        <TextField label={messages.voiding.otherReason} maxLength={REASON_LENGTH_MAX} value={reason} onValue={editReason} />
      </DialogForm>
      <DialogActions close={messages.voiding.keep} confirm={describeNextStep()} danger disabled={disabled} />
      {dialog}
    </OnlineDialog>
  );
}

/** Shows a warning if a scanned code belongs to a ticket that has since been replaced. The warning includes the time of the replacement. */
export function ReplacedCodeWarning({ sale, scans, view }: { sale: SaleView; scans: readonly ScannedTicket[]; view: KioskView }) {
  const replacement = scans.flatMap((scan) => findSupersedingReplacement(sale, scan) ?? []).at(-1);
  if (replacement === undefined) return null;
  return (
    <p className="dialog-warning" role="status">
      {messages.sales.oldCode(replacement.number, formatTimestamp(replacement.at, view.site.timeZone))}
    </p>
  );
}
