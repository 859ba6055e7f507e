import { randomUUID } from 'node:crypto';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { beforeEach, expect, it } from 'vitest';
import type { Command } from '../../../../shared/commands';
import { DATA_FORMAT } from '../../../../shared/constants';
import type { ReserveSale } from '../../../../shared/domain/reserves/reserves';
import { tempPath } from '../../../../shared/testing/folder';
import { event } from '../../../core/tickets/fixtures';
import { TestBoxOffice } from '../../../core/tickets/testing/office';
import { encodeLines } from '../../../io/storage/line';
import { OldLedgers } from './oldLedgers';

let office: TestBoxOffice;
let sales: ReserveSale[];
let submitted: Command[];
/** What happens to the next commands. `applied` means that the command takes effect, but its response is lost. */
let failures: ('dropped' | 'applied' | null)[];

beforeEach(() => {
  office = new TestBoxOffice();
  sales = ['a', 'b', 'c'].map((id) => office.sellOffline(id, '1 match'));
  submitted = [];
  failures = [];
});

async function setAside(number: number, ledgerSales = sales, { uid = 'site', version = DATA_FORMAT as number } = {}): Promise<string> {
  const records = [{ t: 'begun', uid }, ...ledgerSales.map((sale) => ({ t: 'sale', sale }))];
  const file = tempPath('aside', String(number), 'ledger.db');
  await mkdir(tempPath('aside', String(number)), { recursive: true });
  await writeFile(file, Buffer.concat(records.map((record, index) => encodeLines([JSON.stringify({ _id: index + 1, version, record })]))));
  return file;
}

/** Does what a kiosk does at its start, and then lets it run for some ticks. */
async function start(ticks = 3): Promise<OldLedgers> {
  const engine = {
    isOnline: true,
    config: { dataFolder: tempPath() },
    get shop() {
      return office.shop;
    },
  };
  const ledgers = new OldLedgers(
    { self: { id: 1 }, engine, files: { site: { uid: 'site' } }, log: () => {} },
    {
      newRequestId: () => randomUUID(),
      buildBaseFields: ({ id, clerk }) => ({ requestId: id, clerk, kiosk: 1, issued: 0, at: 0 }),
      async submit(command) {
        submitted.push(command);
        const failure = failures.shift();
        const result = failure === 'dropped' ? null : office.execute(command);
        if (failure || !result?.ok || result.op !== 'import') return { ok: false, op: command.op, reason: 'timeout', message: '' };
        return { ...result, requestId: command.requestId };
      },
    },
  );
  await ledgers.load();
  for (let tick = 0; tick < ticks; tick += 1) await Promise.all([ledgers.tick(), ledgers.tick()]);
  return ledgers;
}

it.each([0, 1, 2].flatMap((step) => (['dropped', 'applied'] as const).map((failure) => ({ step, failure }))))(
  'reports each sale once if command $step is $failure without a response, and the kiosk restarts',
  async ({ step, failure }) => {
    await setAside(1, sales.slice(0, 2));
    await setAside(2);
    failures = [...Array(step).fill(null), failure];
    await start(1);
    expect((await start()).unreportedCount).toBe(0);
    expect(office.matchEvent).toMatchObject({ sold: 3 });
    expect(submitted).toHaveLength(failure === 'dropped' ? 4 : 3);
  },
);

it('shows what is left, tries again, and tells the clerk', async () => {
  await setAside(1);
  failures = [null, 'dropped'];
  const ledgers = await start(1);
  expect(ledgers.addToView(null)).toMatchObject({ unreported: [sales[1]!.sale] });
  await ledgers.tick();
  expect(ledgers.addToView(null)).toMatchObject({ unreported: [], reported: { sales: 3, notes: [] } });
  expect((await start()).addToView(null)).toBeNull();
});

it('reports a sale whose reserve was written off or never lent, with an alarm if its number was sold again', async () => {
  office.writeOff(0);
  await setAside(1, [sales[0]!, { ...sales[0]!, sale: '900.1001', requestId: 'other' }]);
  expect((await start()).addToView(null)?.reported).toMatchObject({ sales: 2, notes: [{ kind: 'sold_twice', sale: '900.1001' }] });
  expect(submitted).toHaveLength(2);
});

it.each([
  ['has no vote', () => office.setMembers(2), 3],
  ['is retired', () => [office.setMembers(1, 2), office.retire(1)], 0],
])('reports only with a known key: the kiosk %s', async (_what, change, count) => {
  await setAside(1);
  change();
  await start();
  expect([submitted.length, office.matchEvent.sold]).toEqual([count, count]);
});

it('raises one alarm for a sale of an unknown event, and reports the sale once the event exists', async () => {
  await setAside(1, [{ ...sales[0]!, items: [{ ...sales[0]!.items[0]!, event: 'gala' }] }, sales[1]!]);
  await start();
  const ledgers = await start();
  expect(submitted).toHaveLength(2);
  expect(office.shop.reserves.alarms).toMatchObject([{ note: { kind: 'event_lost' } }]);
  expect(office.execute({ op: 'event', action: { kind: 'create', event: event('gala', 100) } })).toMatchObject({ ok: true });
  await ledgers.tick();
  expect(office.shop.events()).toMatchObject([{ sold: 1 }, { sold: 1 }]);
});

it('reports the intact sales of a damaged ledger, and names the ledgers that it cannot use', async () => {
  const otherFormat = await setAside(1, [sales[1]!], { version: DATA_FORMAT + 1 });
  const otherSite = await setAside(2, [sales[1]!], { uid: 'other' });
  const damaged = await setAside(3);
  await writeFile(damaged, (await readFile(damaged, 'utf8')).replace('begun', 'xxxxx').replace('"b"', '"x"'));
  expect((await start()).warnings).toEqual([
    { code: 'data_newer', values: [otherFormat] },
    { code: 'hand_in_unread', values: [otherSite] },
    { code: 'ledger_in_part', values: [damaged, '1, 3', sales[1]!.sale] },
  ]);
  expect(submitted).toMatchObject([{ sale: sales[0] }, { sale: sales[2] }]);
});
