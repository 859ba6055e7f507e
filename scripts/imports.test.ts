/** What may import what. The order of the wings and folders of main/ is that of their table in main/README.md. */

import { globSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { listAlternatives } from '../shared/testing/patterns';
import { ROOT } from './setup/paths.mjs';

const read = (file: string) => readFileSync(path.join(ROOT, file), 'utf8');

/** The rows of the table, lowest first: wings such as `core`, each followed by its folders, such as `core/engine`. */
const ROWS = [...read('main/README.md').matchAll(/^\| (?:\*\*|\| )`([\w/]+)\/`/gm)].map(([, name]) => name!);
const WINGS = ROWS.filter((name) => !name.includes('/'));
const listFoldersOf = (wing: string) => ROWS.filter((name) => name.startsWith(`${wing}/`));

/** The folders of each part, lowest first. A wing that lists no folders counts as one. */
const MAIN = ROWS.filter((name) => listFoldersOf(name).length === 0);
const SHARED = ['domain', 'commands', 'terminal', 'api', 'reports'];
const RENDERER = ['ui', 'api', 'input', 'features'];

/** The subjects of the shop, and the layers that have a folder for each, with their other folders. */
const SUBJECTS = [...read('main/README.md').matchAll(/^\| `(\w+)` \|/gm)].map(([, name]) => name!);
const LAYERS_BY_SUBJECT = {
  'main/core/tickets': ['collections'],
  'main/service/requests': [],
  'main/reports': ['exports'],
  'shared/domain': [],
  'shared/commands': [],
  'shared/terminal': [],
};

/** `biome.json` also denies these wings the globals for clocks, timers and the process, and `Math.random`. */
const PURE = ['paxos', 'core'];

const TEST_CODE = /\.test\.tsx?$|\/testing\/|[/.]fixtures\.ts$/;

/**
 * A rule for the imports of the files that match `files`. A pattern matches a path from the root, or a package's name, together with
 * everything in it. Test code is exempt, unless the rule says `testsToo`.
 */
interface Rule {
  readonly why: string;
  readonly files: string;
  readonly only?: string;
  readonly never?: string;
  readonly testsToo?: true;
}

const anyOf = (part: string, folders: readonly string[]) => `${part}/(${folders.join('|')})`;

function keepOrder(part: string, folders: readonly string[]): Rule[] {
  return folders.slice(0, -1).map((folder, index) => ({
    why: 'a folder imports only those below it',
    files: `${part}/${folder}`,
    never: anyOf(part, folders.slice(index + 1)),
  }));
}

const FILES = ['main', 'shared', 'renderer', 'preload', 'e2e/bench'].flatMap((part) =>
  readdirSync(path.join(ROOT, part), { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.tsx?$/.test(name))
    .map((name) => `${part}/${name.replaceAll(path.sep, '/')}`),
);

function listFolders(part: string): string[] {
  return [...new Set(FILES.map((file) => file.split('/')).flatMap(([top, folder, name]) => (top === part && name ? folder! : [])))];
}

const SCREENS = listFolders('renderer').filter((folder) => !RENDERER.includes(folder) && folder !== 'frame');

const RULES: readonly Rule[] = [
  {
    why: 'test code is exempt from these rules, so the product must not use it',
    files: '(main|shared|renderer|preload)(?!/simulator)',
    never: '.*/(testing|([^/]*\\.)?fixtures)',
  },
  ...keepOrder('main', WINGS),
  ...WINGS.flatMap((wing) => keepOrder('main', listFoldersOf(wing))),
  { why: 'reports and maintenance also work where no kiosk is running', files: 'main/(reports|maintenance)', never: 'main/io/driver' },
  { why: 'a hand-in is read from files alone', files: 'main/maintenance/handIn', never: 'main/io/(client|mesh|history/(?!dataFolder).*)' },
  { why: 'the simulator runs on plain Node', files: 'main/simulator', never: 'main/app/window' },
  { why: 'main knows nothing of the page or the tools', files: 'main', never: 'renderer|preload|e2e|scripts' },
  { why: 'only main/app/window uses Electron: the same kiosk runs headless', files: 'main/(?!app/window/).*', never: 'electron' },
  { why: 'use runCommand, which has a time limit', files: 'main/(?!lib/childProcess\\.ts).*', never: '(node:)?child_process' },
  {
    why: 'this folder is pure: no clock, socket or disk',
    files: anyOf('main', PURE),
    only: `${anyOf('main', PURE)}|main/lib/hash|shared|zod`,
  },
  {
    why: 'Paxos knows nothing of the application, and neither do its tests',
    files: 'main/paxos',
    only: 'main/(paxos|lib/hash)|shared/(ballot|clocks|invariant)|zod|vitest|fast-check|node:fs',
    testsToo: true,
  },
  { why: 'the example knows nothing of the shop', files: 'main/example', only: 'main/(example|paxos|io/storage/(files|line))|zod|node:.*' },
  { why: 'the engine uses the interfaces of its two halves', files: 'main/core/engine', never: 'main/(paxos|core/tickets)/.+' },
  {
    why: "the engine's parts are private: ask its EngineReader",
    files: 'main/(?!core/engine/|simulator/).*',
    never: 'main/core/engine/.+',
  },
  {
    why: 'generic code knows no subject',
    files: 'main/core/tickets/(collections|hashChain\\.ts|resultTable\\.ts)|main/service/requests/(requests|submitter|repeats)\\.ts',
    never: `${anyOf('main/core/tickets', SUBJECTS)}|main/service/requests/(events|sales|money|gate|clerks|site)`,
  },
  { why: 'what reaches these folders is already parsed', files: 'main/core/(tickets|engine)', never: 'zod' },
  {
    why: "this folder knows the log's formats, but not how entries are chosen",
    files: 'main/core/tickets|main/io/(storage|printing|site|client)',
    never: 'main/paxos',
  },
  { why: 'this folder does not apply the log', files: 'main/io/(storage|printing|site|client)', never: 'main/core/(tickets|engine)' },
  {
    why: 'no single file has the whole log after a power cut: use main/io/history/dataFolder.ts',
    files: 'main/(?!io/storage/|io/history/dataFolder\\.ts).*',
    never: 'main/io/storage/(archive|journal|snapshots)',
  },

  ...keepOrder('shared', SHARED),
  {
    why: 'shared holds contracts: no I/O, and nothing of main',
    files: 'shared',
    only: 'shared|zod|ical\\.js|papaparse|saxen|numfmt|fflate|@exodus/bytes|entities',
  },
  {
    why: 'the domain and the commands need only the texts and the constants',
    files: 'shared/(domain|commands)',
    only: 'shared/(domain|commands|i18n|ballot|constants)|zod',
  },

  ...keepOrder('renderer', [...RENDERER, `(${SCREENS.join('|')})`, 'frame']),
  ...SCREENS.map((screen) => ({
    why: 'a screen imports no other screen: move what they share to features/',
    files: `renderer/${screen}`,
    never: `(?!renderer/${screen}/)${anyOf('renderer', SCREENS)}`,
  })),
  { why: 'the page and its bridge do no I/O', files: 'renderer|preload', never: 'node:.*|socket\\.io.*|nedb-promises|@seald-io' },
  { why: 'the page knows nothing of main but the types of its routes', files: 'renderer/(?!api/call\\.ts).*|preload', never: 'main' },

  { why: 'the benchmarks run on plain Node', files: 'e2e/bench', never: 'electron|main/app/window' },
];

const matches = (pattern: string, name: string) => new RegExp(`^(${pattern})(/|$)`).test(name);

/** Returns a line for each import in `source` that breaks a rule. Imports of types, re-exports and dynamic imports count too. */
function findViolations(file: string, source: string): string[] {
  const rules = RULES.filter(({ files, testsToo }) => matches(files, file) && (testsToo || !TEST_CODE.test(file)));
  return [...source.matchAll(/\b(?:from '|import '|(?:import|require)\((?:\s|\/\*.*?\*\/)*['`])([\w@.][\w./:?-]*)['`$]/g)].flatMap(
    ([, specifier = '']) => {
      const target = specifier.startsWith('.') ? path.posix.join(file, '..', specifier) : specifier;
      const broken = rules.find(({ only, never }) => (only && !matches(only, target)) || (never && matches(never, target)));
      return broken ? `${file} imports ${target}, but ${broken.why}` : [];
    },
  );
}

it('every file of main is in a folder that has one place in the order', () => {
  const folders = FILES.filter((file) => file.startsWith('main/')).map(
    (file) => MAIN.find((folder) => file.startsWith(`main/${folder}/`)) ?? file,
  );
  expect([...new Set(folders)].sort()).toEqual(MAIN.toSorted());
});

it('every path that a rule restricts or forbids exists', () => {
  // An exception or an `only` that is out of date makes its rule stricter, so it shows by itself.
  const patterns = RULES.flatMap(({ files, never = '' }) => [files, never]).map((pattern) => pattern.replace(/\(\?!.*?\)/g, ''));
  const paths = [...new Set(patterns.flatMap(listAlternatives))].filter((pattern) => /^\w+\//.test(pattern));
  const allFiles = FILES.join('\n');
  expect(paths.filter((pattern) => !new RegExp(`^${pattern}(/|(\\.ts)?$)`, 'm').test(allFiles))).toEqual([]);
});

it.each(Object.entries(LAYERS_BY_SUBJECT))('every folder of %s is named after a subject', (layer, others) => {
  const folders = FILES.filter((file) => file.startsWith(`${layer}/`)).flatMap(
    (file) => /^(\w+)\//.exec(file.slice(layer.length + 1))?.[1] ?? [],
  );
  expect(folders).toContain('gate');
  expect(folders.filter((folder) => ![...SUBJECTS, ...others, 'handIn', 'testing'].includes(folder))).toEqual([]);
});

it.each(SUBJECTS)('the subject %s has its state, its handlers and its table for hand-ins', (subject) => {
  const folder = `main/core/tickets/${subject}`;
  expect(FILES).toEqual(
    expect.arrayContaining([`${folder}/state.ts`, `${folder}/handIn.ts`, expect.stringContaining(`${folder}/commands/`)]),
  );
});

it('no subject in shared has an index, which would make the page load its schemas at start-up', () => {
  expect(FILES.filter((file) => /^shared\/\w+\/\w+\/index\.ts$/.test(file) && SUBJECTS.includes(file.split('/')[2]!))).toEqual([]);
});

it('outside the core, only code that replays a log of its own can change a state', () => {
  const importsState = (file: string) => /\bimport [^;]*\bShopState\b[^;]*;/.test(read(file));
  const users = FILES.filter((file) => /^main\/(?!core|simulator)/.test(file) && !TEST_CODE.test(file) && importsState(file));
  expect(users).toContain('main/io/history/dataFolder.ts');
  expect(users.filter((file) => !/^main\/(maintenance\/(operator|handIn)\/|io\/history\/dataFolder)/.test(file))).toEqual([]);
});

it('whatever screens share is in the folder of its subject', () => {
  expect(FILES.filter((file) => path.posix.dirname(file) === 'renderer/features')).toEqual([]);
});

it('every import keeps the rules', () => {
  expect(FILES.flatMap((file) => findViolations(file, read(file)))).toEqual([]);
});

it('only the driver can step the engine, and all other parts of a kiosk get its EngineReader', () => {
  const importsEngine = (file: string) => /\bimport [^;]*\bEngine\b[^;]*core\/engine';/.test(read(file));
  const users = FILES.filter((file) => !TEST_CODE.test(file) && !file.startsWith('main/simulator/') && importsEngine(file));
  expect(users.sort()).toEqual(['main/app/kiosk/assemble.ts', 'main/io/driver/driver.ts']);
});

it('only shared/i18n/formatters.ts formats money, numbers and times, so that all of them follow the region', () => {
  const findUsers = (pattern: RegExp) => FILES.filter((file) => !TEST_CODE.test(file) && pattern.test(read(file))).sort();
  // day.ts calculates with time zones, and region.ts asks which zones and regions there are.
  const allowed = ['shared/domain/day.ts', 'shared/domain/site/region.ts', 'shared/i18n/formatters.ts'];
  const intl = /\bIntl[.[]\w|\bget(Date|Number)Format\b|\.toLocale\w*String\b|\.to(Date|Time|UTC)String\b/;
  expect(findUsers(intl).filter((file) => !file.startsWith('e2e/'))).toEqual(allowed);
  // These inputs follow the machine's settings.
  expect(findUsers(/<input\b[^>]*\btype=(\{|"(date|time|month|week|number))/)).toEqual([]);
});

it('of any two folders of main, the lower one may not import the higher one, in any way', () => {
  for (const [index, lower] of MAIN.entries())
    for (const higher of MAIN.slice(index + 1)) {
      const up = path.posix.relative(`${lower}/inner`, '.');
      const source = `import type { A } from '${up}/${higher}'; export * from '${up}/${higher}/a';
        import '${up}/${higher}/a'; await import('${up}/../main/${higher}/a');
        await import(/* why */ \`${up}/${higher}/\${name}\`);`;
      expect(findViolations(`main/${lower}/inner/a.ts`, source), `${lower} and ${higher}`).toHaveLength(5);
    }
});

it.each([
  ...PURE.flatMap((folder) =>
    ['node:fs', 'net', 'electron', path.posix.relative(`main/${folder}`, 'main/lib/timeout')].map((name) => [`main/${folder}/a.ts`, name]),
  ),
  ['main/lib/a.ts', '../paxos'],
  ['main/lib/a.ts', 'child_process'],
  ['main/app/window/a.ts', 'node:child_process'],
  ['main/app/kiosk/a.ts', 'electron/main'],
  ['main/app/kiosk/a.ts', '../../../e2e/harness/site'],
  ['main/paxos/a.test.ts', '../../shared/commands'],
  ['main/core/engine/a.ts', '../../paxos/acceptor'],
  ['main/core/engine/a.ts', 'zod'],
  ['main/core/engine/a.ts', './testing/a'],
  ['main/core/tickets/gate/a.ts', '../../../paxos'],
  ['main/core/tickets/collections/a.ts', '../sales/sales'],
  ['main/service/requests/requests.ts', './money/cashDrawer'],
  ['main/io/storage/a.ts', '../../core/engine'],
  ['main/service/requests/a.ts', '../../core/engine/offline/escrow'],
  ['main/maintenance/operator/a.ts', '../../io/storage/archive'],
  ['main/maintenance/pairing/a.ts', '../../io/driver/links'],
  ['main/maintenance/handIn/a.ts', '../../io/mesh/mesh'],
  ['main/simulator/a.ts', '../app/window/pages'],
  ['shared/a.ts', 'node:fs'],
  ['shared/domain/a.ts', '../commands'],
  ['shared/commands/a.ts', '../calendar/read'],
  ['shared/commands/sales/a.format.ts', '../../terminal/parsing'],
  ['renderer/ui/a.ts', '../api/call'],
  ['renderer/features/a.ts', '../sell/cart'],
  ['renderer/kiosks/flows/a.tsx', '../../sell/cart'],
  ['renderer/sell/a.ts', '../frame/App'],
  ['renderer/sell/a.ts', '../../main/lib/hash'],
  ['preload/a.ts', 'node:fs'],
  ['e2e/bench/a.ts', '../../main/app/window/pages'],
])('%s may not import %s', (file, specifier) => {
  expect(findViolations(file, `import { a } from '${specifier}';`)).toHaveLength(1);
});

it('every test awaits its generated cases, or it would pass before they have run', () => {
  const files = globSync('{main,preload,shared,renderer,scripts,e2e}/**/*.{test,spec}.{ts,tsx}', { cwd: ROOT });
  expect(files.length).toBeGreaterThan(100);
  expect(files.filter((file) => /^\s*fc\.assert\(/m.test(read(file)))).toEqual([]);
});
