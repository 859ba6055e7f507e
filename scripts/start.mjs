import { spawn } from 'node:child_process';
import { existsSync, rmSync } from 'node:fs';
import path from 'node:path';
import { createInterface as linesOf } from 'node:readline';
import { createInterface } from 'node:readline/promises';
import { hasDisplay } from './setup/libraries.mjs';
import { wasKilled } from './setup/processes.mjs';
import { giveUp, SetupError, say } from './setup/report.mjs';
import { isFallback, runtimeVersion } from './setup/runtime.mjs';
import { setup } from './setup.mjs';
import {
  ALL_KIOSKS,
  busyKiosks,
  DEMO_KIOSKS,
  demoFolder,
  holdDemo,
  makeDemoSite,
  renewSeason,
  resetDemo,
  votersOf,
} from './start/demo.mjs';
import { startDisplay, windowEnvironment } from './start/display.mjs';
import { electronCommand, passOn, pictureFile } from './start/electron.mjs';

const HELP = `npm start                     open three kiosks of a demo site, side by side; Ctrl-C stops them and keeps their data
npm start -- --reset          delete the demo site and its sales first (asks; --yes skips the question)
npm start -- --help           show this text

While it is running, try in another terminal:

npm run kiosk -- 2            open a closed kiosk again
npm run -s client -- 1 buy 2  sell at kiosk 1 from the command line; help lists all commands
npm run site -- --help        make a site of your own
npm run demo                  a demo of two minutes that plays by itself

For developers (each has --help):

npm test                      run all tests
npm run simulate              several kiosks in a simulated world with faults
npm run nemesis               real kiosks with real faults
npm run nightly               the long tests and the benches
npm run bench                 measure the product
npm run dist                  make installers
`;

/** Time limits for starting a kiosk and for shutting it down. */
const READY_MS = 60_000;
const LEAVE_MS = 6_000;
/** Time limit for the pictures of windows on a virtual display. */
const PICTURE_MS = 20_000;
/** The places on top of the left, the middle and the right window: see main/window/layout.ts. */
const UPPER_COLUMNS = [4, 5, 6];

async function confirmReset(args) {
  if (!existsSync(demoFolder())) return true;
  if (args.includes('--yes')) return true;
  if (!process.stdin.isTTY)
    throw new SetupError('--reset would delete all sales of the demo site; there is no terminal to ask, so use --reset --yes.');
  const prompt = createInterface({ input: process.stdin, output: process.stderr });
  // Ctrl-C and Ctrl-D also mean no.
  const answer = await prompt.question(`Forget all sales of the demo site in ${demoFolder()}? [y/N] `).catch(() => {
    say('');
    return '';
  });
  prompt.close();
  return /^y(es)?$/i.test(answer.trim());
}

function launch(id, column, site, display) {
  const { command, args } = electronCommand();
  const picture = display === null ? [] : [`--picture=${pictureFile(site, id)}`];
  // Separate process groups: Ctrl-C only reaches this script, which then shuts down the kiosks.
  const child = spawn(
    command,
    ['--demo', `--window-column=${column}/${DEMO_KIOSKS.length}`, ...picture, ...args, String(id), '--site', site],
    {
      env: windowEnvironment(display),
      stdio: ['ignore', 'pipe', 'pipe'],
      detached: process.platform !== 'win32',
    },
  );
  passOn(child, `[kiosk ${id}] `);
  return {
    id,
    column,
    child,
    ready: whenReady(id, child),
    gone: new Promise((resolve) =>
      child.once('exit', (code, signal) => {
        // Otherwise the old picture would still say "Selling".
        rmSync(pictureFile(site, id), { force: true });
        resolve({ code, signal });
      }),
    ),
  };
}

function whenReady(id, child) {
  return new Promise((resolve, reject) => {
    let out = '';
    const timer = setTimeout(() => reject(new SetupError(`kiosk ${id} was not ready within ${READY_MS / 1000} s`)), READY_MS);
    child.stdout.on('data', (data) => {
      out += data;
      const line = /^ready (\{.*\})$/m.exec(out)?.[1];
      if (line === undefined) return;
      clearTimeout(timer);
      resolve(JSON.parse(line));
    });
    child.once('close', () => {
      clearTimeout(timer);
      reject(new SetupError(`kiosk ${id} could not be opened; see the messages above`));
    });
  });
}

function isRunning({ child }) {
  return child.exitCode === null && child.signalCode === null;
}

/** Kiosks 1 to 3 have a column each. A further one lies on top of one of them, but not on the window that asked for it. */
function columnFor(id, asker, kiosks) {
  if (DEMO_KIOSKS.includes(id)) return id;
  const taken = [asker.column + DEMO_KIOSKS.length, ...kiosks.filter(isRunning).map(({ column }) => column)];
  return UPPER_COLUMNS.find((column) => !taken.includes(column));
}

/** What became of a kiosk that has ended, and how to get it back. */
function endText(id, { code, signal }) {
  const what = wasKilled(code, signal)
    ? 'was closed. That killed its process like a power cut, but no sale is lost'
    : `has ${code === 0 ? 'left in order' : `ended (${signal ?? `status ${code}`})`}`;
  return `\nKiosk ${id} ${what}. Restart it from another window, or with: npm run kiosk -- ${id}`;
}

async function leave(kiosks) {
  for (const { child } of kiosks.filter(isRunning)) child.kill('SIGTERM');
  const killer = setTimeout(() => {
    for (const { child } of kiosks.filter(isRunning)) child.kill('SIGKILL');
  }, LEAVE_MS);
  await Promise.all(kiosks.map(({ gone }) => gone));
  clearTimeout(killer);
}

/** @param {readonly number[]} voters */
function majorityOf(voters) {
  return Math.floor(voters.length / 2) + 1;
}

/**
 * What the three kiosks can do alone. A kiosk that was added earlier also votes, but is not opened here.
 * @param {readonly number[]} voters
 */
function whoSells(voters) {
  const others = voters.filter((id) => !DEMO_KIOSKS.includes(id));
  if (others.length === 0) return 'They can sell as long as two of them are running.';
  return `They can sell as long as ${majorityOf(voters)} of the site's ${voters.length} kiosks are running.
You have added more, and can open them too:   ${others.map((id) => `npm run kiosk -- ${id}`).join('   ')}`;
}

function firstScreen(ready, pictures, voters) {
  const sellOn =
    majorityOf(voters) < DEMO_KIOSKS.length ? 'the other two continue to sell' : `${majorityOf(voters)} must be running to sell`;
  const pids = ready.map(({ kiosk, pid }) => `kiosk ${kiosk}: process ${pid}`).join(', ');
  say(`
Three kiosks of one site are open (${pids}).
${whoSells(voters)}

The buttons at the bottom of each window lead the way:

  Buy            choose a number, then Sell; the tickets are printed to a PDF
  Show           the state and the committed log: every sale appears in every window
  Add kiosk      starts another kiosk and makes it a member
  Crash          or close the window: that kills its process like a power cut; ${sellOn}
  Restart        brings the kiosk back, and so does npm run kiosk -- 2
  Command line   npm run -s client -- 1 buy 2    or show, status, help

Data: ${demoFolder()}
Runtime: Electron ${runtimeVersion()}${isFallback() ? ' (the fallback: for development and tests, not for production)' : ''}
Ctrl-C stops them all. Their data is kept. See also npm start -- --help`);
  if (pictures.length > 0)
    say(
      `\nThere is no display, so the windows are on a virtual one. Their current pictures are\n${pictures.map((file) => `  ${file}`).join('\n')}`,
    );
}

async function waitForPictures(pictures) {
  const deadline = Date.now() + PICTURE_MS;
  while (Date.now() < deadline && pictures.some((file) => !existsSync(file))) await new Promise((resolve) => setTimeout(resolve, 100));
}

async function refuseBusy(site, kiosks = DEMO_KIOSKS) {
  const busy = await busyKiosks(site, kiosks);
  if (busy.length === 0) return;
  const which = busy.map(({ id, host, port }) => `port ${port} on ${host}, of kiosk ${id}`).join('; ');
  throw new SetupError(
    `In use by another process: ${which}. If it is a kiosk of this site, stop it: npm run -s client -- ${busy[0].id} stop. If it is another program, change the port in ${site}.`,
  );
}

async function main() {
  const args = process.argv.slice(2);
  if (args.includes('--help') || args.includes('-h')) {
    process.stdout.write(HELP);
    return;
  }
  const unknown = args.find((word) => !['--reset', '--yes'].includes(word));
  if (unknown !== undefined) throw new SetupError(`npm start knows no "${unknown}"; see npm start -- --help`);
  const virtual = !hasDisplay();
  await setup({ window: true, virtualDisplay: virtual });
  let release = holdDemo();
  process.on('exit', () => release());
  if (args.includes('--reset')) {
    const sure = await confirmReset(args);
    if (!sure) {
      say('Nothing was changed.');
      return;
    }
    if (existsSync(path.join(demoFolder(), 'site.json'))) await refuseBusy(path.join(demoFolder(), 'site.json'), ALL_KIOSKS);
    resetDemo();
    say('The demo site was deleted.');
    release = holdDemo();
  }
  const { site, made } = makeDemoSite();
  if (made) say(`Made the demo site in ${demoFolder()}.`);
  await refuseBusy(site);
  const display = virtual ? await startDisplay({ endsWithLastWindow: true }) : null;
  const pictures = virtual ? DEMO_KIOSKS.map((id) => pictureFile(site, id)) : [];
  for (const file of pictures) rmSync(file, { force: true });
  const kiosks = [];
  let ending = null;
  const open = (id, column) => {
    const kiosk = launch(id, column, site, display);
    kiosks.push(kiosk);
    // A window asks for another kiosk with the line "start 4".
    linesOf({ input: kiosk.child.stdout }).on('line', (line) => {
      const wanted = ALL_KIOSKS.find((other) => line === `start ${other}`);
      if (wanted === undefined || ending !== null || kiosks.some((other) => other.id === wanted && isRunning(other))) return;
      open(wanted, columnFor(wanted, kiosk, kiosks));
    });
    kiosk.ready.then(
      async () => {
        const how = await kiosk.gone;
        if (ending === null) say(endText(id, how));
      },
      (error) => {
        kiosk.child.kill('SIGKILL');
        // If one of the first three fails, the script ends with its error.
        if (ending === null && kiosks.length > DEMO_KIOSKS.length) say(error.message);
      },
    );
  };
  for (const id of DEMO_KIOSKS) open(id, id);
  const end = () => {
    ending ??= (async () => {
      say('\nStopping the kiosks ...');
      await leave(kiosks);
      await display?.stop();
      say('Stopped. Their data is kept; npm start opens them again.');
      const busy = await busyKiosks(site, ALL_KIOSKS);
      if (busy.length > 0)
        say(`Still running in other terminals: ${busy.map(({ id }) => `kiosk ${id}`).join(', ')}. Press Ctrl-C there to stop them.`);
      process.exit(0);
    })();
    return ending;
  };
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => void end());
  try {
    const ready = await Promise.all(kiosks.map((kiosk) => kiosk.ready));
    if (await renewSeason(site)) say('The last season is over. Its sales are kept, and a new season is on sale.');
    await waitForPictures(pictures);
    firstScreen(ready, pictures, await votersOf(site));
  } catch (error) {
    if (ending === null) {
      await leave(kiosks);
      await display?.stop();
      throw error;
    }
  }
  // The list may grow meanwhile.
  for (const { gone } of kiosks) await gone;
  if (ending !== null) return ending;
  await display?.stop();
  say('\nAll windows are closed. The sales are saved; npm start opens the kiosks again.');
  process.exit(0);
}

main().catch(giveUp);
