import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import path from 'node:path';
import { appHomeFolder, loadBuilt, readJson, resolveFromInitCwd } from '../setup/paths.mjs';
import { runHere } from '../setup/processes.mjs';
import { log } from '../setup/report.mjs';
import { whyNoWindow } from '../setup.mjs';
import { demoFolder, describeOldDemo, makeDemoSite } from './demo.mjs';
import { windowEnvironment } from './display.mjs';
import { END_OF_SWITCHES, electronCommand, forwardErrors, REPORTER_ARGS, watchStart } from './electron.mjs';

/** `npm run kiosk -- ...`: runs one kiosk, with a window if one can open. @param {readonly string[]} args */
export async function runKiosk(args) {
  const kiosk = findKiosk(args);
  if (kiosk?.isDemo) {
    await makeDemoSite();
    const note = describeOldDemo(Date.now());
    if (note !== null) log(note);
  }
  if (kiosk?.headless !== false) return runHere('cli', ['kiosk', ...args]);
  const reason = await whyNoWindow({ mayAsk: true });
  if (reason === null) return runWithWindow(kiosk, args);
  log(`The kiosk runs without a window, as with --headless, because ${reason}`);
  return runHere('cli', ['kiosk', ...args, '--headless']);
}

/**
 * @param {NonNullable<ReturnType<typeof findKiosk>>} kiosk
 * @param {readonly string[]} args
 */
async function runWithWindow({ id, siteFile, paths, isJoining }, args) {
  const { command, args: electronArgs } = electronCommand();
  // A restarted kiosk of the demo site gets its old window position beside the others.
  const tileArgs = path.dirname(siteFile) === demoFolder() ? [`--window-tile=${id}`] : [];
  // Electron can't read a terminal on Windows, so the prompt runs here, and the kiosk's output passes through it.
  /** @type {typeof import('../../main/app/cli/prompt')} */
  const { announceReady, print, printError, runKioskPrompt, writeLogLine } = loadBuilt('prompt');
  const child = spawn(command, [...tileArgs, ...REPORTER_ARGS, ...electronArgs, END_OF_SWITCHES, ...args], {
    stdio: ['ignore', 'pipe', 'pipe'],
    env: windowEnvironment(null),
  });
  forwardErrors(child, writeLogLine);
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
    announceReady(ready);
    return runKioskPrompt(ready.kiosk, paths, () => child.kill('SIGKILL'));
  });
  const [[code, signal]] = await Promise.all([closed, reported]);
  process.exit(code ?? (signal === 'SIGKILL' ? 137 : 1));
}

/**
 * Returns the kiosk that the arguments name. It returns null for `--help` and wrong arguments, which cli.js handles.
 * @param {readonly string[]} args
 */
function findKiosk(args) {
  /** @type {typeof import('../../main/app/cli/kioskOptions')} */
  const { CHOICE_FLAGS, isWellFormed, readKioskOptions } = loadBuilt('kioskOptions');
  const options = readKioskOptions(args);
  if (!isWellFormed(args) || options.has('foreign') || CHOICE_FLAGS.some((flag) => options.has(flag))) return null;
  // A kiosk that starts over leaves its number and its site file behind.
  const [id, site] = options.has('--start-over') ? [] : [options.get('operand'), options.get('--site')];
  const data = options.get('--data');
  const paths = { ...(site && { site: resolveFromInitCwd(site) }), ...(data && { data: resolveFromInitCwd(data) }) };
  const kiosk = { paths, headless: options.has('--headless'), isJoining: options.has('--join') };
  const joinedFile = path.join(appHomeFolder(), 'joined.json');
  try {
    const joinedId = existsSync(joinedFile) ? String(readJson(joinedFile).kiosk) : null;
    // A kiosk that joins a site has no id and no site file yet, and a site's only kiosk needs no id.
    if (id === undefined)
      return kiosk.isJoining || site || joinedId ? { ...kiosk, id: 'joined', siteFile: joinedFile, isDemo: false } : null;
    return { ...kiosk, id, siteFile: paths.site ?? path.join(demoFolder(), 'site.json'), isDemo: site === undefined && id !== joinedId };
  } catch {
    return null;
  }
}
