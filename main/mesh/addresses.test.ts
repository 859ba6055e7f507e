import { expect, it, vi } from 'vitest';
import type { SiteFile } from '../../shared/domain/site';
import { helloSchema } from '../log/messages';
import { AddressBook, chooseListenHost } from './addresses';

const spec = (id: number, host: string) => ({ id, name: `Gate ${id}`, host, port: 7_400 + id, priority: 0 });
const site = (...hosts: readonly string[]) => ({ kiosks: hosts.map((host, index) => spec(index + 1, host)) }) as unknown as SiteFile;
const member = (kiosk: number, host: string) => ({ ...spec(kiosk, host), kiosk, incarnation: 'i' });

/** Returns the address book of kiosk 1 in a site of two, and a function that lists the hosts to dial as of the last `onChange`. */
function createBook() {
  let hosts: readonly string[] = [];
  const onChange = vi.fn();
  const addresses = new AddressBook(site('10.0.0.1', '10.0.0.2'), 1, onChange);
  onChange.mockClear().mockImplementation(() => (hosts = addresses.peers().map(({ host }) => host)));
  return { addresses, onChange, listHosts: () => hosts };
}

it('a kiosk is dialled at its newest addresses, and shown with the newest one', () => {
  const { addresses, onChange, listHosts } = createBook();
  addresses.learn([member(2, '10.0.1.2')]);
  expect(listHosts()).toEqual(['10.0.1.2', '10.0.0.2']);
  // An address that the site file already had does not count as new.
  addresses.learnFromSite(site('10.0.0.1', '10.0.0.2'));
  expect(onChange).toHaveBeenCalledOnce();
  addresses.learnFromSite(site('10.0.0.1', '10.0.2.2'));
  expect([addresses.get(2)?.host, listHosts()[0]]).toEqual(['10.0.2.2', '10.0.2.2']);
  addresses.learn([3, 4, 5].map((subnet) => member(2, `10.0.${subnet}.2`)));
  expect(listHosts()).toEqual(['10.0.5.2', '10.0.4.2', '10.0.3.2', '10.0.2.2']);
  addresses.learn([member(2, '10.0.6.2')]);
  expect(listHosts(), "the site file's address stays").toEqual(['10.0.6.2', '10.0.5.2', '10.0.4.2', '10.0.3.2', '10.0.2.2']);
  addresses.learnFromRequest(member(2, 'thief.example'));
  expect(addresses.peers().flatMap(({ host, isUnverified }) => (isUnverified ? [] : [host]))).toEqual(['10.0.6.2', '10.0.2.2']);
});

it('no sequence of uncommitted commands pushes out an address from the site file or a link', () => {
  const hosts = ['10.0.0.2', '10.0.1.2', '10.6.6.1', '10.6.6.2', '10.6.6.3'];
  for (let sequence = 0; sequence < hosts.length ** 5; sequence += 1) {
    const addresses = new AddressBook(site('10.0.0.1', '10.0.0.2'), 1);
    addresses.learnFromRequest(member(2, '10.0.1.2'));
    addresses.learn([member(2, '10.0.1.2')]);
    const requested = [...sequence.toString(hosts.length)].map((digit) => hosts[Number(digit)]!);
    for (const host of requested) addresses.learnFromRequest(member(2, host));
    expect(addresses.peers().map(({ host }) => host)).toEqual(expect.arrayContaining(['10.0.0.2', '10.0.1.2', requested.at(-1)]));
  }
});

it('an address heard on the network is dialled, but not shown', () => {
  const { addresses, onChange } = createBook();
  for (let count = 0; count < 2; count += 1) addresses.learnFromNetwork([{ kiosk: 3, host: '10.0.0.9', port: 1 }]);
  expect(onChange).toHaveBeenCalledOnce();
  expect(addresses.peers().map(({ kiosk, isUnverified }) => [kiosk, isUnverified === true])).toEqual([
    [2, false],
    [3, true],
  ]);
  expect(addresses.all().map(({ kiosk }) => kiosk)).toEqual([1, 2]);
});

it("a peer can't make a kiosk dial unknown kiosks, or a port that would make the call throw", () => {
  const { addresses, listHosts } = createBook();
  addresses.learnFromPeer([1, 2, 3].map((kiosk) => ({ kiosk, host: `10.0.9.${kiosk}`, port: 1 })));
  expect(listHosts()).toEqual(['10.0.0.2', '10.0.9.2']);
  expect([7_400, 70_000].map((port) => helloSchema.shape.port.safeParse(port).success)).toEqual([true, false]);
});

it('a kiosk listens on all addresses, unless the whole site is on one machine', () => {
  const self = spec(1, '127.0.0.1');
  expect(chooseListenHost(site('127.0.0.1', '::1', 'localhost'), self)).toBe('127.0.0.1');
  expect(chooseListenHost(site('127.0.0.1', 'gate-2'), self)).toBe(undefined);
});

it('announcements make a kiosk dial few addresses, and those of one host leave room for others', () => {
  vi.useFakeTimers();
  const { addresses, onChange, listHosts } = createBook();
  const announce = (index: number, host: string) => addresses.learnFromNetwork([{ kiosk: 2 + (index % 250), host, port: 1 + index }]);
  for (let index = 0; index < 1_000; index += 1) announce(index, '10.0.6.6');
  expect(onChange).toHaveBeenCalledTimes(16);
  announce(0, '10.0.1.2');
  expect(listHosts()).toContain('10.0.1.2');
  for (let index = 0; index < 1_000; index += 1, vi.advanceTimersByTime(1_000)) announce(index, `10.6.${index >> 8}.${index & 255}`);
  expect(onChange.mock.calls.length).toBeLessThan(500);
  expect(listHosts()).toHaveLength(1 + 32);
});

it('the last few kiosks that ask to be added are shown, but not dialled', () => {
  const { addresses } = createBook();
  for (const kiosk of [3, 4, 5, 6, 7, 7, 2]) addresses.noteCaller(member(kiosk, '10.0.9.9'));
  expect(addresses.allWithCallers().map(({ kiosk }) => kiosk)).toEqual([1, 2, 5, 6, 7]);
  expect(addresses.peers().map(({ host }) => host)).toEqual(['10.0.0.2']);
});
