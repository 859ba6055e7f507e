import { createProgram, FAILURE_STATUS, runProgram } from '../../main/app/cli/command';
import { createIntegerParser } from '../../main/app/cli/options';
import { type FuzzResult, findStalls, fuzz, type Latencies, openSite } from './run';

const DEFAULT_COUNT = 1_000_000;
const SEED_RANGE = 2 ** 31;
const REPORT_EVERY = 50_000;
const MIB = 1024 * 1024;

async function main(options: { count: number; seed?: number; json?: true }): Promise<void> {
  const { count, seed = Math.floor(Math.random() * SEED_RANGE), json } = options;
  process.stderr.write(`seed ${seed}: ${count} malformed frames and messages\n`);
  const site = await openSite(import.meta.dirname);
  try {
    let lastReported = 0;
    const measured = await fuzz(site, count, seed, (sent) => {
      if (sent - lastReported < REPORT_EVERY) return;
      lastReported = sent;
      process.stderr.write(`${sent} sent\n`);
    });
    const result = { ...measured, failures: [...measured.failures, ...findStalls(measured)] };
    process.stdout.write(json ? `${JSON.stringify(result)}\n` : formatResult(result));
    if (result.failures.length > 0) process.exitCode = FAILURE_STATUS;
  } finally {
    await site.remove();
  }
}

function formatResult(result: FuzzResult): string {
  const lines = [
    `seed ${result.seed}: ${result.sent} sent in ${result.seconds.toFixed(1)} s, ${result.handshakes} handshakes`,
    ...Object.entries(result.attacks).map(([name, sent]) => `  ${String(sent).padStart(8)}  ${name}`),
    `sales before:    ${formatLatencies(result.baseline)}`,
    `sales meanwhile: ${formatLatencies(result.underAttack)}`,
    `longest wait for status ${result.worstResponseMs.toFixed(0)} ms; memory ${(result.memoryBefore / MIB).toFixed(0)} MiB before, ${(result.memoryAfter / MIB).toFixed(0)} after`,
    ...result.failures.map((failure) => `FAILED: ${failure}`),
    result.failures.length === 0
      ? 'no kiosk died, none stalled, every sale was made'
      : `replay with --seed ${result.seed} --count ${result.sent}`,
  ];
  return `${lines.join('\n')}\n`;
}

function formatLatencies({ sales, medianMs, p99Ms, worstMs }: Latencies): string {
  return `${sales}, median ${medianMs.toFixed(1)} ms, 99 % within ${p99Ms.toFixed(1)}, longest ${worstMs.toFixed(1)}`;
}

const program = createProgram('npm run fuzz --')
  .description(
    'Starts three kiosks that sell, and sends malformed frames and messages to the leader, both without a certificate and with that ' +
      'of a fourth kiosk, and as a machine that wants to join. It fails if an attacker joins, a kiosk dies, ' +
      'a sale is refused, or a response takes 5 s.',
  )
  .option('--count <n>', 'how many frames and messages to send', createIntegerParser('--count', 1), DEFAULT_COUNT)
  .option('--seed <n>', 'decides what is sent (default: random)', createIntegerParser('--seed', 0))
  .option('--json', 'print the result as JSON')
  .action(main);

void runProgram(program);
