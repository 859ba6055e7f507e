import type { SaleRef } from '../../../shared/api/service';
import type { KioskId } from '../../../shared/ballot';
import { MAX_LISTED_UNPRINTED_SALES } from '../../../shared/constants';
import { isOver } from '../../../shared/domain/events/eventTimes';
import type { EngineReader } from '../../core/engine';
import { formatSaleId, needsPrinting, type ShopReader } from '../../core/tickets';

/** How many of the latest sales are scanned when the index is built. Older ones are skipped, because unprinted sales are recent. */
const INITIAL_SCAN_SALES_MAX = 20_000;

/**
 * An index of the sales in the log that have unprinted tickets. It is derived from the replicated state, so the sales can be offered for
 * printing after a restart. Other kiosks can offer them too, if the selling kiosk stays offline. A sale whose events are all over is left
 * out, and so is one that is kept for pick-up.
 */
export class UnprintedSales {
  /** Maps each kiosk to the row numbers of its sales that were unprinted when last checked, oldest first. */
  private readonly rows = new Map<KioskId, number[]>();
  /** The sales that are left out only because their guests are checked in, by id. They are checked again when that may have changed. */
  private readonly checkedIn = new Map<string, { readonly kiosk: KioskId; readonly row: number }>();
  /** Names the events whose used tickets admit again, or have been made valid again. */
  private entryRules = '';
  /** The ids of the events that are over or cancelled. */
  private pastEvents = new Set<string>();
  private nextScan = 0;
  private ledgerLength = 0;
  private indexedState: ShopReader | null = null;
  private nextRow = 0;
  private nextReplacement = 0;

  constructor(private readonly engine: Pick<EngineReader, 'shop' | 'siteTime' | 'ledger'>) {}

  /** Returns the newest unprinted sales of each kiosk, newest first. The call is cheap, because it reads only indexed and new sales. */
  list(): readonly SaleRef[] {
    this.catchUp();
    this.followGates();
    const sales = new Map([...this.rows].flatMap(([kiosk, rows]) => this.findNewest(kiosk, rows)).map((sale) => [sale.row, sale]));
    // If a ticket was replaced, assign the sale to the kiosk that made the replacement, because that kiosk should print it.
    return [...sales.values()]
      .sort((a, b) => b.row - a.row)
      .map((sale) => ({ sale: formatSaleId(sale), requestId: sale.requestId, kiosk: (sale.replacements.at(-1) ?? sale).kiosk }));
  }

  /** Reports whether these events, given by their ids, were all over or cancelled at the last `list`. */
  areOver(events: readonly string[]): boolean {
    return events.every((event) => this.pastEvents.has(event));
  }

  /**
   * Returns the newest unprinted sales in `rows`, and removes any sales it finds there that no longer need printing. `catchUp` adds a sale
   * back if one of its tickets is replaced later.
   */
  private findNewest(kiosk: KioskId, rows: number[]) {
    const { ledger } = this.engine;
    const sales = [];
    while (rows.length > 0 && sales.length < MAX_LISTED_UNPRINTED_SALES) {
      const sale = this.engine.shop.sales.read(rows.pop()!);
      if (this.areOver(sale.items.map(({ pool }) => pool.spec.id))) continue;
      const marked = { ...sale, ...ledger.findPrintState(formatSaleId(sale)) };
      if (needsPrinting(marked, (ticketIndex) => ledger.findEntry(sale, ticketIndex) !== null)) sales.push(sale);
      else if (needsPrinting(marked, () => false)) this.checkedIn.set(formatSaleId(sale), { kiosk, row: sale.row });
    }
    rows.push(...sales.map(({ row }) => row).reverse());
    return sales;
  }

  private catchUp(): void {
    const { shop, siteTime } = this.engine;
    const { sales, inventory } = shop;
    const before = this.pastEvents;
    const pastPools = inventory.pools.filter(
      ({ spec, isCancelled, isPostponed }) => isCancelled || (!isPostponed && isOver(spec, siteTime)),
    );
    this.pastEvents = new Set(pastPools.map(({ spec }) => spec.id));
    // Rebuild the index if the state is a new object, as it is after a snapshot from another kiosk has been installed, and if a past event
    // has been postponed or has got a new date.
    if (shop !== this.indexedState || !this.areOver([...before])) {
      this.indexedState = shop;
      this.rows.clear();
      this.checkedIn.clear();
      this.nextScan = shop.scans.count;
      this.nextReplacement = 0;
      this.nextRow = Math.max(sales.first, sales.count - INITIAL_SCAN_SALES_MAX);
    }
    for (; this.nextRow < sales.count; this.nextRow += 1) {
      const kiosk = sales.findKioskIfUnprinted(this.nextRow);
      if (kiosk !== null && !sales.isPickUp(this.nextRow)) this.add(kiosk, this.nextRow);
    }
    for (const { kiosk, row } of sales.replacements.slice(this.nextReplacement)) this.add(kiosk, row);
    this.nextReplacement = sales.replacements.length;
  }

  /** Puts back the checked-in sales whose tickets may admit again. */
  private followGates(): void {
    const [{ scans, inventory }, { ledger }] = [this.engine.shop, this.engine];
    const entryRules = inventory.pools
      .flatMap(({ spec, revalidation }) => (spec.reentry || revalidation ? [spec.id, spec.reentry, revalidation?.round] : []))
      .join();
    if (this.checkedIn.size > 0) {
      if (entryRules !== this.entryRules) for (const [id] of [...this.checkedIn].sort(([, a], [, b]) => a.row - b.row)) this.putBack(id);
      for (let row = this.nextScan; row < scans.count; row += 1) this.putBack(scans.read(row).ticket.sale);
      if (ledger.length !== this.ledgerLength)
        for (const command of ledger.unreportedCommands())
          if (command.op === 'admit' && command.action === 'undo') this.putBack(command.sale);
    }
    [this.entryRules, this.nextScan, this.ledgerLength] = [entryRules, scans.count, ledger.length];
  }

  private putBack(id = ''): void {
    const sale = this.checkedIn.get(id);
    this.checkedIn.delete(id);
    if (sale !== undefined) this.add(sale.kiosk, sale.row);
  }

  private add(kiosk: KioskId, row: number): void {
    if (!this.rows.has(kiosk)) this.rows.set(kiosk, []);
    if (this.rows.get(kiosk)!.at(-1) !== row) this.rows.get(kiosk)!.push(row);
  }
}
