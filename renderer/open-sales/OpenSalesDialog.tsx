import { Printer } from 'lucide-react';
import { type ReactNode, useRef, useState } from 'react';
import type { AskedSale } from '../../shared/ipc';
import type { KioskView } from '../../shared/service';
import { isAlone } from '../common/alone';
import { bridge, unwrap } from '../common/bridge';
import { Dialog } from '../common/Dialog';
import { useEffect } from '../common/effects';
import { type Fault, FaultText, faultOf, faultOfSaid, refusalFault } from '../common/Fault';
import { logTime } from '../common/format';
import { orderText, saleText } from '../common/orderText';
import { UnprintedRow } from '../common/UnprintedRow';
import { messages } from '../messages';
import type { OpenSales } from './useOpenSales';

const NOTHING: OpenSales = { asked: [], unprinted: [], elsewhere: [] };

interface OpenSalesDialogProps {
  /** Null if nobody is signed in. */
  readonly open: OpenSales | null;
  readonly view: KioskView;
  readonly onPrint: (sale: string) => void;
  readonly onClose: () => void;
  /** The other messages. */
  readonly children: ReactNode;
}

/** All messages, and the unfinished sales of this kiosk, with buttons to finish them. */
export function OpenSalesDialog({ open, view, onPrint, onClose, children }: OpenSalesDialogProps) {
  const { asked, unprinted, elsewhere } = open ?? NOTHING;
  const away = elsewhere.filter((other) => other.away).map(({ sale }) => sale);
  const close = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    close.current?.focus();
  }, []);
  return (
    <Dialog title={messages.open.title} onClose={onClose}>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable by the keyboard */}
      <section className="open-list" aria-label={messages.open.title} tabIndex={0}>
        {children}
        {open !== null && !isAlone(view) && asked.length + unprinted.length + away.length === 0 && (
          <p className="open-none">{messages.open.none}</p>
        )}
        {asked.length > 0 && <h3>{messages.open.askedTitle}</h3>}
        <ul>
          {asked.map((sale) => (
            <AskedRow key={sale.requestId} sale={sale} view={view} onPrint={onPrint} />
          ))}
        </ul>
        {unprinted.length > 0 && <h3>{messages.open.unprintedTitle}</h3>}
        <ul>
          {unprinted.map((sale) => (
            <UnprintedRow key={sale.sale} sale={sale} view={view} onPrint={onPrint} />
          ))}
        </ul>
        {away.length > 0 && <h3>{messages.open.elsewhereTitle}</h3>}
        <ul>
          {away.map((sale) => (
            <UnprintedRow key={sale.sale} sale={sale} view={view} onPrint={onPrint} />
          ))}
        </ul>
      </section>
      <div className="dialog-actions">
        <button ref={close} type="button" className="button" onClick={onClose}>
          {messages.open.close}
        </button>
      </div>
    </Dialog>
  );
}

interface AskedRowProps {
  readonly sale: AskedSale;
  readonly view: KioskView;
  readonly onPrint: (sale: string) => void;
}

function AskedRow({ sale: { requestId, at, items, state }, view, onPrint }: AskedRowProps) {
  /** The result of the last action; null for none. */
  const [said, setSaid] = useState<string | Fault | null>(null);
  const send = (request: Parameters<typeof bridge.execute>[0]) => {
    setSaid(request.op === 'buy' ? messages.open.sentAgain : null);
    // A final answer comes with the next list. Here is only the reason if there is none.
    unwrap(bridge.execute(request)).then(
      (answer) => setSaid(answer.ok ? null : refusalFault(answer)),
      (error: unknown) => setSaid(faultOf(error)),
    );
  };
  return (
    <li className={`open-row open-row-${state.kind}`} data-testid="asked-sale" data-state={state.kind}>
      <div className="open-text">
        <strong>
          {messages.open.states[state.kind]} · {whatOf(items, view)}
        </strong>
        <span>{stateText({ state, items })}</span>
        {said !== null && state.kind === 'checking' && (
          <span className="open-said" role="status">
            {typeof said === 'string' ? said : <FaultText fault={said} />}
          </span>
        )}
        <span className="quiet request">
          {logTime(at, view.site.timeZone)} · {requestId}
        </span>
      </div>
      <div className="open-actions">
        {state.kind === 'checking' && (
          <>
            <button
              type="button"
              className="button button-primary"
              onClick={() => send({ op: 'buy', id: requestId, items: items.map((item) => ({ ...item })) })}
            >
              {messages.open.sendAgain}
            </button>
            <button type="button" className="button" onClick={() => send({ op: 'cancel', target: requestId })}>
              {messages.open.cancelSale}
            </button>
          </>
        )}
        {state.kind === 'sold' && (
          <button type="button" className="button button-primary" onClick={() => onPrint(state.sale)}>
            <Printer aria-hidden="true" />
            {messages.open.print}
          </button>
        )}
        {state.kind !== 'checking' && state.kind !== 'cancelling' && (
          <button type="button" className="button" onClick={() => void bridge.seen(requestId)}>
            {messages.open.seen}
          </button>
        )}
      </div>
    </li>
  );
}

function stateText({ state, items }: Pick<AskedSale, 'state' | 'items'>): ReactNode {
  switch (state.kind) {
    case 'checking':
      return messages.open.checkingText;
    case 'cancelling':
      return messages.open.cancellingText;
    case 'sold':
      return saleText(state.sale, items, state.tickets);
    case 'voided':
      return messages.open.voidedText(state.sale);
    case 'not_sold':
    case 'not_cancelled':
      return <FaultText fault={faultOfSaid(state.said)} />;
  }
}

function whatOf(items: AskedSale['items'], view: KioskView): string {
  return items.length === 0 ? messages.open.unknown : orderText(items, view.events);
}
