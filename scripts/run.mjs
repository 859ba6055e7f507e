import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { hasDisplay } from './setup/libraries.mjs';
import { builtProgramPath, resolveFromInitCwd } from './setup/paths.mjs';
import { exitWithError, log } from './setup/report.mjs';
import { setup } from './setup.mjs';
import { appHomeFolder, demoFolder } from './start/demo.mjs';
import { startDisplay, windowEnvironment } from './start/display.mjs';
import { electronCommand, forwardErrors, pictureFile } from './start/electron.mjs';

/** `npm run <program> -- ...`: installs what is missing, then runs the program. */
const [program = '', ...args] = process.argv.slice(2);

/** The developers' programs have bundles of their own. All others are subcommands of cli.js. */
const DEVELOPER_PROGRAMS = ['simulate', 'bench', 'nemesis', 'fuzz'];

/** Runs the program in this process, so that it gets all signals and standard streams. */
async function runInProcess() {
  const [name, programArgs] = DEVELOPER_PROGRAMS.includes(program) ? [program, args] : ['cli', [program, ...args]];
  const file = builtProgramPath(name);
  process.argv = [process.execPath, file, ...programArgs];
  await import(pathToFileURL(file).href);
}

/**
 * @param {string} kiosk
 * @param {string} siteFile
 */
async function runWithWindow(kiosk, siteFile) {
  await setup({ window: true });
  const display = hasDisplay() ? null : await startDisplay({ endsWithLastWindow: true });
  const picture = pictureFile(siteFile, kiosk);
  if (display !== null) log(`There is no display, so the window is on a virtual one. Its current picture is ${picture}`);
  const { command, args: electronArgs } = electronCommand();
  // A restarted kiosk of the demo site gets its old window position beside the others.
  const tileArgs = path.dirname(siteFile) === demoFolder() ? [`--window-tile=${kiosk}`] : [];
  const child = spawn(command, [...tileArgs, ...(display === null ? [] : [`--picture=${picture}`]), ...electronArgs, ...args], {
    stdio: ['inherit', 'inherit', 'pipe'],
    env: windowEnvironment(display),
  });
  forwardErrors(child);
  for (const signal of ['SIGTERM', 'SIGINT']) process.on(signal, () => child.kill('SIGTERM'));
  child.on('close', async (code, signal) => {
    await display?.stop();
    process.exit(code ?? (signal === 'SIGKILL' ? 137 : 1));
  });
}

/** Returns the kiosk to open a window for. It returns null for `--headless`, `--help` and wrong arguments, which cli.js handles. */
function findWindowKiosk() {
  const text = /** @type {const} */ ({ type: 'string' });
  const flag = /** @type {const} */ ({ type: 'boolean' });
  try {
    const { values, positionals } = parseArgs({
      args,
      options: { site: text, data: text, metrics: text, join: text, 'code-file': text, name: text, rejoin: flag, 'undo-recovery': flag },
      allowPositionals: true,
    });
    const joinedFile = path.join(appHomeFolder(), 'joined.json');
    // A kiosk that joins a site has no id and no site file yet, so its screenshot is saved under the home folder.
    if (positionals[0] === undefined)
      return values.join !== undefined || existsSync(joinedFile) ? { id: 'joined', siteFile: joinedFile } : null;
    return { id: positionals[0], siteFile: resolveFromInitCwd(values.site ?? path.join(demoFolder(), 'site.json')) };
  } catch {
    return null;
  }
}

async function main() {
  const kiosk = program === 'kiosk' ? findWindowKiosk() : null;
  if (kiosk !== null) return runWithWindow(kiosk.id, kiosk.siteFile);
  // Programs without a window don't need Electron.
  const needsWindow = program === 'bench' && !args.includes('--help');
  await setup({
    window: needsWindow,
    virtualDisplay: needsWindow,
    faults: program === 'nemesis' || (program === 'bench' && args.includes('gray')),
  });
  return runInProcess();
}

main().catch(exitWithError);
