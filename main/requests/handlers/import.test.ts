import { mkdir, truncate, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { DATA_FORMAT } from '../../../shared/constants';
import type { ReserveSale } from '../../../shared/domain/reserves';
import { tempPath } from '../../../shared/testing/folder';
import { toLogEntryView } from '../../history/logEntryView';
import { openStore, UID } from '../../operator/testing/sold';
import { member } from '../../paxos/fixtures';
import { LEDGER_FILE, readLedger } from '../../storage/ledgerFile';
import { encodeLines } from '../../storage/line';
import { recovery } from '../../tickets/fixtures';
import { TestBoxOffice } from '../../tickets/testing/office';
import type { Submitter } from '../outbox';
import type { HandlerDeps } from './handler';
import { findImports, handleImport } from './import';

it('finds the ledgers at the top of the drives', async () => {
  const media = tempPath();
  for (const drive of ['stick', 'empty']) await mkdir(path.join(media, drive));
  await writeFile(path.join(media, 'stick', 'ledger.db'), '');
  expect(await findImports([media, path.join(media, 'missing')])).toEqual([path.join(media, 'stick', 'ledger.db')]);
});

it('reads neither a huge file, nor a list of billions of lost records', async () => {
  const file = tempPath(LEDGER_FILE);
  await writeFile(file, encodeLines([JSON.stringify({ _id: 4e9, version: DATA_FORMAT, record: { t: 'begun', uid: UID } })]));
  expect((await readLedger(file)).missing).toHaveLength(10_001);
  await truncate(file, 33_000_000);
  const deps = { engine: new TestBoxOffice(), files: { site: { uid: UID } } } as unknown as HandlerDeps;
  const base = { requestId: 'import', kiosk: 2, clerk: 'ann', issued: 0, at: 0 };
  expect(await handleImport({ op: 'import', file }, base, {} as Submitter, deps)).toMatchObject({ said: { code: 'no_ledger' } });
});

describe("a retired kiosk's ledger", () => {
  /** Imports a ledger with one sale of kiosk 1, whose reserve 3.1 has the numbers 1 to 10. Returns "imported", or the refusal's code. */
  async function importSale(change: (office: TestBoxOffice) => unknown, id: string, number: number): Promise<string> {
    const office = new TestBoxOffice();
    const honest = office.sellOffline('offline', '1 match');
    const sale: ReserveSale = { ...honest, sale: id, items: [{ ...honest.items[0]!, tickets: [number] }] };
    change(office);
    const store = await openStore(tempPath('data'));
    await store.appendToLedger([
      { t: 'begun', uid: UID },
      { t: 'sale', sale },
    ]);
    await store.close();
    const history = { range: async (slot: number) => office.entries.slice(slot - 1, slot).map(toLogEntryView) };
    const deps = { engine: office, history, files: { site: { uid: UID } } } as unknown as HandlerDeps;
    const submitter = { buildBaseFields: () => ({}), submit: (command: object) => office.execute(command) } as unknown as Submitter;
    const base = { requestId: 'import', kiosk: 2, clerk: 'ann', issued: 0, at: 0 };
    const response = await handleImport({ op: 'import', file: tempPath('data', LEDGER_FILE) }, base, submitter, deps);
    expect(office.tickets.sale(id) !== null).toBe(response.ok);
    return response.ok ? 'imported' : response.said!.code;
  }
  const retire = (office: TestBoxOffice) => office.setMembers(2);
  const writeOff = (office: TestBoxOffice) => [retire(office), office.writeOff(0)];
  const settle = (office: TestBoxOffice) => [office.settle([]), retire(office)];
  const recover = (office: TestBoxOffice) => office.apply({ ...recovery(), members: [member(2)] });

  it.each([
    ['a number of its reserve', 'imported', retire, '3.1001', 1],
    ['a number that a write-off has freed', 'imported', writeOff, '3.1001', 1],
    ['a reserve that a recovery may have lost', 'imported', recover, '4.1001', 50],
    ['a number that was never lent to it', 'ledger_invented', writeOff, '3.1001', 11],
    ['a reserve that it never had', 'ledger_invented', retire, '9000.1001', 1],
    ['a settled reserve', 'ledger_invented', settle, '3.1001', 1],
  ] as const)('with a sale from %s gives "%s"', async (_, expected, change, id, number) => {
    expect(await importSale(change, id, number)).toBe(expected);
  });
});
