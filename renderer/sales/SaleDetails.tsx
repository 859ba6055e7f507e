import { Ban, Printer } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import type { KioskView, SaleView } from '../../shared/api/service';
import { formatTicketRanges } from '../../shared/i18n/ticketText';
import { OfflineDialog } from '../features/OfflineDialog';
import { isOffline } from '../features/offline';
import { findName, lineText } from '../features/orderText';
import { useAction } from '../features/useAction';
import { VoidDialog } from '../features/VoidDialog';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Dialog, DialogActions } from '../ui/Dialog';
import { ErrorLine } from '../ui/errors';
import { formatMoney, formatTimestamp } from '../ui/format';

interface SaleDetailsProps {
  readonly sale: SaleView;
  readonly view: KioskView;
  readonly onPrint: (sale: string) => void;
}

export function SaleDetails({ sale, view, onPrint }: SaleDetailsProps) {
  const [refundOpen, setRefundOpen] = useState(false);
  const [correctionOpen, setCorrectionOpen] = useState(false);
  const { currency, timeZone } = view.site;
  const clerkName = (id: string) => findName(view.session.clerks, id);
  const { payment, reversals } = sale;
  return (
    <article className="details-card flex-column" data-testid="sale-details" data-sale={sale.sale} data-status={sale.status}>
      <header className="details-head flex-row">
        <h3>
          {messages.result.sale(sale.sale)} · {formatMoney(sale.total, currency)}
        </h3>
        <span className={`chip ${sale.status === 'live' ? 'chip-member' : 'chip-removed'}`}>{messages.sales.statuses[sale.status]}</span>
      </header>
      <ul className="details-items stack">
        {sale.items.map((item) => {
          const printCount = Math.max(...item.printed);
          return (
            <li key={`${item.event}/${item.category}`}>
              <strong>{lineText(item.tickets.length, item.eventName, item.categoryName)}</strong>
              <span className="hint">
                {messages.sales.tickets(formatTicketRanges(item.tickets), item.tickets.length)} · {messages.sales.printed(printCount)}
                {(['used', 'void'] as const).map((state) => {
                  const numbers = item.tickets.filter((_, index) => item.states[index] === state);
                  return numbers.length === 0
                    ? ''
                    : ` · ${messages.result.numbers(formatTicketRanges(numbers))} ${messages.sales.states[state]}`;
                })}
                {item.manual && ` · ${messages.result.numbers(formatTicketRanges(item.manual))} ${messages.gate.admittedManually}`}
              </span>
              <strong className="details-amount numeric">{formatMoney(item.price * item.tickets.length, currency)}</strong>
            </li>
          );
        })}
      </ul>
      <dl className="facts">
        <Fact label={messages.sales.payment}>
          {payment.kind === 'split'
            ? messages.payment.parts(formatMoney(payment.given, currency), formatMoney(sale.total - payment.given, currency))
            : messages.payment.kinds[payment.kind]}
          {payment.kind === 'cash' &&
            payment.change > 0 &&
            ` · ${messages.payment.both(formatMoney(payment.given, currency), formatMoney(payment.change, currency))}`}
          {payment.rounding !== 0 && ` · ${messages.shift.rounding} ${formatMoney(payment.rounding, currency)}`}
        </Fact>
        <Fact label={messages.sales.when}>{formatTimestamp(sale.at, timeZone)}</Fact>
        <Fact label={messages.sales.clerk}>{clerkName(sale.clerk)}</Fact>
        <Fact label={messages.sales.kiosk}>{messages.common.kiosk(sale.kiosk)}</Fact>
        {sale.unreported && (
          <Fact label={messages.sales.status} wide>
            {messages.reserve.unreported}
          </Fact>
        )}
        {reversals.map(({ slot, at, clerk, kiosk, approver, reason, total, items }) => (
          <Fact key={slot} label={messages.reports.back} wide>
            {[
              messages.sales.tickets(
                formatTicketRanges(items.flatMap(({ tickets }) => tickets)),
                items.flatMap(({ tickets }) => tickets).length,
              ),
              formatMoney(total, currency),
              formatTimestamp(at, timeZone),
              clerkName(clerk),
              messages.common.kiosk(kiosk),
              ...(approver === null ? [] : [messages.sales.approver(clerkName(approver))]),
              ...(reason === null ? [] : [reason]),
            ].join(' · ')}
          </Fact>
        ))}
      </dl>
      {sale.status === 'live' && (
        <div className="details-actions cluster">
          <Button kind="primary" icon={Printer} onClick={() => onPrint(sale.sale)}>
            {messages.common.print}
          </Button>
          <Button icon={Ban} onClick={() => setRefundOpen(true)}>
            {messages.common.refund}
          </Button>
          {sale.total > 0 && <Button onClick={() => setCorrectionOpen(true)}>{messages.sales.correct}</Button>}
        </div>
      )}
      {correctionOpen && <CorrectPaymentDialog sale={sale} view={view} onClose={() => setCorrectionOpen(false)} />}
      {refundOpen && <VoidDialog sale={sale} view={view} onClose={() => setRefundOpen(false)} />}
    </article>
  );
}

function Fact({ label, wide = false, children }: { label: string; wide?: boolean; children: ReactNode }) {
  return (
    <div className={wide ? 'fact fact-wide' : 'fact'}>
      <dt className="note">{label}</dt>
      <dd>{children}</dd>
    </div>
  );
}

interface CorrectPaymentDialogProps {
  readonly sale: SaleView;
  readonly view: KioskView;
  readonly onClose: () => void;
}

function CorrectPaymentDialog({ sale, view, onClose }: CorrectPaymentDialogProps) {
  const { run, busy, error, dialog } = useAction(onClose);
  const correctPayment = async (kind: 'cash' | 'card') => {
    if ((await run({ op: 'payment', sale: sale.sale, payment: { kind } }))?.ok) onClose();
  };
  if (isOffline(view) && !busy && error === null) return <OfflineDialog title={messages.sales.correct} onClose={onClose} />;
  return (
    <Dialog title={messages.sales.correct} onClose={onClose}>
      <p>{messages.sales.correctText}</p>
      <ErrorLine error={error} />
      <DialogActions>
        {(['cash', 'card'] as const)
          .filter((kind) => kind !== sale.payment.kind)
          .map((kind) => (
            <Button kind="primary" key={kind} disabled={busy} onClick={() => void correctPayment(kind)}>
              {messages.payment.kinds[kind]}
            </Button>
          ))}
      </DialogActions>
      {dialog}
    </Dialog>
  );
}
