import dgram from 'node:dgram';
import { once } from 'node:events';
import type { Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import tls from 'node:tls';
import { unwrap } from '../../main/app/cli/command';
import { tlsOptions } from '../../main/io/mesh/tls';
import { readKeys } from '../../main/io/site/keyFiles';
import {
  COSTLY_CERTIFICATES,
  type ConnectionFlood,
  connectFlood,
  createTlsFloods,
  forgeAnnouncements,
  forgeCostlyKeys,
  PACKET_FLOODS,
  type PacketFlood,
  PLAIN_FLOODS,
} from '../harness/floods';
import { FLOOD_PER_SECOND, type FloodOrder, MANY_ADDRESSES, SIGNED_ANNOUNCEMENTS, STRANGER } from './flood';

/**
 * The stranger of the flood bench, on a host of its own. Its arguments are its address, the site's uid and the site's folder.
 * It carries out each `FloodOrder` on standard input, and then prints how many packets or connections it has sent.
 */

const FIRST_PORT = 10_000;
const PORTS = 64;

async function main(ownAddress: string, uid: string, siteFolder: string): Promise<void> {
  const { link, barred, pairing } = await createTlsFloods(unwrap(readKeys(siteFolder, STRANGER)));
  const connectionFloods: Record<string, ConnectionFlood> = { ...PLAIN_FLOODS, ...link, ...barred, ...pairing };
  const packetFloods: Record<string, PacketFlood> = {
    ...PACKET_FLOODS,
    [SIGNED_ANNOUNCEMENTS]: forgeAnnouncements(uid, FIRST_PORT, PORTS),
  };
  // A kiosk that dials an announced address meets costly certificates.
  const costlyKeys = await forgeCostlyKeys(COSTLY_CERTIFICATES.few);
  for (let port = FIRST_PORT; port < FIRST_PORT + PORTS; port += 1)
    tls.createServer(tlsOptions(costlyKeys), (socket) => socket.destroy()).listen(port);
  const udp = dgram.createSocket('udp4').on('error', () => undefined);
  await once(udp.bind(), 'listening');
  process.stdout.write('ready\n');
  let index = 0;
  for await (const line of createInterface(process.stdin)) {
    const { id, name, host, port, isFromMany, ms }: FloodOrder = JSON.parse(line);
    const sockets: Socket[] = [];
    const start = performance.now();
    let count = 0;
    for (; performance.now() < start + ms; count += 1, index += 1) {
      const localAddress = isFromMany ? `${MANY_ADDRESSES}.${(index >> 7) & 255}.${1 + (index & 127)}` : ownAddress;
      const buildPacket = packetFloods[name];
      if (buildPacket !== undefined) udp.send(buildPacket(index, ownAddress), port, host);
      else sockets.push(connectFlood(connectionFloods[name]!, { host, port, localAddress }));
      const waitMs = start + (1_000 * (count + 1)) / FLOOD_PER_SECOND - performance.now();
      if (waitMs > 0) await sleep(waitMs);
    }
    for (const socket of sockets) socket.destroy();
    process.stdout.write(`sent ${id} ${count}\n`);
  }
  process.exit();
}

void main(process.argv[2]!, process.argv[3]!, process.argv[4]!);
