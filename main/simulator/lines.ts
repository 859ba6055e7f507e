import type { KioskId } from '../../shared/ballot';
import type { Random } from './random';

/** The quality of one kiosk's connection to the network. It applies in both directions, and to all of the kiosk's links together. */
export interface Line {
  /** The probability that a packet is lost. TCP sends it again, and later messages wait behind it. */
  readonly loss?: number;
  readonly delayMs?: number;
  readonly bytesPerMs?: number;
  /** A larger message never arrives, as behind an MTU black hole. */
  readonly bytesMax?: number;
}

/** TCP's shortest retransmission timeout on Linux. It doubles each time that the same packet is lost. */
const RETRANSMIT_MS = 200;
/** What IP, TCP, TLS and WebSocket add to a message. */
const HEADER_BYTES = 90;

/** Bad lines, as TCP presents them: messages arrive late, but in order. */
export class Lines {
  private readonly lines = new Map<KioskId, Line>();
  /** When each direction of a line will have transmitted everything so far, and when the last message on each link arrives. */
  private readonly busyUntil = new Map<string, number>();

  constructor(private readonly random: Random) {}

  set(kiosk: KioskId, line: Line): void {
    this.lines.set(kiosk, line);
  }

  clear(): void {
    this.lines.clear();
    this.busyUntil.clear();
  }

  affects(from: KioskId, to: KioskId): boolean {
    return this.lines.has(from) || this.lines.has(to);
  }

  /** Returns when a message arrives that would arrive at `at` over good lines. Returns null if it is too large to arrive at all. */
  transmit(from: KioskId, to: KioskId, bytes: number, at: number): number | null {
    let arrivesAt = at;
    for (const [kiosk, queue] of [[from, `from ${from}`] as const, [to, `to ${to}`] as const]) {
      const { loss = 0, delayMs = 0, bytesPerMs, bytesMax = bytes } = this.lines.get(kiosk) ?? {};
      if (bytes > bytesMax) return null;
      if (bytesPerMs !== undefined) arrivesAt = this.enqueue(queue, arrivesAt, (bytes + HEADER_BYTES) / bytesPerMs);
      for (let timeoutMs = RETRANSMIT_MS; this.random.chance(loss); timeoutMs *= 2) arrivesAt += timeoutMs;
      arrivesAt += delayMs;
    }
    return this.enqueue(`${from} to ${to}`, arrivesAt, 0);
  }

  private enqueue(queue: string, at: number, ms: number): number {
    const doneAt = Math.max(at, this.busyUntil.get(queue) ?? 0) + ms;
    this.busyUntil.set(queue, doneAt);
    return doneAt;
  }
}
