import { once } from 'node:events';
import http from 'node:http';
import path from 'node:path';
import { resolveConfig } from 'electron-vite';
import { createServer, mergeConfig } from 'vite';
import { ROOT } from '../setup/paths.mjs';

const HOST = '127.0.0.1';

/**
 * Starts Vite's development server for the page, on a free port. It runs until the process ends.
 * @returns the arguments that make Electron show the page from this server
 */
export async function startPageServer() {
  // If Vite listened by itself, it would end the process on SIGTERM, before the kiosks have stopped.
  const server = http.createServer().listen(0, HOST);
  await once(server, 'listening');
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  const { config } = await resolveConfig({ root: ROOT }, 'serve');
  const vite = await createServer(
    mergeConfig(config?.renderer ?? {}, {
      root: path.join(ROOT, 'renderer'),
      appType: 'mpa',
      clearScreen: false,
      server: { middlewareMode: true, forwardConsole: true, ws: { server, protocol: 'ws', host: HOST, clientPort: port } },
    }),
  );
  server.on('request', vite.middlewares);
  return ['-r', path.join(import.meta.dirname, 'livePage.cjs'), `--page-server=http://${HOST}:${port}`];
}
