import { describe, expect, it, vi } from 'vitest';
import { listUnprintedTickets } from '../../../shared/api/unprinted';
import type { Command } from '../../../shared/commands';
import { MAX_LISTED_UNPRINTED_SALES } from '../../../shared/constants';
import type { CommandRecord } from '../../core/formats/ledger';
import { Ledger, ShopState } from '../../core/tickets';
import { applyOne, bootstrapSite, buy, event } from '../../core/tickets/fixtures';
import { UnprintedSales } from './unprintedSales';

function openSite() {
  const ledger: Ledger = new Ledger(() => engine.shop, []);
  const engine = { shop: bootstrapSite(event('match', 100_000), event('gala', 10)), ledger, siteTime: 0 };
  const index = new UnprintedSales(engine);
  /** Applies a command in a slot of its own, and returns the id that a sale has there. */
  const apply = (fields: object) => {
    const slot = engine.shop.applied + 1;
    const command = { kiosk: 1, clerk: 'operator', at: 0, ...fields, issued: slot - 1, requestId: `r${slot}` } as Command;
    expect(applyOne(engine.shop, command)).toMatchObject({ ok: true });
    return `${slot}.1`;
  };
  return {
    engine,
    apply,
    sell: (kiosk: number, items = '2 match') => apply(buy('', items, { kiosk })),
    /** Claims both tickets of a sale, and confirms this many. */
    print(sale: string, confirmedCount = 2) {
      const tickets = engine.shop.sale(sale)!.items[0]!.tickets.map((number) => ({ event: 'match', number }));
      apply({ op: 'print', sale, tickets });
      apply({ op: 'confirm', sale, tickets: tickets.slice(0, confirmedCount) });
    },
    listSales: () => index.list().map(({ sale }) => sale),
  };
}

describe('unprinted sales', () => {
  it.each([true, false])('stay listed until they are printed, given back or for a cancelled event (listed before: %s)', (listedBefore) => {
    const { apply, sell, print, listSales } = openSite();
    const sales = [sell(1), sell(2), sell(1), sell(1), sell(1, '1 gala'), sell(3, '1 gala + 1 match')] as const;
    const [, halfPrintedSale, printedSale, voidedSale, , mixedSale] = sales;
    if (listedBefore) expect(listSales()).toEqual(sales.toReversed());
    apply({ op: 'cancel', target: 'r2' });
    print(halfPrintedSale, 1);
    print(printedSale);
    apply({ op: 'void', sale: voidedSale });
    apply({ op: 'event', action: { kind: 'cancel', event: 'gala' } });
    expect(listSales()).toEqual([mixedSale, halfPrintedSale]);
  });

  it.each(['in the log', 'offline'])('leave out tickets that are checked in %s, until that is undone or they admit again', (where) => {
    const { engine, apply, sell, listSales } = openSite();
    const [sale, { ledger }] = [sell(1), engine];
    const isListed = () => {
      expect(listUnprintedTickets(ledger.view(sale)!).length > 0).toBe(listSales().includes(sale));
      return listSales().includes(sale);
    };
    const scan = (action: 'in' | 'undo', number: number) => {
      const fields = { op: 'admit', action, sale, event: 'match', number, gate: 'match', kiosk: 1, clerk: 'operator', at: 0 } as const;
      if (where === 'in the log') apply(fields);
      else ledger.add(ledger.planCommand({ ...fields, requestId: `s${ledger.length}`, issued: 2 }, 0, []) as CommandRecord);
      return isListed();
    };
    const change = (action: object) => apply({ op: 'event', action: { event: 'match', ...action } }) && isListed();
    expect([scan('in', 1), scan('in', 2), scan('undo', 1), scan('in', 1)]).toEqual([true, false, true, false]);
    expect([true, false].map((reentry) => change({ kind: 'change', reentry }))).toEqual([true, false]);
    if (where === 'in the log') expect(change({ kind: 'revalidate' })).toBe(true);
  });

  it('are left out while all their events are over', () => {
    const { engine, apply, sell, listSales } = openSite();
    const change = (action: object) => apply({ op: 'event', action: { event: 'match', ...action } });
    change({ kind: 'change', starts: '1970-01-02T18:00:00Z' });
    const [single, mixed] = [sell(1), sell(1, '1 gala + 1 match')];
    const listAt = (time: string) => {
      engine.siteTime = Date.parse(time);
      return listSales();
    };
    expect(listAt('1970-01-02T20:59:00Z')).toEqual([mixed, single]);
    expect(listAt('1970-01-02T21:00:00Z')).toEqual([mixed]);
    change({ kind: 'postpone' });
    expect(listSales()).toEqual([mixed, single]);
    change({ kind: 'change', starts: '1970-01-09T18:00:00Z' });
    apply({ op: 'event', action: { kind: 'cancel', event: 'gala' } });
    expect([listSales(), listAt('1970-02-01T00:00:00Z')]).toEqual([[mixed, single], []]);
  });

  it('are found in a snapshot', () => {
    const { engine, sell, listSales } = openSite();
    const first = sell(1);
    expect(listSales()).toEqual([first]);
    const second = sell(2);
    engine.shop = new ShopState(engine.shop.snapshot());
    expect(listSales()).toEqual([second, first]);
  });

  it('are limited for each kiosk, and an older one moves up when a newer one is printed', () => {
    const { sell, print, listSales } = openSite();
    const remoteSale = sell(2);
    const localSales = Array.from({ length: MAX_LISTED_UNPRINTED_SALES + 1 }, () => sell(1)).reverse();
    expect(listSales()).toEqual([...localSales.slice(0, -1), remoteSale]);
    print(localSales[0]!);
    expect(listSales()).toEqual([...localSales.slice(1), remoteSale]);
  });

  it('cost the same to list, however many there are', () => {
    const { engine, sell, listSales } = openSite();
    for (let count = 0; count < 10 * MAX_LISTED_UNPRINTED_SALES; count += 1) sell(1);
    listSales();
    sell(1);
    const [checkSpy, decodeSpy] = [vi.spyOn(engine.shop.sales, 'findKioskIfUnprinted'), vi.spyOn(engine.shop.sales, 'read')];
    listSales();
    expect([checkSpy.mock.calls.length, decodeSpy.mock.calls.length]).toEqual([1, MAX_LISTED_UNPRINTED_SALES]);
  });
});
