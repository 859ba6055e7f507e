import { existsSync } from 'node:fs';
import path from 'node:path';
import { isReadyToRun } from './setup/build.mjs';
import { findOwnCommand } from './setup/names.mjs';
import { exitWithUsage } from './setup/options.mjs';
import { appHomeFolder, ROOT, readJson } from './setup/paths.mjs';
import { runHere } from './setup/processes.mjs';
import { exitWithError } from './setup/report.mjs';

/**
 * `quorum-kiosk ...`, the command of the npm package: chooses what to run. On a machine that has been set up as a kiosk, it is the .deb's
 * two commands in one, and offers no demo. The demo's advice, such as `client 1 buy 2`, would sell real tickets there.
 */

/** As `OPERATOR_COMMANDS` in main/app/cli/program.ts. */
const PROGRAMS = ['client', 'doctor', 'backup', 'restore', 'audit', 'verify', 'site'];
const DEMO_FLAGS = ['--headless', '--season', '--reset', '--yes'];

const command = findOwnCommand();
const args = process.argv.slice(2);
// Paths are relative to this folder, even if an npm script of another project runs the command.
process.env.INIT_CWD = process.cwd();
/** The files are those of main/io/site/folders.ts. */
const hasFile = (/** @type {string} */ name) => existsSync(path.join(appHomeFolder(), name));
const isSetUp = ['installed.json', 'start-over'].some(hasFile);

const DEMO_HELP = `  (none)                  open three kiosks of a demo site, side by side; Ctrl-C stops them and keeps their data
  --season                also add a season, with a reserve, a presale, will-call and a pass list
  --headless              play the story as text, on a site of its own; this also happens where no window can open
  --reset                 delete the demo site and its sales first (asks; --yes skips the question)
  --join ADDRESS --code-file FILE [--name NAME] [--kiosk-mode] [--start-at-login] [--print-at-once]
                          make this machine a kiosk of a real site; from then on, the command starts that kiosk instead of the demo`;
const KIOSK_HELP = `  (none)                  start the kiosk that this machine was set up as; for the demo, set QUORUM_HOME to another folder
  --metrics PORT          the same, and serve metrics for Prometheus until you give --metrics off
  --join ADDRESS --code-file FILE --start-over
                          hand in this stopped kiosk's data, and go on as a new kiosk`;
const HELP = `Usage: ${command} [arguments]

${isSetUp ? KIOSK_HELP : DEMO_HELP}
  --help, --version

Subcommands (each has --help):

  ${isSetUp ? 'kiosk 2 --site FILE' : 'kiosk 2            '}     run one kiosk, with a prompt for buy, show, add_kiosk, change and exit
  client 1 buy 2          send a command to a running kiosk; help lists all commands
  doctor                  find out why a kiosk can't start or be reached
  backup, restore, audit  save what was sold, restore a lost site, check a backup or a data folder
  verify                  check a ticket's code
  site                    make a site of your own
  setup                   fetch Electron now, instead of when the first window opens
`;

async function main() {
  process.env.QUORUM_KIOSK_COMMAND = command;
  const [first = ''] = args;
  if (PROGRAMS.includes(first) && isSetUp) {
    if (!isReadyToRun()) await (await import('./setup.mjs')).setup();
    return runHere('cli', ['--installed', ...args]);
  }
  if (first === 'kiosk' && isSetUp && !args.some((word) => /^(--site|--help|-h)(=|$)/.test(word)))
    exitWithUsage(command, `this machine is a kiosk of a real site, which ${command} alone starts. Any other kiosk needs --site FILE`);
  // A machine that has joined a site without a window runs its kiosk as a checkout does.
  if (!isSetUp && hasFile('joined.json') && args.every((word) => word === '--headless')) {
    process.argv.splice(2, 0, 'kiosk');
    return import('./run.mjs');
  }
  if (first === 'kiosk' || PROGRAMS.includes(first)) return import('./run.mjs');
  if (first === 'setup') {
    process.argv.splice(2, 1);
    return import('./install.mjs');
  }
  if (first === 'help' || args.includes('--help') || args.includes('-h')) return process.stdout.write(HELP);
  if (first === '--version') return process.stdout.write(`${readJson(path.join(ROOT, 'package.json')).version}\n`);
  if (/^[^-\d]/.test(first)) exitWithUsage(command, `unknown command '${first}'`);
  if (!isSetUp && args.every((word) => DEMO_FLAGS.includes(word))) return import('./start.mjs');
  return (await import('./start/machine.mjs')).runMachine(command, args, isSetUp);
}

main().catch(exitWithError);
