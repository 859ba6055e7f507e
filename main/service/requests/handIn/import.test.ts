import { mkdir, truncate, utimes, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { Readable } from 'node:stream';
import { expect, it } from 'vitest';
import type { Refusal } from '../../../../shared/api/responses';
import type { Command } from '../../../../shared/commands';
import type { ImportRequest } from '../../../../shared/commands/handIn/import.format';
import { DATA_FORMAT } from '../../../../shared/constants';
import { importWords } from '../../../../shared/terminal/handIn/import';
import { splitWords } from '../../../../shared/terminal/words';
import { tempPath } from '../../../../shared/testing/folder';
import { ShopState } from '../../../core/tickets';
import { recovery } from '../../../core/tickets/fixtures';
import { formatResponse } from '../../../io/client/format';
import { LEDGER_FILE, readLedger } from '../../../io/storage/ledgerFile';
import { encodeLines } from '../../../io/storage/line';
import { TestLog } from '../../../maintenance/handIn/testing/log';
import { lend } from '../../../maintenance/handIn/testing/reserves';
import { writeBackupFile } from '../../../maintenance/operator/backupFile';
import { UID, useCheapKeyDerivation, writeDataFolder, writeOfflineFolder } from '../../../maintenance/operator/testing/sold';
import type { HandlerDeps } from '../handler';
import { findImports, handleImport } from './import';

const SITE_CODE = 'THE-CODE-OF-THE-SITE';

function runImport(
  site: TestLog,
  request: Omit<ImportRequest, 'op'>,
  submit: (command: Command) => Promise<object> = async (command) => site.execute(command),
) {
  const submitter = { buildBaseFields: () => site.buildBaseFields(), submit };
  const incidents = { onImported: async () => {} };
  const deps = { ...site, submitter, incidents, files: { ...site.files, keys: { backupCode: SITE_CODE } } } as unknown as HandlerDeps;
  const base = { requestId: 'import', kiosk: 2, clerk: 'ann', issued: 0, at: 0 };
  return handleImport({ op: 'import', ...request }, base, deps);
}

it("finds a drive's ledger, its data folders, and its backups with and without a date", async () => {
  const media = tempPath();
  for (const drive of ['stick', 'empty']) await mkdir(path.join(media, drive));
  const onStick = (name: string) => path.join(media, 'stick', name);
  const [older, newer] = ['one-2026-01-01T10-00-00-000Z-kiosk-1.backup', 'one-2026-01-02T10-00-00-000Z-kiosk-1.backup'];
  for (const name of ['ledger.db', 'mine.backup', newer, older]) await writeFile(onStick(name), 'x');
  await utimes(onStick(newer), 1, 1);
  await writeDataFolder(onStick('kiosk-1'), new TestLog().entries);
  const found = await findImports([media, path.join(media, 'missing')]);
  expect(found.map((source) => source.path).sort()).toEqual(['kiosk-1', 'ledger.db', 'mine.backup', older, newer].map(onStick));
});

it('reads neither a huge file, nor a list of billions of lost records', async () => {
  const file = tempPath(LEDGER_FILE);
  await writeFile(file, encodeLines([JSON.stringify({ _id: 4e9, version: DATA_FORMAT, record: { t: 'begun', uid: UID } })]));
  expect((await readLedger(file)).missing).toHaveLength(10_001);
  await truncate(file, 33_000_000);
  expect(await runImport(new TestLog(), { file })).toMatchObject({ said: { code: 'nothing_to_import' } });
});

it.each([
  ['a data folder', ''],
  ['a ledger', LEDGER_FILE],
])('imports the offline sales in %s, once', async (_, name) => {
  await writeOfflineFolder(tempPath('data'), 3, 1);
  const [site, file] = [new TestLog(), path.join(tempPath('data'), name)];
  expect(await runImport(site, { file })).toMatchObject({ sales: [{ sale: '2.1001' }, { sale: '2.1002' }, { sale: '2.1003' }] });
  expect(site.shop.sale('2.1003')).toMatchObject({ items: [{ confirmed: [true] }] });
  expect(await runImport(site, { file })).toMatchObject({ ok: true, sales: [] });
});

it.each(['a data folder', 'a damaged data folder', 'a backup'])('withholds a reserve that %s has, and the site lacks', async (source) => {
  const [site, other, file] = [new TestLog(), new TestLog(), tempPath('source')];
  other.execute({ op: 'event', action: { kind: 'change', event: 'match', keep: 10 } });
  lend(other, 1);
  site.apply(recovery([{ event: 'match', n: 20 }]));
  const header = { site: 'one', uid: UID, kiosk: 1, version: '1', at: 0, keys: [] };
  if (source === 'a backup') await writeBackupFile(file, header, Readable.from(other.entries), null, null);
  else {
    await writeDataFolder(file, other.entries);
    const begun = encodeLines([JSON.stringify({ _id: 1, version: DATA_FORMAT, record: { t: 'begun', uid: UID } })]);
    if (source === 'a data folder') await writeFile(path.join(file, LEDGER_FILE), begun);
  }
  const response = await runImport(site, { file });
  const reserveNotes = [{ code: 'lost_reserves_withheld' }, { values: ['3.1', 1, 'match', '1-10'] }];
  expect(response).toMatchObject({ ok: source !== 'a damaged data folder', reserveNotes });
  const text = response.ok ? importWords.formatResponse(response as never, site.shop.venueSettings!) : response.message;
  expect(text).toContain('reserve 3-1 of kiosk 1: match 1-10');
  expect(site.shop.events()[0]!.withheld).toMatchObject([{ numbers: [[1, 10]] }]);
});

it("imports a whole backup of this site, with the site's code or its own", async () => {
  useCheapKeyDerivation();
  const other = new TestLog();
  other.sell(1);
  const write = async (code: string | null, uid = UID) => {
    const header = { site: 'one', uid, kiosk: 1, version: '1', at: 0, keys: [] };
    await writeBackupFile(tempPath('one.backup'), header, Readable.from(other.entries), null, code);
    return tempPath('one.backup');
  };
  const imported = { ok: true, sales: [{ sale: '2.1' }] };
  expect(await runImport(new TestLog(), { file: await write(SITE_CODE) })).toMatchObject(imported);
  const [file, codeFile] = [await write('OTHER'), tempPath('code')];
  await writeFile(codeFile, 'OTHER\n');
  expect(await runImport(new TestLog(), { file })).toMatchObject({ said: { code: 'import_needs_code' } });
  for (const code of [{ code: 'OTHER' }, { codeFile }]) expect(await runImport(new TestLog(), { file, ...code })).toMatchObject(imported);
  expect(await runImport(new TestLog(), { file: await write(null, 'elsewhere') })).toMatchObject({ said: { code: 'nothing_to_import' } });
  await truncate(await write(null), 600);
  expect(await runImport(new TestLog(), { file })).toMatchObject({ said: { code: 'backup_not_verified' } });
});

it.each(['timeout', 'no_majority'] as const)('says after %s how far it has got, and the line that enters the rest', async (reason) => {
  const [site, other, file] = [new TestLog(), new TestLog(), tempPath('old disk')];
  site.apply(recovery());
  other.execute({ op: 'event', action: { kind: 'change', event: 'match', capacity: 200 } });
  for (let sale = 0; sale < 150; sale += 1) other.sell(1);
  await writeDataFolder(file, other.entries);
  const submit = async (command: Command) =>
    site.shop.sales.count < 100 ? site.execute(command) : { ok: false, reason, requestId: 'step', message: 'repeat it with --id step' };
  const response = (await runImport(site, { file, answer: 'accept', timeoutMs: 1 }, submit)) as Refusal;
  expect(response).toMatchObject({ reason, requestId: 'import', imported: { entered: 100, sales: 150 } });
  const text = formatResponse(response, site.shop.venueSettings!);
  expect(text).toContain('100 of 150 sales are in');
  expect(text).not.toMatch(/step|any .*kiosk/);
  const [, line] = /at this kiosk:\s+import (.*)$/.exec(text)!;
  expect(line).toBe(`"${file}" --accept --id import`);
  expect(await runImport(site, importWords.parse(splitWords(line!)))).toMatchObject({ ok: true, sales: { length: 50 } });
});

it('leaves out a pay-out that was entered again, unless it is asked for', async () => {
  const [site, file] = [new TestLog(), tempPath('source')];
  site.execute({ op: 'shift', action: { kind: 'open', float: 10_000 } });
  const other = site.fork();
  site.apply(recovery());
  for (const log of [other, site]) log.execute({ op: 'shift', action: { kind: 'out', shift: 1, cents: 1_500, reason: 'Ice' } });
  await writeDataFolder(file, other.entries);
  const question = importWords.formatResponse((await runImport(site, { file })) as never, site.shop.venueSettings!);
  const [, option] = /\(Ice\); left out, because the same amount .* \((--with \w+) /.exec(question)!;
  const expectAfter = async (words: string) => {
    await runImport(site, importWords.parse([file, ...words.split(' ')]));
    return site.shop.shifts.view(1)!.expected;
  };
  expect([await expectAfter('--accept'), await expectAfter(`--accept ${option}`)]).toEqual([8_500, 7_000]);
});

it.each([
  ['', 'No refunds'],
  ['No refunds', 'Go Gauchos'],
  ['No refunds', ''],
])("enters the other log's change of the line on tickets from '%s' to '%s', beside the site's own new name", async (before, after) => {
  const site = new TestLog();
  site.execute({ op: 'site', ticketLine: before });
  const [other, file] = [site.fork(), tempPath('source')];
  site.apply(recovery());
  site.execute({ op: 'site', place: 'Hall' });
  other.execute({ op: 'site', ticketLine: after });
  await writeDataFolder(file, other.entries);
  expect(await runImport(site, importWords.parse([file, '--accept']))).toMatchObject({ ok: true, changes: 1 });
  expect(new ShopState(site.shop.snapshot()).venueSettings).toMatchObject({ place: 'Hall', ticketLine: after });
});

it('enters the sales at once, and asks before it enters more', async () => {
  const [site, other, file] = [new TestLog(), new TestLog(), tempPath('source')];
  site.apply(recovery());
  other.sell(1);
  other.execute({ op: 'event', action: { kind: 'cancel', event: 'match' } });
  other.execute({ op: 'site', place: 'Hall' });
  await writeDataFolder(file, other.entries);
  const response = await runImport(site, { file });
  expect(response).toMatchObject({ sales: { length: 1 }, asking: { length: 2 } });
  const [, id] = /called off \(--without (\w+) .*--accept/s.exec(importWords.formatResponse(response as never, site.shop.venueSettings!))!;
  const runTyped = (words: string) => runImport(site, importWords.parse([file, ...words.split(' ')]));
  const read = () => [site.shop.venueSettings!.place === 'Hall', site.shop.events()[0]!.open];
  expect(await runTyped('--accept --without 000000')).toMatchObject({ said: { code: 'unknown_change' } });
  expect([await runTyped('--decline'), read()]).toMatchObject([{ ok: true }, [false, true]]);
  expect([await runTyped(`--accept --without ${id}`), read()]).toMatchObject([{ changes: 1 }, [true, true]]);
});
