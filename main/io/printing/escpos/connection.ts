import { randomBytes } from 'node:crypto';
import { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { isPrinterUsable, type PrinterState } from '../../../../shared/api/printing';
import type { AckKind, ReceiptPrinterSettings } from '../../../../shared/api/receiptPrinter';
import { DOTS_PER_MM, ROLL_WIDTHS_MM } from '../../../../shared/domain/sales/paper';
import * as escpos from './protocol';

/**
 * The polling interval. Timeouts count these ticks instead of real time, so that a stall of the kiosk is not mistaken for a printer fault.
 */
const TICK_MS = 250;
/** The printer is shown as unreachable after this many ticks without a response. */
const UNREACHABLE_TICKS = 6;
/** The connection is closed after this many ticks without a response. If the cable is plugged back in before then, printing resumes. */
const DISCONNECT_TICKS = 24;
/** The base timeout for a printer to acknowledge a page, in ticks. Two more ticks are added for each band of the page. */
const ACK_TIMEOUT_TICKS = 12;
/**
 * Responses to GS r (the paper status query) carry no id, so a late response from an earlier connection could be mistaken for the
 * acknowledgement of a page. A new connection therefore discards these responses, and waits this many ticks after the last one before it
 * sends a page.
 */
const SETTLE_TICKS = 2;
/** How long to wait for the first response to GS r after connecting. If none arrives, pages are sent anyway. */
const FIRST_SETTLE_TICKS = 40;
/** The maximum number of GS r responses to discard as leftovers from earlier connections. */
const STALE_RESPONSES_MAX = 8;
/**
 * The connection is closed if more bytes than this arrive in one tick. No real printer sends that much, and reading it would stall the
 * kiosk.
 */
const BYTES_PER_TICK_MAX = 4_096;
/** A change of the printer's state counts as this many bytes, because each updates the print queue and the screen. */
const STATE_CHANGE_BYTES = 512;

/**
 * How the printing of a page ended.
 * - printed: the printer acknowledged the page.
 * - sent: the page was delivered to a printer that never acknowledges pages.
 * - unknown: the page may not have been printed, for example because the connection closed or the acknowledgement never arrived.
 */
export type PageOutcome = 'printed' | 'sent' | 'unknown';

export interface Page {
  /** The bitmap, with one bit per dot. See `encodeBand` for its layout. */
  readonly dots: Uint8Array;
  /** The width of the bitmap, in dots. */
  readonly width: number;
  /** Set for the test page, which requests both kinds of acknowledgement (GS ( H and GS r) to detect which one the printer supports. */
  readonly isTest?: true;
  /** Called once, when the outcome is known. `ack` is the most reliable kind of acknowledgement that the printer sent for this page. */
  readonly onEnd: (outcome: PageOutcome, ack: AckKind) => void;
}

/** What the driver knows about a printer. It is kept across reconnections. */
export interface PrinterContext {
  settings: ReceiptPrinterSettings;
  /** The pages that have not been started, oldest first. */
  pendingPages: Page[];
  /** Whether a page may have been interrupted. If so, the printer may still be waiting for image data, with half a ticket uncut. */
  isInterrupted: boolean;
  /** Whether the printer is known to respond to status polls. */
  respondsToPolls: boolean;
  /** The deadline for a pending request to open the drawer, as a `performance.now` time. */
  pulseDeadline: number;
}

export type BandEncoder = (dots: Uint8Array, width: number) => Uint8Array | Promise<Uint8Array>;

interface PageInFlight {
  readonly page: Page;
  readonly id: string;
  /** The kind of acknowledgement that completes the page. */
  readonly expectedAck: AckKind;
  /** The most reliable kind of acknowledgement that has arrived so far. */
  ack: AckKind;
  isWritten: boolean;
  /** How many more ticks the page may take. Ticks during which the printer can't print do not count. */
  ticksLeft: number;
}

/** One connection to a receipt printer. It sends one page at a time, waits for the printer to acknowledge it, and never resends a page. */
export class Connection {
  private readonly reader = new escpos.ResponseReader();
  private readonly timer = setInterval(() => this.tick(), TICK_MS);
  private inFlight: PageInFlight | null = null;
  /** The printer's current fault, or null if it has none. It is undefined until the printer first reports its state. */
  private fault: escpos.Fault | null | undefined;
  /** Whether the printer reports changes of its state without being polled (GS a). */
  private hasAutomaticStatus = false;
  private isPaperLow = false;
  /**
   * Whether data may be waiting in the printer's input buffer. A printer with a fault stops reading its input, so it does not answer a poll
   * that is queued behind such data.
   */
  private hasBacklog = true;
  private silentTicks = 0;
  private settleTicksLeft: number;
  private staleResponses = 0;
  /**
   * Whether the printer has sent a GS r response that was not requested. If so, its GS r responses can't be trusted as acknowledgements.
   */
  private sendsUnsolicitedStatus = false;
  private bytesThisTick = 0;

  /** Takes ownership of an open link. `onChange` is called whenever `state` may have changed. */
  constructor(
    private readonly link: Duplex,
    private readonly printer: PrinterContext,
    private readonly encodeBand: BandEncoder,
    private readonly onChange: () => void,
  ) {
    const { settings, isInterrupted } = printer;
    this.settleTicksLeft = settings.proof === 'status' ? FIRST_SETTLE_TICKS : 0;
    link.on('data', (chunk: Buffer) => {
      this.bytesThisTick += chunk.length;
      if (this.bytesThisTick > BYTES_PER_TICK_MAX) return this.close();
      const { state } = this;
      for (const response of this.reader.read(chunk)) this.onResponse(response);
      if (this.state !== state) this.bytesThisTick += STATE_CHANGE_BYTES;
      onChange();
    });
    link.once('close', () => this.close());
    // Poll before sending the padding, because a printer without paper stops reading and would never reach a later poll. Skip this poll
    // after an interrupted page, because the printer could read it as part of the unfinished image.
    if (!isInterrupted) this.write(escpos.QUERY_STATE);
    this.write(escpos.PADDING, escpos.INITIALIZE, escpos.CENTRE);
    if (settings.proof === 'status') this.write(escpos.QUERY_PAPER);
    if (isInterrupted) this.write(escpos.CUT);
    this.write(escpos.QUERY_STATE);
    if (!this.printer.respondsToPolls) this.sendNext();
  }

  get state(): PrinterState {
    if (!this.isSilent) {
      if (this.fault === undefined) return this.printer.respondsToPolls ? 'unreachable' : 'untold';
      return this.fault ?? (this.isPaperLow ? 'paper_low' : 'ready');
    }
    if (this.fault && this.hasBacklog) return this.fault;
    // A printer without automatic status reports stops responding when its paper runs out in the middle of a page.
    return this.inFlight !== null && !this.hasAutomaticStatus ? 'faulty' : 'unreachable';
  }

  /** Starts the next page or drawer pulse if possible. It polls the printer first, in case the cable has just been pulled. */
  wake(): void {
    if (this.inFlight !== null) return;
    if (this.printer.respondsToPolls) this.write(escpos.QUERY_STATE);
    else this.sendNext();
  }

  /** Gives up on a page if it is in flight. Part of it may have been printed. */
  abandon(page: Page): void {
    if (this.inFlight?.page === page) this.close();
  }

  close(): void {
    clearInterval(this.timer);
    const { link, inFlight } = this;
    // Reset the connection to discard undelivered data. After a normal close, the OS would deliver it once the cable is plugged back in.
    if (link instanceof Socket && !link.destroyed && link.writable && (inFlight !== null || this.silentTicks > 1)) link.resetAndDestroy();
    else link.destroy();
    if (inFlight === null) return;
    this.printer.isInterrupted = true;
    this.finishPage('unknown');
  }

  private get isSilent(): boolean {
    return this.printer.respondsToPolls && this.silentTicks >= UNREACHABLE_TICKS;
  }

  private write(...commands: readonly Uint8Array[]): void {
    if (this.link.writable) this.link.write(Buffer.concat(commands));
  }

  private tick(): void {
    this.silentTicks += 1;
    this.bytesThisTick = 0;
    const { inFlight, state } = this;
    // If no acknowledgement is expected, the page counts as delivered only once the link's write buffer is empty.
    const isDelivered = inFlight?.isWritten && (inFlight.expectedAck !== 'none' || this.link.writableLength === 0);
    if (isPrinterUsable(state) && this.settleTicksLeft > 0 && --this.settleTicksLeft === 0) this.wake();
    if (state === 'unreachable' && this.silentTicks >= DISCONNECT_TICKS) this.close();
    else if (isDelivered && isPrinterUsable(state) && --inFlight.ticksLeft <= 0) this.onTimeout(inFlight);
    // Stop polling a silent printer, so that unanswered polls don't pile up. They would also suppress TCP's keep-alive probes.
    else if (this.silentTicks <= UNREACHABLE_TICKS) this.write(escpos.QUERY_STATE);
    this.onChange();
  }

  private onTimeout({ page, expectedAck, ack }: PageInFlight): void {
    // Close the connection, so that a late acknowledgement can't be attributed to the next page.
    if (expectedAck !== 'none' && !page.isTest) this.close();
    else this.finishPage(ack === 'none' ? 'sent' : 'printed');
  }

  private onResponse(response: escpos.PrinterResponse): void {
    const { inFlight } = this;
    this.silentTicks = 0;
    if ('isPaperLow' in response) this.isPaperLow = response.isPaperLow;
    if (response.kind === 'state') {
      this.fault = response.fault;
      // A printer without automatic status tells of its paper only after a page. If it has stopped, it is probably getting a new roll.
      if (response.fault !== null && !this.hasAutomaticStatus) this.isPaperLow = false;
      if (response.isAutomatic) this.hasAutomaticStatus = true;
      else this.printer.respondsToPolls = true;
      if (inFlight !== null) return;
      if (response.fault === null) this.hasBacklog = false;
      this.sendNext();
    } else if (response.kind === 'id') {
      if (response.id !== inFlight?.id) return;
      inFlight.ack = 'id';
      if (inFlight.expectedAck === 'id') this.finishPage('printed');
    } else if (this.settleTicksLeft > 0 && ++this.staleResponses <= STALE_RESPONSES_MAX) this.settleTicksLeft = SETTLE_TICKS;
    else if (inFlight?.expectedAck === 'status' && inFlight.isWritten && !this.sendsUnsolicitedStatus) {
      if (inFlight.ack === 'none') inFlight.ack = 'status';
      this.finishPage(response.hasPaper ? 'printed' : 'unknown');
    } else this.sendsUnsolicitedStatus = true;
  }

  private sendNext(): void {
    if (!this.link.writable) return;
    if (performance.now() < this.printer.pulseDeadline && !(this.fault && this.hasBacklog)) {
      this.printer.pulseDeadline = 0;
      this.write(this.fault ? escpos.REAL_TIME_DRAWER_PULSE : escpos.DRAWER_PULSE);
    }
    if (this.fault) return;
    this.printer.isInterrupted = false;
    const page = this.settleTicksLeft === 0 ? this.printer.pendingPages.shift() : undefined;
    if (page !== undefined) this.send(page).catch(() => this.close());
  }

  /**
   * Sends a page. Each band is written as soon as it is encoded, so that printing starts early. Each command goes out in a single write, so
   * that a poll can never end up in the middle of it.
   */
  private async send(page: Page): Promise<void> {
    const { dots, width, isTest } = page;
    const rowBytes = width / 8;
    const bands = escpos.splitIntoBands(dots.length / rowBytes);
    const expectedAck = isTest ? 'status' : (this.printer.settings.proof ?? 'none');
    // If the printer does not acknowledge pages, wait about as long as printing takes, so that pages don't pile up at a stopped printer.
    const ticksLeft = expectedAck === 'none' ? bands.length : ACK_TIMEOUT_TICKS + 2 * bands.length;
    const id = randomBytes(3).toString('base64');
    const inFlight: PageInFlight = { page, id, expectedAck, ack: 'none', isWritten: false, ticksLeft };
    this.inFlight = inFlight;
    this.hasBacklog = true;
    // A printer that does not support GS ( H prints the command as text. Send the command before the image, so that any stray text lands on
    // the test page and not on the next ticket.
    if (isTest) this.write(escpos.LINE_FEED, escpos.encodeIdQuery(id), escpos.LINE_FEED);
    for (const { start, end } of bands) {
      if (this.inFlight !== inFlight) return;
      const band = await this.encodeBand(dots.slice(start * rowBytes, end * rowBytes), width);
      // A poll after each band shows that the printer is alive while it works through a long page.
      this.write(band, ...(this.printer.respondsToPolls ? [escpos.QUERY_STATE] : []));
    }
    if (this.inFlight !== inFlight) return;
    // Most 58 mm printers have no cutter, so feed the page far enough to be torn off.
    if (width <= ROLL_WIDTHS_MM.roll58 * DOTS_PER_MM) this.write(escpos.FEED_TO_EDGE);
    this.write(escpos.CUT, ...{ id: [escpos.encodeIdQuery(id)], status: [escpos.QUERY_PAPER], none: [] }[expectedAck]);
    inFlight.isWritten = true;
  }

  private finishPage(outcome: PageOutcome): void {
    const { page, ack } = this.inFlight!;
    this.inFlight = null;
    page.onEnd(outcome, ack);
    this.wake();
  }
}
