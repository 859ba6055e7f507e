import { spawn } from 'node:child_process';
import { resolveCommand, STOP_SIGNALS } from './processes.mjs';
import { SetupError } from './report.mjs';

const TAIL_LINES = 15;
const INTERRUPTED_STATUS = 130;

/**
 * Runs a command, and shows its output only if it fails. On Ctrl-C, this script stops the command, waits for it to end, and then exits.
 * @param {string} command
 * @param {readonly string[]} args
 * @param {{ cwd?: string, env?: NodeJS.ProcessEnv, timeoutMs?: number }} [options]
 * @returns {Promise<string>} its standard output
 */
export function run(command, args, { cwd, env, timeoutMs } = {}) {
  return new Promise((resolve, reject) => {
    const interrupt = () => {
      child.once('close', () => process.exit(INTERRUPTED_STATUS));
      // Kill npm outright. After SIGINT it would keep removing packages for a minute, including those that the next set-up installs. Other
      // commands get SIGINT and may finish cleanly, because a killed dpkg has to be repaired by hand.
      child.kill(command === 'npm' ? 'SIGKILL' : 'SIGINT');
    };
    // Install the handlers before the command starts, so that a signal never ends this process and leaves the command running.
    for (const signal of STOP_SIGNALS) process.once(signal, interrupt);
    const child = spawn(...resolveCommand(command, args), {
      cwd,
      env: env ?? process.env,
      stdio: ['ignore', 'pipe', 'pipe'],
      timeout: timeoutMs,
      // Run the command in its own process group, so that signals from the terminal reach it only through this program.
      detached: process.platform !== 'win32',
    });
    let stdout = '';
    let combinedOutput = '';
    child.stdout.on('data', (data) => {
      stdout += data;
      combinedOutput += data;
    });
    child.stderr.on('data', (data) => {
      combinedOutput += data;
    });
    child.on('error', (error) => reject(new SetupError(`${command} can't be run: ${error.message}`)));
    child.on('close', (code, signal) => {
      for (const name of STOP_SIGNALS) process.off(name, interrupt);
      if (code === 0) resolve(stdout);
      else
        reject(
          new SetupError(
            `${command} ${args.join(' ')} ended with ${code ?? signal}:\n${combinedOutput.trim().split('\n').slice(-TAIL_LINES).join('\n')}`,
          ),
        );
    });
  });
}
