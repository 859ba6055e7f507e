import type { Socket } from 'node:dgram';
import os from 'node:os';
import { Hosts } from './hosts';

/** The quality of one direction of a kiosk's link. With no options set, the link behaves like a LAN. */
export interface LinkQuality {
  readonly delayMs?: number;
  /** The maximum random delay that is added to each packet. */
  readonly jitterMs?: number;
  readonly kbitPerSecond?: number;
  /** Share of lost packets, from 0 to 1. */
  readonly lost?: number;
}

/** A packet that would wait in the queue for longer than this is dropped, as it would be by a router with a full buffer. */
const BUFFER_MS = 1_000;
const VXLAN_PORT = 4_789;
const VXLAN_HEADER_BYTES = 8;
/** The id of the host on which this process relays the packets. No kiosk has this id. */
const RELAY = 99;

/** A script that opens the relay's socket on the relay host and passes it to this process. */
const LISTEN_SCRIPT = `
  const socket = require('node:dgram').createSocket('udp4');
  socket.bind(${VXLAN_PORT}, () => process.send('socket', socket));
`;

/**
 * Hosts whose links can be slow and lossy in each direction. The kernel wraps each packet in a VXLAN datagram and sends it to this process,
 * which forwards it after the delay. netem would do the same, but containers often lack it.
 */
export class SlowNetwork {
  private readonly queues = new Map<string, PacketQueue>();

  private constructor(
    readonly hosts: Hosts,
    private readonly kiosks: readonly number[],
    private readonly socket: Socket,
  ) {
    for (const kiosk of kiosks) {
      this.queues.set(`from ${kiosk}`, new PacketQueue((packet) => this.forward(kiosk, packet)));
      this.queues.set(`to ${kiosk}`, new PacketQueue((packet) => this.socket.send(packet, VXLAN_PORT, hosts.address(kiosk))));
    }
    // Raise this process's priority, so that a busy machine adds no delay of its own to the relayed packets.
    os.setPriority(-15);
    socket.on('message', (packet, { address }) => this.queue('from', Number(address.split('.')[3])).enqueue(packet));
  }

  /** Returns the network, or the reason why this machine can't create it. */
  static async open(kiosks: readonly number[]): Promise<SlowNetwork | string> {
    const hosts = await Hosts.open([...kiosks, RELAY]);
    if (typeof hosts === 'string') return hosts;
    try {
      const relay = hosts.address(RELAY);
      const connect = async (kiosk: number) => {
        const others = kiosks.filter((other) => other !== kiosk);
        for (const command of [
          `ip link add line type vxlan id 1 remote ${relay} dstport ${VXLAN_PORT} dev cable${kiosk}`,
          // Turn off segmentation offload and fill in checksums, so that packets look as they would on a real wire.
          `ip link set line address ${macAddress(kiosk)} gso_max_segs 1 up`,
          'iptables -t mangle -A POSTROUTING -o line -j CHECKSUM --checksum-fill',
          `ip addr add ${addressOf(kiosk)}/24 dev line`,
          // Add static ARP entries, so that no ARP requests have to cross the slow links.
          ...others.map((other) => `ip neigh add ${addressOf(other)} lladdr ${macAddress(other)} dev line nud permanent`),
          // Accept direct traffic only from the relay. Otherwise multicast would let the kiosks bypass the slow links.
          `iptables -A INPUT -i cable${kiosk} ! -s ${relay} -j DROP`,
        ])
          await hosts.run(kiosk, command);
      };
      await Promise.all(kiosks.map(connect));
      return new SlowNetwork(hosts, kiosks, await hosts.openSocket<Socket>(RELAY, LISTEN_SCRIPT));
    } catch (error) {
      await hosts.close();
      return `can't create slow links between hosts: ${(error as Error).message}`;
    }
  }

  address(kiosk: number): string {
    return addressOf(kiosk);
  }

  /** Returns the command prefix that runs a program on the kiosk's host. */
  on(kiosk: number): readonly string[] {
    return this.hosts.on(kiosk);
  }

  setQuality(kiosk: number, quality: LinkQuality, directions: readonly ('from' | 'to')[] = ['from', 'to']): void {
    for (const direction of directions) this.queue(direction, kiosk).quality = quality;
  }

  /** Makes a round trip between any two kiosks take `ms` longer. */
  setRoundTrip(ms: number): void {
    for (const kiosk of this.kiosks) this.setQuality(kiosk, { delayMs: ms / 2 }, ['from']);
  }

  receivedBytes(kiosk: number): number {
    return this.queue('to', kiosk).deliveredBytes;
  }

  async close(): Promise<void> {
    for (const queue of this.queues.values()) queue.end();
    this.socket.close();
    os.setPriority(0);
    await this.hosts.close();
  }

  private queue(direction: 'from' | 'to', kiosk: number): PacketQueue {
    return this.queues.get(`${direction} ${kiosk}`)!;
  }

  /**
   * Forwards a packet by its destination MAC address, whose last byte is the kiosk's id. If the address's first byte is odd, the packet is
   * a broadcast to all kiosks.
   */
  private forward(from: number, packet: Buffer): void {
    const isBroadcast = packet[VXLAN_HEADER_BYTES]! % 2 === 1;
    const to = packet[VXLAN_HEADER_BYTES + 5];
    for (const kiosk of this.kiosks) if (kiosk !== from && (isBroadcast || kiosk === to)) this.queue('to', kiosk).enqueue(packet);
  }
}

/** One direction of a link. It delays and drops packets, but keeps their order. */
class PacketQueue {
  quality: LinkQuality = {};
  deliveredBytes = 0;
  private readonly packets: { readonly packet: Buffer; readonly at: number }[] = [];
  private timer: NodeJS.Timeout | null = null;
  /** When the last packet was sent, and when it arrives. */
  private sentAt = 0;
  private arrivesAt = 0;

  constructor(private readonly deliver: (packet: Buffer) => void) {}

  enqueue(packet: Buffer): void {
    const { delayMs = 0, jitterMs = 0, kbitPerSecond = Number.POSITIVE_INFINITY, lost = 0 } = this.quality;
    const now = performance.now();
    const sendStart = Math.max(now, this.sentAt);
    if (sendStart - now > BUFFER_MS || Math.random() < lost) return;
    this.sentAt = sendStart + (8 * packet.length) / kbitPerSecond;
    this.arrivesAt = Math.max(this.arrivesAt, this.sentAt + delayMs + jitterMs * Math.random());
    this.packets.push({ packet, at: this.arrivesAt });
    if (this.timer === null) this.release();
  }

  end(): void {
    if (this.timer !== null) clearTimeout(this.timer);
    this.packets.length = 0;
  }

  private release(): void {
    this.timer = null;
    const now = performance.now();
    for (let next = this.packets[0]; next !== undefined; next = this.packets[0]) {
      if (next.at > now) {
        this.timer = setTimeout(() => this.release(), next.at - now);
        return;
      }
      this.packets.shift();
      this.deliveredBytes += next.packet.length;
      this.deliver(next.packet);
    }
  }
}

function addressOf(kiosk: number): string {
  return `10.78.0.${kiosk}`;
}

function macAddress(kiosk: number): string {
  return `02:00:00:00:00:${kiosk.toString(16).padStart(2, '0')}`;
}
