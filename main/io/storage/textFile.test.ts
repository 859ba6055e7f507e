import { readFileSync, truncateSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { tempPath } from '../../../shared/testing/folder';
import { readCodeFile } from '../../maintenance/operator/encryptedFile';
import { joinFromUnattendedFile } from '../../maintenance/pairing/unattended';
import { checkSite } from '../site/check';
import { createSite } from '../site/create';
import { loadSite, siteFilePath } from '../site/load';
import { checkFirstStart, readSiteFiles } from '../site/siteFiles';
import { loadTemplate } from '../site/template';
import { MARKER_FILE } from './format';
import { TEXT_FILE_MEGABYTES } from './textFile';

const EVENT = { id: 'derby', name: 'Köln – Zürich', capacity: 9, categories: [{ id: 'adult', name: 'Adult', price: 100 }] };
const NOT_UTF8 = { ok: false, message: expect.stringContaining('save it as UTF-8') };

const create = (folder: string, events = [EVENT]) =>
  createSite({ folder, site: 'campus', kiosks: 1, members: 1, host: '127.0.0.1', basePort: 7_000, events, templateSite: null });

/** Creates a site, and saves its file again as an editor would. */
async function resaveSite(encode: (text: string) => Buffer): Promise<string> {
  const folder = tempPath('site');
  await create(folder);
  const file = siteFilePath(folder);
  writeFileSync(file, encode(readFileSync(file, 'utf8').replaceAll('\n', '\r\n')));
  return file;
}

it.each([
  ['UTF-8 with a byte order mark', (text: string) => Buffer.from(`\ufeff${text}`)],
  ['UTF-16', (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le')],
  ['big-endian UTF-16', (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16()],
])('reads a site file, a template and a code in %s', async (_, encode) => {
  const file = await resaveSite(encode);
  for (const load of [loadSite, loadTemplate]) expect(await load(file)).toMatchObject({ value: { events: [EVENT] } });
  writeFileSync(file, encode('7QK2M-0DX9T-ZB41H-RW6NE\n'));
  expect(await readCodeFile(file, true)).toEqual({ ok: true, value: '7QK2M-0DX9T-ZB41H-RW6NE' });
});

it('begins no site with a name that is not UTF-8, but starts a kiosk whose site has its log', async () => {
  const file = await resaveSite((text) => Buffer.from(text.replace('–', '-'), 'latin1'));
  const folder = path.dirname(file);
  expect(await loadTemplate(file)).toMatchObject(NOT_UTF8);
  expect(await checkSite(folder)).toMatchObject({ value: { problems: [NOT_UTF8.message] } });
  expect(await create(tempPath('copy'), [{ ...EVENT, name: 'K\uFFFDln' }])).toMatchObject(NOT_UTF8);
  const files = await readSiteFiles(file, 1);
  const start = () => files.ok && checkFirstStart(file, files.value, folder);
  expect(await start()).toMatchObject(NOT_UTF8);
  writeFileSync(path.join(folder, MARKER_FILE), '');
  expect(await start()).toBeNull();
});

it('refuses each kind of file by its size', async () => {
  const file = tempPath('film');
  writeFileSync(file, '');
  truncateSync(file, TEXT_FILE_MEGABYTES * 1024 * 1024 + 1);
  const results = [loadSite(file), loadTemplate(file), readCodeFile(file, false), joinFromUnattendedFile(null, file, tempPath('home'))];
  for (const result of results)
    expect(await result).toMatchObject({ said: { code: 'file_too_large', values: [file, TEXT_FILE_MEGABYTES] } });
});
