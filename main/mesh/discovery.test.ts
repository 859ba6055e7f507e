import { afterEach, expect, it } from 'vitest';
import { skipBecause } from '../../shared/testing/skip';
import { hasMulticast } from '../kiosk/testing/multicast';
import { Discovery } from './discovery';
import type { PeerAddress } from './index';

const open: Discovery[] = [];
afterEach(() => Promise.all(open.splice(0).map((discovery) => discovery.close())));

/** Each test has its own site, because all use the same loopback interface. */
const uid = `uid${process.pid}`;

/** Starts discovery for a kiosk, and returns a map that fills with the addresses that it finds. */
function kiosk(id: number, site = uid): Map<number, PeerAddress> {
  const found = new Map<number, PeerAddress>();
  const self = { id, name: `Gate ${id}`, host: '127.0.0.1', port: 7_400 + id, priority: 0 };
  open.push(new Discovery({ uid: site, self, onFound: (address) => found.set(address.kiosk, address), log: () => {} }));
  return found;
}

it('kiosks of one site find each other on the same network', { timeout: 60_000 }, async (context) => {
  if (!(await hasMulticast())) return skipBecause(context, 'this machine has no multicast on its loopback');
  const one = kiosk(1);
  const four = kiosk(4);
  kiosk(5, `${uid}x`);
  await expect.poll(() => [...one.values()], { timeout: 20_000 }).toEqual([{ kiosk: 4, host: '127.0.0.1', port: 7_404 }]);
  await expect.poll(() => [...four.keys()], { timeout: 20_000 }).toEqual([1]);
});
