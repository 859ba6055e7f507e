import { spawn } from 'node:child_process';
import { once } from 'node:events';
import os from 'node:os';
import path from 'node:path';
import { exitWithUsage } from '../setup/options.mjs';
import { loadBuilt, ROOT } from '../setup/paths.mjs';
import { log, SetupError } from '../setup/report.mjs';
import { setup, whyNoWindow } from '../setup.mjs';
import { windowEnvironment } from './display.mjs';
import { END_OF_SWITCHES, electronCommand } from './electron.mjs';

/**
 * Runs the app as the .deb does, with the same arguments. Where it can't have a window, a machine that needs none runs the subcommand
 * `kiosk` instead.
 * @param {string} name what the user has typed to start this program
 * @param {readonly string[]} args
 * @param {boolean} isSetUp whether this machine is a kiosk already
 */
export async function runMachine(name, args, isSetUp) {
  await setup();
  /** @type {typeof import('../../main/app/cli/kioskOptions')} */
  const { CHOICE_FLAGS, readKioskOptions } = loadBuilt('kioskOptions');
  const options = readKioskOptions(args);
  if (options.has('foreign')) exitWithUsage(name, `unknown option '${options.get('foreign')}'`);
  const reason = options.has('--headless') ? 'you gave --headless' : await whyNoWindow({ mayAsk: true, needsSandbox: true });
  if (reason === null) return runApp(args);
  const subject = isSetUp ? "This machine's kiosk" : CHOICE_FLAGS.find((flag) => options.has(flag));
  if (subject !== undefined) throw new SetupError(`${subject} needs a window. There is none, because ${reason}`);
  log(`The kiosk runs without a window, because ${reason}\nThe command for such a kiosk is: ${name} kiosk --headless`);
  process.argv.splice(2, Infinity, 'kiosk', ...args, '--headless');
  await import('../run.mjs');
}

/** @param {readonly string[]} args */
async function runApp(args) {
  const { command, args: electronArgs } = electronCommand();
  // The start at login goes through this program too, because an update may need another Electron.
  const launcher = JSON.stringify([process.execPath, path.join(ROOT, 'scripts', 'quorum-kiosk.mjs')]);
  const child = spawn(command, [...electronArgs, '--installed', END_OF_SWITCHES, ...args], {
    stdio: ['ignore', 'inherit', 'inherit'],
    env: { ...windowEnvironment(null), QUORUM_KIOSK_LAUNCHER: launcher },
  });
  for (const signal of ['SIGTERM', 'SIGINT']) process.on(signal, () => child.kill('SIGTERM'));
  const [code, signal] = /** @type {[number | null, NodeJS.Signals]} */ (await once(child, 'exit'));
  process.exit(code ?? 128 + os.constants.signals[signal]);
}
