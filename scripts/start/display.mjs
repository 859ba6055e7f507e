import { spawn } from 'node:child_process';
import { once } from 'node:events';
import net from 'node:net';
import path from 'node:path';
import { isRunning } from '../setup/processes.mjs';
import { SetupError } from '../setup/report.mjs';

/** Only a server that hangs takes this long. */
const START_TIMEOUT_MS = 120_000;
const CONNECT_TIMEOUT_MS = 5_000;

/**
 * Returns the environment variables for opening windows. It prefers X, because on Wayland programs can't position their windows.
 * @param {{ name: string } | null} display a virtual display; null for the user's own
 * @returns {NodeJS.ProcessEnv}
 */
export function windowEnvironment(display) {
  // Editors that are built on Electron pass this variable on. With it, Electron runs as plain Node and opens no window.
  const { ELECTRON_RUN_AS_NODE: _, ...parentEnv } = process.env;
  /** @type {NodeJS.ProcessEnv} */
  const env = display === null ? parentEnv : { ...parentEnv, DISPLAY: display.name };
  return env.DISPLAY ? { ...env, XDG_SESSION_TYPE: 'x11' } : env;
}

/**
 * Returns why no window can be shown with these environment variables, or null if their display answers.
 * @returns {Promise<string | null>}
 */
export async function whyNoDisplay({ DISPLAY, WAYLAND_DISPLAY, XDG_RUNTIME_DIR = '', SSH_CONNECTION } = process.env) {
  if (process.platform !== 'linux') return SSH_CONNECTION ? 'an ssh session has no display' : null;
  const name = DISPLAY || WAYLAND_DISPLAY;
  if (!name) return 'there is no display';
  const [, host = '', number = ''] = /^(?:unix)?(.*):(\d{1,4})\b/.exec(DISPLAY ?? '') ?? [];
  const socket = DISPLAY ? `/tmp/.X11-unix/X${number}` : path.resolve(XDG_RUNTIME_DIR, name);
  // An X server may listen on a file, on an abstract socket of the same name, or on a port.
  for (const address of host ? [{ host, port: 6000 + Number(number) }] : [{ path: socket }, { path: `\0${socket}` }]) {
    const connection = net.connect({ ...address, signal: AbortSignal.timeout(CONNECT_TIMEOUT_MS) });
    const isOpen = await once(connection, 'connect').catch(() => false);
    connection.destroy();
    if (isOpen) return null;
  }
  return `the display ${name} does not answer`;
}

/**
 * Starts a virtual X server on a free display number.
 * @param {object} [options]
 * @param {boolean} [options.endsWithLastWindow] exit with the last window, so that the server is not left behind if this process is killed
 * @param {string} [options.size] in pixels, for example `1280x800`
 * @param {number} [options.number] the display's number; by default the lowest that is free
 * @param {readonly string[]} [options.wrapper] a command prefix for starting the server, for example to run it as another user
 */
export async function startDisplay({ endsWithLastWindow = false, size = '1920x1080', number, wrapper = [] } = {}) {
  const [program = '', ...args] = [...wrapper, 'Xvfb', '-displayfd', '3', '-screen', '0', `${size}x24`, '-nolisten', 'tcp'];
  // By default the server resets when its last client leaves, and may then refuse the next one.
  args.push(endsWithLastWindow ? '-terminate' : '-noreset');
  if (number !== undefined) args.push(`:${number}`);
  const server = spawn(program, args, { stdio: ['ignore', 'ignore', 'ignore', 'pipe'], detached: true });
  const pipe = /** @type {import('node:stream').Readable} */ (server.stdio[3]);
  const timer = setTimeout(() => server.kill('SIGKILL'), START_TIMEOUT_MS);
  const failure = once(server, 'exit').then(() => {
    throw new SetupError('the virtual display (Xvfb) did not start');
  });
  failure.catch(() => undefined);
  const [text] = await Promise.race([once(pipe, 'data'), failure]);
  clearTimeout(timer);
  return {
    name: `:${String(text).trim()}`,
    stop: async () => {
      if (!isRunning(server)) return;
      const exit = once(server, 'exit');
      server.kill('SIGTERM');
      await exit;
    },
  };
}
