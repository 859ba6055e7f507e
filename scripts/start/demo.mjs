import { execFile, spawnSync } from 'node:child_process';
import { copyFileSync, existsSync, linkSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { makeUserFolder, move } from '../setup/folders.mjs';
import { isAlive, withLock } from '../setup/lock.mjs';
import { formatCommand } from '../setup/names.mjs';
import { appHomeFolder, builtProgramPath, ROOT, readJson } from '../setup/paths.mjs';
import { errorCode, log, SetupError } from '../setup/report.mjs';
import { COMP_PRICE, createSeason, writeSeasonFile } from './season.mjs';

/** @typedef {import('../../shared/api/responses').Response} Response */

/** ALL_KIOSKS lists every kiosk of the demo site, and DEMO_KIOSKS those that `npm start` opens. */
export const ALL_KIOSKS = [1, 2, 3, 4, 5];
export const DEMO_KIOSKS = [1, 2, 3];
const LOCK_FILE = 'start.pid';
/** The reasons of refusals that come from one kiosk or its client, and not from the log. */
const UNDECIDED = ['unreachable', 'no_majority', 'timeout', 'faulty'];
const RETRY_MS = 250;
const LIST_FILE = path.join(ROOT, 'docs', 'examples', 'ucsb-soccer', 'presale.csv');
const PASS_LIST_FILE = path.join(ROOT, 'scripts', 'start', 'pass-list.csv');
/** As `DEMO_LIST` in shared/constants.ts. */
const LIST_NAME = 'Online presale';
const PICK_UP_NAME = 'Elm School';
const HOUR_MS = 60 * 60 * 1_000;
/** How long an event without an end lasts, as in shared/domain/events/eventTimes.ts. */
const DURATION_HOURS = { timed: 3, allDay: 25 };
/** As in shared/constants.ts. */
const DATA_FORMAT = 18;

export function demoFolder() {
  return path.join(appHomeFolder(), 'demo');
}

/**
 * Creates the demo site unless it exists. The site has three members and one game.
 * @returns the path of its site file
 */
export function makeDemoSite() {
  // Several kiosks may be started at once, each in its own terminal.
  return withLock(makeUserFolder(appHomeFolder(), 'QUORUM_HOME'), async () => makeDemoSiteIn(demoFolder()));
}

/** @param {string} folder */
function makeDemoSiteIn(folder) {
  const site = path.join(folder, 'site.json');
  const existed = existsSync(site);
  if (!existed) {
    mkdirSync(folder, { recursive: true });
    const sizeArgs = ['--kiosks', String(ALL_KIOSKS.length), '--members', String(DEMO_KIOSKS.length)];
    const seasonFile = writeSeasonFile(`${folder}-season.json`, 1);
    const options = ['--site', 'demo', ...sizeArgs, '--from', seasonFile];
    const { status, stderr, error } = spawnSync(process.execPath, [builtProgramPath('cli'), 'site', 'create', folder, ...options]);
    rmSync(seasonFile);
    if (status !== 0) throw new SetupError(`the demo site could not be made in ${folder}: ${String(error ?? stderr).trim()}`);
  }
  // With this flag, the windows start with a signed-in clerk and an open shift.
  const settings = readJson(site);
  if (settings.demo !== true) {
    // Kiosk 3 leads first. When the guide has crashed it, kiosk 2 takes over, in whose window the visitor watches.
    for (const kiosk of settings.kiosks) if (DEMO_KIOSKS.includes(kiosk.id)) kiosk.priority = kiosk.id - 1;
    writeFileSync(site, `${JSON.stringify({ ...settings, demo: true }, null, 2)}\n`);
  }
  if (!existed) log(`Made the demo site in ${folder}.`);
  return site;
}

/** Ends slow motion and a split. The switches are files, as in main/io/driver/demoSwitch.ts. */
export function resetSwitches() {
  for (const name of ['slow-motion', 'split']) rmSync(path.join(demoFolder(), name), { force: true });
}

/** Reports whether another version has written a data folder of the demo site, so that this version would refuse it. */
export function isDemoOfOtherVersion() {
  return ALL_KIOSKS.some((id) => {
    try {
      const folder = path.join(demoFolder(), `kiosk-${id}`);
      const marker = path.join(folder, 'journal.exists');
      if (existsSync(marker)) return readJson(marker).version !== DATA_FORMAT;
      // The first start was interrupted after the journal's header.
      const version = /"version":(\d+),/.exec(readFileSync(path.join(folder, 'journal-000001.db'), 'latin1'))?.[1];
      return version !== undefined && Number(version) !== DATA_FORMAT;
    } catch {
      // The kiosk has never run, or its folder is damaged. It deals with both by itself.
      return false;
    }
  });
}

/**
 * Says why the demo site is not as a newcomer expects it, and how to begin afresh. Returns null if it is fresh.
 * @param {number} now ms since 1970
 */
export function describeOldDemo(now) {
  const starts = readJson(path.join(demoFolder(), 'site.json')).events?.[0]?.starts ?? '';
  const advice = `To begin afresh, stop its kiosks, and run ${formatCommand('start', '--reset')} or delete ${demoFolder()}`;
  if (isDemoOfOtherVersion()) return `Another version made the demo site.\n${advice}`;
  if (Date.parse(starts) < now)
    return `The demo's first game began on ${starts.slice(0, 10)}, and a game that is over sells no more.\n${advice}`;
  return null;
}

/** Moves the demo's folder, with everything in it but the lock, to `_former`. @returns its new path */
export function setDemoAside() {
  const formerSites = path.join(appHomeFolder(), '_former');
  mkdirSync(formerSites, { recursive: true, mode: 0o700 });
  let number = 1;
  while (existsSync(path.join(formerSites, `demo-${number}`))) number += 1;
  const target = path.join(formerSites, `demo-${number}`);
  move(demoFolder(), target);
  rmSync(path.join(target, LOCK_FILE), { force: true });
  return target;
}

/**
 * Sends a command to a kiosk of the demo site.
 * @param {string} siteFile
 * @param {number} kiosk
 * @param {string[]} command
 * @returns {Promise<Response | null>} null if the client printed no response
 */
function sendCommand(siteFile, kiosk, command) {
  const args = [builtProgramPath('cli'), 'client', String(kiosk), '--site', siteFile, '--json', ...command];
  return new Promise((resolve) => {
    execFile(process.execPath, args, (_, stdout) => {
      // The lines before the last one report progress.
      const line = stdout.trim().split('\n').at(-1) ?? '';
      resolve(/^\{.*\}$/s.test(line) ? JSON.parse(line) : null);
    });
  });
}

/**
 * Sends a command to the demo's kiosks in turn, for as long as it takes, until a majority stands behind the response.
 * @param {string} siteFile
 * @param {string[]} command if it changes the state, it must have an id, so that it takes effect only once
 */
async function askMajority(siteFile, ...command) {
  for (;;) {
    for (const kiosk of DEMO_KIOSKS) {
      const response = await sendCommand(siteFile, kiosk, command);
      if (response?.ok ? response.op !== 'show' || response.confirmed : response && !UNDECIDED.includes(response.reason)) return response;
      await sleep(RETRY_MS);
    }
  }
}

/** Returns the members of the demo site, as its first kiosk last knew them, or else the first members. @param {string} siteFile */
export async function fetchMembers(siteFile) {
  const response = await sendCommand(siteFile, 1, ['status']);
  return response?.ok && response.op === 'status' && response.members.length > 0 ? response.members : DEMO_KIOSKS;
}

/**
 * Hands the lead to kiosk 3 if another has won the first election, which happens when it is slow to start. The guide has the visitor buy
 * at kiosk 1, watch at kiosk 2, and crash the leader. The request's id marks it as housekeeping.
 * @param {string} siteFile
 */
export async function putLeaderInSight(siteFile) {
  const response = await sendCommand(siteFile, 1, ['status']);
  if (response?.ok && response.op === 'status' && (response.leader === 1 || response.leader === 2))
    await sendCommand(siteFile, 1, ['change', 'leader', '3', '--id', `demo-leader-${Date.now()}`]);
}

/**
 * Waits until the site has a majority, and adds one game if the sales of all have ended.
 * @param {string} siteFile
 * @returns whether it did
 */
export function renewGame(siteFile) {
  return addGames(siteFile, (onSale) => (onSale.length === 0 ? createSeason(Date.now()).slice(0, 1) : []));
}

/**
 * Adds whatever the site lacks of the season: its games with their reserve, a guest list, an order at will-call, and a pass list to import.
 * @param {string} siteFile
 */
export async function addSeason(siteFile) {
  // The demo's windows offer the pass lists in this folder. A visitor may have edited this one.
  const passList = path.join(path.dirname(siteFile), path.basename(PASS_LIST_FILE));
  if (!existsSync(passList)) copyFileSync(PASS_LIST_FILE, passList);
  await addGames(siteFile, (onSale) => createSeason(Date.now()).filter(({ name }) => !onSale.includes(name)));
  await addGuestList(siteFile);
  await addPickUp(siteFile);
}

/**
 * @param {string} siteFile
 * @param {(namesOnSale: readonly string[]) => ReturnType<typeof createSeason>} choose
 * @returns whether it has added any
 */
async function addGames(siteFile, choose) {
  const response = await askMajority(siteFile, 'show');
  if (!response?.ok || response.op !== 'show') return false;
  const { events } = response.state;
  const games = choose(events.flatMap((event) => (haveSalesEnded(event) ? [] : event.name)));
  let hasAdded = false;
  for (const { id, name, starts, capacity, categories, keep = 0 } of games.filter(
    (game) => !events.some((event) => event.id === game.id),
  )) {
    const prices = categories.map((category) => `${category.id}=${(category.price / 100).toFixed(2)}`).join(',');
    const idChecks = categories.flatMap((category) => (category.checkId ? category.id : [])).join(',') || 'none';
    const priceOptions = ['--price', prices, '--check-id', idChecks, '--comp', COMP_PRICE.id];
    const options = ['--capacity', String(capacity), '--keep', String(keep), ...priceOptions, '--starts', starts, '--name', name];
    if ((await askMajority(siteFile, 'event', 'create', id, ...options, '--id', `demo-game-${id}`))?.ok) hasAdded = true;
  }
  return hasAdded;
}

/**
 * Gives the season a guest list, unless it has had one. The list is only counted, so all tickets stay for sale, and it admits to every game,
 * whichever the gate accepts. The request's id marks it as housekeeping.
 * @param {string} siteFile
 */
async function addGuestList(siteFile) {
  const response = await askMajority(siteFile, 'show');
  const events = response?.ok && response.op === 'show' ? response.state.events.filter((event) => !haveSalesEnded(event)) : [];
  if (events.length === 0 || events.some(({ lists }) => lists?.some(({ count }) => count > 0))) return;
  const options = ['--name', LIST_NAME, '--events', events.map(({ id }) => id).join(','), '--id', `demo-list-${Date.now()}`];
  await askMajority(siteFile, 'list', 'import', LIST_FILE, '--ignore', 'Product', '--places', 'no', ...options);
}

/**
 * Keeps two tickets for pick-up, unless a sale waits already. They are for the last game on sale, so the guide's games keep their counts.
 * The request's id marks it as housekeeping.
 * @param {string} siteFile
 */
async function addPickUp(siteFile) {
  const [shown, found] = [await askMajority(siteFile, 'show'), await askMajority(siteFile, 'will-call')];
  const event = shown?.ok && shown.op === 'show' ? shown.state.events.findLast((other) => other.open && !haveSalesEnded(other)) : undefined;
  if (event === undefined || !found?.ok || found.op !== 'will-call' || found.sales.some(({ pickedUp }) => !pickedUp)) return;
  await askMajority(siteFile, 'buy', '2', event.id, '--pay', 'card', '--pick-up', PICK_UP_NAME, '--id', `demo-pick-up-${Date.now()}`);
}

/**
 * Just after a start, the log's time is still that of the last run, so `ended` may be missing. The event's dates tell as well.
 * @param {import('../../shared/api/responses').ShowResponse['state']['events'][number]} event
 */
function haveSalesEnded({ ended, reopened, starts, ends, salesEnd, allDay }) {
  const end = Date.parse(salesEnd ?? ends ?? '') || Date.parse(starts ?? '') + DURATION_HOURS[allDay ? 'allDay' : 'timed'] * HOUR_MS;
  return ended || (!reopened && end < Date.now());
}

/** Stops the kiosks of the demo site that run in other terminals. @param {string} siteFile */
export async function stopOtherKiosks(siteFile) {
  for (const { id } of await findBusyPorts(siteFile, ALL_KIOSKS))
    if ((await sendCommand(siteFile, id, ['stop']))?.ok) while ((await findBusyPorts(siteFile, [id])).length > 0) await sleep(RETRY_MS);
}

/**
 * Takes a lock, so that only one `npm start` uses the demo folder. Returns a function that releases the lock. The lock of a dead process is
 * taken over.
 */
export function lockDemo() {
  const folder = makeUserFolder(demoFolder(), 'QUORUM_HOME');
  const file = path.join(folder, LOCK_FILE);
  // Write a temporary file and hard-link it into place, so that the lock file is never seen empty.
  const tempFile = `${file}.${process.pid}`;
  for (let attempt = 0; attempt < 2; attempt += 1) {
    try {
      writeFileSync(tempFile, String(process.pid));
      linkSync(tempFile, file);
      return () => rmSync(file, { force: true });
    } catch (error) {
      if (errorCode(error) !== 'EEXIST') throw error;
      const pid = Number(readFileSync(file, 'utf8'));
      if (pid > 0 && pid !== process.pid && isAlive(pid) && isStartScript(pid)) {
        throw new SetupError(
          `The demo site is running already (${formatCommand('start')}, process ${pid}). Use its windows, or end it with Ctrl-C there first. If that process is another program, delete ${file}.`,
        );
      }
      rmSync(file, { force: true });
    } finally {
      rmSync(tempFile, { force: true });
    }
  }
  throw new SetupError(`another ${formatCommand('start')} has just begun; try again`);
}

/** Reports whether a process is npm start or the package's command. A live pid is not enough, because pids are reused. @param {number} pid */
function isStartScript(pid) {
  if (process.platform !== 'linux') return true;
  try {
    return /main\.mjs\0start|\/quorum-kiosk(\.mjs)?\0/.test(readFileSync(`/proc/${pid}/cmdline`, 'utf8'));
  } catch {
    return false;
  }
}

/**
 * Returns the id, host and port of each of these kiosks whose port is in use.
 * @param {string} siteFile
 * @param {readonly number[]} kiosks
 */
export async function findBusyPorts(siteFile, kiosks) {
  /** @type {import('../../shared/domain/site/site').SiteFile} */
  const site = readJson(siteFile);
  const busyAddresses = [];
  for (const { id, host, port } of site.kiosks)
    if (kiosks.includes(id) && !(await isPortFree(host, port))) busyAddresses.push({ id, host, port });
  return busyAddresses;
}

/**
 * @param {string} host
 * @param {number} port
 */
function isPortFree(host, port) {
  return new Promise((resolve) => {
    const server = net.createServer();
    server.once('error', () => resolve(false));
    server.listen(port, host, () => server.close(() => resolve(true)));
  });
}
