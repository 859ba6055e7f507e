import { Printer } from 'lucide-react';
import { findName, formatSale, formatSoldItems } from '../../shared/api/orderText';
import type { KioskView } from '../../shared/api/service';
import { useRoute } from '../api/queries';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { formatMoney, formatTimestamp } from '../ui/format';
import { TerminalWarning } from './TerminalWarning';
import { listValidItems } from './TicketChoice';

interface UnprintedRowProps {
  readonly id: string;
  readonly view: KioskView;
  /** True if the kiosk that made the sale is unreachable. */
  readonly isKioskUnreachable?: boolean;
  readonly onPrint: (sale: string) => void;
}

/** A list row for a sale whose tickets have not been printed yet. Refunded tickets are left out. */
export function UnprintedRow({ id, view, isKioskUnreachable = false, onPrint }: UnprintedRowProps) {
  const sale = useRoute('openSaleDetails').data?.find((other) => other.sale === id);
  if (sale === undefined) return null;
  const items = listValidItems(sale);
  const total = sale.reversals.reduce((sum, refund) => sum - refund.total, sale.total);
  const tickets = items.flatMap((item) => item.tickets);
  const hasPrintClaims = sale.items.some((item) => item.printed.some((claims) => claims > 0));
  const warning = sale.replacements === undefined ? messages.openSales.unfinished : messages.replacing.unprinted;
  return (
    <li className="open-row" data-testid="unprinted-sale">
      <div className="open-text">
        <strong>{formatSoldItems(items, messages)}</strong>
        <span>
          {formatSale(sale.sale, items, tickets, messages)} · {formatMoney(total, view.site.currency)}
        </span>
        {isKioskUnreachable && <span className="text-warn semibold">{messages.print.kioskUnreachable}</span>}
        <TerminalWarning sale={sale} className="text-warn semibold" />
        {hasPrintClaims && <span className="text-warn semibold">{warning}</span>}
        <span className="quiet">
          {formatTimestamp(sale.at, view.site.timeZone)} · {findName(view.session.clerks, sale.clerk)} · {messages.common.kiosk(sale.kiosk)}
        </span>
      </div>
      <div className="open-actions cluster">
        <Button kind="primary" icon={Printer} aria-label={messages.openSales.printSale(sale.sale)} onClick={() => onPrint(sale.sale)}>
          {messages.common.print}
        </Button>
      </div>
    </li>
  );
}
