import { readFile, stat } from 'node:fs/promises';
import Datastore from 'nedb-promises';
import { describe, expect, it, vi } from 'vitest';
import { DEFAULT_SETTINGS } from '../../../shared/api/defaults';
import { tempPath } from '../../../shared/testing/folder';
import { buy, offlineSale } from '../../core/tickets/fixtures';
import { PrintQueueStore } from '../../io/printing/store';
import { makeJob } from '../../io/printing/testing/job';
import { readLedger, Store } from '../../io/storage';
import { spyOnSync } from '../../io/storage/testing/sync';
import { SettingsFile } from '../routes/settings';

async function withStore<T>(use: (store: Store) => Promise<T>): Promise<T> {
  const store = await Store.open({ folder: tempPath('data'), marksFolder: tempPath('state'), kiosk: 1, uid: 'uid00000' });
  return use(store).finally(() => store.close());
}
const openRecords = () => new PrintQueueStore(tempPath(), expect.unreachable);
const RECEIPT_PRINTER = {
  name: 'escpos#1',
  label: 'written',
  address: 'till',
  paper: 'roll58',
  hasDrawer: true,
  proof: 'id',
  reportsStatus: true,
} as const;
const openSettings = () => SettingsFile.open(tempPath(), expect.unreachable);

/** For each kind of stored data, a function that saves the word "written", and one that reads it back as a restarted kiosk would. */
const DATA_KINDS: Record<string, { write(): Promise<void>; read(): Promise<unknown> }> = {
  journal: {
    write: () => withStore((store) => store.append([1, 2, 3].map((n) => ({ t: 'pending', command: buy('written', `${n} match`) })))),
    read: () => withStore(async (store) => store.takeState().records),
  },
  ledger: {
    write: () => withStore((store) => store.appendToLedger([{ t: 'sale', sale: { ...offlineSale('2.1001', [1]), clerk: 'written' } }])),
    read: () => withStore(async (store) => store.takeState().ledger),
  },
  'print jobs': {
    write: () => openRecords().add([makeJob(1), { ...makeJob(2), clerk: 'written' }]),
    read: async () => (await openRecords().load()).jobs,
  },
  'choice of printer': {
    write: () => openRecords().saveChoice({ printer: 'written', paper: 'sheet' }),
    read: async () => (await openRecords().load()).choice,
  },
  'receipt printers': {
    write: () => openRecords().saveReceiptPrinters([RECEIPT_PRINTER]),
    read: async () => (await openRecords().load()).receiptPrinters,
  },
  settings: {
    write: async () => (await openSettings()).set({ ...DEFAULT_SETTINGS, gate: { event: 'written', chosenAt: 0 } }),
    read: async () => (await openSettings()).get(),
  },
};

describe.each(Object.entries(DATA_KINDS))('NeDB and the %s', (_, { write, read }) => {
  it('one call writes the data, and one fsync follows', async () => {
    await read();
    const writeSpies = [vi.spyOn(Datastore.prototype, 'insert'), vi.spyOn(Datastore.prototype, 'update')];
    const sync = await spyOnSync();
    await write();
    expect(writeSpies.flatMap(({ mock }) => mock.calls.map((call) => JSON.stringify(call)))).toEqual([expect.stringContaining('written')]);
    expect(sync).toHaveBeenCalledOnce();
  });

  it('the next process gets what NeDB finds', async () => {
    await write();
    const { create } = Datastore;
    vi.spyOn(Datastore, 'create').mockImplementation((options) =>
      create.call(Datastore, options).on('find', (_store, documents: unknown[]) => {
        Object.assign(documents, JSON.parse(JSON.stringify(documents).replaceAll('written', 'found')));
      }),
    );
    expect(JSON.stringify(await read())).toContain('"found"');
  });
});

it("a tool that reads a running kiosk's ledger leaves the file alone", async () => {
  await withStore(async (store) => {
    const file = tempPath('data/ledger.db');
    const readInodeAndBytes = async () => [(await stat(file)).ino, await readFile(file)];
    await store.appendToLedger([{ t: 'begun', uid: 'uid00000' }, { t: 'gap' }]);
    const before = await readInodeAndBytes();
    expect((await readLedger(file)).records).toHaveLength(2);
    expect(await readInodeAndBytes()).toEqual(before);
    await store.appendToLedger([{ t: 'ended' }]);
  });
});
