import { once } from 'node:events';
import { chmod, rm } from 'node:fs/promises';
import net from 'node:net';
import type { Response } from '../../../shared/api/responses';
import type { KioskService } from '../../../shared/api/service';
import { requestIdSchema } from '../../../shared/domain/ids';
import { explainIssues } from '../../../shared/domain/site/site';
import { tryParseJson } from '../../lib/json';
import { prepareEndpoint } from './address';
import { type EndpointReply, type EndpointRequest, endpointRequestSchema, LineReader, REQUEST_LINE_MAX_BYTES } from './protocol';
import { Turns } from './turns';
import { UnreadResponses } from './unread';

/** The socket's file mode, which lets only the owner use it. Until the mode is set, the socket is protected by its private folder. */
const SOCKET_MODE = 0o600;
/** The maximum number of requests in flight per client. At this limit its socket is paused. */
const IN_FLIGHT_MAX = 1_024;
/** How many lines of one client are handled per turn of the event loop. A burst would otherwise hold up heartbeats, and cause an election. */
export const LINES_PER_TURN = 32;
/** How long a closing endpoint waits for clients to read their last responses. */
const CLOSE_TIMEOUT_MS = 1_000;

export interface Endpoint {
  readonly address: string;
  /** Stops accepting requests. Resolves when the requests in flight have been answered and all clients have disconnected. */
  close(): Promise<void>;
}

/**
 * Opens the socket for local clients. It carries JSON lines, and only the user who owns it can connect. A socket file left by a killed
 * process is replaced. That is safe, because the lock on the journal ensures that no other process is using this data folder.
 * @throws Error with a message for the operator if the socket can't be opened
 */
export async function startEndpoint(dataFolder: string, service: KioskService): Promise<Endpoint> {
  const address = await prepareEndpoint(dataFolder);
  const clients = new Set<ClientConnection>();
  const turns = new Turns();
  const unread = new UnreadResponses();
  const server = net.createServer((socket) => {
    const client = new ClientConnection(socket, service, turns, unread);
    clients.add(client);
    socket.once('close', () => clients.delete(client));
  });
  // Ignore server errors: failing to accept a connection must not crash the kiosk.
  server.on('error', () => undefined);
  try {
    if (process.platform !== 'win32') await rm(address, { force: true });
    await once(server.listen(address), 'listening');
    if (process.platform !== 'win32') await chmod(address, SOCKET_MODE);
  } catch (error) {
    server.close();
    const { code, message } = error as NodeJS.ErrnoException;
    throw new Error(`the socket for local clients can't be opened at ${address} (${code ?? message})`);
  }
  return {
    address,
    close: () =>
      new Promise((resolve) => {
        const closeTimer = setTimeout(() => {
          for (const client of clients) client.destroy();
        }, CLOSE_TIMEOUT_MS);
        server.close(() => {
          clearTimeout(closeTimer);
          resolve();
        });
        for (const client of clients) client.finish();
      }),
  };
}

class ClientConnection {
  private inFlight = 0;
  /** The total length of the lines of the requests in flight. */
  private inFlightLength = 0;
  private isFinishing = false;
  /** The lines that wait for a later turn of the event loop. The socket is paused meanwhile. */
  private readonly lines: string[] = [];
  private readonly lineReader = new LineReader(REQUEST_LINE_MAX_BYTES, {
    onLine: (line) => this.lines.push(line),
    onTooLong: () => this.respond(0, badRequest(`a line has at most ${REQUEST_LINE_MAX_BYTES} bytes`)),
  });

  constructor(
    private readonly socket: net.Socket,
    private readonly service: KioskService,
    private readonly turns: Turns,
    private readonly unread: UnreadResponses,
  ) {
    // An error ends only this client's connection.
    socket.on('error', () => socket.destroy());
    socket.on('data', (chunk: Buffer) => {
      this.lineReader.add(chunk);
      this.handleLines();
    });
    socket.on('drain', () => this.applyBackpressure());
    for (const event of ['drain', 'close'])
      socket.on(event, () => {
        unread.remove(socket);
        turns.advance();
      });
  }

  /** Closes the connection once the requests in flight have their responses. */
  finish(): void {
    this.isFinishing = true;
    this.socket.pause();
    if (this.inFlight === 0) this.socket.destroySoon();
  }

  destroy(): void {
    this.socket.destroy();
  }

  private handleLines(): void {
    for (const line of this.lines.splice(0, LINES_PER_TURN)) void this.handle(line);
    if (this.lines.length > 0) setImmediate(() => this.handleLines());
    this.applyBackpressure();
  }

  /**
   * Handles one request line. The service returns refusals as values, so an exception means an internal error in the kiosk.
   * Exceptions are deliberately not caught, so that the process exits.
   */
  private async handle(line: string): Promise<void> {
    if (line.trim() === '' || this.isFinishing) return;
    const value = tryParseJson(line);
    // A client that has left can't read a page. Its commands still count, because it may have closed its end right after sending them.
    if (!this.socket.writable && asRecord(asRecord(value).request).op === 'show') return;
    const parsed = parseRequest(value);
    if (!parsed.ok) {
      this.respond(parsed.seq, parsed.response);
      return;
    }
    const { seq, request } = parsed.value;
    const turn = { op: request.op, socket: this.socket };
    const caller = { hasLeft: () => !this.socket.writable, waitForTurn: () => this.turns.wait(turn) };
    this.inFlight += 1;
    this.inFlightLength += line.length;
    const { slowdown } = this.service;
    if (slowdown > 1) this.reply({ seq, slowdown });
    const response = await this.service.handle(request, { kind: 'operator', caller }, (progress) => {
      // Progress updates are optional, so drop them if the client is reading too slowly.
      if (!this.socket.writableNeedDrain) this.reply({ seq, progress });
    });
    this.inFlight -= 1;
    this.inFlightLength -= line.length;
    this.respond(seq, response);
    this.turns.end(turn);
    if (this.isFinishing && this.inFlight === 0) this.socket.destroySoon();
  }

  private respond(seq: number, response: Response): void {
    const eventNames = listEvents(response).map((id) => [id, this.service.nameEvent(id)] as const);
    this.reply({ seq, format: this.service.format, ...(eventNames.length > 0 && { eventNames }), answer: response });
  }

  private reply(reply: EndpointReply): void {
    if (!this.socket.writable) return;
    this.socket.write(`${JSON.stringify(reply)}\n`);
    this.unread.add(this.socket);
    this.applyBackpressure();
  }

  /** Reads requests only as fast as the client reads responses. */
  private applyBackpressure(): void {
    const isFull = this.inFlight >= IN_FLIGHT_MAX || this.inFlightLength >= REQUEST_LINE_MAX_BYTES;
    if (this.isFinishing || this.lines.length > 0 || isFull || this.socket.writableNeedDrain) this.socket.pause();
    else this.socket.resume();
  }
}

/** Returns the ids of the events that a successful response is about. */
function listEvents(response: Response): readonly string[] {
  if (!response.ok) return [];
  if (response.op === 'buy') return response.items.map(({ event }) => event);
  return 'event' in response ? [response.event] : [];
}

type ParsedRequest =
  { readonly ok: true; readonly value: EndpointRequest } | { readonly ok: false; readonly seq: number; readonly response: Response };

function parseRequest(value: unknown): ParsedRequest {
  if (value === undefined) return { ok: false, seq: 0, response: badRequest('this line is not JSON') };
  const parsed = endpointRequestSchema.safeParse(value);
  if (parsed.success) return { ok: true, value: parsed.data };
  const { seq, request } = asRecord(value);
  const { op, id } = asRecord(request);
  return {
    ok: false,
    seq: typeof seq === 'number' ? seq : 0,
    response: badRequest(explainIssues(parsed.error.issues), op, id),
  };
}

function asRecord(value: unknown): Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : {};
}

function badRequest(message: string, op?: unknown, id?: unknown): Response {
  const requestId = requestIdSchema.safeParse(id);
  return {
    ok: false,
    op: typeof op === 'string' ? op : 'unknown',
    ...(requestId.success ? { requestId: requestId.data } : {}),
    reason: 'bad_request',
    message,
  };
}
