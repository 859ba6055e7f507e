import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { HOUR_MS } from '../../shared/constants';
import { followCalendar, type Selection, selectForNextCustomer } from './selection';

const NOW = Date.parse('2026-11-28T12:00:00Z');
const inHours = (hours: number) => new Date(NOW + hours * HOUR_MS).toISOString();
const game = (id: string, hours: number) => ({ id, starts: inHours(hours), open: true, remaining: 1 });
const [NOON, EVENING, NEXT_WEEK] = [game('noon', 1), game('evening', 5), game('next', 7 * 24)];
const SEASON = [NOON, EVENING, NEXT_WEEK];
const preselected = (event: string) => ({ event, isPreselected: true });

describe('the selected event', () => {
  it('is the first one on sale, or the one tapped for today, and a later one only while the first has nothing left', async () => {
    const stock = fc.array(fc.nat(1), { minLength: SEASON.length, maxLength: SEASON.length });
    const step = fc.tuple(fc.constantFrom('wait', 'sell', 'reload', ...SEASON.map(({ id }) => id)), stock);
    const property = fc.property(fc.array(step), (steps) => {
      let selection: Selection | null = null;
      let expected = NOON.id;
      for (const [action, left] of steps) {
        const events = SEASON.map((event, index) => ({ ...event, remaining: left[index]!, capacity: 1 }));
        if (action === 'reload') [selection, expected] = [null, NOON.id];
        else if (action === 'sell') {
          selection = selection && selectForNextCustomer(selection, events, NOW);
          if (expected === NEXT_WEEK.id && left[0]! > 0) expected = NOON.id;
        } else if (action !== 'wait') [selection, expected] = [{ event: action }, action];
        selection = followCalendar(selection, events, NOW);
        expect(selection?.event).toBe(expected);
      }
    });
    await fc.assert(property);
  });

  it('becomes an earlier game that the kiosk learns of late, unless the clerk has tapped', () => {
    const stale = followCalendar(null, [NEXT_WEEK], NOW)!;
    expect(followCalendar(stale, SEASON, NOW)).toEqual(preselected('noon'));
    expect(followCalendar(selectForNextCustomer(stale, [NEXT_WEEK], NOW), SEASON, NOW)).toEqual(preselected('noon'));
    expect(followCalendar({ event: 'next' }, SEASON, NOW)).toEqual({ event: 'next' });
  });

  it('is not a game whose sales have ended, even if the log has not heard of that yet', () => {
    expect(followCalendar(null, [{ ...NOON, salesEnd: inHours(-1) }, EVENING], NOW)).toEqual(preselected('evening'));
  });

  it('stays when it closes', () => {
    expect(followCalendar(preselected('noon'), [{ ...NOON, open: false }, EVENING], NOW)).toEqual(preselected('noon'));
    expect(selectForNextCustomer(preselected('noon'), [{ ...NOON, open: false }, EVENING], NOW)).toMatchObject({ event: 'noon' });
  });

  it('stays for the next customer on a day without a game, but its price does not', () => {
    const events = [game('saturday', 48), NEXT_WEEK];
    expect(selectForNextCustomer({ event: 'next', category: 'child' }, events, NOW)).toEqual({ event: 'next' });
  });
});
