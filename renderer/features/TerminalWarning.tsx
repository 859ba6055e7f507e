import { useContext } from 'react';
import type { SaleView } from '../../shared/api/service';
import { usesCard } from '../../shared/domain/takings';
import { messages } from '../messages';
import { KioskIdContext } from '../ui/errors';

/** Warns of another kiosk's card sale of which nothing is printed. Only that kiosk knows whether the card was approved. */
export function TerminalWarning({ sale, className }: { readonly sale: SaleView; readonly className: string }) {
  const isOwn = sale.kiosk === useContext(KioskIdContext);
  const isUnprinted = sale.status === 'live' && sale.items.every(({ printed }) => printed.every((claims) => claims === 0));
  return !isOwn && isUnprinted && usesCard(sale.payment) && <p className={className}>{messages.payment.checkTerminal(sale.kiosk)}</p>;
}
