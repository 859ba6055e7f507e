import { spawn } from 'node:child_process';
import { existsSync, rmSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { formatCommand } from './setup/names.mjs';
import { parseOptions } from './setup/options.mjs';
import { isRunning, killProcess, runHere, STOP_SIGNALS, wasKilled } from './setup/processes.mjs';
import { confirm, exitWithError, log, SetupError } from './setup/report.mjs';
import { isFallbackRuntime, runtimeVersion } from './setup/runtime.mjs';
import { setup, whyNoWindow } from './setup.mjs';
import {
  ALL_KIOSKS,
  addSeason,
  DEMO_KIOSKS,
  demoFolder,
  fetchMembers,
  findBusyPorts,
  isDemoOfOtherVersion,
  lockDemo,
  makeDemoSite,
  putLeaderInSight,
  renewGame,
  resetSwitches,
  setDemoAside,
  stopOtherKiosks,
} from './start/demo.mjs';
import { windowEnvironment } from './start/display.mjs';
import { electronCommand, forwardErrors, REPORTER_ARGS, watchStart } from './start/electron.mjs';
import { placeGuide, resetGuide } from './start/guide.mjs';

const HELP = `npm start                     open three kiosks of a demo site, side by side; Ctrl-C stops them and keeps their data
npm start -- --season         also add a season, with a reserve, a presale, will-call and a pass list
npm start -- --headless       play the story as text, on a site of its own; so does npm start where no window can open
npm start -- --reset          delete the demo site and its sales first (asks; --yes skips the question)
npm start -- --help           show this text

While it is running, try in another terminal:

npm run kiosk -- 2            open a closed kiosk again, with a prompt for buy, show, add_kiosk, change and exit
npm run -s client -- 1 buy 2  sell at kiosk 1 from the command line; help lists all commands
npm run site -- --help        make a site of your own
npm run demo                  a demo of two minutes that plays by itself

For developers (each has --help):

npm run dev                   like npm start, but the windows follow your edits of the page
npm test                      run the quick tests
npm run simulate              several kiosks in a simulated world with faults
npm run nemesis               real kiosks with real faults
npm run nightly               the long tests
npm run bench                 measure the product
npm run dist                  make installers
`;

/** A kiosk ends within 10 s of being told to stop, even if its disk hangs. */
const STOP_TIMEOUT_MS = 10_000;
/** How long the welcome waits for a majority, which still comes if it takes longer. */
const WELCOME_DELAY_MAX_MS = 20_000;

/**
 * @typedef {ReturnType<typeof launch>} Kiosk
 * @typedef {{ code: number | null, signal: string | null }} Exit
 */

async function confirmReset() {
  if (!existsSync(demoFolder())) return true;
  if (!process.stdin.isTTY)
    throw new SetupError('--reset would delete all sales of the demo site; there is no terminal to ask, so use --reset --yes.');
  return confirm(`Forget all sales of the demo site in ${demoFolder()}?`);
}

/**
 * @param {number} id
 * @param {string} site
 * @param {readonly string[]} devArgs
 * @param {(line: string) => void} onLine
 */
function launch(id, site, devArgs, onLine) {
  const { command, args } = electronCommand();
  // Each kiosk gets its own process group, so that Ctrl-C only reaches this script, which then shuts down the kiosks.
  const child = spawn(command, ['--demo', `--window-tile=${id}`, ...REPORTER_ARGS, ...devArgs, ...args, String(id), '--site', site], {
    env: windowEnvironment(null),
    stdio: ['ignore', 'pipe', 'pipe'],
    detached: process.platform !== 'win32',
  });
  // A person has the welcome, and needs no line with the kiosk's incarnation.
  forwardErrors(child, (line) => (process.stderr.isTTY && line.includes(' runs: version ')) || log(`[kiosk ${id}] ${line}`));
  return {
    id,
    child,
    ...watchStart(child, { name: `Kiosk ${id}`, onLine }),
    /** @type {Promise<Exit>} */
    exited: new Promise((resolve) => child.once('exit', (code, signal) => resolve({ code, signal }))),
  };
}

/** Kills a kiosk with all its processes, which may hang too. @param {Kiosk} kiosk */
async function killKiosk({ child, exited }) {
  if (isRunning(child)) killProcess(child);
  try {
    if (process.platform !== 'win32') process.kill(-Number(child.pid), 'SIGKILL');
  } catch {
    // They have all ended.
  }
  await exited;
}

/** @param {Kiosk[]} kiosks */
function filterRunning(kiosks) {
  return kiosks.filter(({ child }) => isRunning(child));
}

/**
 * Says how a kiosk has ended, and how to restart it.
 * @param {number} id
 * @param {Exit} exit
 */
function describeExit(id, { code, signal }) {
  const description = wasKilled(code, signal)
    ? 'was closed. That killed its process like a power cut, but no sale is lost'
    : `has ${code === 0 ? 'shut down cleanly' : `ended (${signal ?? `status ${code}`})`}`;
  return `\nKiosk ${id} ${description}. Restart it from another window, or with: ${formatCommand('kiosk', String(id))}`;
}

/** @param {Kiosk[]} kiosks */
async function stopKiosks(kiosks) {
  for (const { child } of filterRunning(kiosks)) child.kill('SIGTERM');
  const killTimer = setTimeout(() => filterRunning(kiosks).map(killKiosk), STOP_TIMEOUT_MS);
  await Promise.all(kiosks.map(({ exited }) => exited));
  clearTimeout(killTimer);
}

/** @param {readonly number[]} members */
function majoritySize(members) {
  return Math.floor(members.length / 2) + 1;
}

/**
 * Returns the demo's kiosks that became members in an earlier run.
 * @param {readonly number[]} members
 */
function listAddedKiosks(members) {
  return ALL_KIOSKS.filter((id) => members.includes(id) && !DEMO_KIOSKS.includes(id));
}

/**
 * Says how many kiosks must run.
 * @param {readonly number[]} members
 */
function describeQuorum(members) {
  if (members.every((id) => DEMO_KIOSKS.includes(id))) return 'They can sell as long as two of them are running.';
  const opening = listAddedKiosks(members).map((id) => `Kiosk ${id}, which you have added, opens too. `);
  return `${opening.join('')}They can sell as long as ${majoritySize(members)} of the site's ${members.length} kiosks are running.`;
}

/**
 * @param {Kiosk[]} open those of the first three that still run
 * @param {readonly number[]} members
 * @param {boolean} hasMajority
 * @param {number | undefined} guideWindow
 */
function printWelcome(open, members, hasMajority, guideWindow) {
  const afterCrash =
    majoritySize(members) < DEMO_KIOSKS.length ? 'the other two continue to sell' : `${majoritySize(members)} must be running to sell`;
  const pids = open.map(({ id, child }) => `kiosk ${id}: process ${child.pid}`).join(', ');
  const count = ['One kiosk of the site is', 'Two kiosks of one site are', 'Three kiosks of one site are'][open.length - 1];
  log(`
${count} open (${pids}).
${hasMajority ? '' : 'No majority has answered yet, so they may not be selling. Their windows say why.\n'}${describeQuorum(members)}

Follow the guide in the window of kiosk ${guideWindow}, or try the buttons at the bottom of each window:

  Buy            sells the cart, or else one ticket; then press Print to get a PDF
  Watch          shows the messages of Paxos, live or in slow motion
  Show           shows the state and the committed log, which has the sales of all kiosks
  Add kiosk      starts the next kiosk and makes it a member; with five, it becomes Split, which cuts two off from three
  Unplug         cuts this kiosk off from the others, until you press Plug in
  Crash          kills the kiosk like a power cut, as closing its window does; ${afterCrash}
  Restart        brings the crashed kiosks back, from any window that is left
  Command line   ${formatCommand('client', '1 buy 2')}    or show, status, help

Data: ${demoFolder()}
Runtime: Electron ${runtimeVersion()}${isFallbackRuntime() ? ' (the fallback: for development and tests, not for production)' : ''}
Ctrl-C stops them all. Their data is kept. See also ${formatCommand('start', '--help')}`);
}

/** @param {string} site */
async function assertPortsFree(site, kiosks = DEMO_KIOSKS) {
  const busyPorts = await findBusyPorts(site, kiosks);
  if (busyPorts.length === 0) return;
  const portList = busyPorts.map(({ id, host, port }) => `port ${port} on ${host}, of kiosk ${id}`).join('; ');
  throw new SetupError(
    `In use by another process: ${portList}. If it is a kiosk of this site, stop it: ${formatCommand('client', `${busyPorts[0]?.id} stop`)}. If it is another program, change the port in ${site}.`,
  );
}

/**
 * Runs `work` on the folder of the demo site, which must be stopped.
 * @param {() => void} work
 */
async function withStoppedDemo(work) {
  const releaseLock = lockDemo();
  const site = path.join(demoFolder(), 'site.json');
  if (existsSync(site)) await assertPortsFree(site, ALL_KIOSKS);
  work();
  releaseLock();
}

async function deleteDemo() {
  await withStoppedDemo(() => rmSync(demoFolder(), { recursive: true, force: true, maxRetries: 10 }));
  log('The demo begins afresh: its site is deleted.');
}

async function main() {
  const flag = /** @type {const} */ ({ type: 'boolean' });
  const { values: options } = parseOptions('npm start', HELP, {
    options: { dev: flag, headless: flag, season: flag, reset: flag, yes: flag },
  });
  if (options.reset) {
    if (!options.yes && !(await confirmReset())) return log('Nothing was changed.');
    await deleteDemo();
  }
  await setup();
  let reason = options.headless ? 'you gave --headless' : await whyNoWindow({ mayAsk: true });
  // Import Vite only now, because a fresh clone did not have it before the set-up.
  const devArgs = reason === null && options.dev ? await (await import('./start/pageServer.mjs')).startPageServer() : [];
  while (reason === null) reason = await openWindows(devArgs, options.season === true);
  log(`The story plays as text, without windows, because ${reason}`);
  return runHere('story', []);
}

/**
 * Sends the open kiosks their first commands. Resolves with what the welcome says of them.
 * @param {string} site
 * @param {() => void} onPrepared
 */
async function prepareSite(site, onPrepared) {
  const renewal = renewGame(site).then((isRenewed) => {
    if (isRenewed) log('The last game is over. Its sales are kept, and a new game is on sale.');
    return putLeaderInSight(site);
  });
  void renewal.then(onPrepared);
  const hasMajority = await Promise.race([renewal.then(() => true), sleep(WELCOME_DELAY_MAX_MS, false)]);
  return { hasMajority, members: await fetchMembers(site) };
}

/**
 * Opens the demo, and ends this process with it.
 * @param {readonly string[]} devArgs
 * @param {boolean} wantsSeason
 * @returns {Promise<string | null>} only when no kiosk runs any more. It is null after *Start afresh* has deleted the site. Otherwise one of
 * the first three kiosks has failed before the welcome, and it says what has happened.
 */
async function openWindows(devArgs, wantsSeason) {
  if (isDemoOfOtherVersion())
    await withStoppedDemo(() => log(`Another version made the demo site, and this one can't read it. It was moved to ${setDemoAside()}.`));
  const releaseLock = lockDemo();
  process.on('exit', releaseLock);
  const site = await makeDemoSite();
  await assertPortsFree(site);
  resetSwitches();
  resetGuide();
  /** @type {Kiosk[]} */
  const kiosks = [];
  /** @type {Promise<null> | null} */
  let shutdown = null;
  let isStarting = true;
  /** The additions of the season, one after the other. */
  let season = Promise.resolve();
  const onSeason = () => {
    season = season.then(() => addSeason(site));
  };
  const moveGuide = () => placeGuide(filterRunning(kiosks).map(({ id }) => id));
  /** A window asks for something with a line such as "start 4" (main/app/routes/areas/demo.ts). @param {string} line */
  const onLine = (line) => {
    if (line === 'season') onSeason();
    else if (line === 'afresh') shutdown ??= startAfresh();
    else for (const id of ALL_KIOSKS) if (line === `start ${id}` && open(id)) moveGuide();
  };
  /** @param {number} id @returns whether the kiosk had to be started */
  const open = (id) => {
    if (shutdown !== null || filterRunning(kiosks).some((other) => other.id === id)) return false;
    const kiosk = launch(id, site, devArgs, onLine);
    kiosks.push(kiosk);
    void Promise.race([kiosk.opened.then(() => null), kiosk.failed]).then(async (failure) => {
      if (failure !== null) await killKiosk(kiosk);
      const exit = await kiosk.exited;
      if (shutdown !== null) return;
      moveGuide();
      if (!isStarting) log(failure === null ? describeExit(id, exit) : `\nKiosk ${id} could not be opened: it ${failure}`);
    });
    return true;
  };
  for (const id of DEMO_KIOSKS) open(id);
  moveGuide();
  const release = () => {
    for (const signal of STOP_SIGNALS) process.off(signal, stopAll);
    process.off('exit', releaseLock);
    releaseLock();
  };
  const startAfresh = async () => {
    // Its commands would otherwise reach the next site.
    await Promise.race([season, sleep(STOP_TIMEOUT_MS)]);
    await Promise.all(kiosks.map(killKiosk));
    await stopOtherKiosks(site);
    release();
    await deleteDemo();
    return null;
  };
  const stopAll = () => {
    shutdown ??= (async () => {
      log('\nStopping the kiosks ...');
      resetSwitches();
      await stopKiosks(kiosks);
      log(`Stopped. Their data is kept; ${formatCommand('start')} opens them again.`);
      const busyPorts = await findBusyPorts(site, ALL_KIOSKS);
      if (busyPorts.length > 0)
        log(`Still running in other terminals: ${busyPorts.map(({ id }) => `kiosk ${id}`).join(', ')}. Press Ctrl-C there to stop them.`);
      process.exit(0);
    })();
    return shutdown;
  };
  for (const signal of STOP_SIGNALS) process.on(signal, stopAll);
  const failures = kiosks.map(async ({ id, failed }) => ({ id, failure: await failed }));
  const early = await Promise.race([Promise.all(kiosks.map(({ opened }) => opened)).then(() => null), ...failures]);
  if (shutdown !== null) return shutdown;
  if (early?.failure === null) {
    log(`\nKiosk ${early.id} was closed before all three were open.`);
    return stopAll();
  }
  // The first commands may still bring a fault to light. From now on, closing a window is the crash test, and no failure.
  const faults = failures.map((ending) =>
    ending.then((end) => (end.failure === null ? /** @type {Promise<never>} */ (new Promise(() => {})) : end)),
  );
  const outcome = early ?? (await Promise.race([prepareSite(site, () => wantsSeason && onSeason()), ...faults]));
  if (shutdown !== null) return shutdown;
  if ('failure' in outcome) {
    await Promise.all(kiosks.map(killKiosk));
    if (shutdown !== null) return shutdown;
    release();
    log(`\nThe demo could not be opened on Electron ${runtimeVersion()}, and its kiosks were ended.`);
    return `kiosk ${outcome.id} ${outcome.failure}`;
  }
  isStarting = false;
  const { members, hasMajority } = outcome;
  // A kiosk whose port is in use runs in another terminal.
  for (const id of listAddedKiosks(members)) if ((await findBusyPorts(site, [id])).length === 0) open(id);
  const stillOpen = filterRunning(kiosks.slice(0, DEMO_KIOSKS.length));
  if (shutdown === null && stillOpen.length > 0) printWelcome(stillOpen, members, hasMajority, moveGuide());
  // Wait until all kiosks have exited, including any that are added to the list during this loop.
  for (const { exited } of kiosks) await exited;
  if (shutdown !== null) return shutdown;
  log(`\nAll windows are closed. The sales are saved; ${formatCommand('start')} opens the kiosks again.`);
  process.exit(0);
}

main().catch(exitWithError);
