// @slow: it starts programs.

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { cli } from '../../main/app/cli/testing/run';
import { loadPackagedTemplate } from '../../main/io/site/template';
import { formatRevision, prepareSite } from './site.mjs';

const root = mkdtempSync(path.join(os.tmpdir(), 'qk-dist-'));
const resolve = (name: string) => path.join(root, name);
let site: Record<string, unknown>;

function prepareFile(contents: object) {
  writeFileSync(resolve('file.json'), JSON.stringify(contents));
  return prepareSite(resolve('file.json'), resolve('release'));
}

beforeAll(async () => {
  await cli('site', 'create', resolve('site'), '--site', 'one', '--kiosks', '1');
  site = JSON.parse(readFileSync(resolve('site/site.json'), 'utf8'));
});
afterAll(() => rmSync(root, { recursive: true }));

it("takes nothing from a site's folder but its name, locality and events: no uid, no key and no address", async () => {
  const manager = { id: 'mia', name: 'Mia', pin: { cost: 14, salt: '1'.repeat(32), key: '2'.repeat(64) } };
  writeFileSync(resolve('site/site.json'), JSON.stringify({ ...site, manager }));
  const { template, output } = await prepareSite(resolve('site'), resolve('release'));
  const { currency, timeZone, region, place, events } = site;
  expect(JSON.parse(readFileSync(template, 'utf8'))).toEqual({ site: 'one', currency, timeZone, region, place, events, counter: {} });
  expect(output).toBe(resolve('release/one'));
});

it('takes a template with counter settings and no events, which the app then finds', async () => {
  const fields = { site: 'two', currency: 'EUR', timeZone: 'Europe/Berlin', counter: { kioskMode: false } };
  const { template } = await prepareFile(fields);
  expect(await loadPackagedTemplate(path.dirname(template))).toEqual({ ...fields, place: '', events: [] });
  expect(await loadPackagedTemplate(root)).toBeNull();
});

it.each([{ counter: { kioskmode: true } }, { site: '../victim' }])('refuses a site with %j', async (changes) => {
  await expect(prepareFile({ ...site, ...changes })).rejects.toThrow(/is invalid/);
});

it('gives a later build a higher revision', () => {
  expect(formatRevision(new Date('2026-11-28T09:05:00.123Z'))).toBe('20261128090500');
});
