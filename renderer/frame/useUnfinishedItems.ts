import { hasAccess, PRINT_ACCESS } from '../../shared/api/access';
import { type ActionView, isAsked } from '../../shared/api/actions';
import type { RemoteSale } from '../../shared/api/ipc';
import { isInProgress, type PrintJob } from '../../shared/api/printing';
import type { SaleRef } from '../../shared/api/service';
import { routeQuery, usePrintQueue, useQuery, useView } from '../api/queries';
import { useUnwatchedActions } from '../features/actions/useAction';
import { listAskedJobs } from '../features/print-jobs/printStage';
import { useCheckout } from '../sell/checkout/store';
import { usePlace } from './navigation';

export interface UnfinishedItems {
  readonly actions: readonly ActionView[];
  /** The jobs that wait for an answer. Their sales are left out of the lists below. */
  readonly jobs: readonly PrintJob[];
  readonly unprinted: readonly SaleRef[];
  /** Unprinted sales that other kiosks made. */
  readonly remoteSales: readonly RemoteSale[];
}

/** Returns the delayed actions that are not shown on any screen. A seller has the question of a card sale on the screen. */
export function useUnfinishedActions(): readonly ActionView[] {
  const isSeller = useView(({ session }) => hasAccess(session, ['sell']));
  return useUnwatchedActions().filter((action) => !isSeller || !isAsked(action));
}

/** Returns those actions, and all unprinted sales except the one that the clerk is printing. */
export function useUnfinishedItems(): UnfinishedItems {
  const [actions, queue, saleToPrint] = [useUnfinishedActions(), usePrintQueue(), usePlace((place) => place.saleToPrint)];
  const mayPrint = useView(({ session }) => hasAccess(session, PRINT_ACCESS));
  const { unprinted = [], remoteSales = [] } = useQuery({ ...routeQuery('openSales'), enabled: mayPrint }).data ?? {};
  const isQueued = (id: string) => queue?.jobs.some((job) => job.sale === id && job.kind === 'tickets' && isInProgress(job));
  const printingSale = useCheckout(
    ({ sale }) => saleToPrint ?? (sale.kind === 'sold' && (sale.isPrintStarting || isQueued(sale.sold.sale)) && sale.sold.sale),
  );
  const jobs = listAskedJobs(queue, ...unprinted.map(({ sale }) => sale));
  const isListed = (sale: string) => sale !== printingSale && !jobs.some((job) => job.sale === sale);
  return {
    actions,
    jobs,
    unprinted: unprinted.filter(({ sale, requestId }) => isListed(sale) && !actions.some(({ command }) => command.requestId === requestId)),
    remoteSales: remoteSales.filter(({ sale }) => isListed(sale)),
  };
}
