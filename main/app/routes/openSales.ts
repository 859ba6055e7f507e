import { isDeepStrictEqual } from 'node:util';
import type { OpenSalesView, RemoteSale } from '../../../shared/api/ipc';
import { isAwaitingDecision, isClaimed, isInProgress } from '../../../shared/api/printing';
import type { KioskView, SaleRef } from '../../../shared/api/service';
import { isUsedUp, listUnprintedTickets } from '../../../shared/api/unprinted';
import type { KioskId } from '../../../shared/ballot';
import { HOUR_MS, MAX_LISTED_UNPRINTED_SALES } from '../../../shared/constants';
import type { PrintQueue } from '../../io/printing';
import { hasOldCode, includesTicket, type TicketRef } from '../../io/printing/jobs';
import type { RunningKiosk } from '../kiosk';

const REFRESH_MS = 100;
/** A running kiosk prints its own sales, so other kiosks offer to print them only after this delay. */
const REMOTE_OFFER_DELAY_MS = 30_000;

/** Tracks open sales, meaning sales with unprinted tickets. It lists this kiosk's own, and those that it may print for another kiosk. */
export class OpenSales {
  private currentView: OpenSalesView = { version: 0, unprinted: [], remoteSales: [] };
  private refreshTimer: NodeJS.Timeout | undefined;
  private offerTimer: NodeJS.Timeout | undefined;
  /** When this kiosk starts offering to print each of the other kiosks' unprinted sales, as a `performance.now` time. */
  private offerTimes = new Map<string, number>();

  constructor(
    private readonly kiosk: Pick<RunningKiosk, 'service' | 'outbox' | 'cards' | 'unprintedSales' | 'reports'>,
    private readonly queue: Pick<PrintQueue, 'view' | 'forSale' | 'subscribe'>,
    private readonly onChange: () => void,
  ) {
    kiosk.service.subscribe(() => this.refreshSoon());
    kiosk.outbox.on('change', () => this.refreshSoon());
    queue.subscribe(() => this.refreshSoon());
    this.refreshSoon();
  }

  view(): OpenSalesView {
    return this.currentView;
  }

  private refreshSoon(): void {
    this.refreshTimer ??= setTimeout(() => this.refresh(), REFRESH_MS);
  }

  private refresh(): void {
    this.refreshTimer = undefined;
    const view = this.kiosk.service.view();
    const failedSales = new Set(
      this.queue.view().jobs.flatMap((job) => (job.kind === 'tickets' && isAwaitingDecision(job) ? [job.sale] : [])),
    );
    const indexedSales = this.kiosk.unprintedSales.list().filter(({ sale }) => this.queue.forSale(sale).length === 0 || this.isOpen(sale));
    // Add the sales that the `unprinted` index misses: those whose print failed here, and offline sales that are not in the log yet.
    const unindexedSales = [...failedSales, ...(view.reserve?.unreported.toReversed() ?? [])]
      .filter((id) => this.isOpen(id))
      .map((id) => this.kiosk.service.sale(id)!)
      .map(({ sale, requestId, kiosk }) => ({ sale, requestId, kiosk }));
    const localSales = new Map(
      [...unindexedSales, ...indexedSales.filter(({ kiosk }) => kiosk === view.kiosk.id)].map((ref) => [ref.sale, ref]),
    );
    const printedUnpaid = this.kiosk.reports.listUnpaidElsewhere(view.kiosk.id).filter((sale) => this.queue.forSale(sale).length > 0);
    const takenBack = this.listTakenBack(view.kiosk.id).filter((sale) => !printedUnpaid.includes(sale));
    const nextView = {
      version: this.currentView.version,
      unprinted: [...localSales.values()].filter((ref) => !isBeingCancelled(view, ref.requestId) && !this.kiosk.cards.isUnpaid(ref)),
      remoteSales: this.findRemoteSales(indexedSales, view),
      ...(printedUnpaid.length > 0 && { printedUnpaid }),
      ...(takenBack.length > 0 && { takenBack }),
    };
    if (isDeepStrictEqual(nextView, this.currentView)) return;
    this.currentView = { ...nextView, version: nextView.version + 1 };
    this.onChange();
  }

  private listTakenBack(self: KioskId): string[] {
    const recentJobs = this.queue.view().jobs.filter((job) => job.handOver && isClaimed(job) && Date.now() - job.at < HOUR_MS);
    return [...Map.groupBy(recentJobs, ({ sale }) => sale)].flatMap(([sale, jobs]) => {
      const tickets = jobs.flatMap((job) => job.tickets);
      const items = this.kiosk.service.sale(sale)?.reversals.flatMap((reversal) => (reversal.kiosk === self ? [] : reversal.items)) ?? [];
      return items.some(({ event, tickets: numbers }) => numbers.some((number) => includesTicket(tickets, { event, number }))) ? sale : [];
    });
  }

  /** Reports whether a sale has a ticket that needs paper, and either awaits a clerk's decision or is neither printed nor queued. */
  private isOpen(id: string): boolean {
    const sale = this.kiosk.service.sale(id);
    if (sale?.status !== 'live' || this.kiosk.unprintedSales.areOver(sale.items.map(({ event }) => event))) return false;
    const jobs = this.queue.forSale(id).filter(({ kind }) => kind === 'tickets');
    const needsPaper = ({ event, number }: TicketRef) =>
      !sale.items.some((item) => item.event === event && isUsedUp(item, item.tickets.indexOf(number)));
    if (jobs.some((job) => isAwaitingDecision(job) && job.tickets.some(needsPaper))) return true;
    const queuedTickets = jobs
      .filter((job) => isInProgress(job) || job.state === 'done')
      .flatMap(({ tickets }) => tickets.filter((ticket) => !hasOldCode(sale, ticket)));
    return listUnprintedTickets(sale).some((ticket) => !includesTicket(queuedTickets, ticket));
  }

  /**
   * Returns the unprinted sales of other kiosks that this kiosk offers to print. A sale is offered at once if its kiosk is disconnected,
   * and otherwise after `REMOTE_OFFER_DELAY_MS`.
   */
  private findRemoteSales(unprintedSales: readonly SaleRef[], view: KioskView): readonly RemoteSale[] {
    const now = performance.now();
    const sales = unprintedSales.filter(({ kiosk }) => kiosk !== view.kiosk.id);
    this.offerTimes = new Map(sales.map(({ sale }) => [sale, this.offerTimes.get(sale) ?? now + REMOTE_OFFER_DELAY_MS]));
    const upcomingOfferTimes = [...this.offerTimes.values()].filter((at) => at > now);
    clearTimeout(this.offerTimer);
    if (upcomingOfferTimes.length > 0) this.offerTimer = setTimeout(() => this.refreshSoon(), Math.min(...upcomingOfferTimes) - now);
    return sales
      .map((ref) => ({ ...ref, isKioskUnreachable: !view.kiosks.some(({ id, isConnected }) => id === ref.kiosk && isConnected) }))
      .filter(({ sale, isKioskUnreachable }) => isKioskUnreachable || this.offerTimes.get(sale)! <= now)
      .slice(0, MAX_LISTED_UNPRINTED_SALES);
  }
}

/** Reports whether this kiosk has a pending `cancel` command for the given request. */
export function isBeingCancelled({ pending }: KioskView, requestId: string): boolean {
  return pending.some(({ op, target }) => op === 'cancel' && target === requestId);
}
