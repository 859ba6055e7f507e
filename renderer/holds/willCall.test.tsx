import { expect, it, vi } from 'vitest';
import type { KioskView } from '../../shared/api/service';
import type { WillCallSale } from '../../shared/domain/sales/willCall';
import { OFFLINE } from '../sell/testing/fixtures';
import { type Answers, fill, isDisabled, kiosk, makeEvent, makeView, render, tap, textOf, texts } from '../testing';
import { WillCallScreen } from './WillCallScreen';

const MATCH = makeEvent({ starts: '2030-05-01T19:00:00Z', holds: [{ id: '5.1', for: 'Kim', n: 4, until: '2030-05-01T18:30:00Z' }] });
const ELM: WillCallSale = { sale: '6.1', name: 'Elm School', event: 'match', tickets: 30, used: 0, otherEvents: 0 };
const LEE: WillCallSale = { ...ELM, sale: '7.1', name: 'Lee', pickedUp: { by: 'print', kiosk: 2, at: Date.parse('2030-05-01T09:00:00Z') } };

async function open(willCall: NonNullable<Answers['willCall']>, fields: Partial<KioskView> = {}) {
  vi.setSystemTime('2030-05-01T10:00:00Z');
  const onPrint = vi.fn();
  await render(<WillCallScreen view={makeView({ events: [MATCH], ...fields })} onSell={vi.fn()} onPrint={onPrint} />, { willCall });
  return onPrint;
}

it('has sales and holds in one list by name, and hands over only what waits', async () => {
  const onPrint = await open({ sales: [ELM, LEE], hasMore: false });
  expect(texts('.list-row')).toEqual([
    'Elm School Sale 6-1 30 tickets Hand over',
    expect.stringMatching(/^Kim Unpaid, held until .* 4 tickets Sell$/),
    expect.stringMatching(/^Lee Picked up at .*2, .*:00.* · Sale 7-1 30 tickets$/),
  ]);
  await tap('Hand over to Elm School', /^Lee/, 'Reprint for Lee');
  expect(onPrint.mock.calls).toEqual([['6.1'], ['7.1']]);
});

it('folds away what is picked up or called off, except in a search', async () => {
  const [abe, bo] = [{ ...LEE, sale: '8.1', name: 'Abe' }, { ...ELM, sale: '9.1', name: 'Bo', isCancelled: true } as const];
  await open({ sales: [ELM, { ...LEE, part: { pickedUp: 1, waiting: 29 } }, abe, bo], hasMore: false });
  expect(texts('.list-row strong')).toEqual(['Elm School', 'Kim', 'Lee', 'Abe', 'Bo']);
  expect(texts('details:not([open]) .list-row strong')).toEqual(['Abe', 'Bo']);
  expect(texts('.list-row')[2]).toBe('Lee 1 of 30 picked up · Sale 7-1 30 tickets Hand over');
  await tap(/^Lee/);
  expect(texts('.list-row')[2]).toContain('Picked up at');
  await fill('Search by name', 'abe');
  expect(texts('details[open] .list-row strong')).toContain('Abe');
});

it('asks for more sales, and begins again with each search', async () => {
  await open(({ text }) => ({ sales: text === '' ? [ELM] : [], hasMore: text === '' }));
  await tap('Show more');
  await fill('Search by name', 'oak');
  expect(kiosk.calls('willCall').map(({ text, limit }) => `${text} ${limit}`)).toEqual([' 25', ' 50', 'oak 25']);
  expect(textOf()).toContain('Nothing for “oak”');
});

it.each([{ remaining: 0 }, { open: false }])('says that nothing can be held if the only event has %j', async (fields) => {
  await open({ sales: [], hasMore: false }, { events: [makeEvent(fields)] });
  expect(textOf()).toContain('No event has tickets on sale');
  await tap('New hold');
  expect(texts('.field-hint').join()).toContain('No event has tickets on sale');
});

it.each([OFFLINE, { connection: 'cut_off' } as const])(
  'doubts even an empty list while it is cut off, and offers no hold',
  async (fields) => {
    await open({ sales: [], hasMore: false }, fields);
    expect([isDisabled('New hold'), textOf()]).toEqual([true, expect.stringContaining('this list may be out of date')]);
  },
);

it('hands nothing over for a cancelled event, or while the kiosk is cut off', async () => {
  await open({ sales: [ELM, { ...ELM, sale: '8.1', name: 'Oak', isCancelled: true }], hasMore: false }, OFFLINE);
  expect(isDisabled('Hand over to Elm School')).toBe(true);
  expect(textOf()).toMatch(
    /cut off, so it can’t hand tickets over.*Oak The event is cancelled; refund the sale under Sales · Sale 8-1 30 tickets$/,
  );
});
