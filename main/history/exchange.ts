import type { KioskId } from '../../shared/ballot';
import { PAGE_BYTES } from '../../shared/constants';
import type { Message } from '../log/messages';
import { Pace } from '../paxos';
import type { History } from './history';

export interface HistoryExchangeDeps {
  readonly now: () => number;
  readonly send: (to: KioskId, message: Message) => void;
  /** A linked peer that has the whole history, or null. */
  readonly source: () => KioskId | null;
  /** How long a peer may take for a small answer. */
  readonly responseMs: (kiosk: KioskId) => number;
  /** The history on this kiosk now begins with this slot. */
  readonly onFirstSlot: (slot: number) => void;
  /** Received history could not be written. */
  readonly onFault: (error: Error) => void;
  readonly log: (line: string) => void;
}

/**
 * Fetches missing history in the background, below a snapshot or in place of a damaged file, and sends history to others. One page
 * at a time each way, so that sales come first.
 */
export class HistoryExchange {
  private asked: { readonly kiosk: KioskId; readonly to: number; readonly at: number } | null = null;
  private readonly pace = new Pace(PAGE_BYTES);
  private isSending = false;
  private toldSlot = 0;

  constructor(
    private readonly history: History,
    private readonly deps: HistoryExchangeDeps,
  ) {}

  /** Called regularly. */
  tick(): void {
    this.tell();
    const { asked } = this;
    if (asked !== null) {
      if (!this.pace.isLate(this.deps.now() - asked.at, this.deps.responseMs(asked.kiosk))) return;
      this.pace.onTimeout();
    }
    this.ask();
  }

  /** @returns whether this was a message about history */
  onMessage(from: KioskId, message: Message): boolean {
    if (message.t === 'history-request') {
      void this.sendPage(from, message);
      return true;
    }
    if (message.t !== 'history-page') return false;
    if (this.asked?.kiosk === from && this.asked.to === message.to) void this.take(message);
    return true;
  }

  private ask(): void {
    const to = this.history.missingTo;
    const kiosk = to === null ? null : this.deps.source();
    if (to === null || kiosk === null) {
      this.asked = null;
      return;
    }
    this.asked = { kiosk, to, at: this.deps.now() };
    this.deps.send(kiosk, { t: 'history-request', to, bytes: this.pace.bytes });
  }

  private async sendPage(to: KioskId, { to: slot, bytes }: Extract<Message, { t: 'history-request' }>): Promise<void> {
    if (this.isSending) return;
    this.isSending = true;
    try {
      const page = await this.history.page(slot, bytes);
      if (page !== null) this.deps.send(to, page);
    } catch (error) {
      // The other kiosk will ask again, or ask another one. A read error here doesn't stop this kiosk.
      this.deps.log(`can't read the history up to slot ${slot} for kiosk ${to}: ${(error as Error).message}`);
    } finally {
      this.isSending = false;
    }
  }

  private async take(message: Extract<Message, { t: 'history-page' }>): Promise<void> {
    const { kiosk, at } = this.asked!;
    this.pace.onArrival(this.deps.now() - at, this.deps.responseMs(kiosk));
    try {
      if (!(await this.history.take(message))) return;
    } catch (error) {
      this.deps.onFault(error as Error);
      return;
    }
    this.asked = null;
    this.tell();
    this.ask();
  }

  private tell(): void {
    const { firstSlot } = this.history;
    if (firstSlot === this.toldSlot) return;
    this.toldSlot = firstSlot;
    this.deps.onFirstSlot(firstSlot);
  }
}
