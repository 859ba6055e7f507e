import path from 'node:path';
import { exitWithUsage, parseOptions } from './setup/options.mjs';
import { builtProgramPath, PLAYWRIGHT, ROOT } from './setup/paths.mjs';
import { runNode } from './setup/processes.mjs';
import { exitWithError, log } from './setup/report.mjs';
import { setup } from './setup.mjs';
import { startDisplay, windowEnvironment } from './start/display.mjs';

const MAIN = [path.join(ROOT, 'scripts', 'main.mjs')];
const UNIT = [path.join(ROOT, 'node_modules', 'vitest', 'vitest.mjs'), 'run', '--project', 'unit*'];
const [SIMULATE = '', NEMESIS = '', FUZZ = ''] = ['simulate', 'nemesis', 'fuzz'].map(builtProgramPath);

/** Each part, with what it is and its commands. None may take longer than 40 minutes on two cores. @type {Record<string, [string, ...string[][]]>} */
const PARTS = {
  'unit-1': ['half of the unit tests, with all their seeds', [...UNIT, '--shard=1/2']],
  'unit-2': ['the other half', [...UNIT, '--shard=2/2']],
  live: ['real kiosks, with all their cases, 30 random walks and 20 card evenings', [...MAIN, 'test', 'live']],
  platforms: ['both commands of the README as a new user, and every way to install the npm package', [...MAIN, 'test', 'platforms']],
  e2e: ['tests with windows, in every theme and size', [...MAIN, 'test', 'e2e']],
  long: ['the long tests with windows, and with packages', [...MAIN, 'test', 'long']],
  simulation: [
    '30 minutes of random seeds, for the kiosks and for Paxos alone',
    [SIMULATE, '--minutes', '20'],
    [SIMULATE, '--contract', '--minutes', '10'],
  ],
  reserves: ['30 minutes of random seeds with reserves', [SIMULATE, '--reserves', '--minutes', '30']],
  gray: ['the same with gray failures', [SIMULATE, '--gray', '--minutes', '30']],
  spec: ['the specifications in large bounds', [SIMULATE, '--spec']],
  nemesis: [
    '20 runs with real kiosks, every cut of three and of five, and 10 runs with reserves',
    [NEMESIS, '--runs', '20', '--seconds', '20'],
    [NEMESIS, '--cuts', '3'],
    [NEMESIS, '--cuts', '5'],
    [NEMESIS, '--reserves', '--runs', '10'],
  ],
  fuzz: ['a million malformed messages, and 45 runs of random clicks', [FUZZ], [PLAYWRIGHT, 'test', 'clicking', '--repeat-each', '45']],
  demo: ['the demo without pauses', [...MAIN, 'demo', '--fast']],
};

const HELP = `npm run nightly [-- PART ...]

Runs the long tests: these parts, or else all. The aim for each is 40 minutes on two cores.

${Object.entries(PARTS)
  .map(([name, [description]]) => `  ${name.padEnd(14)}${description}\n`)
  .join('')}`;

async function main() {
  const { positionals } = parseOptions('npm run nightly', HELP, { allowPositionals: true });
  const unknownName = positionals.find((name) => !Object.hasOwn(PARTS, name));
  if (unknownName !== undefined) exitWithUsage('npm run nightly', `there is no part "${unknownName}"`);
  const parts = Object.entries(PARTS).filter(([name]) => positionals.length === 0 || positionals.includes(name));
  await setup(['windows', 'virtual displays', 'faults', 'printing', 'a current browser', 'a spreadsheet']);
  const display = process.platform === 'linux' ? await startDisplay() : null;
  const failedParts = [];
  for (const [name, [, ...commands]] of parts) {
    log(`\n== nightly ${name}`);
    const startedAt = performance.now();
    let isGood = true;
    for (const command of commands)
      if ((await runNode(command, { ...windowEnvironment(display), QK_DEPTH: 'nightly' })) !== 0) isGood = false;
    log(`== nightly ${name}: ${isGood ? 'passed' : 'failed'}, ${((performance.now() - startedAt) / 60_000).toFixed(1)} min`);
    if (!isGood) failedParts.push(name);
  }
  await display?.stop();
  process.stdout.write(
    `${parts.length - failedParts.length} passed, ${failedParts.length} failed${failedParts.length > 0 ? `: ${failedParts.join(', ')}` : ''}\n`,
  );
  return failedParts.length > 0 ? 1 : 0;
}

main().then((status) => process.exit(status), exitWithError);
