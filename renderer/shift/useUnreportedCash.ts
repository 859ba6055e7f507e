import { useState } from 'react';
import type { KioskView } from '../../shared/service';
import { takingsOf } from '../../shared/takings';
import { bridge, unwrap } from '../common/bridge';
import { useEffect } from '../common/effects';

/** The cents that this kiosk's unreported sales brought to the drawer of a shift; null while that is not known. */
export function useUnreportedCash({ reserve, site }: KioskView, shift: number): number | null {
  const [cash, setCash] = useState<number | null>(null);
  const ids = reserve?.unreported ?? [];
  // biome-ignore lint/correctness/useExhaustiveDependencies: each view has a new list
  useEffect(() => {
    let current = true;
    setCash(null);
    Promise.all(ids.map((id) => unwrap(bridge.sale(id)))).then(
      (sales) => {
        const cents = sales.map((sale) => (sale?.shift === shift ? takingsOf(sale.payment, sale.total, site.currency).cash : 0));
        if (current) setCash(cents.reduce((sum, one) => sum + one, 0));
      },
      () => undefined,
    );
    return () => {
      current = false;
    };
  }, [ids.join(), shift]);
  return cash;
}
