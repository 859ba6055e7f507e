import { beforeEach, expect, it, vi } from 'vitest';
import { OpenSales } from './openSales';

beforeEach(() => void vi.useFakeTimers());

const TICKET = { event: 'match', number: 1 };
const ITEMS = [{ event: 'match', tickets: [1], confirmed: [false], states: ['good'] }];

/** Returns kiosk 1 with a log of two unprinted sales: 'own', which it made, and 'other', which kiosk 2 made. */
function openKiosk(items: object[] = ITEMS) {
  const view = {
    kiosk: { id: 1 },
    kiosks: [{ id: 2, isConnected: true }],
    pending: [] as object[],
    reserve: { unreported: [] as string[] },
  };
  const jobs: object[] = [];
  const reversals: object[] = [];
  const sale = (id: string) => ({ sale: id, requestId: id, kiosk: id === 'other' ? 2 : 1, status: 'live', items, reversals });
  const subscribe = vi.fn();
  const unpaid = new Set<string>();
  const refundedElsewhere: string[] = [];
  const cards = { isUnpaid: (ref: { sale: string }) => unpaid.has(ref.sale) };
  const kiosk = {
    outbox: { on() {} },
    cards,
    reports: { listUnpaidElsewhere: () => [...refundedElsewhere] },
    service: { view: () => view, sale, subscribe },
    unprintedSales: { list: () => ['own', 'other'].map(sale), areOver: (events: string[]) => events.includes('past') },
  };
  const openSales = new OpenSales(
    kiosk as never,
    { view: () => ({ jobs }), forSale: (id: string) => (id === 'own' ? jobs : []), subscribe } as never,
    () => {},
  );
  const listedAfter = (ms = 1_000) => {
    subscribe.mock.calls[0]![0]();
    vi.advanceTimersByTime(ms);
    return [...openSales.view().unprinted, ...openSales.view().remoteSales].map((ref) => ref.sale);
  };
  return { view, jobs, reversals, unpaid, refundedElsewhere, openSales, listedAfter };
}

it('names the unpaid sales that it has printed', () => {
  const { jobs, refundedElsewhere, openSales, listedAfter } = openKiosk();
  jobs[0] = { kind: 'tickets', sale: 'own', state: 'done', tickets: [TICKET] };
  refundedElsewhere.push('own', 'other');
  listedAfter();
  expect(openSales.view().printedUnpaid).toEqual(['own']);
});

it.each([
  [2, 1, ['own']],
  [1, 1, undefined],
  [2, 9, undefined],
])('if kiosk %i takes back ticket %i after a hand-over of ticket 1 here, it names %j', (kiosk, number, takenBack) => {
  const { jobs, reversals, openSales, listedAfter } = openKiosk();
  jobs[0] = { kind: 'tickets', sale: 'own', state: 'done', handOver: true, at: Date.now(), copy: null, tickets: [{ ...TICKET, copy: 0 }] };
  reversals.push({ kiosk, items: [{ event: 'match', tickets: [number] }] });
  listedAfter();
  expect(openSales.view().takenBack).toEqual(takenBack);
});

it('lists sales that only the ledger has before those of the log', () => {
  const { view, listedAfter } = openKiosk();
  view.reserve.unreported.push('first', 'second');
  expect(listedAfter()).toEqual(['second', 'first', 'own']);
});

it.each([false, true])('lists a checked-in sale, offline or with a failed print, only with re-entry (%s)', (reentry) => {
  const { view, jobs, listedAfter } = openKiosk([{ ...ITEMS[0], states: ['used'], reentry }]);
  view.reserve.unreported.push('first');
  jobs[0] = { kind: 'tickets', sale: 'own', state: 'failed', tickets: [TICKET] };
  expect(listedAfter()).toEqual(reentry ? ['own', 'first'] : []);
});

it('leaves out a sale for a past event, even if it is offline or its print has failed', () => {
  const { view, jobs, listedAfter } = openKiosk([{ ...ITEMS[0], event: 'past' }]);
  view.reserve.unreported.push('first');
  jobs[0] = { kind: 'tickets', sale: 'own', state: 'failed', tickets: [{ event: 'past', number: 1 }] };
  expect(listedAfter()).toEqual([]);
});

it('leaves out a card sale until it is paid', () => {
  const { unpaid, listedAfter } = openKiosk();
  unpaid.add('own');
  expect(listedAfter()).toEqual([]);
  unpaid.clear();
  expect(listedAfter()).toEqual(['own']);
});

it('leaves out a sale while it is being printed or cancelled', () => {
  const { view, jobs, listedAfter } = openKiosk();
  jobs[0] = { kind: 'tickets', sale: 'own', state: 'printing', tickets: [TICKET] };
  expect(listedAfter()).toEqual([]);
  jobs[0] = { ...jobs[0], state: 'failed' };
  expect(listedAfter()).toEqual(['own']);
  view.pending.push({ op: 'cancel', target: 'own' });
  expect(listedAfter()).toEqual([]);
});

it("offers another kiosk's sale after half a minute, or at once if that kiosk is offline", () => {
  expect(openKiosk().listedAfter(29_000)).toEqual(['own']);
  expect(openKiosk().listedAfter(31_000)).toEqual(['own', 'other']);
  const { view, listedAfter } = openKiosk();
  view.kiosks[0]!.isConnected = false;
  expect(listedAfter()).toEqual(['own', 'other']);
});
