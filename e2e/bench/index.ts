import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { FAILURE_STATUS, runProgram, UsageError } from '../../main/app/cli/command';
import { measureActions } from './actions';
import { ROOT } from './app';
import { measureChecks } from './bankChecks';
import { measureClient, measureCommands } from './commands';
import { measureEvening, measureFailover, measureLatency, measureNetwork } from './compare';
import { measureCounter } from './counter';
import { measureDeposit } from './deposit';
import { checkDurability } from './durability';
import { measureFlapping } from './flapping';
import { FLOOD_PARTS } from './flood';
import { measureFollower } from './follower';
import { measureGate } from './gate';
import { GRAY_PARTS } from './gray';
import { measureGroups } from './groups';
import { measureGrowth } from './growth';
import { defineProgram, type Options } from './options';
import { measurePaper } from './paper';
import { measurePassList } from './passList';
import { measurePreview } from './preview';
import { measureRendering } from './render';
import { checkBound, drawChart, formatGrid, formatTable, type Row } from './report';
import { measureSeasons } from './seasons';
import { measureImport, measureSellOut } from './sellOut';
import { ensureInstalled, logProgress } from './system';
import { measureWillCall } from './willCall';
import { measureFrames, measureMemory, measureScrolling, measureStart, measureTaps, measureWatching, withBaseline } from './window';
import { measureWorkbook } from './workbook';

/** One part of a bench. `folder` is an empty folder for its files. If a part throws, the bench kills the part's programs and exits. */
type Part = (folder: string, options: Options) => Promise<Row[]>;

const BENCHES: Record<string, Record<string, Part>> = {
  compare: {
    latency: measureLatency,
    network: measureNetwork,
    follower: measureFollower,
    counter: measureCounter,
    outage: measureFailover,
    evening: measureEvening,
  },
  window: {
    start: measureStart,
    click: withBaseline(measureTaps),
    render: measureRendering,
    preview: withBaseline(measurePreview),
    gate: measureGate,
    groups: measureGroups,
    memory: measureMemory,
    frames: withBaseline(measureFrames),
    protocol: measureWatching,
    scroll: measureScrolling,
    'will-call': measureWillCall,
    paper: measurePaper,
  },
  growth: {
    sales: measureGrowth,
    client: measureClient,
    commands: measureCommands,
    seasons: measureSeasons,
    actions: measureActions,
    passes: measurePassList,
    checks: measureChecks,
    workbook: measureWorkbook,
    deposit: measureDeposit,
  },
  durability: { durability: checkDurability },
  flapping: { flapping: measureFlapping },
  gate: { import: measureImport, rush: measureSellOut },
  gray: GRAY_PARTS,
  flood: FLOOD_PARTS,
};

async function main(options: Options): Promise<void> {
  const parts = Object.entries(BENCHES[options.bench] ?? {}).filter(([name]) => name === (options.only ?? name));
  if (parts.length === 0) throw new UsageError(`${options.bench} has no part "${options.only}"`);
  if (process.platform !== 'linux') throw new Error('the benches need Linux');
  ensureInstalled('xwininfo', 'x11-utils');
  const folder = mkdtempSync(path.join(options.data, 'qk-bench-'));
  process.on('exit', () => rmSync(folder, { recursive: true, force: true, maxRetries: 5 }));
  // Redirect the home and temporary folders, so that files left by kiosks or a killed Chromium are deleted too.
  Object.assign(process.env, { QUORUM_HOME: path.join(folder, 'home'), TMPDIR: folder });
  const rows: Row[] = [];
  try {
    for (const [name, part] of parts) {
      logProgress(`measuring ${name}`);
      mkdirSync(path.join(folder, name));
      rows.push(...(await part(path.join(folder, name), options)));
    }
  } finally {
    if (rows.length > 0) process.stdout.write(formatTable(rows) + formatGrid(rows));
  }
  if (options.out !== undefined) saveResults(options.out, rows, options);
  if (rows.some((row) => checkBound(row) === 'MISSED')) process.exitCode = FAILURE_STATUS;
}

/** Saves the rows as JSON, with the commit, the date and the machine. */
function saveResults(outputFolder: string, rows: readonly Row[], { bench, passes, seconds, rounds, baseline }: Options): void {
  const findCommit = (cwd: string) => spawnSync('git', ['describe', '--always', '--dirty'], { cwd, encoding: 'utf8' }).stdout?.trim();
  const metadata = {
    commit: findCommit(ROOT),
    baseline: baseline && findCommit(baseline),
    date: new Date().toISOString().slice(0, 10),
    electron: readFileSync(path.join(ROOT, 'node_modules/electron/dist/version'), 'utf8').trim(),
    processors: `${os.availableParallelism()} x ${os.cpus()[0]?.model}`,
  };
  mkdirSync(outputFolder, { recursive: true });
  writeFileSync(path.join(outputFolder, `${bench}.json`), `${JSON.stringify({ ...metadata, passes, seconds, rounds, rows }, null, 2)}\n`);
  const caption = `three of each on one machine, in turns, windows open; commit ${metadata.commit}, Electron ${metadata.electron}, ${metadata.date}`;
  if (bench === 'compare') writeFileSync(path.join(outputFolder, 'compare.svg'), drawChart(rows, caption));
}

for (const signal of ['SIGTERM', 'SIGINT', 'SIGHUP']) process.on(signal, () => process.exit(1));
runProgram(defineProgram(Object.keys(BENCHES), main)).then(process.exit, (error: Error) => {
  logProgress(error.message);
  process.exit(FAILURE_STATUS);
});
