import { useRef, useState } from 'react';
import type { AskedSale, OpenSalesView } from '../../shared/ipc';
import type { ElsewhereSale } from '../../shared/printing';
import type { SaleView } from '../../shared/service';
import { bridge, unwrap } from '../common/bridge';
import { useEffect } from '../common/effects';

export interface OpenSales {
  readonly asked: readonly AskedSale[];
  readonly unprinted: readonly SaleView[];
  readonly elsewhere: readonly ElsewhereSale[];
}

/**
 * The unfinished sales of this kiosk, without the request in the result panel and the sale in the print dialog.
 * @param leftOpen a request that has left the result panel without an outcome
 */
export function useOpenSales(request: string | null, printing: string | null, leftOpen: string | null): OpenSales {
  const [open, setOpen] = useState<OpenSalesView | null>(null);
  const shown = useRef(new Set<string>());
  if (request !== null) shown.current.add(request);
  if (leftOpen !== null) shown.current.delete(leftOpen);

  useEffect(() => {
    const take = (next: OpenSalesView) => setOpen((old) => (old !== null && old.version > next.version ? old : next));
    const unsubscribe = bridge.onOpenSales(take);
    // If the first request fails, the next change brings the list.
    unwrap(bridge.openSales()).then(take, () => undefined);
    return unsubscribe;
  }, []);

  // The clerk has already seen this sale in the result panel.
  useEffect(() => {
    for (const { requestId, state } of open?.asked ?? [])
      if (state.kind !== 'checking' && state.kind !== 'cancelling' && shown.current.has(requestId)) void bridge.seen(requestId);
  }, [open]);

  const asked = (open?.asked ?? []).filter(({ requestId }) => !shown.current.has(requestId));
  const told = new Set(asked.map(({ requestId }) => requestId));
  const unprinted = (open?.unprinted ?? []).filter((other) => other.sale !== printing && !told.has(other.requestId));
  return { asked, unprinted, elsewhere: (open?.elsewhere ?? []).filter((other) => other.sale.sale !== printing) };
}
