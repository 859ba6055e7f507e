import { spawn } from 'node:child_process';
import path from 'node:path';
import { ROOT } from './setup/paths.mjs';
import { giveUp, say } from './setup/report.mjs';
import { setup } from './setup.mjs';
import { startDisplay, windowEnvironment } from './start/display.mjs';

const HELP = `npm run nightly [-- --minutes 30]

Long versions of the tests and the benches, one after another. They take about 110 minutes, of which 60 are simulation:

  simulation  random seeds for this many minutes, then as long with reserves
  nemesis     20 runs of 20 s with real kiosks, cuts of every minority of three and of five kiosks, and 10 runs with reserves
  fuzz        1,000,000 malformed frames and messages to a running kiosk
  clicks      15 minutes of random clicks and keys in a kiosk's window
  demo        the demo without pauses
  benches     next to etcd, a log with 1,000,000 sales, and the window; with their bounds
`;

/** @param {string} minutes */
function partsOf(minutes) {
  return [
    ['simulation', 'simulate', '--minutes', minutes],
    ['simulation with reserves', 'simulate', '--reserves', '--minutes', minutes],
    ['nemesis', 'nemesis', '--runs', '20', '--seconds', '20'],
    ['cuts of three', 'nemesis', '--cuts', '3'],
    ['cuts of five', 'nemesis', '--cuts', '5'],
    ['reserves', 'nemesis', '--reserves', '--runs', '10'],
    ['fuzz', 'fuzz'],
    ['random clicks', path.join(ROOT, 'node_modules/@playwright/test/cli.js'), 'test', 'clicking', '--repeat-each', '45'],
    ['demo', path.join(ROOT, 'scripts', 'demo.mjs'), '--fast'],
    ['bench against etcd', 'bench', 'compare'],
    ['bench of a long history', 'bench', 'growth'],
    ['bench of the window', 'bench', 'window'],
  ];
}

function run(program, args, env) {
  return new Promise((resolve) => {
    const file = path.extname(program) === '' ? path.join(ROOT, 'out', 'main', `${program}.js`) : program;
    const child = spawn(process.execPath, [file, ...args], { cwd: ROOT, stdio: 'inherit', env });
    child.on('close', (code) => resolve(code ?? 1));
  });
}

async function main() {
  const args = process.argv.slice(2);
  const minutes = args[0] === '--minutes' ? args[1] : '30';
  if (args.includes('--help') || !/^[1-9]\d{0,3}$/.test(minutes ?? '') || (args.length > 0 && args.length !== 2)) {
    process.stdout.write(HELP);
    return args.includes('--help') ? 0 : 2;
  }
  await setup({ window: true, virtualDisplay: process.platform === 'linux', faults: true, browser: true });
  const display = process.platform === 'linux' ? await startDisplay() : null;
  const parts = partsOf(minutes);
  const failed = [];
  for (const [name, program, ...rest] of parts) {
    say(`\n== ${name}`);
    const began = performance.now();
    const status = await run(program, rest, windowEnvironment(display));
    say(`== ${name}: ${status === 0 ? 'good' : `ended with ${status}`}, ${((performance.now() - began) / 60_000).toFixed(1)} min`);
    if (status !== 0) failed.push(name);
  }
  await display?.stop();
  process.stdout.write(
    `${parts.length - failed.length} passed, ${failed.length} failed${failed.length > 0 ? `: ${failed.join(', ')}` : ''}\n`,
  );
  return failed.length > 0 ? 1 : 0;
}

main().then((status) => process.exit(status), giveUp);
