import { describe, expect, it } from 'vitest';
import * as messages from '../i18n/en';
import { formatOrderLine, formatSale, formatSoldItems } from './orderText';

describe('the text of an order', () => {
  it('isolates right-to-left names from the numbers next to them', () => {
    expect(formatOrderLine(2, 'Match', 'Adult', messages)).toBe('2 × Match, Adult');
    expect(formatOrderLine(2, 'كأس 2026', 'طفل', messages)).toBe('2 × \u2068كأس 2026\u2069, \u2068طفل\u2069');
    const items = [{ event: 'cup', eventName: 'גביע', categoryName: 'Adult', tickets: [1, 2] }];
    expect(formatSoldItems([...items, { event: 'match', eventName: 'Match', categoryName: 'Child', tickets: [7] }], messages)).toBe(
      '2 × \u2068גביע\u2069, Adult + 1 × Match, Child',
    );
  });

  it('names an event once, however many categories it has', () => {
    const item = (categoryName: string, ...tickets: number[]) => ({ event: 'match', eventName: 'Match', categoryName, tickets });
    expect(formatSoldItems([item('Adult', 1, 2), item('Child', 3)], messages)).toBe('3 × Match (2 × Adult + 1 × Child)');
  });

  it('has the ticket numbers, unless they are from several events', () => {
    const itemsFor = (...events: string[]) => events.map((event) => ({ event }));
    expect(formatSale('4.1', itemsFor('match', 'match'), [1, 2, 3, 7], messages)).toBe('Sale 4-1 · tickets 1-3, 7');
    expect(formatSale('4.1', itemsFor('match'), [7], messages)).toBe('Sale 4-1 · ticket 7');
    expect(formatSale('4.1', itemsFor('match', 'gala'), [1, 2, 1], messages)).toBe('Sale 4-1 · 3 tickets');
    // For a request from before a restart, the items may be unknown.
    expect(formatSale('4.1', [], [1, 2], messages)).toBe('Sale 4-1 · tickets 1-2');
  });
});
