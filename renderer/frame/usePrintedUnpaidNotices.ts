import { useState } from 'react';
import { hasAccess, PRINT_ACCESS } from '../../shared/api/access';
import type { OpenSalesView } from '../../shared/api/ipc';
import { routeQuery, useQuery, useView } from '../api/queries';
import { messages } from '../messages';
import type { Notice } from './notices';

const toDismissalKey = (sale: string) => `unpaid ${sale}`;

/** Returns a notice for each sale that was printed here, and never paid or taken back elsewhere. Its *OK* outlasts a reload. */
export function usePrintedUnpaidNotices(): readonly Notice[] {
  const enabled = useView(({ session }) => hasAccess(session, PRINT_ACCESS));
  const select = ({ printedUnpaid = [], takenBack = [] }: OpenSalesView) => [
    ...printedUnpaid.map((sale) => ({ sale, isUnpaid: true })),
    ...takenBack.map((sale) => ({ sale, isUnpaid: false })),
  ];
  const { data: sales = [] } = useQuery({ ...routeQuery('openSales'), enabled, select });
  const [dismissed, setDismissed] = useState<readonly string[]>([]);
  const dismiss = (sale: string) => {
    sessionStorage.setItem(toDismissalKey(sale), 'seen');
    setDismissed((old) => [...old, sale]);
  };
  return sales
    .filter(({ sale }) => !dismissed.includes(sale) && sessionStorage.getItem(toDismissalKey(sale)) === null)
    .map(({ sale, isUnpaid }) => ({
      id: 'printed-unpaid',
      key: sale,
      kind: 'problem',
      title: isUnpaid ? messages.voiding.printedUnpaid(sale) : messages.pickUp.takenBack(sale),
      text: isUnpaid ? messages.voiding.printedUnpaidText : messages.pickUp.takenBackText,
      action: { label: messages.common.ok, run: () => dismiss(sale) },
    }));
}
