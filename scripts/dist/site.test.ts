import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { cli } from '../../main/cli/testing/run';
import { openProvisioning } from '../../main/site/provisioning';
import { prepareSite } from './site.mjs';

const root = mkdtempSync(path.join(os.tmpdir(), 'qk-dist-'));
const resolve = (name: string) => path.join(root, name);
const read = (name: string) => readFileSync(resolve(name), 'utf8');
const EXISTING_FILES = [
  'release/one/codes.txt',
  'release/one/provisioning/one-kiosk-9.provision',
  'release/one/provisioning/notes',
  'victim/provisioning/notes',
];
let site: object;

function prepare(changes: object) {
  for (const name of EXISTING_FILES) {
    mkdirSync(path.dirname(resolve(name)), { recursive: true });
    writeFileSync(resolve(name), 'old');
  }
  writeFileSync(resolve('site/site.json'), JSON.stringify({ ...site, ...changes }));
  return prepareSite(resolve('site'), resolve('release'));
}

beforeAll(async () => {
  await cli('site', 'create', resolve('site'), '--site', 'one', '--kiosks', '1');
  site = JSON.parse(read('site/site.json'));
});
afterAll(() => rmSync(root, { recursive: true }));

it.each([{ curency: 'USD' }, { site: '../victim' }])('deletes nothing for a site file with %j', async (changes) => {
  await expect(prepare(changes)).rejects.toThrow(/is invalid/);
  for (const name of EXISTING_FILES) expect(read(name)).toBe('old');
});

it('replaces the provisioning files and their codes only when told to, and nothing else', async () => {
  const { publish, provisioning } = await prepare({});
  for (const name of EXISTING_FILES) expect(read(name)).toBe('old');
  publish();
  expect(readdirSync(provisioning).sort()).toEqual(['notes', 'one-kiosk-1.provision']);
  const [, file, code] = /Kiosk 1 {2}(.*) {2}code (\S+)/.exec(read('release/one/codes.txt'))!;
  expect(await openProvisioning(readFileSync(file!, 'utf8'), code!)).toMatchObject({ ok: true });
});
