// @slow: it starts programs.

import { readdir, readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { TestProcess } from '../e2e/harness/process';
import { tempPath } from '../shared/testing/folder';
import { NOT_BUILT, SOURCES } from './setup/build.mjs';
import { ROOT, readJson } from './setup/paths.mjs';

/** Runs a built program, and returns its exit status and all its output. */
async function run(program: string, args: readonly string[], env = process.env): Promise<{ status: number | string; text: string }> {
  const [file = '', ...subcommand] = program.split(' ');
  const child = new TestProcess([process.execPath, path.join(ROOT, file), ...subcommand, ...args], { env });
  return { status: await child.ended, text: child.stdout + child.stderr };
}

describe('every program has a help text', () => {
  it.each([
    ['out/main/cli.js client', 'add_kiosk'],
    ['out/main/cli.js site', 'create [options] <folder>'],
    ['out/main/cli.js verify', 'npm run verify'],
    ['out/main/cli.js audit', 'npm run audit'],
    ['out/main/cli.js backup', '--new-code <file>'],
    ['out/main/cli.js restore', '--unseen <event=n>'],
    ['out/main/cli.js doctor', 'npm run doctor'],
    ['out/main/fuzz.js', '--count'],
    ['out/main/simulate.js', '--seed <n>'],
    ['scripts/run.mjs counter', 'npm run counter'],
    ['out/main/bench.js', '--seconds'],
    ['out/main/nemesis.js', '--cuts'],
    ['scripts/run.mjs kiosk', '--start-over'],
    ['scripts/nightly.mjs', 'simulation'],
    ['scripts/install.mjs', '--fallback'],
    ['scripts/start.mjs', '--reset'],
    ['scripts/test.mjs', 'npm test'],
    ['scripts/dist.mjs', 'release/'],
    ['scripts/demo.mjs', '--pictures DIR'],
  ])('%s --help', async (file, expectedText) => {
    const { status, text } = await run(file, ['--help']);
    expect(text).toContain(expectedText);
    expect(status).toBe(0);
  });

  it.each([
    ['scripts/run.mjs kiosk', []],
    ['scripts/run.mjs kiosk', ['2', '--sitte', 'site.json']],
    ['scripts/run.mjs kiosk', ['2', '--site']],
    ['scripts/run.mjs conjure', []],
    ['scripts/nightly.mjs', ['soon']],
    ['out/main/cli.js kiosk', []],
    ['out/main/cli.js kiosk', ['none']],
    ['out/main/cli.js client', ['none']],
    ['out/main/cli.js site', ['conjure', 'folder']],
    ['out/main/cli.js audit', []],
    ['out/main/cli.js backup', ['1']],
    ['out/main/cli.js restore', ['nothing']],
    ['out/main/cli.js doctor', ['none']],
    ['out/main/fuzz.js', ['--count', 'many']],
    ['out/main/cli.js verify', []],
    ['scripts/start.mjs', ['--fast']],
    ['scripts/test.mjs', ['fast']],
    ['scripts/dist.mjs', ['floppy']],
    ['scripts/demo.mjs', ['--pictures']],
  ])('%s %j is refused with a message, without a stack trace', async (file, args) => {
    const { status, text } = await run(file, args);
    expect(status).toBeGreaterThan(0);
    expect(text.trim().length).toBeGreaterThan(10);
    expect(text).not.toMatch(/ {4}at /);
  });

  it('npm run simulate replays a seed', { timeout: 60_000 }, async () => {
    const { status, text } = await run('out/main/simulate.js', ['--seed', '25', '--kiosks', '3']);
    expect(text).toMatch(/applies slot:1 .*bootstrap/);
    expect(text).toMatch(/1 runs from seed 25, \d+ steps, \d+ slots chosen, no rule broken/);
    expect(status).toBe(0);
  });
});

it('the README and the page on shifts say that this is not a certified cash register', async () => {
  for (const page of ['README.md', 'docs/shifts.md'])
    expect((await readFile(path.join(ROOT, page), 'utf8')).replace(/\s+/g, ' '), page).toContain('This is not a certified cash register.');
});

it('the build is renewed if any file of its programs changes', async () => {
  const folder = path.join(ROOT, 'out', 'main');
  const maps = (await readdir(folder, { recursive: true })).filter((name) => name.endsWith('.map')).map((name) => path.join(folder, name));
  const bundled = maps.flatMap((map) => readJson(map).sources.map((source: string) => path.resolve(path.dirname(map), source)));
  const isWatched = (file: string) =>
    !NOT_BUILT.test(file) && [...SOURCES, 'node_modules'].some((source) => file.startsWith(path.join(ROOT, source)));
  expect(bundled.length).toBeGreaterThan(0);
  expect(bundled.filter((file) => /\.(ts|mjs)$/.test(file) && !isWatched(file))).toEqual([]);
});

it('a window does not load the schemas of commands at its start', async () => {
  const renderer = path.join(ROOT, 'out', 'renderer');
  const html = await readFile(path.join(renderer, 'index.html'), 'utf8');
  const names = [...html.matchAll(/(?:src|href)="\.\/(assets\/[^"]*\.js)"/g)].map(([, name]) => name!);
  const containsZod = async (name: string) => (await readFile(path.join(renderer, name), 'utf8')).includes('$ZodError');
  expect(names.length).toBeGreaterThan(0);
  for (const name of names) expect(await containsZod(name), name).toBe(false);
  const bundles = (await readdir(path.join(renderer, 'assets'))).filter((name) => name.endsWith('.js'));
  expect((await Promise.all(bundles.map((name) => containsZod(`assets/${name}`)))).filter(Boolean)).toHaveLength(1);
});

describe("the package's command starts no demo on a machine of a real site", () => {
  it.each([
    ['installed.json', ['kiosk', '2', '--headless'], 'this machine is a kiosk of a real site'],
    ['joined.json', ['--headless'], 'campus'],
  ])('with %s, at %j', async (file, args, expectedText) => {
    await writeFile(tempPath(file), '{"site": "campus", "kiosk": 4}');
    const { text } = await run('scripts/quorum-kiosk.mjs', args, { ...process.env, QUORUM_HOME: tempPath() });
    expect(text).toContain(expectedText);
    expect(await readdir(tempPath())).toEqual([file]);
  });
});
