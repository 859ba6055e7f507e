import { expect, it, vi } from 'vitest';
import type { KeyState } from '../../../shared/domain/site/keys';
import type { SiteFile } from '../../../shared/domain/site/site';
import { helloSchema } from '../../core/formats/messages';
import { fakeKey } from '../../core/tickets/fixtures';
import { Keyring } from '../site/keyring';
import { AddressBook, chooseListenHost } from './addresses';

const spec = (id: number, host: string) => ({ id, name: `Gate ${id}`, host, port: 7_400 + id, priority: 0 });
const site = (...hosts: readonly string[]) => ({ kiosks: hosts.map((host, index) => spec(index + 1, host)) }) as unknown as SiteFile;
const member = (kiosk: number, host: string) => ({ ...spec(kiosk, host), kiosk, incarnation: 'i' });

const withSecondKey = (state: KeyState) => new Keyring('uid', [], { keys: [fakeKey(1), fakeKey(2, state)], log: null });
const KEYRING = withSecondKey('known');
const listDialled = (addresses: AddressBook, keyring = KEYRING) => addresses.peers(keyring).map(({ host }) => host);

/** Returns the address book of kiosk 1 in a site of two, and a function that lists the hosts to dial as of the last `onChange`. */
function createBook() {
  let hosts: readonly string[] = [];
  const onChange = vi.fn();
  const addresses = new AddressBook(site('10.0.0.1', '10.0.0.2'), 1, onChange);
  onChange.mockClear().mockImplementation(() => (hosts = listDialled(addresses)));
  return { addresses, onChange, listHosts: () => hosts };
}

it('a kiosk is shown with its newest address', () => {
  const { addresses } = createBook();
  addresses.learn('hello', [member(2, '10.0.1.2')]);
  // Neither an address that the site file already had nor that of an enrolment counts as new.
  addresses.learnFromSite(site('10.0.0.1', '10.0.0.2'));
  addresses.learn('enrolment', [member(2, '10.0.9.2'), member(3, '10.0.9.3')]);
  expect(addresses.all().map(({ host }) => host)).toEqual(['10.0.0.1', '10.0.1.2', '10.0.9.3']);
  addresses.learnFromSite(site('10.0.0.1', '10.0.2.2'));
  expect(addresses.get(2)?.host).toBe('10.0.2.2');
});

it('each source has one address for a kiosk, and all are dialled, best proof first', () => {
  const { addresses, listHosts } = createBook();
  const sources = ['log', 'operator', 'enrolment', 'site'] as const;
  for (const host of ['old', 'link']) addresses.learnFromLink(member(2, 'hello'), host);
  for (const source of sources) for (const host of ['old', source]) addresses.learn(source, [member(2, host)]);
  for (let index = 0; index < 100; index += 1) addresses.addUnverified(member(2, `${index}`));
  addresses.learn('log', [member(2, 'thief')]);
  expect(listHosts()).toEqual(['link', 'site', 'enrolment', 'operator', 'hello', 'thief', '99', '98', '97', '96']);
  expect(listDialled(addresses, withSecondKey('left_behind'))).toEqual(listHosts());
  for (const state of ['retired', 'stolen'] as const)
    expect(listDialled(addresses, withSecondKey(state))).toEqual(['99', '98', '97', '96']);
});

it('an address heard on the network is dialled, but not shown', () => {
  const { addresses, onChange } = createBook();
  for (let count = 0; count < 2; count += 1) addresses.learnFromNetwork({ kiosk: 3, host: '10.0.0.9', port: 1 });
  expect(onChange).toHaveBeenCalledOnce();
  expect(addresses.peers(KEYRING).map(({ kiosk, isUnverified }) => [kiosk, isUnverified === true])).toEqual([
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

it('the addresses that a large site shares and announces do not push out that of a kiosk that has moved', () => {
  const hosts = Array.from({ length: 32 }, (_, index) => `10.0.0.${1 + index}`);
  const addresses = new AddressBook(site(...hosts), 1);
  addresses.learnFromNetwork(member(2, '10.0.1.2'));
  for (const [index, host] of hosts.entries()) addresses.learnFromNetwork(member(1 + index, host));
  expect(listDialled(addresses)).toEqual(['10.0.0.2', '10.0.1.2']);
});

it('a kiosk listens on all addresses, unless the whole site is on one machine', () => {
  const self = spec(1, '127.0.0.1');
  expect(chooseListenHost(site('127.0.0.1', '::1', 'localhost'), self)).toBe('127.0.0.1');
  expect(chooseListenHost(site('127.0.0.1', 'gate-2'), self)).toBe(undefined);
});

it('announcements make a kiosk dial few addresses, and those of one host leave room for others', () => {
  vi.useFakeTimers();
  const { addresses, onChange, listHosts } = createBook();
  const announce = (index: number, host: string) => addresses.learnFromNetwork({ kiosk: 2 + (index % 250), host, port: 1 + index });
  for (let index = 0; index < 1_000; index += 1) announce(index, '10.0.6.6');
  expect(onChange).toHaveBeenCalledTimes(16);
  announce(0, '10.0.1.2');
  expect(listHosts()).toContain('10.0.1.2');
  for (let index = 0; index < 1_000; index += 1, vi.advanceTimersByTime(1_000)) announce(index, `10.6.${index >> 8}.${index & 255}`);
  expect(onChange.mock.calls.length).toBeLessThan(500);
  expect(listHosts()).toHaveLength(1 + 32);
});

it('a typed address that is taken back leaves what was known before, and what has been learned since', () => {
  const { addresses, listHosts } = createBook();
  addresses.learnFromOperator(member(2, '10.0.1.2'));
  addresses.learnFromOperator(member(2, '10.0.2.2'))();
  expect([addresses.get(2)?.host, listHosts()]).toEqual(['10.0.1.2', ['10.0.0.2', '10.0.1.2']]);
  const takeBack = addresses.learnFromOperator(member(2, '10.0.1.2'));
  addresses.learn('hello', [member(2, '10.0.3.2')]);
  takeBack();
  expect([addresses.get(2)?.host, listHosts()]).toEqual(['10.0.3.2', ['10.0.0.2', '10.0.3.2']]);
  addresses.learnFromOperator(member(9, '10.0.0.9'))();
  expect(addresses.all().map(({ kiosk }) => kiosk)).toEqual([1, 2]);
});
