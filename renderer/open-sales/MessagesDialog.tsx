import { Printer } from 'lucide-react';
import type { ReactNode } from 'react';
import { ACTION_STATES, type ActionView } from '../../shared/api/actions';
import { describeCommand, describeCount, describeSale } from '../../shared/api/commandText';
import { findName, formatSale } from '../../shared/api/orderText';
import type { KioskView, SaleView } from '../../shared/api/service';
import { useSaleView } from '../api/queries';
import { RefundDue } from '../features/LargeAmount';
import { isOffline } from '../features/offline';
import { UnprintedRow } from '../features/UnprintedRow';
import { acknowledge, getCheckingText, useAction } from '../features/useAction';
import { ignoreDoubleTap } from '../input/touch';
import { messages, region } from '../messages';
import { Button } from '../ui/Button';
import { Dialog, DialogActions } from '../ui/Dialog';
import { ErrorLine, ErrorText, refusalError } from '../ui/errors';
import { formatMoney, formatTimestamp } from '../ui/format';
import { ScrollRegion } from '../ui/layout';
import type { UnfinishedItems } from './useUnfinishedItems';

const NO_UNFINISHED_ITEMS: UnfinishedItems = { actions: [], unprinted: [], remoteSales: [] };

interface MessagesDialogProps {
  /** Null if nobody is signed in. */
  readonly unfinishedItems: UnfinishedItems | null;
  readonly view: KioskView;
  readonly onPrint: (sale: string) => void;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

/** The Messages dialog. It lists all notices, delayed actions and unprinted sales, with buttons to resolve them. */
export function MessagesDialog({ unfinishedItems, view, onPrint, onClose, children }: MessagesDialogProps) {
  const { actions, unprinted, remoteSales } = unfinishedItems ?? NO_UNFINISHED_ITEMS;
  const unreachableSales = remoteSales.filter((other) => other.isKioskUnreachable);
  return (
    <Dialog title={messages.openSales.title} onClose={onClose}>
      <ScrollRegion className="open-list stack scroll" aria-label={messages.openSales.title}>
        {actions.length > 0 && (
          <>
            <h3>{messages.actions.title}</h3>
            {actions.some(({ state }) => state === 'done' || state === 'refused') && <p className="hint">{messages.actions.hint}</p>}
            <ul>
              {actions.map((action) => (
                <ActionRow key={action.command.requestId} action={action} view={view} onPrint={onPrint} />
              ))}
            </ul>
          </>
        )}
        {children}
        {unfinishedItems !== null && !isOffline(view) && actions.length + unprinted.length + unreachableSales.length === 0 && (
          <p className="open-none">{messages.openSales.none}</p>
        )}
        {unprinted.length > 0 && <h3>{messages.openSales.unprintedTitle}</h3>}
        <ul>
          {unprinted.map(({ sale }) => (
            <UnprintedRow key={sale} id={sale} view={view} onPrint={onPrint} />
          ))}
        </ul>
        {unreachableSales.length > 0 && <h3>{messages.openSales.elsewhereTitle}</h3>}
        <ul>
          {unreachableSales.map(({ sale }) => (
            <UnprintedRow key={sale} id={sale} view={view} onPrint={onPrint} />
          ))}
        </ul>
      </ScrollRegion>
      <DialogActions close={messages.common.close} focusClose />
    </Dialog>
  );
}

function ActionRow({ action, view, onPrint }: { action: ActionView; view: KioskView; onPrint: (sale: string) => void }) {
  const { command, response } = action;
  const cancelAction = useAction();
  const sale = useSaleView(response?.ok && (response.op === 'buy' || response.op === 'payment') ? response.sale : null);
  const state = response?.ok === false && response.said?.code === 'outcome_forgotten' ? 'unknown' : action.state;
  const { isOpen, isUnpaid } = ACTION_STATES[action.state];
  const isUnprinted =
    sale === null || sale.items.some(({ printed, states }) => states.some((ticket, index) => ticket !== 'void' && printed[index] === 0));
  // An unpaid sale would be offered for printing once its message is gone, so the message stays while it has an unprinted ticket.
  const mayDismiss = !isOpen && !(isUnpaid && isUnprinted);
  const { clerks } = view.session;
  const site = { ...view.site, events: view.events, packages: view.packages, clerks, messages };
  return (
    <li className={`open-row open-row-${state}`} data-testid="delayed-action" data-state={state}>
      <div className="open-text">
        <strong>
          {messages.actions.states[state]} ·{' '}
          {command.op === 'buy' && response?.ok && response.op === 'buy'
            ? describeSale(response, command.guest, site)
            : describeCommand(command, site)}
        </strong>
        <span>
          {sale !== null && sale.status !== 'live' && !isOpen
            ? messages.openSales.voidedText(sale.sale)
            : describeOutcome(action, view.site.currency)}
        </span>
        {action.cancelRefusal && sale?.status === 'live' && <ErrorText error={refusalError(action.cancelRefusal)} />}
        <ErrorLine error={cancelAction.error} className="text-warn semibold" />
        <span className="quiet">
          {formatTimestamp(command.at, view.site.timeZone)} · {findName(clerks, command.clerk)}
        </span>
      </div>
      <div className="open-actions cluster">
        {state === 'checking' && command.op === 'buy' && (
          <Button onClick={() => void cancelAction.run({ op: 'cancel', target: command.requestId })}>
            {messages.openSales.cancelSale}
          </Button>
        )}
        {sale?.status === 'live' && !isUnpaid && (command.op === 'buy' || isUnprinted) && (
          <Button kind="primary" icon={Printer} onClick={() => onPrint(sale.sale)}>
            {messages.common.print}
          </Button>
        )}
        {mayDismiss && <Button onClick={ignoreDoubleTap(() => void acknowledge(command.requestId))}>{messages.common.ok}</Button>}
      </div>
      {cancelAction.approval}
    </li>
  );
}

function describePaid({ total, payment }: Pick<SaleView, 'total' | 'payment'>, currency: string): string {
  const changeText = payment.change > 0 ? ` · ${messages.result.changeDue} ${formatMoney(payment.change, currency)}` : '';
  return `${formatMoney(total, currency)} ${messages.payment.kinds[payment.kind]}${changeText}`;
}

/** Describes the outcome of an action, and what the clerk still has to do. */
function describeOutcome({ response, state }: ActionView, currency: string): ReactNode {
  if (state === 'cancelling') return messages.openSales.cancellingText;
  if (response === null) return getCheckingText();
  if (!response.ok)
    return response.op === 'buy' && response.reason === 'cancelled' ? (
      messages.result.cancelledText
    ) : (
      <ErrorText error={refusalError(response)} />
    );
  switch (response.op) {
    case 'buy': {
      const { sale, items, tickets } = response;
      if (state === 'not_cancelled') return messages.payment.notCancelled(sale);
      return `${formatSale(sale, items, tickets, messages)} · ${describePaid(response, currency)}`;
    }
    case 'payment':
      return describePaid(response, currency);
    case 'void':
      return (
        <span className="refund-row flex-column">
          <RefundDue refund={response.refund} currency={currency} />
        </span>
      );
    case 'replace':
      return response.notQueued ? messages.replacing.notQueued : messages.replacing.queued;
    case 'admit':
      return (
        messages.gate.markManual(messages.gate.done[response.action], response.manual) +
        (response.unmatched ? ` · ${messages.gate.lists.unmatched}` : '') +
        (response.check === null ? '' : ` · ${messages.gate.checkId(response.check)}`)
      );
    case 'shift':
      return response.closed ? describeCount(response.closed, { currency, region, messages }) : messages.actions.doneText;
    default:
      return messages.actions.doneText;
  }
}
