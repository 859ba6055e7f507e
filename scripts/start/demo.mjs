import { execFile, execFileSync } from 'node:child_process';
import { existsSync, linkSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import net from 'node:net';
import os from 'node:os';
import path from 'node:path';
import { isAlive } from '../setup/lock.mjs';
import { ROOT } from '../setup/paths.mjs';
import { SetupError } from '../setup/report.mjs';
import { seasonFile, seasonFrom } from './season.mjs';

/** The kiosks of the demo site, and those that `npm start` opens. */
export const ALL_KIOSKS = [1, 2, 3, 4, 5];
export const DEMO_KIOSKS = [1, 2, 3];

/** The folder with the data of this user's sites, as in main/site/folders.ts. */
export function homeFolder(environment = process.env) {
  if (environment.QUORUM_HOME) return path.resolve(environment.INIT_CWD ?? process.cwd(), environment.QUORUM_HOME);
  if (process.platform === 'win32') return path.join(environment.APPDATA ?? path.join(os.homedir(), 'AppData', 'Roaming'), 'quorum-kiosk');
  if (process.platform === 'darwin') return path.join(os.homedir(), 'Library', 'Application Support', 'quorum-kiosk');
  return path.join(environment.XDG_DATA_HOME || path.join(os.homedir(), '.local', 'share'), 'quorum-kiosk');
}

export function demoFolder() {
  return path.join(homeFolder(), 'demo');
}

/** Makes the demo site if it does not exist: five kiosks, three of them members, a season of soccer. */
export function makeDemoSite() {
  const folder = demoFolder();
  const site = path.join(folder, 'site.json');
  const there = existsSync(site);
  // This also adds the signing key to an old demo site.
  if (there && existsSync(path.join(folder, 'tickets.pub'))) {
    markAsDemo(site);
    return { site, made: false };
  }
  mkdirSync(folder, { recursive: true });
  try {
    execFileSync(
      process.execPath,
      [
        path.join(ROOT, 'out', 'main', 'cli.js'),
        'site',
        'create',
        folder,
        '--site',
        'demo',
        '--kiosks',
        String(ALL_KIOSKS.length),
        '--members',
        String(DEMO_KIOSKS.length),
        '--from',
        seasonFile(),
      ],
      { stdio: 'pipe' },
    );
  } catch (error) {
    throw new SetupError(`the demo site could not be made in ${folder}: ${String(error.stderr ?? error.message).trim()}`);
  }
  markAsDemo(site);
  return { site, made: !there };
}

/** The demo starts with a signed-in clerk and an open shift. The site file says that it is a demo. */
function markAsDemo(file) {
  const site = JSON.parse(readFileSync(file, 'utf8'));
  if (site.demo !== true) writeFileSync(file, `${JSON.stringify({ ...site, demo: true }, null, 2)}\n`);
}

/** Asks the first kiosk of the demo site. Null if it refuses. */
function ask(siteFile, ...command) {
  const args = [path.join(ROOT, 'out', 'main', 'cli.js'), 'client', String(DEMO_KIOSKS[0]), '--site', siteFile, '--json', ...command];
  return new Promise((resolve) => {
    execFile(process.execPath, args, (error, stdout) => resolve(error === null ? JSON.parse(stdout) : null));
  });
}

/** The voting kiosks of the demo site, as the first one knows them; none before the founding. */
export async function votersOf(siteFile) {
  return (await ask(siteFile, 'status'))?.members ?? [];
}

/** Adds a new season if the sales of all events have ended. @returns whether it did */
export async function renewSeason(siteFile) {
  const shown = await ask(siteFile, 'show');
  if (shown === null || shown.state.events.some(({ ended }) => !ended)) return false;
  for (const { id, name, starts, capacity, categories } of seasonFrom(Date.now())) {
    const prices = categories.map((category) => `${category.id}=${(category.price / 100).toFixed(2)}`).join(',');
    await ask(siteFile, 'event', 'create', id, '--capacity', String(capacity), '--price', prices, '--starts', starts, '--name', name);
  }
  return true;
}

/** Deletes the demo: the data of all kiosks, and the site. */
export function resetDemo() {
  rmSync(demoFolder(), { recursive: true, force: true });
}

/**
 * Makes sure that only one `npm start` uses a demo folder. Returns a function that releases it. The lock of a dead process is taken
 * over.
 */
export function holdDemo() {
  const folder = demoFolder();
  mkdirSync(folder, { recursive: true });
  const file = path.join(folder, 'start.pid');
  // Linked into place when complete: whoever finds the file also finds the process id.
  const draft = `${file}.${process.pid}`;
  for (let attempt = 0; attempt < 2; attempt += 1) {
    try {
      writeFileSync(draft, String(process.pid));
      linkSync(draft, file);
      return () => rmSync(file, { force: true });
    } catch (error) {
      if (error.code !== 'EEXIST') throw error;
      const pid = Number(readFileSync(file, 'utf8'));
      if (pid > 0 && pid !== process.pid && isAlive(pid) && isStart(pid)) {
        throw new SetupError(
          `The demo site is running already (npm start, process ${pid}). Use its windows, or end it with Ctrl-C there first. If that process is another program, delete ${file}.`,
        );
      }
      rmSync(file, { force: true });
    } finally {
      rmSync(draft, { force: true });
    }
  }
  throw new SetupError(`another npm start has just begun; try again`);
}

/** Process ids are reused, so check that this is a start script. */
function isStart(pid) {
  if (process.platform !== 'linux') return true;
  try {
    return readFileSync(`/proc/${pid}/cmdline`, 'utf8').includes('start.mjs');
  } catch {
    return false;
  }
}

/** The kiosks in the site file whose port is in use. */
export async function busyKiosks(siteFile, kiosks) {
  const site = JSON.parse(readFileSync(siteFile, 'utf8'));
  const busy = [];
  for (const { id, host, port } of site.kiosks) if (kiosks.includes(id) && !(await isFree(host, port))) busy.push({ id, host, port });
  return busy;
}

function isFree(host, port) {
  return new Promise((resolve) => {
    const server = net.createServer();
    server.once('error', () => resolve(false));
    server.listen(port, host, () => server.close(() => resolve(true)));
  });
}
