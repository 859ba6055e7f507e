import { expect, it, vi } from 'vitest';
import type { Response } from '../../../shared/api/responses';
import { applyOne, bootstrapSite, buy, event } from '../../core/tickets/fixtures';
import type { QueueDeps } from './deps';
import type { Spooler } from './spooler';
import { FakeLog } from './testing/fakeLog';
import { EMPTY_SPOOLER, startQueue } from './testing/queue';

const SALE = '2.1';
const PRINTER = 'Roll';

/** Returns the real state machine with a sale of three tickets for pick-up, and a way to start a kiosk's queue on it. */
function keepForPickUp() {
  const shop = bootstrapSite(event('match', 9));
  applyOne(shop, { ...buy('r2', '3 match'), pickUp: 'Elm School' });
  const pages: string[] = [];
  const startKiosk = (kiosk: number, deps: Partial<QueueDeps> = {}) => {
    const spooler: Spooler = {
      ...EMPTY_SPOOLER,
      tracksJobs: true,
      printers: async () => [{ name: PRINTER, label: PRINTER, isDefault: true, state: 'ready', detail: null }],
      submit: async ({ document }) => {
        pages.push(String(document));
        return { kind: 'accepted' };
      },
      find: async (_, ids) => new Map(ids.map((id) => [id, { state: 'done' }])),
    };
    const queue = startQueue(new FakeLog(0), {
      kiosk,
      spooler,
      findSale: (id) => shop.sale(id),
      execute: async ({ id, ...fields }) => applyOne(shop, { ...fields, kiosk, ...(id && { requestId: id }) } as never) as Response,
      render: async ({ tickets: [ticket] }) =>
        ({ document: Buffer.from(`kiosk ${kiosk}: ${ticket!.number}, copy ${ticket!.copy}`) }) as never,
      ...deps,
    });
    const print = (handOver?: true) => queue.add({ sale: shop.sale(SALE)!, clerk: 'ann', printer: PRINTER, paper: 'roll80', handOver });
    return { queue, print };
  };
  return { shop, pages, startKiosk };
}

it('of two queues that hand a sale over at once, one prints all originals, and the other is left with nothing to decide', async () => {
  const { pages, startKiosk } = keepForPickUp();
  const kiosks = [startKiosk(1), startKiosk(2)];
  await Promise.all(kiosks.map(({ print }) => print()));
  const listStates = () => kiosks.map(({ queue }) => queue.forSale(SALE).map(({ state }) => state));
  await vi.waitFor(() => expect(listStates()).toEqual([['done', 'done', 'done'], []]), 5_000);
  expect(pages).toEqual([1, 2, 3].map((number) => `kiosk 1: ${number}, copy 0`));
  await expect(kiosks[1]!.print(true)).rejects.toThrow('already picked up at kiosk 1');
  await kiosks[1]!.print();
  await vi.waitFor(() => expect(pages[3]).toBe('kiosk 2: 1, copy 1'), 5_000);
});

it('of two queues that hand over the rest at once, one prints it, and the other is left with nothing to decide', async () => {
  const { shop, pages, startKiosk } = keepForPickUp();
  applyOne(shop, { op: 'print', kiosk: 3, handOver: true, sale: SALE, tickets: [{ event: 'match', number: 1 }] });
  const sale = shop.sale(SALE)!;
  const queues = [1, 2].map((kiosk) => startKiosk(kiosk).queue);
  await Promise.all(
    queues.map((queue) => queue.add({ sale, clerk: 'ann', printer: PRINTER, paper: 'roll80', handOver: true, ...sale.rest })),
  );
  await vi.waitFor(
    () => expect(queues.map((queue) => queue.forSale(SALE).map(({ state }) => state))).toEqual([['done', 'done'], []]),
    5_000,
  );
  expect(pages).toEqual(['kiosk 1: 2, copy 0', 'kiosk 1: 3, copy 0']);
});

it('a cut-off kiosk queues no hand-over', async () => {
  const { queue, print } = keepForPickUp().startKiosk(1, { isOffline: () => true });
  await expect(print()).rejects.toThrow('a pick-up needs the network');
  expect(queue.forSale(SALE)).toEqual([]);
});

it('a sale whose page has failed waits again, and repeating that job prints no copy once another kiosk has handed it over', async () => {
  const { shop, pages, startKiosk } = keepForPickUp();
  const broken = startKiosk(1, { render: () => Promise.reject(new Error('no page')) });
  await broken.print();
  const isReleased = () => broken.queue.forSale(SALE).every(({ state, tickets }) => state === 'failed' && tickets[0]!.copy === null);
  await vi.waitFor(() => expect([isReleased(), shop.sale(SALE)!.pickedUp]).toEqual([true, undefined]), 5_000);
  applyOne(shop, { op: 'print', kiosk: 2, handOver: true, sale: SALE, tickets: [{ event: 'match', number: 1 }] });
  await expect(broken.queue.executeDecision(broken.queue.forSale(SALE)[0]!.id, 'copy')).rejects.toThrow('already picked up at kiosk 2');
  expect(pages).toEqual([]);
});
