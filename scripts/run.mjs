import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { builtProgramPath, readJson, resolveFromInitCwd } from './setup/paths.mjs';
import { runHere } from './setup/processes.mjs';
import { exitWithError, log } from './setup/report.mjs';
import { setup, whyNoWindow } from './setup.mjs';
import { appHomeFolder, demoFolder, describeOldDemo, makeDemoSite } from './start/demo.mjs';
import { windowEnvironment } from './start/display.mjs';
import { electronCommand, forwardErrors, REPORTER_ARGS, watchStart } from './start/electron.mjs';

/** `npm run <program> -- ...`: installs what is missing, then runs the program. */
const [program = '', ...args] = process.argv.slice(2);

/** The developers' programs have bundles of their own. All others are subcommands of cli.js. */
const DEVELOPER_PROGRAMS = ['simulate', 'bench', 'nemesis', 'fuzz', 'counter'];

/** @param {NonNullable<ReturnType<typeof findKiosk>>} kiosk */
async function runWithWindow({ id, siteFile, paths, isJoining }) {
  const { command, args: electronArgs } = electronCommand();
  // A restarted kiosk of the demo site gets its old window position beside the others.
  const tileArgs = path.dirname(siteFile) === demoFolder() ? [`--window-tile=${id}`] : [];
  // Electron can't read a terminal on Windows, so the prompt runs here, and the kiosk's output passes through it.
  /** @type {typeof import('../main/app/cli/prompt')} */
  const { print, printError, runKioskPrompt } = createRequire(import.meta.url)(builtProgramPath('prompt'));
  const child = spawn(command, [...tileArgs, ...REPORTER_ARGS, ...electronArgs, ...args], {
    stdio: ['ignore', 'pipe', 'pipe'],
    env: windowEnvironment(null),
  });
  forwardErrors(child, printError);
  // A kiosk that joins a site waits for other people.
  const { opened, failed } = watchStart(child, { name: 'The kiosk', onLine: print, mayWait: isJoining });
  let isStopping = false;
  for (const signal of ['SIGTERM', 'SIGINT'])
    process.on(signal, () => {
      isStopping = true;
      child.kill('SIGTERM');
    });
  const closed = once(child, 'close');
  // A kiosk that still runs is left alone, because it may be trying again, as it does while its disk is full.
  const reported = Promise.race([opened, failed]).then((outcome) => {
    if (typeof outcome === 'string' && !isStopping)
      printError(`The kiosk is not open: it ${outcome}\nIf its window is at fault, try --headless.`);
  });
  void opened.then((ready) => {
    print(`ready ${JSON.stringify(ready)}`);
    return runKioskPrompt(ready.kiosk, paths, () => child.kill('SIGKILL'));
  });
  const [[code, signal]] = await Promise.all([closed, reported]);
  process.exit(code ?? (signal === 'SIGKILL' ? 137 : 1));
}

/** Returns the kiosk that the arguments name. It returns null for `--help` and wrong arguments, which cli.js handles. */
function findKiosk() {
  const text = /** @type {const} */ ({ type: 'string' });
  const flag = /** @type {const} */ ({ type: 'boolean' });
  const options = { site: text, data: text, metrics: text, join: text, 'code-file': text, name: text };
  try {
    const { values, positionals } = parseArgs({
      args,
      options: { ...options, headless: flag, 'start-over': flag },
      allowPositionals: true,
    });
    const { site, data, join, headless = false } = values;
    const paths = { ...(site && { site: resolveFromInitCwd(site) }), ...(data && { data: resolveFromInitCwd(data) }) };
    // A kiosk that starts over leaves its number and its site file behind.
    if (values['start-over']) delete paths.site;
    const [id] = values['start-over'] ? [] : positionals;
    const isJoining = join !== undefined;
    const joinedFile = path.join(appHomeFolder(), 'joined.json');
    const joinedId = existsSync(joinedFile) ? String(readJson(joinedFile).kiosk) : null;
    // A kiosk that joins a site has no id and no site file yet, and a site's only kiosk needs no id.
    if (id === undefined)
      return (join ?? site ?? joinedId) === null ? null : { id: 'joined', siteFile: joinedFile, paths, headless, isJoining, isDemo: false };
    const isDemo = site === undefined && id !== joinedId && /^\d+$/.test(id);
    return { id, siteFile: paths.site ?? path.join(demoFolder(), 'site.json'), paths, headless, isJoining, isDemo };
  } catch {
    return null;
  }
}

async function main() {
  const kiosk = program === 'kiosk' ? findKiosk() : null;
  if (program === 'bench' && !args.includes('--help')) await setup(['windows', 'virtual displays', 'faults']);
  else await setup(program === 'nemesis' ? ['faults'] : []);
  if (kiosk?.isDemo) {
    await makeDemoSite();
    const note = describeOldDemo(Date.now());
    if (note !== null) log(note);
  }
  if (kiosk?.headless === false) {
    const reason = await whyNoWindow({ mayAsk: true });
    if (reason === null) return runWithWindow(kiosk);
    log(`The kiosk runs without a window, as with --headless, because ${reason}`);
    args.push('--headless');
  }
  return DEVELOPER_PROGRAMS.includes(program) ? runHere(program, args) : runHere('cli', [program, ...args]);
}

main().catch(exitWithError);
