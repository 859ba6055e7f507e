import { createHash } from 'node:crypto';
import { readdir, readFile, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { expect, it } from 'vitest';
import { tempPath } from '../../../shared/testing/folder';
import { recovery } from '../../core/tickets/fixtures';
import { encodeLines } from '../../io/storage/line';
import { ballot } from '../../paxos/fixtures';
import { openStore, writeDataFolder, writeOfflineFolder } from '../operator/testing/sold';
import { type HandIn, readHandIn } from '.';
import { TestLog } from './testing/log';

const listLogged = ({ log }: HandIn) => log?.sales.map(({ sale }) => sale.sale);
const listInLedgers = ({ ledgers }: HandIn) =>
  ledgers.map(({ records }) => records.flatMap((record) => (record.t === 'sale' ? record.sale.sale : [])));

async function hashFolder(folder: string): Promise<string> {
  const hash = createHash('sha256');
  for (const entry of await readdir(folder, { recursive: true, withFileTypes: true }))
    hash.update(entry.name).update(entry.isFile() ? await readFile(path.join(entry.parentPath, entry.name)) : '');
  return hash.digest('hex');
}

/** Writes a folder that has sale 2.1 only in its snapshot, 3.1 only in its archive, and 4.1 only in its journal. 5.1 is only accepted. */
async function writeFolder(): Promise<string> {
  const folder = tempPath('data');
  const log = new TestLog();
  const store = await openStore(folder);
  log.sell(1);
  await store.saveSnapshot(log.shop.snapshot());
  for (let count = 0; count < 3; count += 1) log.sell(1);
  await store.archive.append(log.entries.slice(2, 3));
  await store.append(
    log.entries.slice(3).map(({ slot, value }) => ({ t: 'accept', slot, ballot: ballot(1), value, commitIndex: slot - 1 })),
  );
  await store.close();
  return folder;
}

it('reads the chosen entries, wherever they are, and changes nothing', async () => {
  const folder = await writeFolder();
  await writeFile(path.join(folder, 'journal-000001.db'), encodeLines(['{"_id":4}']).slice(0, -3), { flag: 'a' });
  const before = await hashFolder(folder);
  const handIn = await readHandIn(folder);
  expect([listLogged(handIn), handIn.unread]).toEqual([['2.1', '3.1', '4.1'], []]);
  expect(handIn.log!.uncertain).toMatchObject({ sales: [{ sale: { sale: '5.1' } }] });
  expect(await hashFolder(folder)).toBe(before);
});

it('names a folder whose log it can read only in part', async () => {
  const folder = await writeFolder();
  await rm(path.join(folder, 'archive'), { recursive: true });
  const handIn = await readHandIn(folder);
  expect([listLogged(handIn), handIn.unread]).toEqual([['2.1'], [folder]]);
});

it('reads the ledgers without what the log has, also those that are set aside, and also if the log is damaged', async () => {
  const folder = tempPath('data');
  await writeOfflineFolder(folder, 1, 0);
  await (await openStore(folder, true)).close();
  await writeOfflineFolder(folder, 3, 2);
  const handIn = await readHandIn(folder);
  expect([listLogged(handIn), listInLedgers(handIn)]).toEqual([
    ['2.1001', '2.1002'],
    [[], ['2.1003']],
  ]);
  const all = [['2.1001'], ['2.1001', '2.1002', '2.1003']];
  const ledgersOnly = await readHandIn(folder, { ledgersOnly: true });
  expect([ledgersOnly.log, listInLedgers(ledgersOnly)]).toEqual([null, all]);

  const archive = path.join(folder, 'archive');
  for (const name of await readdir(archive)) await writeFile(path.join(archive, name), 'damage\n'.repeat(3));
  const damaged = await readHandIn(folder);
  expect([listLogged(damaged), listInLedgers(damaged), damaged.unread]).toEqual([[], all, [folder]]);
});

it('reads a log that is set aside, unless the kiosk has since loaded more of it, or an epoch that it lacks', async () => {
  const folder = tempPath('data');
  const log = new TestLog();
  const other = log.fork();
  const sales = [log.sell(1), log.sell(1), log.sell(1)];
  const heal = async (entries: TestLog['entries']) => {
    await (await openStore(folder, true)).close();
    await writeDataFolder(folder, entries);
    return listLogged(await readHandIn(folder));
  };
  await writeDataFolder(folder, log.entries.slice(0, 3));
  expect(await heal([])).toEqual(sales.slice(0, 2));
  expect(await heal(log.entries.slice(0, 2))).toEqual(sales.slice(0, 2));
  expect(await heal(log.entries)).toEqual(sales);
  other.apply(recovery());
  expect(await heal(other.entries)).toEqual([]);
});

it.each(['nothing', 'journal', 'archive'])('names the undecided sales of a log that is set aside, with damage to %s', async (part) => {
  const folder = tempPath('data');
  const log = new TestLog();
  const sales = [log.sell(1), log.sell(1), log.sell(1)];
  const store = await openStore(folder);
  await store.archive.append(log.entries.slice(0, 3));
  for (const { slot, value } of log.entries.slice(2))
    await store.append([{ t: 'accept', slot, ballot: ballot(1), value, commitIndex: slot - 1 }]);
  await store.close();
  const names = await readdir(folder, { recursive: true });
  const file = names.find((name) => name.startsWith(part) && name.endsWith('.db'));
  if (file !== undefined)
    await writeFile(path.join(folder, file), (await readFile(path.join(folder, file), 'utf8')).replace('"batch"', '"botch"'));
  expect(file === undefined).toBe(part === 'nothing');
  await (await openStore(folder, true)).close();
  await writeDataFolder(folder, log.entries.slice(0, 3));
  const { log: handedIn, unread } = await readHandIn(folder);
  expect(handedIn?.uncertain?.sales.map(({ sale }) => sale.sale)).toEqual(sales.slice(2));
  expect(unread).toHaveLength(part === 'nothing' ? 0 : 1);

  await (await openStore(folder, true)).close();
  log.sell(1);
  await writeDataFolder(folder, log.entries);
  expect(await readHandIn(folder)).toMatchObject({ unread: [], log: expect.not.objectContaining({ uncertain: expect.anything() }) });
});

it('has nothing to hand in from a missing folder', async () => {
  expect(await readHandIn(tempPath('missing'))).toEqual({ log: null, ledgers: [], keys: [], unread: [] });
});
