import { expect, it } from 'vitest';
import type { SiteFile } from '../../shared/domain/site';
import { helloSchema } from '../log/messages';
import { AddressBook, listenHost } from './addresses';

const spec = (id: number, host: string) => ({ id, name: `Gate ${id}`, host, port: 7_400 + id, priority: 0 });
const site = (...hosts: readonly string[]) => ({ kiosks: hosts.map((host, index) => spec(index + 1, host)) }) as unknown as SiteFile;
const member = (kiosk: number, host: string) => ({ ...spec(kiosk, host), kiosk, incarnation: 'i' });

it('a kiosk is dialled at its newest addresses, and shown with the newest one', () => {
  const addresses = new AddressBook(site('10.0.0.1', '10.0.0.2'), 1);
  const hosts = () => addresses.peers().map(({ host }) => host);
  expect(addresses.learnFromMembers([member(2, '10.0.1.2')])).toBe(true);
  expect(hosts()).toEqual(['10.0.1.2', '10.0.0.2']);
  // An address that the site file already had does not count as new.
  expect(addresses.learnFromSite(site('10.0.0.1', '10.0.0.2'))).toBe(false);
  expect(addresses.learnFromSite(site('10.0.0.1', '10.0.2.2'))).toBe(true);
  expect(addresses.get(2)?.host).toBe('10.0.2.2');
  for (const subnet of [3, 4, 5]) addresses.learnFromMembers([member(2, `10.0.${subnet}.2`)]);
  expect(hosts()).toEqual(['10.0.5.2', '10.0.4.2', '10.0.3.2', '10.0.2.2']);
});

it('an address heard on the network is dialled, but not shown', () => {
  const addresses = new AddressBook(site('10.0.0.1', '10.0.0.2'), 1);
  expect(addresses.learnFromNetwork({ kiosk: 3, host: '10.0.0.9', port: 1 })).toBe(true);
  expect(addresses.learnFromNetwork({ kiosk: 3, host: '10.0.0.9', port: 1 })).toBe(false);
  expect(addresses.peers().map(({ kiosk, isUnverified }) => [kiosk, isUnverified === true])).toEqual([
    [2, false],
    [3, true],
  ]);
  expect(addresses.all().map(({ kiosk }) => kiosk)).toEqual([1, 2]);
});

it("a peer can't make a kiosk dial unknown kiosks, or a port that would make the call throw", () => {
  const addresses = new AddressBook(site('10.0.0.1', '10.0.0.2'), 1);
  expect([2, 3].map((kiosk) => addresses.learnFromPeer([{ kiosk, host: '10.0.0.9', port: 1 }]))).toEqual([true, false]);
  expect([7_400, 70_000].map((port) => helloSchema.shape.port.safeParse(port).success)).toEqual([true, false]);
});

it('a kiosk listens on all addresses, unless the whole site is on one machine', () => {
  const self = spec(1, '127.0.0.1');
  expect(listenHost(site('127.0.0.1', '::1', 'localhost'), self)).toBe('127.0.0.1');
  expect(listenHost(site('127.0.0.1', 'gate-2'), self)).toBe(undefined);
});
