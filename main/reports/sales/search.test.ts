import { describe, expect, it } from 'vitest';
import type { SearchQuery } from '../../../shared/api/reports';
import { localized } from '../../../shared/i18n/messages';
import { batch, bootstrapSite, buy, event, offlineSale, recovery } from '../../core/tickets/fixtures';
import { TestBoxOffice } from '../../core/tickets/testing/office';
import { searchSales } from './search';

it('tells two sales with one printed id apart by their codes, and lists both for the typed id', async () => {
  const shop = bootstrapSite(event('match', 10));
  const { items: _, ...origin } = buy('import', '1 match');
  shop.apply(2, batch({ ...buy('here', '1 match'), secret: 7 }));
  shop.apply(3, batch({ ...origin, op: 'import', sale: { ...offlineSale('2.1', [1]), secret: 8 } }));
  const readCode = (text: string) => ({ ok: true, sale: '2.1', event: 'match', number: 1, secret: Number(text.slice(1)) }) as const;
  const search = async (text: string) => {
    const { sales, scanned } = await searchSales({ text, limit: 9 }, { shop: () => shop, readCode });
    return [sales.map(({ requestId }) => requestId), scanned?.sale];
  };
  expect(await Promise.all(['@7', '@8', '@9', '2-1', '2-10000000008'].map(search))).toEqual([
    [['here'], '2.1'],
    [['offline-2.1'], '2.10000000008'],
    [[], undefined],
    [['offline-2.1', 'here'], undefined],
    [['offline-2.1'], undefined],
  ]);
});

it('finds a ticket or a sale by what the screen calls it', async () => {
  const shop = bootstrapSite(event('match', 10));
  for (const [index, id] of ['first', 'second', 'no2'].entries()) shop.apply(index + 2, batch(buy(id, '1 match')));
  const search = async (text: string) =>
    (
      await searchSales({ text, limit: 9 }, { shop: () => shop, readCode: () => ({ ok: false, why: localized('code_unreadable') }) })
    ).sales.map(({ requestId }) => requestId);
  for (const text of ['No. 2', 'no.2', 'No 2', 'Nr. 2', '#2', 'Ticket 2', 'ticket no. 2', 'Sale 3-1', 'Verkauf 3-1'])
    expect(await search(text), text).toEqual(['second']);
  expect(await search('no2')).toEqual(['no2']);
});

describe('words of a row', () => {
  const shop = bootstrapSite({ ...event('match', 2_000), name: 'UCSB vs Davis' }, { ...event('gala', 10), name: 'Gala Night' });
  const commands = [
    { ...buy('pick-up', '2 match'), pickUp: 'De La Roca' },
    { ...buy('by-check', '1 match'), payment: { kind: 'check', reference: 'No. 1042' } },
    { ...buy('billed', '1 gala'), payment: { kind: 'invoice', reference: 'Taʻufo Club, PO 9-7' } },
    { ...buy('troop', '1 gala'), pickUp: 'Troop 4417 Davis' },
    { ...buy('by-card', '3 gala'), payment: { kind: 'card' } },
  ] as const;
  for (const [index, command] of commands.entries()) shop.apply(index + 2, batch(command));
  const deps = { shop: () => shop, readCode: () => ({ ok: false, why: localized('code_unreadable') }) as const };
  const search = async (query: Partial<SearchQuery>, isExact?: true) =>
    (await searchSales({ limit: 9, ...query }, { ...deps, ...(isExact && { isExact }) })).sales.map(({ requestId }) => requestId);

  it.each([
    ['delaroca', ['pick-up']],
    ['Dela Roca', ['pick-up']],
    ['roca 2-1', ['pick-up']],
    ['1042', ['by-check']],
    ['Check 1042', ['by-check']],
    ['Invoice to Taufo', ['billed']],
    ['104', []],
    ['4417', ['troop']],
    ['taufo', ['billed']],
    ['9-7', ['billed']],
    ['No. 3-5', ['by-card']],
    ['davis', ['troop']],
    ['ucsb', ['by-check', 'pick-up']],
    ['ucsb roca', ['pick-up']],
    ['gala 2', ['troop']],
    ['3 × Adult', ['by-card', 'by-check']],
    ['card', ['by-card']],
    ['Karte', ['by-card']],
    ['$36', ['by-card']],
    ['24.00', ['pick-up']],
    ['dec 31 4:00 pm gala card', ['by-card']],
    ['adult nobody', []],
    ['??', []],
  ])('%s', async (text, expected) => {
    expect(await search({ text })).toEqual(expected);
  });

  it('does not go on with the game of that name on a later page', async () => {
    expect(await search({ text: 'davis', before: 3 })).toEqual([]);
    expect(await search({ text: 'ucsb', before: 1 })).toEqual(['pick-up']);
  });

  it('count for nothing at the gate', async () => {
    for (const text of ['1042', '9.7', '3.5', '24.00']) expect(await search({ text }, true), text).toEqual([]);
    expect(await search({ text: '5' }, true)).toEqual(['by-card']);
  });
});

it('says why a genuine ticket has no sale', async () => {
  // Kiosk 1's reserve has 1-10, and 11-35 are frozen.
  const office = new TestBoxOffice();
  office.apply(recovery([{ event: 'match', n: 5 }]));
  office.execute(buy('here', '1 match'));
  const tickets: Record<string, [string, number]> = { '@lost': ['9.1', 12], '@offline': ['3.1001', 1], '@here': ['5.1.k3f', 100] };
  const readCode = (text: string) =>
    text in tickets
      ? ({ ok: true, sale: tickets[text]![0], event: 'match', number: tickets[text]![1], secret: 0 } as const)
      : ({ ok: false, why: text === '@freed' ? localized('sale_lost', '9.2', 50) : localized('code_forged') } as const);
  const expected = { '@lost': 'frozen', '@offline': 'unreported', '@freed': 'freed', '9-1': 'possible', '12': 'possible' };
  for (const [text, missing] of [...Object.entries(expected), ['@here'], ['@forged'], ['50'], ['Ann']])
    expect((await searchSales({ text, kiosk: 9, limit: 9 }, { shop: () => office.shop, readCode })).missing, text).toBe(missing);
});
