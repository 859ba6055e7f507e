import { readdir, writeFile } from 'node:fs/promises';
import { gzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { COMMANDS_VERSION, DATA_FORMAT } from '../../../shared/constants';
import { toEnglish } from '../../../shared/i18n/messages';
import { tempPath } from '../../../shared/testing/folder';
import type { AppliedEntry } from '../../core/formats/appliedEntry';
import type { JournalRecord } from '../../core/formats/journal';
import type { Value } from '../../core/formats/values';
import { chainHash } from '../../core/tickets';
import { batch, buy, fakeKey, offlineSale } from '../../core/tickets/fixtures';
import { LEDGER_FILE } from '../../io/storage/ledgerFile';
import { encodeLines } from '../../io/storage/line';
import { audit, formatReport } from './audit';
import { inspectBackup } from './newSite';
import { openHandIn } from './openHandIn';
import { openSource } from './source';
import { makeHistory, openStore, UID, writeDataFolder } from './testing/sold';
import { NO_TRUST_ANCHOR } from './trustAnchor';

/** What the next version writes is called newer, and never damaged, whoever reads it. */

const NEXT_VERSION: Value = { kind: 'version', version: COMMANDS_VERSION + 1 };
const NEXT_SALE = batch({ ...buy('noted', '1 match'), note: 'a new field' } as never);

/** Returns a log that goes on with these values, as the next version would write it. */
function continueHistory(...values: readonly Value[]): AppliedEntry[] {
  const entries = [...makeHistory(5).entries];
  for (const value of values) {
    const last = entries.at(-1)!;
    entries.push({ ...last, slot: last.slot + 1, value, results: [], hash: chainHash(last.hash, last.slot + 1, value, []) });
  }
  return entries;
}

/** Writes a backup by hand, because `writeBackupFile` takes only entries that it can verify. It is never read as far as its signature. */
async function writeBackup(entries: readonly AppliedEntry[], fields: object = {}): Promise<void> {
  const header = { export: 'quorum-kiosk', format: DATA_FORMAT, site: 'one', uid: UID, kiosk: 1, version: '99.0.0', at: 0, keys: [] };
  await writeFile(tempPath('data'), gzipSync([{ ...header, ...fields }, ...entries].map((line) => `${JSON.stringify(line)}\n`).join('')));
}

async function writeJournal(...values: readonly Value[]): Promise<void> {
  const store = await openStore(tempPath('data'));
  const { ballot } = makeHistory(1).entries[0]!;
  await store.append(values.map((value, index): JournalRecord => ({ t: 'accept', slot: index + 6, ballot, value, commitIndex: 5 })));
  await store.close();
}

const SOURCES: Readonly<Record<string, () => Promise<void>>> = {
  'a backup': () => writeBackup(continueHistory(NEXT_VERSION, NEXT_SALE)),
  'a backup with a new kind of key': () => writeBackup(continueHistory(), { keys: [{ ...fakeKey(1), state: 'lent' }] }),
  'a data folder': async () => {
    await writeDataFolder(tempPath('data'), continueHistory(NEXT_VERSION, NEXT_SALE));
    await writeJournal(NEXT_VERSION, NEXT_SALE);
  },
};

/** Each returns what the user is told. */
const READERS: Readonly<Record<string, (source: string) => Promise<string>>> = {
  async audit(source) {
    const opened = await openSource(source);
    return opened.ok ? (await audit([opened.value], NO_TRUST_ANCHOR)).map(formatReport).join() : opened.message;
  },
  restore: (source) => inspectBackup(source, null).then((result) => (result.ok ? 'restored' : result.message)),
  import: (source) => openHandIn(source, null, null).then((result) => ('code' in result ? toEnglish(result) : 'imported')),
};

function expectNewer(message: string): void {
  expect(message).toMatch(/newer version.*update/);
  expect(message).not.toMatch(/damage|changed|wrong|not an entry/i);
}

it.for(Object.keys(READERS).flatMap((reader) => Object.keys(SOURCES).map((source) => [reader, source] as const)))(
  '%s calls %s newer',
  async ([reader, source]) => {
    await SOURCES[source]!();
    expectNewer(await READERS[reader]!(tempPath('data')));
  },
);

it('a kiosk does not set a newer data folder aside, even if a record in it breaks a limit of this version', async () => {
  await writeJournal(NEXT_VERSION, batch(buy('more', '101 match')));
  expectNewer(await openStore(tempPath('data')).then(String, ({ message }: Error) => message));
  expect(await readdir(tempPath('data'))).not.toContain('aside');
});

it.each([
  ['a new field is newer', { ...offlineSale('2.1001', [1]), note: 'a new field' }, 'data_newer'],
  [
    '101 tickets is not',
    offlineSale(
      '2.1001',
      [...Array(101).keys()].map((index) => index + 1),
    ),
    'data_impossible',
  ],
  ['a time beyond all dates is not', { ...offlineSale('2.1001', [1]), at: 9e15 }, 'data_impossible'],
])('a ledger whose sale has %s', async (_, sale, code) => {
  const records = [
    { t: 'begun', uid: UID },
    { t: 'sale', sale },
  ];
  const lines = records.map((record, index) => JSON.stringify({ _id: index + 1, version: DATA_FORMAT, record }));
  await writeFile(tempPath(LEDGER_FILE), encodeLines(lines));
  expect(await openHandIn(tempPath(LEDGER_FILE), null, null)).toMatchObject({ code });
});

it('a data folder whose ledger has a sale of 101 tickets is not restored', async () => {
  await writeDataFolder(tempPath('data'), makeHistory(5).entries);
  const store = await openStore(tempPath('data'));
  const sale = offlineSale(
    '2.1001',
    [...Array(101).keys()].map((index) => index + 1),
  );
  await store.appendToLedger([
    { t: 'begun', uid: UID },
    { t: 'sale', sale },
  ]);
  await store.close();
  expect(await READERS.restore!(tempPath('data'))).toContain('at most 100 tickets');
});
