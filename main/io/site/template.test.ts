import { readFile, writeFile } from 'node:fs/promises';
import { expect, it } from 'vitest';
import { tempPath } from '../../../shared/testing/folder';
import { cli } from '../../app/cli/testing/run';
import { loadTemplate } from './template';

const EXAMPLE = new URL('../../../docs/examples/ucsb-soccer/site.json', import.meta.url);

async function writeTemplate(times: object, fields: object = {}): Promise<string> {
  const site = JSON.parse(await readFile(EXAMPLE, 'utf8'));
  const { id, name, capacity, categories } = site.events[0];
  await writeFile(
    tempPath('template.json'),
    JSON.stringify({ ...site, ...fields, events: [{ id, name, capacity, categories, ...times }] }),
  );
  return tempPath('template.json');
}

it.each([
  ['2030-02-06 19:00', {}, '2030-02-06T19:00:00-08:00'],
  ['2030-07-06T19:00', {}, '2030-07-06T19:00:00-07:00'],
  ['2/6/2030 7:00 PM', {}, '2030-02-06T19:00:00-08:00'],
  ['6.2.2030 19:00', { timeZone: 'Europe/Berlin', region: undefined }, '2030-02-06T19:00:00+01:00'],
  ['2030-02-06T19:00:00Z', {}, '2030-02-06T19:00:00Z'],
])('a template’s time %s is read in the site’s zone', async (typed, fields, time) => {
  const template = await loadTemplate(await writeTemplate({ starts: typed, ends: typed, salesEnd: typed }, fields));
  expect(template).toMatchObject({ value: { events: [{ starts: time, ends: time, salesEnd: time }] } });
});

it.each(['2030-02-06', '2030-02-30 19:00', 'tonight'])('the time %s is refused with the cause', async (starts) => {
  const message = expect.stringContaining('events[0].starts: must be a date and a time of day');
  expect(await loadTemplate(await writeTemplate({ starts }))).toMatchObject({ ok: false, message });
});

it('a site that is made from such a file has the time with its offset', async () => {
  const file = await writeTemplate({ starts: '2030-02-06 19:00' });
  expect(await cli('site', 'create', tempPath('site'), '--from', file, '--kiosks', '1')).toMatchObject({ status: 0 });
  expect(await readFile(tempPath('site/site.json'), 'utf8')).toContain('2030-02-06T19:00:00-08:00');
});
