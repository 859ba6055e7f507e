import { execFile } from 'node:child_process';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { Worker } from 'node:worker_threads';
import { createBirpc } from 'birpc';
import type { KioskThread, MainThread } from '../../main/app/window/worker';
import { assignFreePorts } from '../../scripts/ports.mjs';
import type { Bridge } from '../../shared/api/ipc';

const PROGRAMS = path.resolve(import.meta.dirname, '../../out/main');
const PAGE = path.resolve(PROGRAMS, '../renderer');

/**
 * Starts the built kiosk of a new site with the event `match`, and sets `window.kiosk`. It stands in for Electron's main thread, on a
 * machine without printers. Returns the function that stops the kiosk and removes its files.
 */
export async function startRealKiosk(): Promise<() => Promise<void>> {
  const folder = await mkdtemp(path.join(os.tmpdir(), 'qk-page-'));
  const worker = new Worker(path.join(PROGRAMS, 'worker.js'), { execArgv: [], env: { ...process.env, CUPS_SERVER: '/nowhere' } });
  const stop = async () => {
    await worker.terminate();
    await rm(folder, { recursive: true, force: true, maxRetries: 10 });
  };
  let listener: MainThread['onUpdate'] | undefined;
  const mainThread: Partial<MainThread> = {
    onUpdate: (route, update) => listener?.(route, update),
    listTextSizes: async () => [100],
    getStartup: async () => null,
    printers: async () => [],
    renderPdf: async () => new Uint8Array(1),
  };
  const kiosk = createBirpc<KioskThread, Partial<MainThread>>(mainThread, {
    post: (message) => worker.postMessage(message),
    on: (receive) => worker.on('message', receive),
    resolver: (_name, found) => found ?? (() => {}),
    timeout: -1,
  });
  try {
    const args = { kiosk: 1, sitePath: await createSite(path.join(folder, 'site')), dataPath: path.join(folder, 'data'), metrics: null };
    const started = await kiosk.start({ args, installation: null, mode: 'plain', systemLanguage: 'en', healCount: 0 });
    if (!started.ok) throw new Error(started.message);
  } catch (error) {
    await stop();
    throw error;
  }
  const bridge: Bridge = {
    call: kiosk.call,
    onUpdate(next) {
      listener = next;
    },
  };
  Object.assign(window, { kiosk: bridge });
  return stop;
}

/** Starts the built page, which loads and renders several times faster than its sources. */
export async function loadPage(): Promise<void> {
  const [, script] = /<script[^>]* src="([^"]+)"/.exec(await readFile(path.join(PAGE, 'index.html'), 'utf8'))!;
  document.body.innerHTML = '<div id="root"></div>';
  // The page links its styles and chunks before it imports them, and waits for that. There is no server to fetch them from.
  document.head.appendChild = (link) => {
    queueMicrotask(() => link.dispatchEvent(new Event('load')));
    return link;
  };
  await import(/* @vite-ignore */ pathToFileURL(path.join(PAGE, script!)).href);
}

async function createSite(folder: string): Promise<string> {
  const options = '--site page --kiosks 1 --members 1 --event match=100:1200 --currency USD --time-zone America/Los_Angeles'.split(' ');
  await promisify(execFile)(process.execPath, [path.join(PROGRAMS, 'cli.js'), 'site', 'create', folder, ...options]);
  const file = path.join(folder, 'site.json');
  await assignFreePorts(file);
  return file;
}
