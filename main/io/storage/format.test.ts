import { readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { describe, expect, it } from 'vitest';
import { DATA_FORMAT } from '../../../shared/constants';
import { tempPath } from '../../../shared/testing/folder';
import { bootstrapSite, event } from '../../core/tickets/fixtures';
import { openSource } from '../../maintenance/operator/source';
import { MARKER_FILE, readOwner } from './format';
import { readLedger } from './ledgerFile';
import { encodeLines, scan } from './line';
import { CONDEMNED_FILE } from './setAside';
import { Store } from './store';

const JOURNAL = 'journal-000001.db';
const LEDGER = 'ledger.db';
const MANIFEST = 'snapshot/manifest-000000000001.db';

const file = (name = '') => tempPath('data', name);
const open = () => Store.open({ folder: file(), marksFolder: tempPath('marks'), kiosk: 1, uid: 'uid00000' });

/** Writes a data folder in which these files are marked with another format, or with none. */
async function writeFolder(format: number | undefined, names: readonly string[]): Promise<void> {
  const store = await open();
  await store.appendToLedger([{ t: 'begun', uid: 'uid00000' }]);
  await store.saveSnapshot(bootstrapSite(event('match', 1)).snapshot());
  await store.close();
  const mark = (json: string) => JSON.stringify(JSON.parse(json), (key, value) => (key === 'version' ? format : value));
  for (const name of names) {
    const bytes = await readFile(file(name));
    await writeFile(file(name), name === MARKER_FILE ? mark(String(bytes)) : encodeLines(scan(bytes).payloads.map(mark)));
  }
}

async function readFolder() {
  const names = await readdir(file(), { recursive: true });
  return Promise.all(names.map(async (name) => [name, (await stat(file(name))).isFile() && (await readFile(file(name), 'latin1'))]));
}

describe.each([
  [DATA_FORMAT - 1, /older version.*move it away/],
  [DATA_FORMAT + 1, /newer version.*update this kiosk/],
])('format %i', (format, message) => {
  it.each<[string, () => Promise<void>]>([
    ['is intact', async () => {}],
    ['has a torn write', () => writeFile(file(JOURNAL), '{"_id"', { flag: 'a' })],
    ['has a damaged journal', () => writeFile(file(JOURNAL), 'damage\n')],
    ['has lost its journal', () => rm(file(JOURNAL))],
    ['has a damaged marker', () => writeFile(file(MARKER_FILE), '{')],
    ['was about to be set aside', () => writeFile(file(CONDEMNED_FILE), 'it was damaged')],
  ])('of a data folder that %s is refused, and nothing changes', async (_, spoil) => {
    await writeFolder(format, [JOURNAL, MARKER_FILE, LEDGER, MANIFEST]);
    await spoil();
    const before = await readFolder();
    await expect(open()).rejects.toThrow(message);
    expect(await openSource(file())).toMatchObject({ ok: false, message: expect.stringMatching(message) });
    expect(await readFolder()).toEqual(before);
  });

  it.each([LEDGER, MANIFEST])('of %s alone is refused, and nothing changes', async (name) => {
    await writeFolder(format, [name]);
    const before = await readFolder();
    await expect(open()).rejects.toThrow(message);
    expect(await readFolder()).toEqual(before);
  });
});

it('data that name no format count as older', async () => {
  await writeFolder(undefined, [MARKER_FILE, LEDGER]);
  await rm(file(JOURNAL));
  for (const read of [open, () => readLedger(file(LEDGER))]) await expect(read()).rejects.toThrow('older version');
});

it('a flipped bit in the marker file or in the header of the journal does not change whose folder it is', async () => {
  await writeFolder(DATA_FORMAT, []);
  for (const name of [MARKER_FILE, JOURNAL]) {
    const bytes = await readFile(file(name));
    for (let offset = 0; offset < bytes.indexOf('\n'); offset += 1) {
      await writeFile(file(name), bytes.with(offset, bytes[offset]! ^ 1));
      expect(await readOwner(file()), `byte ${offset} of ${name}`).toEqual({ kiosk: 1, uid: 'uid00000' });
    }
    await writeFile(file(name), bytes);
  }
});
