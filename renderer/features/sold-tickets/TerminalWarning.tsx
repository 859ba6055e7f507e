import { useContext } from 'react';
import type { Amounts } from '../../../shared/api/actions';
import type { SaleView } from '../../../shared/api/service';
import { messages } from '../../messages';
import { KioskIdContext } from '../../ui/errors';
import { formatMoney } from '../../ui/format';

/** Warns of another kiosk's card sale that may not be paid. */
export function TerminalWarning({ sale, className }: { readonly sale: SaleView; readonly className: string }) {
  const isOwn = sale.kiosk === useContext(KioskIdContext);
  return !isOwn && sale.mayBeUnpaid && <p className={className}>{messages.payment.checkTerminal(sale.kiosk)}</p>;
}

/** Says how the Z report will differ from the terminal and the drawer, because an unpaid sale was refunded elsewhere. */
export function ExcessWarning({ excess, currency, className }: { excess: Amounts; currency: string; className?: string }) {
  const parts = (['card', 'cash'] as const).filter((part) => excess[part] > 0);
  return parts.map((part) => (
    <span key={part} className={className}>
      {messages.payment.excess[part](formatMoney(excess[part], currency))}
    </span>
  ));
}
