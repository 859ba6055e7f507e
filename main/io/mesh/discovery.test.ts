import dgram from 'node:dgram';
import { EventEmitter } from 'node:events';
import os from 'node:os';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import type { KioskSpec } from '../../../shared/domain/site/site';
import { Discovery } from './discovery';
import { encodeAnnouncement, encodeInstance, encodeQuery, isQuery, QUERY, readAnnouncement } from './mdnsPackets';

const UID = 'uid00000';
const HOUR_MS = 3_600_000;
const [SELF, OTHER] = [1, 2].map((kiosk) => ({ kiosk, host: `10.0.0.${kiosk}`, port: 7_401 })) as [Announcement, Announcement];
type Announcement = Parameters<typeof encodeAnnouncement>[1];

let ownHost: string;
let sent: { readonly packet: Buffer; readonly at: number }[];
let found: Announcement[];
let receive: (packet: Buffer, host: string) => void;
const listQueries = () => sent.filter(({ packet }) => isQuery(packet));
const listResponses = () => sent.map(({ packet }) => packet).filter((packet) => !isQuery(packet));

/** Starts a kiosk's discovery on a network that exists only in memory. Like a real one, it returns each packet to its sender. */
beforeEach(() => {
  vi.useFakeTimers();
  [ownHost, sent, found] = [SELF.host, [], []];
  const socket = Object.assign(new EventEmitter(), {
    bind: () => {
      queueMicrotask(() => socket.emit('listening'));
      return socket;
    },
    send(packet: Buffer, _port: number, _group: string, done: () => void) {
      sent.push({ packet, at: performance.now() });
      receive(packet, ownHost);
      done();
    },
    close: (done: () => void) => done(),
    setMulticastTTL() {},
    setMulticastInterface() {},
    addMembership() {},
  }) as EventEmitter;
  receive = (packet, address) => socket.emit('message', packet, { address });
  vi.spyOn(dgram, 'createSocket').mockReturnValue(socket as dgram.Socket);
  vi.spyOn(os, 'networkInterfaces').mockImplementation(() => ({ eth0: [{ family: 'IPv4', address: ownHost } as os.NetworkInterfaceInfo] }));
  const self = { id: SELF.kiosk, host: SELF.host, port: SELF.port } as KioskSpec;
  const discovery = new Discovery({ uid: UID, self, onFound: (address) => found.push(address), log: expect.unreachable });
  onTestFinished(() => discovery.close());
});

it('doubles the time between queries from a second up to an hour, and begins again at a new address', async () => {
  const listIntervals = () => listQueries().flatMap(({ at }, index, all) => (index === 0 ? [] : (at - all[index - 1]!.at) / 1_000));
  await vi.advanceTimersByTimeAsync(3.2 * HOUR_MS);
  expect(listIntervals()).toEqual([1, 2, 4, 8, 16, 32, 64, 128, 256, 512, 1_024, 2_048, 3_600, 3_600]);
  [ownHost, sent] = ['10.0.1.1', []];
  await vi.advanceTimersByTimeAsync(13_000);
  expect(listIntervals()).toEqual([1, 2, 4]);
  expect(readAnnouncement(listResponses()[0]!, ownHost, UID)).toEqual({ ...SELF, host: ownHost });
});

it('announces an empty TXT record, in a packet of its own, because a kiosk reads only announcements of 240 bytes', async () => {
  await vi.advanceTimersByTimeAsync(500);
  const [announcement, text] = listResponses();
  expect(announcement).toHaveLength(240);
  const fields = ['0010', '0001', '00000078', '0001', '00'].join('');
  expect(text!.toString('hex')).toBe(`000084000000000100000000${encodeInstance(UID, SELF).toString('hex')}${fields}`);
});

it('does not find itself, but finds another machine or port that has its number', async () => {
  await vi.advanceTimersByTimeAsync(500);
  const others = [OTHER, { ...SELF, host: OTHER.host }, { ...SELF, port: 7_402 }, { ...SELF, kiosk: 3 }];
  for (const address of [SELF, ...others]) receive(encodeAnnouncement(UID, address), address.host);
  expect(found).toEqual(others);
});

it('names the kiosks that it has heard within a minute, and does not answer a query that names it', async () => {
  receive(encodeAnnouncement(UID, OTHER), OTHER.host);
  await vi.advanceTimersByTimeAsync(70_000);
  const isNamed = listQueries().map(({ packet }) => packet.includes(encodeInstance(UID, OTHER)));
  expect(isNamed).toEqual([true, true, true, true, true, true, false]);
  const ask = async (packet: Buffer) => {
    sent = [];
    receive(packet, OTHER.host);
    await vi.advanceTimersByTimeAsync(1_000);
    return listResponses().length > 0;
  };
  const naming = (known: Announcement) => encodeQuery([{ instance: encodeInstance(UID, known), ageMs: 0 }]);
  expect([await ask(naming(SELF)), await ask(naming(OTHER)), await ask(QUERY)]).toEqual([false, true, true]);
});
