import { Ticket } from 'lucide-react';
import { findName } from '../../../shared/api/orderText';
import type { KioskView } from '../../../shared/api/service';
import { findSaleName } from '../../../shared/domain/sales/sales';
import { getSiteTime } from '../../api/clock';
import { useRoute } from '../../api/queries';
import { messages } from '../../messages';
import { formatMoney, formatShortDateTime } from '../../ui/format';
import { ListRow } from '../../ui/List';
import { formatSaleTitle, listSaleContents } from '../sold-tickets/saleText';
import { TerminalWarning } from '../sold-tickets/TerminalWarning';
import { listValidItems } from '../sold-tickets/TicketChoice';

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
  const hasPrintClaims = sale.items.some((item) => item.printed.some((claims) => claims > 0));
  const warning = sale.replacements === undefined ? messages.openSales.unfinished : messages.replacing.unprinted;
  return (
    <ListRow
      data-testid="unprinted-sale"
      lead={<Ticket />}
      title={formatSaleTitle(sale.reversals.length === 0 ? sale : { items }, findSaleName(sale))}
      detail={[
        formatShortDateTime(sale.at, view.site.timeZone, getSiteTime()),
        messages.result.sale(sale.sale),
        ...listSaleContents(items),
        findName(view.session.clerks, sale.clerk),
        messages.common.kiosk(sale.kiosk),
      ].join(' · ')}
      value={formatMoney(total, view.site.currency)}
      action={{
        label: messages.common.print,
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
