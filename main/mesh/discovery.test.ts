import { afterEach, expect, it } from 'vitest';
import { skipBecause } from '../../shared/testing/skip';
import { hasMulticast } from '../kiosk/testing/multicast';
import { Discovery } from './discovery';
import type { PeerAddress } from './options';

const discoveries: Discovery[] = [];
afterEach(() => Promise.all(discoveries.splice(0).map((discovery) => discovery.close())));

/** The site uid is unique to this process, because concurrent test runs share the loopback interface. */
const uid = `uid${process.pid}`;

/** Starts discovery for a kiosk, and returns a map that fills with the addresses that it finds. */
function startDiscovery(id: number, siteUid = uid): Map<number, PeerAddress> {
  const addresses = new Map<number, PeerAddress>();
  const self = { id, name: `Gate ${id}`, host: '127.0.0.1', port: 7_400 + id, priority: 0 };
  discoveries.push(new Discovery({ uid: siteUid, self, onFound: (address) => addresses.set(address.kiosk, address), log: () => {} }));
  return addresses;
}

it('kiosks of one site find each other on the same network', { timeout: 60_000 }, async (context) => {
  if (!(await hasMulticast())) return skipBecause(context, 'this machine has no multicast on its loopback');
  const foundByFirst = startDiscovery(1);
  const foundByFourth = startDiscovery(4);
  startDiscovery(5, `${uid}x`);
  await expect.poll(() => [...foundByFirst.values()], { timeout: 20_000 }).toEqual([{ kiosk: 4, host: '127.0.0.1', port: 7_404 }]);
  await expect.poll(() => [...foundByFourth.keys()], { timeout: 20_000 }).toEqual([1]);
});
