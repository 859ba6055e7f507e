import type { KioskId } from '../../shared/ballot';
import { PAGE_BYTES } from '../../shared/constants';
import type { History } from '../history/history';
import type { Message } from '../log/messages';
import { ChunkSizer } from '../paxos';
import type { Driver } from './driver';

/**
 * Fetches missing log entries from other kiosks, and serves entries to them. The archive can lack entries after a snapshot was installed or
 * a file was damaged. Only one page is in flight in each direction, so that sales are not delayed.
 */
export class HistoryExchange {
  private request: { readonly kiosk: KioskId; readonly to: number; readonly at: number } | null = null;
  private readonly sizer = new ChunkSizer(PAGE_BYTES);
  private isSending = false;
  private reportedFirstSlot = 0;

  constructor(
    private readonly history: History,
    private readonly driver: Driver,
    private readonly links: { send(to: KioskId, message: Message): void },
    private readonly log: (line: string) => void,
  ) {}

  /** Requests the next missing page, or repeats an overdue request. Call it regularly. */
  tick(): void {
    this.reportFirstSlot();
    const { request } = this;
    if (request !== null) {
      if (!this.sizer.isLate(this.driver.now() - request.at, this.driver.engine.estimateRoundTrip(request.kiosk))) return;
      this.sizer.onTimeout();
    }
    this.requestPage();
  }

  /** Handles a message about the archive and returns true. Returns false for any other message. */
  onMessage(from: KioskId, message: Message): boolean {
    if (message.t === 'history-request') void this.sendPage(from, message);
    else if (message.t !== 'history-page') return false;
    else if (this.request?.kiosk === from && this.request.to === message.to) void this.receivePage(message);
    return true;
  }

  private requestPage(): void {
    const to = this.history.lastMissingSlot;
    const kiosk = to === null ? null : this.findSource();
    if (to === null || kiosk === null) {
      this.request = null;
      return;
    }
    this.request = { kiosk, to, at: this.driver.now() };
    this.links.send(kiosk, { t: 'history-request', to, bytes: this.sizer.bytes });
  }

  private async sendPage(to: KioskId, request: Extract<Message, { t: 'history-request' }>): Promise<void> {
    if (this.isSending) return;
    this.isSending = true;
    try {
      const page = await this.history.readPage(request.to, request.bytes);
      if (page !== null) this.links.send(to, page);
    } catch (error) {
      // A read error must not stop this kiosk. The requester will ask again, or try another kiosk.
      this.log(`can't read the history for kiosk ${to}: ${(error as Error).message}`);
    } finally {
      this.isSending = false;
    }
  }

  private async receivePage(message: Extract<Message, { t: 'history-page' }>): Promise<void> {
    const { kiosk, at: requestedAt } = this.request!;
    this.sizer.onArrival(this.driver.now() - requestedAt, this.driver.engine.estimateRoundTrip(kiosk));
    try {
      if (!(await this.history.storePage(message))) return;
    } catch (error) {
      this.driver.fail(error as Error);
      return;
    }
    this.request = null;
    this.reportFirstSlot();
    this.requestPage();
  }

  /** Returns a connected kiosk that has the whole history, or null. */
  private findSource(): KioskId | null {
    return this.driver.view().peers.find(({ firstSlot, applied }) => firstSlot === 1 && applied > 0)?.node ?? null;
  }

  private reportFirstSlot(): void {
    const { firstSlot } = this.history;
    if (firstSlot === this.reportedFirstSlot) return;
    this.reportedFirstSlot = firstSlot;
    this.driver.dispatch({ type: 'history', firstSlot });
  }
}
