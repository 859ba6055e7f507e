import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { Option } from 'commander';
import { createProgram, FAILURE_STATUS, runProgram } from '../../main/app/cli/command';
import { createIntegerParser } from '../../main/app/cli/options';
import { TestProcess } from '../harness/process';
import { type RunMode, type RunOptions, type RunResult, run } from './run';
import { findSandbox, prepareSandbox, type Sandbox } from './sandbox';

const DEFAULT_RUNS = 20;
const DEFAULT_SECONDS = 20;
const SECONDS_MAX = 3_600;
/** The time that a run may take in addition to its faults. It covers the bootstrap, the final restart and the check. */
const OVERHEAD_S = 480;
const SEED_RANGE = 2 ** 31;
const OPTIONS_FILE = 'options.json';
const RESULT_FILE = 'result.json';
/** The time limit for the faults of a run with --cuts or --reserves. */
const CUTS_TIMEOUT_S = 240;

interface Options {
  readonly runs?: number;
  readonly seconds: number;
  readonly seed?: number;
  readonly cuts?: number;
  readonly most?: number;
  readonly reserves?: true;
  readonly keep?: true;
  readonly report?: string;
  readonly within?: string;
}

async function main(options: Options): Promise<void> {
  if (options.within !== undefined) return runInFolder(options.within);
  const { seconds, cuts, most = Number.MAX_SAFE_INTEGER } = options;
  const mode: RunMode = options.reserves
    ? { kind: 'reserves' }
    : cuts === undefined
      ? { kind: 'random', seconds }
      : { kind: 'cuts', kiosks: cuts, most };
  const runs = options.runs ?? (mode.kind === 'random' ? DEFAULT_RUNS : 1);
  const firstSeed = options.seed ?? Math.floor(Math.random() * SEED_RANGE);
  const folder = await mkdtemp(path.join(os.tmpdir(), 'qk-nemesis-'));
  const sandbox = await findSandbox();
  const results: RunResult[] = [];
  for (let index = 0; index < runs; index += 1) {
    const runFolder = path.join(folder, `run-${firstSeed + index}`);
    const result = await runInSandbox(sandbox, runFolder, { seed: firstSeed + index, mode });
    results.push(result);
    printResult(result, runFolder);
    if (result.ok && !options.keep) await rm(runFolder, { recursive: true, force: true });
  }
  if (options.report !== undefined) await writeFile(options.report, JSON.stringify(results));
  const failedCount = results.filter(({ ok }) => !ok).length;
  if (failedCount === 0 && !options.keep) await rm(folder, { recursive: true, force: true });
  process.stdout.write(`${runs - failedCount} of ${runs} runs clean, seeds ${firstSeed} to ${firstSeed + runs - 1}\n`);
  if (failedCount > 0) process.exitCode = FAILURE_STATUS;
}

/** Starts this program again in its own namespaces, for one run with a time limit. */
async function runInSandbox(sandbox: Sandbox, folder: string, { seed, mode }: Pick<RunOptions, 'seed' | 'mode'>): Promise<RunResult> {
  // These modes need the sandbox to cut the network. Without it, skip the run: it passes, but lists the cuts as missing.
  if (!sandbox.ok && mode.kind !== 'random')
    return { seed, ok: true, report: '', missing: [`cuts of the network: ${sandbox.why}`], faults: {}, figures: null };
  await mkdir(folder, { recursive: true });
  const options: RunOptions = { seed, mode, folder, programs: import.meta.dirname, whyNoSandbox: sandbox.ok ? null : sandbox.why };
  await writeFile(path.join(folder, OPTIONS_FILE), JSON.stringify(options));
  const command = [...(sandbox.ok ? sandbox.command : []), process.execPath, import.meta.filename, '--within', folder];
  const seconds = OVERHEAD_S + (mode.kind === 'random' ? mode.seconds : CUTS_TIMEOUT_S);
  const { status, stderr } = await new TestProcess(command, { timeout: seconds * 1_000, killSignal: 'SIGKILL' }).finish();
  const file = path.join(folder, RESULT_FILE);
  if (existsSync(file)) return JSON.parse(await readFile(file, 'utf8')) as RunResult;
  const reason = typeof status === 'number' ? `it ended with ${status}` : `it was not over after ${seconds} s`;
  return { seed, ok: false, report: `no verdict: ${reason}\n${stderr.trim()}`, missing: [], faults: {}, figures: null };
}

async function runInFolder(folder: string): Promise<void> {
  const options = JSON.parse(await readFile(path.join(folder, OPTIONS_FILE), 'utf8')) as RunOptions;
  if (options.whyNoSandbox === null) await prepareSandbox();
  const result = await run(options);
  await writeFile(path.join(folder, RESULT_FILE), JSON.stringify(result));
}

function printResult({ seed, ok, report, missing, faults, figures }: RunResult, folder: string): void {
  const formatCounts = (numbers: object) =>
    Object.entries(numbers)
      .map(([name, value]) => `${name} ${Math.round(value)}`)
      .join(', ');
  const lines = [
    `${ok ? 'ok  ' : 'FAIL'} seed ${seed}: ${figures === null ? 'no verdict' : formatCounts(figures)}; faults: ${formatCounts(faults)}`,
  ];
  for (const fault of missing) lines.push(`     not here: ${fault}`);
  if (!ok) lines.push(report, `     see ${folder}: plan.txt, history.jsonl, kiosk-*.log`);
  process.stdout.write(`${lines.join('\n')}\n`);
}

const program = createProgram('npm run nemesis --')
  .description(
    'Runs real kiosks and clients with real faults: kiosks are killed and paused, packets are cut off, lost and delayed, clocks jump, ' +
      'disks are full or slow or hang, and members change. Then it checks what the clients saw: every request took effect at most once, no ticket was ' +
      'sold twice, no cancelled sale came back, and all responses fit one order of events (linearizability).\n\n' +
      'Cuts, losses, delays and the full disk need Linux namespaces, iproute2 and iptables. Clock jumps need libfaketime, ' +
      'and slow disks gcc.',
  )
  .option(
    '--runs <n>',
    `the number of runs (default: ${DEFAULT_RUNS}; 1 with --cuts or --reserves)`,
    createIntegerParser('--runs', 1, SECONDS_MAX),
  )
  .option(
    '--seconds <n>',
    'the length of a run; its faults are repeated if too little got done',
    createIntegerParser('--seconds', 1, SECONDS_MAX),
    DEFAULT_SECONDS,
  )
  .option(
    '--seed <n>',
    'the seed of the first run; the next ones count up. It repeats the faults, not the timing',
    createIntegerParser('--seed', 0),
  )
  .option('--cuts <n>', 'instead: n kiosks, with every minority cut off in one or both directions', createIntegerParser('--cuts', 3, 5))
  .option('--most <n>', 'at most this many of those cuts', createIntegerParser('--most', 1, SECONDS_MAX))
  .addOption(
    new Option(
      '--reserves',
      'instead: three kiosks with reserves are cut off in turn, then all at once, and must go on selling. Then the event is sold out. ' +
        'Every sale must be in the log once, and no number on two tickets',
    ).conflicts('cuts'),
  )
  .option('--keep', 'keep the folders of all runs, not only of failed ones')
  .option('--report <file>', 'also write the results to a file, as JSON')
  .addOption(new Option('--within <folder>', 'do one run in this folder, inside the sandbox').hideHelp())
  .action(main);

void runProgram(program).then(process.exit);
