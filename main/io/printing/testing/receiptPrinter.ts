/**
 * A strict ESC/POS printer for tests, written from Epson's command reference. It shares no code with the product. It prints only raster
 * images: text, like any command that it does not know, is recorded in `errors`, and `close` throws if there are any.
 */
import { execFileSync } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { type AddressInfo, createServer, Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { PNG } from 'pngjs';

const RECEIVE_BUFFER_BYTES = 4096;
/** Epson's printers take taller images, but many others don't. */
const MAX_BAND_ROWS = 256;
/** The cutter is 14 mm above the print head, at 8 rows per millimetre. */
const CUTTER_ROWS = 112;
const DEFAULT_LINE_ROWS = 30;

/** Commands that only affect text, with the number of their parameter bytes. */
const TEXT_SETTINGS: Record<string, number> = {
  ...{ 'ESC M': 1, 'ESC  ': 1, 'ESC {': 1, 'ESC -': 1, 'ESC E': 1, 'ESC t': 1, 'ESC $': 2, 'ESC \\': 2 },
  ...{ 'FS .': 0, 'FS -': 1, 'FS S': 2, 'GS B': 1, 'GS !': 1 },
};
const PREFIXES: Record<number, string> = { 16: 'DLE', 27: 'ESC', 28: 'FS', 29: 'GS' };
/** DLE EOT n, DLE ENQ n, DLE DC4 1 m t (pulse) and DLE DC4 8 (clear the buffers), in hex. */
const REAL_TIME = /10040[1-4]|10050[12]|1014010[01]0[1-8]|10140801031401060208/g;

export interface PrinterModel {
  /** The printable width in dots, a multiple of 8. The default is 576. */
  dots?: number;
  /** A printer answers everything (the default), everything but GS ( H, or nothing at all. */
  answers?: 'GS ( H' | 'GS r' | 'nothing';
  /** The print speed. If omitted, printing takes no time. A real printer manages about 1600. */
  rowsPerSecond?: number;
  /** Set if it ignores GS a, and so tells its state only when asked. */
  lacksAutomaticStatus?: true;
  /** It prints garbage after an image whose height is a multiple of this. */
  garblesAfterRows?: number;
  /** Set if it discards all ESC/POS. It greets each connection with its status in Star's format. */
  isStarRasterOnly?: true;
}

/**
 * Common models. The widths are from escpos-printer-db, and the POS-5890K's and the TSP143's quirks from their users' reports. Which
 * requests a model answers is assumed, so that each kind of answer occurs.
 */
export const PROFILES = {
  'Epson TM-T88V': { dots: 512 },
  'Epson TM-T88III': { dots: 512, answers: 'GS r' },
  'Epson TM-T20III': { dots: 576 },
  'Epson TM-T20II with 42 columns': { dots: 544 },
  'Epson TM-T70II with 58 mm paper': { dots: 416 },
  'Metapace T-1': { dots: 504, answers: 'GS r' },
  'Munbyn ITPP047': { dots: 512, answers: 'GS r', lacksAutomaticStatus: true },
  'Citizen CT-S651': { dots: 640, answers: 'GS r' },
  'Seiko RP-F10 with 58 mm paper': { dots: 432, answers: 'GS r' },
  'POS-5890K': { dots: 384, answers: 'nothing', garblesAfterRows: 48 },
  'Star TSP143': { dots: 576, answers: 'nothing', isStarRasterOnly: true },
} as const satisfies Record<string, PrinterModel>;
/** Star's automatic status of a printer that is ready. */
const STAR_STATUS = Buffer.from('2386000000000000000000', 'hex');

/** Returns the roll that a model holds. */
export function findRoll({ dots = 576 }: PrinterModel): 'roll80' | 'roll58' {
  return dots < 500 ? 'roll58' : 'roll80';
}

/** A piece of paper that has been cut off. */
export interface Piece {
  kind: 'piece';
  /** One buffer per row, with a bit per dot. The highest bit is on the left, and 1 is black. */
  rows: Buffer[];
  /** When the printer began its first image, in milliseconds since 1970. Undefined if it is blank. */
  startedAt: number | undefined;
  /** When the paper reaches the cutter, in milliseconds since 1970. */
  cutAt: number;
}

/** The interpreter pauses until more bytes have arrived, or to let the printer stop between two steps. */
type Steps<T = void> = Generator<'bytes' | 'step', T>;

export class ReceiptPrinter {
  /** The pieces of paper and the pulses to the cash drawer, in order. */
  readonly output: (Piece | { kind: 'pulse' })[] = [];
  readonly errors: string[] = [];
  /** The real-time commands that were executed although they were part of an image, in hex. */
  readonly firedInImages: string[] = [];
  /** The number of image rows that have been printed. */
  rowsPrinted = 0;
  port = 0;

  private readonly server = createServer({ noDelay: true }, (socket) => this.attach(socket));
  private readonly events = new EventEmitter().setMaxListeners(0);
  private readonly rowBytes: number;
  /** Only the first connection is served. The others wait for it to close. */
  private connections: Duplex[] = [];
  /** While the cable is out: the responses that are held up, and the connections that were attempted. */
  private unplugged: { responses: Buffer[]; attempts: Duplex[] } | undefined;
  private faults = { paper: false, cover: false, cutter: false };
  private isPaperLow = false;
  private buffer = Buffer.alloc(0);
  private lastBytes = '';
  private bytesTaken = 0;
  /** The positions, counted like `bytesTaken`, at which one connection's bytes end and those of the next begin. */
  private readonly seams: number[] = [];
  private sender: Duplex | undefined;
  private interpreter = this.interpret();
  private settings = defaultSettings();
  /** The paper from the last cut to the print head. */
  private paper: Buffer[] = [];
  private startedAt: number | undefined;
  private busyUntil = 0;
  private isPaperMoving = false;
  private timer?: NodeJS.Timeout;
  private running = false;

  constructor(readonly model: PrinterModel = {}) {
    this.rowBytes = (model.dots ?? 576) / 8;
    this.feed(CUTTER_ROWS);
  }

  /** Starts a printer that listens on `host`, by default on a free port. */
  static async start(model: PrinterModel = {}, host = '127.0.0.1', port = 0): Promise<ReceiptPrinter> {
    const printer = new ReceiptPrinter(model);
    await once(printer.server.listen(port, host), 'listening');
    printer.port = (printer.server.address() as AddressInfo).port;
    return printer;
  }

  /** Serves a connection. Call it directly to use a stream in place of a USB device. */
  attach(stream: Duplex): void {
    (this.unplugged?.attempts ?? this.connections).push(stream);
    if (this.model.isStarRasterOnly) stream.resume().write(STAR_STATUS);
    else stream.on('readable', () => this.run());
    stream.on('error', () => {});
    stream.on('close', () => {
      this.connections = this.connections.filter((other) => other !== stream);
      this.run();
    });
  }

  /** Switches the printer off. Throws if it has received anything wrong. */
  async close(): Promise<void> {
    this.powerCycle();
    for (const stream of this.unplugged?.attempts ?? []) stream.destroy();
    await new Promise((resolve) => this.server.close(resolve));
    if (this.errors.length > 0) throw new Error(`The printer found ${this.errors.length} errors: ${this.errors.slice(0, 5).join('; ')}`);
  }

  get pieces(): Piece[] {
    return this.output.filter((item) => item.kind === 'piece');
  }

  get pulses(): number {
    return this.output.length - this.pieces.length;
  }

  /** Calls `action` as soon as `condition` holds, before the printer prints another row or executes another command. */
  when(condition: () => boolean, action: () => void): void {
    const check = () => {
      if (!condition()) return;
      this.events.off('step', check);
      action();
    };
    this.events.on('step', check);
    check();
  }

  /** Resolves once `condition` holds, for example `() => printer.pieces.length === 3`. */
  until(condition: () => boolean): Promise<void> {
    return new Promise((resolve) => this.when(condition, resolve));
  }

  /** Runs out of paper, opens the cover or jams the cutter, or undoes that. Without a fault, the printer continues where it stopped. */
  setFault(fault: 'paper' | 'cover' | 'cutter', present: boolean): void {
    this.faults[fault] = present;
    this.sendAutomaticStatus();
    this.run();
  }

  /** Sets the near-end sensor, which does not stop the printer. */
  setPaperLow(isLow: boolean): void {
    this.isPaperLow = isLow;
    this.sendAutomaticStatus();
  }

  /** Simulates a pulled cable: no data gets through, and neither end is notified. The printer still prints what is in its buffer. */
  pullCable(): void {
    this.unplugged ??= { responses: [], attempts: [] };
  }

  /** TCP now delivers what was held up. After a long outage it would not: call `dropConnection` first. */
  plugIn(): void {
    const { responses = [], attempts = [] } = this.unplugged ?? {};
    this.unplugged = undefined;
    // The OS accepted these connections while the cable was out. On a real network they would have failed.
    for (const stream of attempts) stream.destroy();
    for (const response of responses) this.connections[0]?.write(response);
    this.run();
  }

  /** Resets the connections, and loses what was under way. The printer keeps its buffer, and stays in the middle of its command. */
  dropConnection(): void {
    for (const stream of this.connections.splice(0)) {
      if (stream instanceof Socket && stream.remotePort && stream.writable) stream.resetAndDestroy();
      else stream.destroy();
    }
    if (this.unplugged) this.unplugged.responses = [];
  }

  /** Loses the connection, the buffer and the settings. What has been printed stays on the roll. */
  powerCycle(): void {
    clearTimeout(this.timer);
    this.dropConnection();
    this.clearBuffers();
    this.settings = defaultSettings();
    this.faults.cutter = false;
  }

  private get offline(): boolean {
    return this.faults.paper || this.faults.cover || this.faults.cutter;
  }

  private clearBuffers(): void {
    this.buffer = Buffer.alloc(0);
    this.interpreter = this.interpret();
  }

  /** Receives and prints until it has to wait for bytes, for the paper to move, or for the end of a fault. */
  private run(): void {
    if (this.running) return;
    this.running = true;
    clearTimeout(this.timer);
    // A printer does not make up for the time that it stood still.
    if (!this.isPaperMoving) this.busyUntil = Math.max(this.busyUntil, performance.now());
    for (;;) {
      const received = this.receive();
      const waitMs = this.busyUntil - performance.now();
      this.isPaperMoving = waitMs > 1;
      if (this.isPaperMoving) this.timer = setTimeout(() => this.run(), waitMs);
      const stepped = !this.offline && !this.isPaperMoving && this.interpreter.next().value === 'step';
      this.events.emit('step');
      if (!received && !stepped) break;
      clearTimeout(this.timer);
    }
    this.running = false;
  }

  /** Fills the buffer. Real-time commands are executed on arrival, wherever they are, so a full buffer holds them up too. */
  private receive(): boolean {
    const stream = this.connections[0];
    const room = RECEIVE_BUFFER_BYTES - this.buffer.length;
    if (!stream || this.unplugged || room === 0 || this.model.isStarRasterOnly) return false;
    const chunk: Buffer | null = stream.read(Math.min(room, stream.readableLength));
    if (!chunk) return false;
    if (stream !== this.sender) this.seams.push(this.bytesTaken + this.buffer.length);
    this.sender = stream;
    this.buffer = Buffer.concat([this.buffer, chunk]);
    const commands = findRealTimeCommands(this.lastBytes, chunk);
    this.lastBytes = (this.lastBytes + chunk.subarray(-10).toString('hex')).slice(-20);
    for (const { command, rest } of commands) this.executeRealTime(command, rest);
    return true;
  }

  private executeRealTime(command: string, rest: Buffer): void {
    const { paper, cover, cutter } = this.faults;
    const n = Number(command[5]);
    if (command.startsWith('1004')) {
      const status = [
        bits(this.offline, 0x08),
        bits(cover, 0x04) | bits(paper, 0x20) | bits(cutter, 0x40),
        bits(cutter, 0x08),
        bits(paper, 0x6c) | bits(this.isPaperLow, 0x0c),
      ];
      this.respond(0x12 | status[n - 1]!);
    } else if (command.startsWith('101401')) {
      this.output.push({ kind: 'pulse' });
    } else if (n === 8 || cutter) {
      if (n !== 1) {
        this.clearBuffers();
        this.buffer = Buffer.from(rest);
      }
      if (cutter) this.setFault('cutter', false);
      if (n === 8) this.respond(0x37, 0x25, 0);
    }
  }

  private respond(...bytes: number[]): void {
    if (this.model.answers === 'nothing') return;
    if (this.unplugged) this.unplugged.responses.push(Buffer.from(bytes));
    else if (this.connections[0]?.writable) this.connections[0].write(Buffer.from(bytes));
  }

  private sendAutomaticStatus(): void {
    const { paper, cover, cutter } = this.faults;
    if (this.settings.automaticStatus && !this.model.lacksAutomaticStatus)
      this.respond(
        0x10 | bits(this.offline, 0x08) | bits(cover, 0x20),
        bits(cutter, 0x08),
        bits(paper, 0x0f) | bits(this.isPaperLow, 0x03),
        0,
      );
  }

  private *take(count: number): Steps<Buffer> {
    while (this.buffer.length < count) yield 'bytes';
    const bytes = this.buffer.subarray(0, count);
    this.buffer = this.buffer.subarray(count);
    this.bytesTaken += count;
    return bytes;
  }

  /** Takes a parameter of one or two bytes. It is an error if `allowed` is given and does not contain it. */
  private *parameter(command: string, size: 1 | 2, allowed?: number[]): Steps<number> {
    const value = (yield* this.take(size)).readUIntLE(0, size);
    if (allowed && !allowed.includes(value)) this.errors.push(`${command} does not take ${value}`);
    return value;
  }

  private *interpret(): Steps {
    for (;;) {
      const [start, errorCount] = [this.bytesTaken, this.errors.length];
      const byte = yield* this.parameter('', 1);
      if (PREFIXES[byte]) yield* this.execute(`${PREFIXES[byte]} ${(yield* this.take(1)).toString('latin1')}`);
      else if (byte === 0x0a) this.feed(this.settings.lineRows);
      // Skip a run of padding in one step, because thousands of single steps would take much of a test's time.
      else if (byte === 0) yield* this.take(countLeadingZeros(this.buffer));
      else if (byte !== 0x0d) this.errors.push(`The byte ${byte} is not part of a command`);
      // It is not the sender's fault if a lost connection splits a command.
      if (this.seams.some((seam) => start < seam && seam < this.bytesTaken)) this.errors.length = errorCount;
      yield 'step';
    }
  }

  private *execute(command: string): Steps<unknown> {
    const byte = (...allowed: number[]) => this.parameter(command, 1, allowed.length > 0 ? allowed : undefined);
    switch (command) {
      // Real-time commands have been executed on arrival.
      case 'DLE \x04':
        return yield* byte(1, 2, 3, 4);
      case 'DLE \x05':
        return yield* byte(1, 2);
      case 'DLE \x14':
        return yield* this.take((yield* byte(1, 8)) === 1 ? 2 : 7);
      case 'ESC @':
        return Object.assign(this.settings, defaultSettings());
      case 'ESC 2':
        return Object.assign(this.settings, { lineRows: DEFAULT_LINE_ROWS });
      case 'ESC 3':
        return Object.assign(this.settings, { lineRows: yield* byte() });
      case 'ESC a':
        return Object.assign(this.settings, { alignment: (yield* byte(0, 1, 2, 48, 49, 50)) % 48 });
      case 'GS L':
        return yield* this.parameter(command, 2, [0]);
      case 'GS W':
        return yield* this.parameter(command, 2, [this.rowBytes * 8]);
      case 'ESC J':
        return this.feed(yield* byte());
      case 'ESC d':
        return this.feed((yield* byte()) * this.settings.lineRows);
      case 'ESC p':
        yield* byte(0, 1, 48, 49);
        if ((yield* this.take(2))[0] === 0) this.errors.push('A pulse of 0 ms opens no drawer');
        return this.output.push({ kind: 'pulse' });
      case 'GS v':
        yield* byte(48);
        yield* byte(0, 48);
        return yield* this.printImage(yield* this.parameter(command, 2), yield* this.parameter(command, 2));
      case 'GS V':
        if ((yield* byte(0, 1, 48, 49, 65, 66)) >= 65) this.feed(CUTTER_ROWS + (yield* byte()));
        return this.cut();
      case 'GS a':
        this.settings.automaticStatus = ((yield* byte()) & 0x0e) !== 0;
        return this.sendAutomaticStatus();
      case 'GS r':
        yield* byte(1, 2, 49, 50);
        return this.respond(bits(this.isPaperLow, 0x03));
      case 'GS (': {
        const name = (yield* this.take(1)).toString('latin1');
        const body = (yield* this.take(Math.min(RECEIVE_BUFFER_BYTES, yield* this.parameter(command, 2)))).toString('latin1');
        if (!/^H00[ -~]{4}$/.test(name + body)) return this.errors.push(`GS ( ${name} is unknown or malformed`);
        return this.model.answers !== 'GS r' && this.respond(0x37, 0x22, ...Buffer.from(body.slice(2)), 0);
      }
      default:
        if (command in TEXT_SETTINGS) return yield* this.take(TEXT_SETTINGS[command]!);
        return this.errors.push(`${JSON.stringify(command)} is unknown`);
    }
  }

  private *printImage(widthBytes: number, height: number): Steps {
    if (widthBytes < 1 || widthBytes > this.rowBytes) this.errors.push(`An image is ${widthBytes * 8} dots wide`);
    if (height < 1 || height > MAX_BAND_ROWS) this.errors.push(`An image is ${height} rows tall`);
    if (height % (this.model.garblesAfterRows ?? Number.NaN) === 0) this.errors.push(`Garbage follows an image of ${height} rows`);
    this.startedAt ??= performance.timeOrigin + performance.now();
    const left = Math.max(0, ((this.rowBytes - widthBytes) * this.settings.alignment) >> 1);
    let before = '';
    for (let y = 0; y < height; y++) {
      const dots = yield* this.take(Math.min(widthBytes, RECEIVE_BUFFER_BYTES));
      this.firedInImages.push(...findRealTimeCommands(before, dots).map(({ command }) => command));
      before = dots.toString('hex').slice(-20);
      this.feed(1);
      dots.copy(this.paper.at(-1)!, left);
      this.rowsPrinted++;
      yield 'step';
    }
  }

  private feed(rows: number): void {
    for (let y = 0; y < rows; y++) this.paper.push(Buffer.alloc(this.rowBytes));
    // Catch up by at most 20 ms after a late timer.
    if (this.model.rowsPerSecond)
      this.busyUntil = Math.max(this.busyUntil, performance.now() - 20) + (rows * 1000) / this.model.rowsPerSecond;
  }

  private cut(): void {
    const rows = this.paper.splice(0, this.paper.length - CUTTER_ROWS);
    if (this.paper.some((row) => row.some(Boolean))) this.errors.push('The cut goes through the print, because the paper was not fed');
    const cutAt = performance.timeOrigin + Math.max(this.busyUntil, performance.now());
    if (rows.length > 0) this.output.push({ kind: 'piece', rows, startedAt: this.startedAt, cutAt });
    this.startedAt = undefined;
  }
}

const defaultSettings = () => ({ lineRows: DEFAULT_LINE_ROWS, alignment: 0, automaticStatus: false });
const countLeadingZeros = (bytes: Buffer) => (bytes.some(Boolean) ? bytes.findIndex(Boolean) : bytes.length);
const bits = (condition: boolean, mask: number) => (condition ? mask : 0);

/** Finds the real-time commands that end in `bytes`, each with the bytes after it. `before` is what preceded `bytes`, in hex. */
function findRealTimeCommands(before: string, bytes: Buffer): { command: string; rest: Buffer }[] {
  return [...(before + bytes.toString('hex')).matchAll(REAL_TIME)].flatMap(({ 0: command, index }) => {
    const end = index + command.length - before.length;
    return index % 2 === 0 && end > 0 ? [{ command, rest: bytes.subarray(end / 2) }] : [];
  });
}

/** Draws a piece as a PNG, with the 4 mm on either side that the print head can't reach. */
export function drawPiece({ rows }: Pick<Piece, 'rows'>): Buffer {
  const margin = 32;
  const [width, height] = [rows[0]!.length * 8 + 2 * margin, rows.length];
  const data = Buffer.alloc(width * height, 255);
  for (const [y, row] of rows.entries()) {
    for (let x = 0; x < row.length * 8; x++) if (row[x >> 3]! & (0x80 >> (x & 7))) data[y * width + margin + x] = 0;
  }
  return PNG.sync.write({ width, height, data }, { colorType: 0, inputColorType: 0, inputHasAlpha: false, filterType: 0 });
}

/** Returns the texts of the QR codes on a piece. Needs `zbarimg`. */
export function readCodes(piece: Pick<Piece, 'rows'>): string[] {
  const args = ['--quiet', '--raw', '--nodbus', '-Sdisable', '-Sqrcode.enable', 'png:-'];
  try {
    return execFileSync('zbarimg', args, { input: drawPiece(piece), encoding: 'utf8' })
      .trimEnd()
      .split('\n');
  } catch (error) {
    const nothingFound = (error as { status?: number }).status === 4;
    if (nothingFound) return [];
    throw error;
  }
}
