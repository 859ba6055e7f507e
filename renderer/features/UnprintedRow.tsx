import { Printer } from 'lucide-react';
import { findName, formatSale, formatSoldCategories, formatSoldItems, groupByEvent } from '../../shared/api/orderText';
import type { KioskView } from '../../shared/api/service';
import { useRoute } from '../api/queries';
import { messages } from '../messages';
import { formatMoney, formatTimestamp } from '../ui/format';
import { ListRow } from '../ui/List';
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
  const eventCount = groupByEvent(items).length;
  return (
    <ListRow
      data-testid="unprinted-sale"
      title={eventCount > 1 ? formatSoldCategories(items, messages) : formatSoldItems(items, messages)}
      detail={[
        eventCount > 1
          ? `${messages.result.sale(sale.sale)} · ${messages.commands.forEvents(tickets.length, eventCount)}`
          : formatSale(sale.sale, items, tickets, messages),
        formatTimestamp(sale.at, view.site.timeZone),
        findName(view.session.clerks, sale.clerk),
        messages.common.kiosk(sale.kiosk),
      ].join(' · ')}
      value={formatMoney(total, view.site.currency)}
      action={{
        label: messages.common.print,
        icon: Printer,
        'aria-label': messages.openSales.printSale(sale.sale),
        onClick: () => onPrint(sale.sale),
      }}
      footer={
        <>
          {isKioskUnreachable && <p className="text-warn semibold">{messages.print.kioskUnreachable}</p>}
          <TerminalWarning sale={sale} className="text-warn semibold" />
          {hasPrintClaims && <p className="text-warn semibold">{warning}</p>}
        </>
      }
    />
  );
}
