import type { OpenSalesView } from '../../shared/ipc';
import { asksClerk, type ElsewhereSale, isOnItsWay } from '../../shared/printing';
import type { KioskService, KioskView, SaleView } from '../../shared/service';
import type { PrintQueue } from '../printing';
import { UnprintedSales } from './unprintedSales';

/** The list is updated at most this often. */
const REFRESH_MS = 100;
/** A running kiosk prints its own sales. Others are offered them only after this time. */
const ELSEWHERE_MS = 30_000;

/** The sales whose tickets a clerk still has to print at this kiosk. */
export class OpenSales {
  private readonly unprinted: UnprintedSales;
  private current: OpenSalesView = { version: 0, unprinted: [], elsewhere: [] };
  private text = '';
  private timer: NodeJS.Timeout | null = null;
  private wake: NodeJS.Timeout | null = null;
  /** Since when each unprinted sale of another kiosk is known, by the monotonic clock. */
  private readonly since = new Map<string, number>();

  /** @param tell called with each new list */
  constructor(
    private readonly service: KioskService,
    private readonly queue: Pick<PrintQueue, 'view' | 'subscribe'>,
    private readonly tell: (open: OpenSalesView) => void,
    log: (line: string) => void,
  ) {
    const soon = () => this.refreshSoon();
    this.unprinted = new UnprintedSales(service, service.view().kiosk.id, soon, log);
    service.subscribe(soon);
    queue.subscribe(soon);
    this.refresh();
  }

  view(): OpenSalesView {
    return this.current;
  }

  private refreshSoon(): void {
    this.timer ??= setTimeout(() => this.refresh(), REFRESH_MS);
  }

  private refresh(): void {
    this.timer = null;
    const view = this.service.view();
    this.unprinted.follow(view.applied, view.reserve?.unreported);
    const elsewhere = this.elsewhere(view);
    if (this.wake !== null) clearTimeout(this.wake);
    const waitMs = this.elsewhereInMs();
    this.wake = waitMs === null ? null : setTimeout(() => this.refresh(), waitMs);
    const sales = new Map([...this.unfinished(), ...this.unprinted.list()].map((sale) => [sale.sale, sale]));
    // Sales that are being cancelled or printed are not offered for printing.
    const unprinted = [...sales.values()].filter((sale) => !isBeingCancelled(view, sale.requestId) && !this.isLeaving(sale));
    const list = { unprinted, elsewhere };
    const text = JSON.stringify(list);
    if (text === this.text) return;
    this.text = text;
    this.current = { version: this.current.version + 1, ...list };
    this.tell(this.current);
  }

  /** Sales of any kiosk whose printing began here and did not finish, as far as this kiosk knows. */
  private unfinished(): readonly SaleView[] {
    const names = this.queue.view().jobs.filter((job) => job.kind === 'tickets' && asksClerk(job));
    return [...new Set(names.map(({ sale }) => sale))].flatMap((id) => {
      const sale = this.service.sale(id);
      return sale?.status === 'live' ? [sale] : [];
    });
  }

  /** Whether all its unprinted tickets are being printed here, or were printed and will be confirmed. */
  private isLeaving({ sale, items }: SaleView): boolean {
    const jobs = this.queue.view().jobs.filter((job) => job.sale === sale && (isOnItsWay(job) || job.state === 'done'));
    const there = new Set(jobs.flatMap(({ tickets }) => tickets.map(({ event, number }) => `${event} ${number}`)));
    if (this.queue.view().jobs.some((job) => job.sale === sale && job.kind === 'tickets' && asksClerk(job))) return false;
    return items.every((item) =>
      item.tickets.every((number, place) => item.confirmed[place] || item.states[place] === 'void' || there.has(`${item.event} ${number}`)),
    );
  }

  /** Unprinted sales of other kiosks: at once if the kiosk is away, else after some time. */
  private elsewhere(view: KioskView): readonly ElsewhereSale[] {
    const now = performance.now();
    const sales = this.unprinted.elsewhere();
    const names = new Set(sales.map(({ sale }) => sale));
    for (const id of this.since.keys()) if (!names.has(id)) this.since.delete(id);
    for (const id of names) if (!this.since.has(id)) this.since.set(id, now);
    return sales.flatMap((sale) => {
      const away = view.kiosks.find(({ id }) => id === sale.kiosk)?.linked !== true;
      return (away || now - this.since.get(sale.sale)! >= ELSEWHERE_MS) && !this.isLeaving(sale) ? [{ sale, away }] : [];
    });
  }

  private elsewhereInMs(): number | null {
    const now = performance.now();
    const waits = [...this.since.values()].map((at) => at + ELSEWHERE_MS - now).filter((ms) => ms > 0);
    return waits.length === 0 ? null : Math.min(...waits);
  }
}

/** Whether a request is being cancelled at this kiosk, and the log has not answered yet. */
export function isBeingCancelled({ pending }: KioskView, requestId: string): boolean {
  return pending.some(({ op, target }) => op === 'cancel' && target === requestId);
}
