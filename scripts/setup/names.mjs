import { existsSync } from 'node:fs';
import path from 'node:path';
import { ROOT, readJson } from './paths.mjs';

/**
 * What the user types, for messages and help. The npm package's command keeps its own name in QUORUM_KIOSK_COMMAND, which
 * main/io/site/remedies.ts reads too. Without that variable, the user has a checkout's npm scripts.
 */

const NAME = 'quorum-kiosk';

/** Returns what starts the package in `root`, depending on how npm has installed it. */
export function findOwnCommand(root = ROOT) {
  // Only a global installation has its commands elsewhere, and on the PATH.
  if (!existsSync(path.join(root, '..', '.bin'))) return NAME;
  try {
    // npx notes what it was asked to run. With the bare name, it would look for a package in the registry.
    const [spec] = readJson(path.join(root, '..', '..', 'package.json'))._npx.packages;
    // npm 12 refuses a Git URL without this option.
    const option = /^git|\.git(#|$)/.test(spec) ? '--allow-git=all ' : '';
    return `npx ${option}${/\s/.test(spec) ? `"${spec}"` : spec}`;
  } catch {
    return `npx ${NAME}`;
  }
}

/**
 * Returns a command line, such as `npm run kiosk -- 2` or `quorum-kiosk kiosk 2`.
 * @param {'start' | 'kiosk' | 'client' | 'setup'} script
 */
export function formatCommand(script, args = '') {
  const own = process.env.QUORUM_KIOSK_COMMAND;
  if (own !== undefined) return [own, script === 'start' ? '' : script, args].filter(Boolean).join(' ');
  const npm = { start: 'npm start', kiosk: 'npm run kiosk', client: 'npm run -s client', setup: 'npm run setup' }[script];
  return args === '' ? npm : `${npm} -- ${args}`;
}
