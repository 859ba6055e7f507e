import path from 'node:path';
import { exitWithUsage, parseOptions } from './setup/options.mjs';
import { builtProgramPath, PLAYWRIGHT, ROOT } from './setup/paths.mjs';
import { runNode } from './setup/processes.mjs';
import { exitWithError, log } from './setup/report.mjs';
import { setup } from './setup.mjs';
import { startDisplay, windowEnvironment } from './start/display.mjs';

const HELP = `npm run nightly [-- --minutes 30]

Long versions of the tests and the benches, one after another. They take up to 270 minutes, of which 90 are simulation:

  all tests   as npm test -- all, but with every seed, 30 random walks on real kiosks, and the slowest tests in windows
  simulation  random seeds for this many minutes, then as long with reserves, and as long with gray failures
  spec        every state of the specifications in large bounds, for at most an hour
  nemesis     20 runs of 20 s with real kiosks, cuts of every minority of three and of five kiosks, and 10 runs with reserves
  fuzz        1,000,000 malformed frames and messages to a running kiosk
  clicks      15 minutes of random clicks and keys in a kiosk's window
  demo        the demo without pauses
  benches     next to etcd, a log with 1,000,000 sales, the window, a sell-out, and half-broken kiosks; with their bounds
`;

/**
 * @param {string} minutes
 * @returns {[name: string, ...command: string[]][]}
 */
function listParts(minutes) {
  return [
    ['all tests', path.join(ROOT, 'scripts', 'test.mjs'), 'all'],
    ['simulation', builtProgramPath('simulate'), '--minutes', minutes],
    ['simulation with reserves', builtProgramPath('simulate'), '--reserves', '--minutes', minutes],
    ['simulation of gray failures', builtProgramPath('simulate'), '--gray', '--minutes', minutes],
    ['specification', builtProgramPath('simulate'), '--spec'],
    ['nemesis', builtProgramPath('nemesis'), '--runs', '20', '--seconds', '20'],
    ['cuts of three', builtProgramPath('nemesis'), '--cuts', '3'],
    ['cuts of five', builtProgramPath('nemesis'), '--cuts', '5'],
    ['reserves', builtProgramPath('nemesis'), '--reserves', '--runs', '10'],
    ['fuzz', builtProgramPath('fuzz')],
    ['random clicks', PLAYWRIGHT, 'test', 'clicking', '--repeat-each', '45'],
    ['demo', path.join(ROOT, 'scripts', 'demo.mjs'), '--fast'],
    ['bench against etcd', builtProgramPath('bench'), 'compare'],
    ['bench of a long history', builtProgramPath('bench'), 'growth'],
    ['bench of the window', builtProgramPath('bench'), 'window'],
    ['bench of a sell-out', builtProgramPath('bench'), 'gate'],
    ['bench of gray failures', builtProgramPath('bench'), 'gray'],
  ];
}

async function main() {
  const { minutes = '30' } = parseOptions('npm run nightly', HELP, { options: { minutes: { type: 'string' } } }).values;
  if (!/^[1-9]\d{0,3}$/.test(minutes)) exitWithUsage('npm run nightly', `--minutes is a whole number from 1 to 9999, not "${minutes}"`);
  await setup({ window: true, virtualDisplay: process.platform === 'linux', faults: true, browser: true });
  const display = process.platform === 'linux' ? await startDisplay() : null;
  const parts = listParts(minutes);
  const failedParts = [];
  for (const [name, ...command] of parts) {
    log(`\n== ${name}`);
    const startedAt = performance.now();
    const status = await runNode(command, { ...windowEnvironment(display), QK_DEPTH: 'nightly' });
    log(`== ${name}: ${status === 0 ? 'good' : `ended with ${status}`}, ${((performance.now() - startedAt) / 60_000).toFixed(1)} min`);
    if (status !== 0) failedParts.push(name);
  }
  await display?.stop();
  process.stdout.write(
    `${parts.length - failedParts.length} passed, ${failedParts.length} failed${failedParts.length > 0 ? `: ${failedParts.join(', ')}` : ''}\n`,
  );
  return failedParts.length > 0 ? 1 : 0;
}

main().then((status) => process.exit(status), exitWithError);
