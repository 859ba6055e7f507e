import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { readFile, writeFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { errorCode } from './setup/report.mjs';

/** The range to pick ports from. It is below every system's ephemeral ports, so that no outgoing connection takes a kiosk's port first. */
const [PORT_MIN, PORT_END] = [10_000, 32_768];

/**
 * Finds `count` distinct free ports on this machine.
 * @param {number} count
 * @returns {Promise<number[]>}
 */
export async function findFreePorts(count) {
  const servers = new Map();
  while (servers.size < count) {
    const port = randomInt(PORT_MIN, PORT_END);
    const server = createServer().listen(port, '127.0.0.1');
    try {
      await once(server, 'listening');
      servers.set(port, server);
    } catch (error) {
      if (errorCode(error) !== 'EADDRINUSE') throw error;
    }
  }
  await Promise.all([...servers.values()].map((server) => new Promise((resolve) => server.close(resolve))));
  return [...servers.keys()];
}

/**
 * Gives each kiosk in a site file a free port, so that several sites can run on one machine.
 * @param {string} siteFile
 */
export async function assignFreePorts(siteFile) {
  const site = JSON.parse(await readFile(siteFile, 'utf8'));
  const ports = await findFreePorts(site.kiosks.length);
  const kiosks = ports.map((port, index) => ({ ...site.kiosks[index], port }));
  await writeFile(siteFile, JSON.stringify({ ...site, kiosks }));
}
