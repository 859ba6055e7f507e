import { parseArgs } from 'node:util';
import { errorMessage, log } from './report.mjs';

/**
 * Reads a script's arguments. It ends the process for `--help` and for wrong arguments. Scripts can't use commander as main/app/cli does,
 * because they run before node_modules exists.
 * @template {import('node:util').ParseArgsConfig} T
 * @param {string} command what the user typed, for example `npm run demo`
 * @param {string} help the text for `--help`
 * @param {T} config
 */
export function parseOptions(command, help, config) {
  if (process.argv.includes('--help') || process.argv.includes('-h')) {
    process.stdout.write(help);
    process.exit(0);
  }
  try {
    return parseArgs(config);
  } catch (error) {
    // Print only the error's first sentence, because the rest is advice about `--` that does not apply here.
    return exitWithUsage(command, errorMessage(error).replace(/\.\s.*/s, ''));
  }
}

/**
 * Prints what is wrong with the arguments, and exits with status 2.
 * @param {string} command
 * @param {string} message
 * @returns {never}
 */
export function exitWithUsage(command, message) {
  log(`${message}; see ${command} ${command.startsWith('npm ') ? '-- ' : ''}--help`);
  process.exit(2);
}
