import { spawn } from 'node:child_process';
import { resolveCommand } from './processes.mjs';
import { SetupError } from './report.mjs';

/** Lines of output in the message of a failed command. */
const TAIL_LINES = 15;
const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'];
/** Exit status after Ctrl-C. */
const INTERRUPTED = 130;

/**
 * Runs a command and shows its output only if it fails. After Ctrl-C this program ends as soon as the command has ended.
 * @param {string} command @param {readonly string[]} args
 * @param {{ cwd?: string, env?: NodeJS.ProcessEnv, timeoutMs?: number }} [options]
 * @returns {Promise<string>} its standard output
 */
export function run(command, args, { cwd, env, timeoutMs } = {}) {
  return new Promise((resolve, reject) => {
    const end = () => {
      child.once('close', () => process.exit(INTERRUPTED));
      // After SIGINT, npm continues to remove packages for a minute, even those that the next set-up installs. Other commands may finish:
      // a killed dpkg has to be repaired by hand.
      child.kill(command === 'npm' ? 'SIGKILL' : 'SIGINT');
    };
    // Set this before the command starts, so that a signal never leaves it running alone.
    for (const signal of SIGNALS) process.once(signal, end);
    const child = spawn(...resolveCommand(command, args), {
      cwd,
      env: env ?? process.env,
      stdio: ['ignore', 'pipe', 'pipe'],
      timeout: timeoutMs,
      // A separate process group: signals from the terminal only reach it through this program.
      detached: process.platform !== 'win32',
    });
    let out = '';
    let all = '';
    child.stdout.on('data', (data) => {
      out += data;
      all += data;
    });
    child.stderr.on('data', (data) => {
      all += data;
    });
    child.on('error', (error) => reject(new SetupError(`${command} can't be run: ${error.message}`)));
    child.on('close', (code, signal) => {
      for (const one of SIGNALS) process.off(one, end);
      if (code === 0) resolve(out);
      else
        reject(
          new SetupError(
            `${command} ${args.join(' ')} ended with ${code ?? signal}:\n${all.trim().split('\n').slice(-TAIL_LINES).join('\n')}`,
          ),
        );
    });
  });
}
