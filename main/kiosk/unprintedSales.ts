import type { LogEntryView } from '../../shared/answers';
import type { KioskId, Slot } from '../../shared/ballot';
import type { KioskService, SaleView } from '../../shared/service';

/** Log entries per page. */
const PAGE_SLOTS = 500;
/** After a start, only this many commands are searched: unprinted sales are recent. */
const LOOK_BACK_COMMANDS = 20_000;
const LOOK_BACK_SLOTS = 10_000;
/** Most sales in each list. */
const SALES_MAX = 100;

/**
 * Sales with tickets that may not be printed, found in the log and the ledger. So they are offered again after a restart, and at another
 * kiosk if theirs stays dead.
 */
export class UnprintedSales {
  private readonly candidates = new Set<string>();
  /** The slots [low, high] have been read; none if low > high. */
  private low: Slot = 0;
  private high: Slot = 0;
  private firstSlot: Slot = 1;
  private slotsLeft = LOOK_BACK_SLOTS;
  private commandsLeft = LOOK_BACK_COMMANDS;
  private applied: Slot = 0;
  private reading = false;

  /** @param onChange called when the list may have changed */
  constructor(
    private readonly service: Pick<KioskService, 'log' | 'sale'>,
    private readonly kiosk: KioskId,
    private readonly onChange: () => void,
    private readonly log: (line: string) => void,
  ) {}

  /** The log is applied up to this slot. @param unreported the sales that only the ledger has */
  follow(applied: Slot, unreported: readonly string[] = []): void {
    for (const sale of unreported) this.candidates.add(sale);
    this.applied = applied;
    void this.read();
  }

  /** Sales of this kiosk, newest first. */
  list(): readonly SaleView[] {
    return this.open()
      .filter(({ kiosk }) => kiosk === this.kiosk)
      .slice(0, SALES_MAX);
  }

  /** Sales of all other kiosks, newest first. */
  elsewhere(): readonly SaleView[] {
    return this.open()
      .filter(({ kiosk }) => kiosk !== this.kiosk)
      .slice(0, SALES_MAX);
  }

  private open(): readonly SaleView[] {
    const open: SaleView[] = [];
    for (const id of this.candidates) {
      const sale = this.service.sale(id);
      if (sale !== null && sale.status === 'live' && isUnprinted(sale)) open.push(sale);
      // Confirmations, undone sales and cancelled events are final.
      else this.candidates.delete(id);
    }
    // An unreported sale has the slot of its reserve, but is newer than the log.
    const slotOf = ({ slot, unreported }: SaleView) => (unreported ? this.applied + 1 : slot);
    return open.sort((a, b) => slotOf(b) - slotOf(a) || b.at - a.at);
  }

  private async read(): Promise<void> {
    if (this.reading) return;
    this.reading = true;
    try {
      for (let range = this.nextRange(); range !== null; range = this.nextRange()) await this.readRange(range);
    } catch (error) {
      this.log(`can't look up unprinted sales: ${(error as Error).message}`);
    } finally {
      this.reading = false;
    }
  }

  private nextRange(): { readonly from: Slot; readonly to: Slot } | null {
    if (this.low === 0 && this.applied > 0) {
      this.low = this.applied + 1;
      this.high = this.applied;
    }
    if (this.applied > this.high) return { from: this.high + 1, to: Math.min(this.applied, this.high + PAGE_SLOTS) };
    const more = this.slotsLeft > 0 && this.commandsLeft > 0;
    return more && this.low > this.firstSlot ? { from: Math.max(this.firstSlot, this.low - PAGE_SLOTS), to: this.low - 1 } : null;
  }

  private async readRange({ from, to }: { readonly from: Slot; readonly to: Slot }): Promise<void> {
    const page = await this.service.log(from, to - from + 1);
    this.firstSlot = page.firstSlot;
    const back = to < this.low;
    for (const entry of page.entries) this.take(entry);
    if (back) {
      this.low = from;
      this.slotsLeft -= to - from + 1;
      this.commandsLeft -= page.entries.reduce((sum, { commands }) => sum + commands.length, 0);
    } else this.high = to;
    this.onChange();
  }

  private take({ commands }: LogEntryView): void {
    for (const { op, result } of commands) {
      for (const { sale } of result.sales ?? []) this.candidates.add(sale);
      if (op !== 'buy' || !result.ok || result.sale === undefined) continue;
      this.candidates.add(result.sale);
    }
    if (this.candidates.size <= 2 * SALES_MAX) return;
    const kept = [...this.list(), ...this.elsewhere()];
    this.candidates.clear();
    for (const { sale } of kept) this.candidates.add(sale);
  }
}

/** Whether a valid ticket was never claimed for printing, or nobody knows what became of it. */
function isUnprinted({ items }: SaleView): boolean {
  return items.some(
    ({ cancelled, printed, confirmed, states }) =>
      cancelled !== true && states.some((state, place) => state !== 'void' && (printed[place] === 0 || !confirmed[place])),
  );
}
