import { randomUUID } from 'node:crypto';
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { unwrap } from '../../main/app/cli/command';
import { readKeys } from '../../main/io/site/keyFiles';
import { signTicketCode } from '../../main/io/site/ticketCode';
import { hashPin } from '../../main/service/signIn/pins';
import { COMMANDS_VERSION, DAY_MS } from '../../shared/constants';
import { type Command, programCommand, TestProcess } from '../harness/process';
import { writeLog, writeSeason } from '../harness/season';
import { Site } from '../harness/site';
import { ROOT } from './app';
import type { Options } from './options';
import { listComingGames, tellSeasons } from './pastSeasons';
import { compareSamples, measureInterleaved, type Row, toBaselineRow } from './report';
import { logProgress, time } from './system';

const KIOSK = 1;
/** A season has 15,000 sales in 60,000 slots, and costs about as much as this many bare sales. */
const SALES_PER_SEASON = 100_000;
/** A baseline may lack the newest commands, and would refuse a log that turns them on. */
const BASELINE_VERSION = COMMANDS_VERSION - 1;
const NPM_RUNS_PER_PASS = 2;
const CLIENT_RUNS_PER_PASS = 3;
const CLIENT_LINES = ['buy 1', '--json buy 1', 'status', '--json status', 'show --last 5', '--json show --last 5'];
const GUEST_COUNT = 1_000;
const NPM_BUY = 'npm run -s client -- 1 buy 1';
/** A command that reads no history must not take long enough to need a display of its progress. */
const QUICK_MS_MAX = 2_000;

/** A checkout, with a site that its own program has made. */
interface Contender {
  readonly checkout: string;
  readonly site: Site;
}

/** Times each command of a terminal from its start to its end: at a new site, after `count` sales, and after past seasons. */
export async function measureCommands(folder: string, { count, passes, baseline }: Options): Promise<Row[]> {
  const seasonCount = Math.ceil(count / SALES_PER_SEASON);
  const [pin, now] = [await hashPin('583914'), Date.now()];
  const writeSales = (sales: number) => (site: Site, version: number) => writeSeason(site, KIOSK, sales + 1, version);
  const writeSeasons = async (site: Site, version: number) => {
    await site.editSite((file) => ({ ...file, events: listComingGames(now).slice(0, 1) }));
    await writeLog(site, KIOSK, (shop) => tellSeasons(shop, seasonCount, pin, now), version);
  };
  const histories = [
    { name: 'a new site', write: writeSales(0) },
    { name: `${count} sales`, write: writeSales(count) },
    { name: `${seasonCount} x 30 past games`, write: writeSeasons },
  ];
  const rows: Row[] = [];
  for (const [index, { name, write }] of histories.entries()) {
    logProgress(`  ${name}`);
    const contenders: Contender[] = [];
    const compare = async (what: string, measure: (contender: Contender) => Promise<number>, runs = 1) => {
      const samples = compareSamples('baseline', await measureInterleaved(contenders, runs, measure))((ms) => ms);
      rows.push({ what: `${name}: ${what}`, unit: 'ms', ...samples });
    };
    try {
      for (const checkout of baseline === undefined ? [ROOT] : [ROOT, baseline]) {
        const site = new Site(path.join(folder, `${index}-${contenders.length}`), path.join(checkout, 'out/main'));
        contenders.push({ checkout, site });
        await site.createFiles({ kiosks: 1, events: ['cup=1000000:1200'] });
        await write(site, checkout === ROOT ? COMMANDS_VERSION : BASELINE_VERSION);
      }
      await compare("a kiosk's start", ({ site }) => time(() => site.start(KIOSK)));
      await compare('show', ({ site }) => time(() => run(site, 'client', ...site.kioskArgs(KIOSK), 'show')));
      await compare('audit', ({ site }) => time(() => run(site, 'audit', site.dataFolder(KIOSK))));
      await compare('backup', timeBackup);
      if (index === 0) await compare(NPM_BUY, timeNpmBuy, NPM_RUNS_PER_PASS * passes);
      const { site } = contenders[0]!;
      for (const [what, ms] of await timeQuickCommands(site))
        rows.push({ what: `${name}: ${what}`, unit: 'ms', samples: [ms], atMost: QUICK_MS_MAX });
      for (const [what, ms] of await timeWayBack(site)) rows.push({ what: `${name}: ${what}`, unit: 'ms', samples: [ms] });
    } finally {
      for (const { site } of contenders) await site.remove();
    }
  }
  return rows;
}

/** Times the client's usual commands at a new site, by each way to start it. */
export async function measureClient(folder: string, { passes, baseline }: Options): Promise<Row[]> {
  const site = new Site(path.join(folder, 'site'));
  await site.createFiles({ kiosks: 1, events: ['cup=1000000:1200'] });
  const ways = (baseline === undefined ? [ROOT] : [ROOT, baseline]).flatMap((checkout, index) => {
    // The npm package is a checkout without its sources.
    const copy = path.join(folder, `package-${index}`);
    for (const name of ['package.json', 'scripts', 'out']) cpSync(path.join(checkout, name), path.join(copy, name), { recursive: true });
    const toWay = (name: string, command: Command, line: string) => ({
      what: `${name} ${line}`,
      checkout,
      command: [...command, ...site.kioskArgs(KIOSK), ...line.split(' ')] as Command,
    });
    return [
      ...CLIENT_LINES.map((line) => toWay('quorum-kiosk client', [process.execPath, `${copy}/scripts/quorum-kiosk.mjs`, 'client'], line)),
      toWay('cli.js client', programCommand('client', path.join(checkout, 'out/main')), 'buy 1'),
      toWay('npm run -s client --', ['npm', 'run', '-s', 'client', '--'], 'buy 1'),
    ];
  });
  try {
    await site.start(KIOSK);
    const contenders = [{ command: [process.execPath, '-e', '0'] as Command, checkout: ROOT }, ...ways];
    const env = { ...process.env, XDG_CACHE_HOME: path.join(folder, 'cache') };
    const measure = (runs: number) =>
      measureInterleaved(contenders, runs, ({ command, checkout }) => time(() => execute(command, checkout, env)));
    // The first run fills the code cache.
    await measure(1);
    const [bare, ...results] = await measure(CLIENT_RUNS_PER_PASS * passes);
    return ways.map(({ what, checkout }, index) => {
      const row = { what, unit: 'ms', samples: results[index]!, reference: { name: 'node -e 0', samples: bare! } };
      return checkout === ROOT ? row : toBaselineRow(row);
    });
  } finally {
    await site.remove();
  }
}

/** Returns the standard output. @throws Error if the command fails, because a refusal is quicker than the work */
async function execute(command: Command, cwd: string, env = process.env): Promise<string> {
  // A program resolves relative paths from INIT_CWD, which npm has set to the checkout.
  const { status, stdout, stderr } = await new TestProcess(command, { cwd, env: { ...env, INIT_CWD: cwd } }).finish();
  if (status !== 0) throw new Error(`${command.join(' ')} ended with ${status}: ${stdout.slice(-1_000)}${stderr}`);
  return stdout;
}

/** Runs a program as an installed kiosk does, without npm. */
function run(site: Site, program: string, ...args: readonly string[]): Promise<string> {
  return execute([...programCommand(program, site.programs), ...args], site.folder);
}

function timeNpmBuy({ checkout, site }: Contender): Promise<number> {
  return time(() => execute(['npm', 'run', '-s', 'client', '--', ...site.kioskArgs(KIOSK), 'buy', '1'], checkout));
}

/** A restore reads everything that is beside the backup, so it has a folder to itself. */
function backupFile(site: Site): string {
  return path.join(site.folder, 'drive', 'site.backup');
}

/** A baseline may encrypt only with a code file. */
async function timeBackup({ site }: Contender): Promise<number> {
  mkdirSync(path.dirname(backupFile(site)));
  await run(site, 'backup', '--new-code', 'code');
  return time(() => run(site, 'backup', ...site.kioskArgs(KIOSK), backupFile(site), '--code-file', 'code'));
}

async function timeWayBack(site: Site): Promise<Map<string, number>> {
  const [, fingerprint = ''] = /fingerprint is (.*)/.exec(await run(site, 'backup', ...site.kioskArgs(KIOSK), '--show-code')) ?? [];
  const backup = [backupFile(site), '--code-file', 'code', '--fingerprint', fingerprint];
  const target = ['2', '--site', 'restored/site.json', '--data', 'restored/k2', '--nothing-since'];
  return new Map([
    ['audit of the backup', await time(() => run(site, 'audit', ...backup))],
    ['restore', await time(() => run(site, 'restore', ...backup, ...target))],
  ]);
}

/** Works a short day with the client, stops the kiosk, and returns the time of each command, in ms. */
async function timeQuickCommands(site: Site): Promise<Map<string, number>> {
  const times = new Map<string, number>();
  const timeProgram = async (what: string, program: string, ...args: readonly string[]) => {
    const start = performance.now();
    const output = await run(site, program, ...args);
    times.set(what, performance.now() - start);
    return output;
  };
  const type = (what: string, rest = '') => timeProgram(what, 'client', ...site.kioskArgs(KIOSK), ...`${what} ${rest}`.trim().split(' '));
  const buy = async (rest: string) => /\(sale ([\w-]+)\)/.exec(await type('buy', rest))![1]!;
  writeImports(site.folder);
  await type('event create', 'derby --capacity 5000 --price adult=12,guest=0 --comp guest');
  await type('package create', 'pair --price 20 --tickets adult=2');
  await type('clerk add', 'sam --pin 740193 --may all');
  await type('event import', 'games.ics --capacity 500 --price adult=12');
  await type('list import', 'presale.csv --name Presale --events derby');
  await type('pass-list import', 'passes.csv --event derby');
  await type('void', await buy('2 derby'));
  await type('admit', `--sale ${await buy('1 derby')} --event derby`);
  await type('hold', '2 derby --until 23:59 --for Ann');
  for (const line of ['will-call', 'refunds', 'lists', 'attendance', 'shifts', 'deposit', 'status', 'trace', 'help']) await type(line);
  await type('show --last 20');
  await type('show --json');
  await timeProgram('doctor', 'doctor', ...site.kioskArgs(KIOSK));
  await timeProgram('verify', 'verify', await signCode(site), '--site', site.siteFile);
  await type('stop');
  await site.process(KIOSK).ended;
  await timeProgram('doctor, with the kiosk stopped', 'doctor', ...site.kioskArgs(KIOSK));
  await timeProgram('site create', 'site', 'create', 'other', '--site', 'other', '--event', 'match=100:1200');
  return times;
}

async function signCode(site: Site): Promise<string> {
  const signer = { uid: (await site.readSite()).uid, kiosk: KIOSK, key: unwrap(readKeys(site.siteFolder, KIOSK)).signing };
  return signTicketCode({ event: 'derby', number: 1, sale: '2.1', secret: 1 }, signer);
}

function writeImports(folder: string): void {
  const write = (name: string, lines: readonly string[]) => writeFileSync(path.join(folder, name), `${lines.join('\r\n')}\r\n`);
  const starts = new Date(Date.now() + 3 * DAY_MS).toISOString().replace(/[-:]|\.\d+/g, '');
  const game = ['BEGIN:VEVENT', `UID:${randomUUID()}`, `DTSTART:${starts}`, 'SUMMARY:Final', 'END:VEVENT'];
  write('games.ics', ['BEGIN:VCALENDAR', 'VERSION:2.0', ...game, 'END:VCALENDAR']);
  write('presale.csv', ['Code', ...Array.from({ length: GUEST_COUNT }, (_, index) => `${7_000_000 + index}`)]);
  write('passes.csv', ['Guest,Tickets', 'Rosa Delgado,2', 'Sam Lee,1']);
}
