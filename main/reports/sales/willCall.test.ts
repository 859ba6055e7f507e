import { expect, it, vi } from 'vitest';
import type { WillCallQuery } from '../../../shared/commands/sales/willCall';
import { DAY_MS } from '../../../shared/constants';
import { Ledger, ShopState } from '../../core/tickets';
import { applyOne, bootstrapSite, buy, event, type PartialCommand } from '../../core/tickets/fixtures';
import { UnprintedSales } from './unprintedSales';
import { searchWillCall } from './willCall';

function openSite() {
  const dated = (id: string, day: number) => ({ ...event(id, 9_000), starts: new Date(day * DAY_MS).toISOString() });
  const ledger: Ledger = new Ledger(() => engine.shop, []);
  const engine = { shop: bootstrapSite(dated('gala', 20), dated('match', 10)), ledger, siteTime: 0 };
  const run = (command: PartialCommand) => expect(applyOne(engine.shop, command)).toMatchObject({ ok: true });
  const keep = (pickUp: string | undefined, items = '2 match') => {
    run({ ...buy(`sale-${engine.shop.applied}`, items), secret: 7, pickUp });
    return `${engine.shop.applied}.1`;
  };
  const search = (query: Partial<WillCallQuery> = {}) => searchWillCall({ text: '', limit: 100, ...query }, engine);
  const listNames = (query?: Partial<WillCallQuery>) => search(query).sales.map(({ name, event: id }) => `${id} ${name}`);
  return { engine, run, keep, search, listNames };
}

it('lists by game and name, also what is sold after a search, and finds a name as people type it', () => {
  const { keep, search, listNames } = openSite();
  for (const name of ['Zoë Müller', undefined, 'elm school']) keep(name);
  keep('Abe', '1 gala');
  expect(listNames()).toEqual(['match elm school', 'match Zoë Müller', 'gala Abe']);
  keep('Émile');
  expect(listNames()).toEqual(['match elm school', 'match Émile', 'match Zoë Müller', 'gala Abe']);
  for (const text of ['MUELLER, zoe', 'mull']) expect(listNames({ text })).toEqual(['match Zoë Müller']);
  expect([3, 4].map((limit) => search({ limit }).hasMore)).toEqual([true, false]);
});

it('finds a sale by its number, and by its event only if nobody has that name', () => {
  const { run, keep, search, listNames } = openSite();
  const sale = keep('De La Roca');
  keep('Taʻufo', '1 gala');
  for (const text of ['delaroca', 'Dela Roca', sale, `Sale ${sale.replace('.', '-')}`, 'roca match'])
    expect(listNames({ text }), text).toEqual(['match De La Roca']);
  for (const text of ['taufo', 'gala']) expect(listNames({ text })).toEqual(['gala Taʻufo']);
  expect(listNames({ text: 'gala', events: ['gala'] })).toEqual([]);
  run({ op: 'hold', action: { kind: 'make', event: 'match', n: 1, for: 'Galagher', until: '1970-01-02T00:00:00Z' } });
  expect(search({ text: 'gala' })).toEqual({ sales: [], hasMore: false });
});

it('leaves out refunded tickets and past games, and lists a sale for several games once', () => {
  const { engine, run, keep, search, listNames } = openSite();
  const [kim, lee] = [keep('Kim'), keep('Lee', '2 match + 1 gala')];
  run({ op: 'void', sale: kim });
  run({ op: 'void', sale: lee, tickets: [{ event: 'match', number: 3 }] });
  expect(search().sales).toEqual([{ sale: lee, name: 'Lee', event: 'match', tickets: 1, used: 0, otherEvents: 1 }]);
  keep('Abe');
  engine.siteTime = 15 * DAY_MS;
  run({ op: 'site', place: 'Hall', at: engine.siteTime });
  expect([listNames(), listNames({ events: ['match'] })]).toEqual([['gala Lee'], ['match Abe', 'match Lee']]);
});

it('can list the sales that wait first, so that the others do not use up the limit', () => {
  const { run, keep, search, listNames } = openSite();
  for (const name of ['Abe', 'Kim']) keep(name);
  keep('Lee', '1 gala');
  run({ op: 'event', action: { kind: 'cancel', event: 'match' } });
  expect(listNames({ limit: 2 })).toEqual(['match Abe', 'match Kim']);
  expect(listNames({ limit: 2, waitingFirst: true })).toEqual(['gala Lee', 'match Abe']);
  expect([1, 2, 3].map((limit) => search({ limit, waitingFirst: true }).hasMore)).toEqual([true, true, false]);
});

it('keeps the sales of a postponed game, and marks those of a cancelled one', () => {
  const { engine, run, keep, search, listNames } = openSite();
  keep('Kim');
  keep('Lee', '1 match + 1 gala');
  run({ op: 'event', action: { kind: 'postpone', event: 'match' } });
  engine.siteTime = 15 * DAY_MS;
  expect(listNames({ text: 'kim' })).toEqual(['match Kim']);
  engine.siteTime = 0;
  run({ op: 'event', action: { kind: 'cancel', event: 'match' } });
  expect(search().sales.map(({ name, event: id, isCancelled }) => [name, id, isCancelled])).toEqual([
    ['Kim', 'match', true],
    ['Lee', 'gala', undefined],
  ]);
});

it('says where and when a sale was picked up, also after a snapshot, and offers none as unprinted', () => {
  const { engine, run, keep, search } = openSite();
  const [kim, lee, plain] = [keep('Kim'), keep('Lee'), keep(undefined)];
  expect(new UnprintedSales(engine).list().map(({ sale }) => sale)).toEqual([plain]);
  search();
  engine.shop = new ShopState(engine.shop.snapshot());
  run({ op: 'print', kiosk: 2, at: 5_000, sale: kim, tickets: [{ event: 'match', number: 1 }] });
  run({ op: 'admit', kiosk: 3, at: 6_000, action: 'in', sale: lee, event: 'match', number: 3, secret: 7, gate: 'match' });
  expect(search().sales).toMatchObject([
    { used: 0, pickedUp: { by: 'print', kiosk: 2, at: 5_000 } },
    { used: 1, pickedUp: { by: 'check-in', kiosk: 3, at: 6_000 } },
  ]);
});

it('decodes only the sales that it finds, once it knows the names', () => {
  const { engine, keep, search, listNames } = openSite();
  for (let index = 0; index < 200; index += 1) keep(`Guest ${index}`);
  search();
  const read = vi.spyOn(engine.shop.sales, 'read');
  expect(listNames({ text: '177' })).toEqual(['match Guest 177']);
  expect(read).toHaveBeenCalledOnce();
});
