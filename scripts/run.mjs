import { isReadyToRun } from './setup/build.mjs';
import { runHere } from './setup/processes.mjs';
import { exitWithError } from './setup/report.mjs';

/** `npm run <program> -- ...`: installs what is missing, then runs the program. Every command waits for this file's imports, so it has few. */
const [program = '', ...args] = process.argv.slice(2);

/** The developers' programs have bundles of their own. All others are subcommands of cli.js. */
const DEVELOPER_PROGRAMS = ['simulate', 'bench', 'nemesis', 'fuzz', 'counter'];

/** @returns {import('./setup/libraries.mjs').Need[]} */
function listNeeds() {
  if (program === 'bench' && !args.includes('--help')) return ['windows', 'virtual displays', 'faults'];
  return program === 'nemesis' ? ['faults'] : [];
}

async function main() {
  const needs = listNeeds();
  if (needs.length > 0 || !isReadyToRun()) await (await import('./setup.mjs')).setup(needs);
  if (program === 'kiosk') return (await import('./start/kiosk.mjs')).runKiosk(args);
  return DEVELOPER_PROGRAMS.includes(program) ? runHere(program, args) : runHere('cli', [program, ...args]);
}

main().catch(exitWithError);
