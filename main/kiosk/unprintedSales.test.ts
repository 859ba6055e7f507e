import { describe, expect, it } from 'vitest';
import type { LogEntryView, LoggedCommand } from '../../shared/answers';
import type { KioskService, SaleView } from '../../shared/service';
import { UnprintedSales } from './unprintedSales';

const AT = 1_000_000;
const CASH = { payment: { kind: 'cash', given: 2, change: 0, rounding: 0 }, shift: null } as const;
const NOTHING = { receipts: 0, undone: [] };

const turn = () => new Promise((resolve) => setImmediate(resolve));

/** A log with one buy per slot, by the given kiosks. Sales can be claimed and undone. */
class Site {
  readonly sales = new Map<string, SaleView>();
  readonly entries: LogEntryView[] = [];
  readonly ranges: (readonly [number, number])[] = [];
  firstSlot = 1;

  readonly service: Pick<KioskService, 'log' | 'sale'> = {
    sale: (id) => this.sales.get(id) ?? null,
    log: async (from, limit) => {
      this.ranges.push([from, from + limit - 1]);
      const entries = this.entries.filter(({ slot }) => slot >= Math.max(from, this.firstSlot) && slot < from + limit);
      return { entries, firstSlot: this.firstSlot, applied: this.entries.length };
    },
  };

  buy(kiosk: number, ok = true): string {
    const slot = this.entries.length + 1;
    const sale = `${slot}.1`;
    const base = { requestId: `r${slot}`, kiosk, clerk: 'ann', at: AT };
    const command: LoggedCommand = { ...base, op: 'buy', result: ok ? { ok, sale } : { ok, reason: 'sold_out' } };
    this.entries.push({ slot, ballot: '1.0.1', kind: 'batch', commands: [command] });
    const item = { event: 'match', eventName: 'Match', starts: null, category: 'adult', categoryName: 'Adult', price: 1 };
    if (ok)
      this.sales.set(sale, {
        ...base,
        sale,
        slot,
        status: 'live',
        total: 2,
        items: [{ ...item, tickets: [1, 2], printed: [0, 0], confirmed: [false, false], states: ['good', 'good'] }],
        ...CASH,
        ...NOTHING,
      });
    return sale;
  }

  change(sale: string, { status, ...change }: { status?: SaleView['status'] } & Partial<SaleView['items'][number]>): void {
    const old = this.sales.get(sale)!;
    this.sales.set(sale, { ...old, status: status ?? old.status, items: old.items.map((item) => ({ ...item, ...change })) });
  }
}

function following(site: Site) {
  const log: string[] = [];
  const sales = new UnprintedSales(
    site.service,
    1,
    () => undefined,
    (line) => log.push(line),
  );
  const names = async (applied: number) => {
    sales.follow(applied);
    for (let index = 0; index < 60; index += 1) await turn();
    return sales.list().map(({ sale }) => sale);
  };
  const elsewhere = () => sales.elsewhere().map(({ sale }) => sale);
  return { names, elsewhere, log };
}

describe('sales that are not printed (S23)', () => {
  it('are found in the log after a start, newest first, separately for this kiosk', async () => {
    const site = new Site();
    const first = site.buy(1);
    site.buy(2);
    site.buy(1, false);
    const last = site.buy(1);
    const { names, elsewhere } = following(site);
    expect(await names(4)).toEqual([last, first]);
    // Those of other kiosks are listed too, in case their kiosk stays dead.
    expect(elsewhere()).toEqual(['2.1']);
  });

  it('appear when they are sold, and disappear when all tickets are printed, the sale is undone or the event is cancelled', async () => {
    const site = new Site();
    site.buy(2);
    const { names } = following(site);
    expect(await names(1)).toEqual([]);
    const [claimed, half, cancelled, voided, off] = [site.buy(1), site.buy(1), site.buy(1), site.buy(1), site.buy(1)];
    expect(await names(6)).toEqual([off, voided, cancelled, half, claimed]);
    site.change(claimed, { printed: [1, 2], confirmed: [true, true] });
    site.change(half, { printed: [1, 1], confirmed: [true, false] });
    site.change(cancelled, { status: 'cancelled' });
    site.change(voided, { status: 'void' });
    site.change(off, { cancelled: true });
    expect(await names(6)).toEqual([half]);
  });

  it('are searched by page, as far back as this kiosk has the log, reading each slot once', async () => {
    const site = new Site();
    const oldest = site.buy(1);
    for (let slot = 2; slot <= 1_300; slot += 1) site.buy(2);
    site.firstSlot = 900;
    const { names } = following(site);
    expect(await names(1_300)).toEqual([]);
    // Meanwhile the earlier history has arrived.
    site.firstSlot = 1;
    const newest = site.buy(1);
    expect(await names(1_301)).toEqual([newest, oldest]);
    const read = site.ranges.flatMap(([from, to]) => Array.from({ length: to - from + 1 }, (_, index) => from + index));
    expect(new Set(read).size).toBe(read.length);
  });

  it('include sales from a reserve, before and after their report', async () => {
    const site = new Site();
    const logged = site.buy(1);
    const sale = '1.2001';
    site.sales.set(sale, { ...site.sales.get(logged)!, sale, unreported: true });
    const cutOff = new UnprintedSales(
      site.service,
      1,
      () => undefined,
      () => undefined,
    );
    cutOff.follow(1, [sale]);
    await turn();
    expect(cutOff.list()).toMatchObject([{ sale }, { sale: logged }]);

    site.sales.set(sale, { ...site.sales.get(logged)!, sale, slot: 2 });
    const result = { ok: true, sales: [{ sale, requestId: 'a', items: [], total: 2 }] };
    const settle: LoggedCommand = { op: 'settle', requestId: 's', kiosk: 1, clerk: 'kiosk', at: AT, result };
    site.entries.push({ slot: 2, ballot: '1.0.1', kind: 'batch', commands: [settle] });
    expect(await following(site).names(2)).toEqual([sale, logged]);
  });

  it('are limited to the newest hundred', async () => {
    const site = new Site();
    for (let slot = 1; slot <= 130; slot += 1) site.buy(1);
    const found = await following(site).names(130);
    expect(found).toHaveLength(100);
    expect(found[0]).toBe('130.1');
  });

  it('are reported as incomplete if the log can’t be read', async () => {
    const site = new Site();
    site.buy(1);
    site.service.log = async () => {
      throw new Error('the archive is damaged');
    };
    const { names, log } = following(site);
    expect(await names(1)).toEqual([]);
    expect(log).toEqual(["can't look up unprinted sales: the archive is damaged"]);
  });
});
