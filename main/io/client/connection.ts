import { once } from 'node:events';
import net from 'node:net';
import { isMutating, type Request } from '../../../shared/api/requests';
import type { ProgressResponse, Response } from '../../../shared/api/responses';
import { CHANGE_TIMEOUT_MS, DEFAULT_REQUEST_TIMEOUT_MS } from '../../../shared/commands/fields.format';
import { NO_SITE, type SiteFormat } from '../../../shared/i18n/formatters';
import type { NameEvent } from '../../../shared/terminal/definition';
import { formatImportLine } from '../../../shared/terminal/handIn/import';
import { tryParseJson } from '../../lib/json';
import { withTimeout } from '../../lib/timeout';
import { findEndpoint } from './address';
import { type EndpointReply, LineReader, REQUEST_LINE_MAX_BYTES } from './protocol';

/** The maximum size of a response, in bytes. Even `show` with 10,000 full log entries stays far below this limit. */
const REPLY_LINE_MAX_BYTES = 256 * 1024 * 1024;
/** How long the client waits for a response beyond the request's own timeout. */
const RESPONSE_GRACE_MS = 3_000;
const READ_TIMEOUT_MS = 15_000;
/** The time limit for connecting. Without one, connecting to a Windows named pipe would wait for as long as its server is busy. */
const CONNECT_TIMEOUT_MS = 5_000;

interface PendingRequest {
  readonly request: Request;
  readonly resolve: (response: Response) => void;
  readonly onProgress: (progress: ProgressResponse) => void;
  /** See `EndpointReply`. */
  slowdown?: number;
}

/** Reports whether a kiosk of this machine runs in the data folder. */
export async function isKioskRunning(dataFolder: string): Promise<boolean> {
  const connection = await findEndpoint(dataFolder)
    .then(Connection.open)
    .catch(() => null);
  connection?.close();
  return connection !== null;
}

/** A client's connection to a kiosk's local socket. Requests may overlap. Each gets exactly one response, even if the kiosk dies. */
export class Connection {
  private readonly pending = new Map<number, PendingRequest>();
  private seq = 0;
  private isClosed = false;
  private closeCause = 'the kiosk ended before it answered';
  private siteFormat = NO_SITE;
  private readonly eventNames = new Map<string, string>();

  private constructor(private readonly socket: net.Socket) {
    const lineReader = new LineReader(REPLY_LINE_MAX_BYTES, { onLine: (line) => this.onLine(line), onTooLong: () => socket.destroy() });
    socket.on('data', (chunk: Buffer) => lineReader.add(chunk));
    socket.on('error', () => socket.destroy());
    socket.on('close', () => this.onClose());
  }

  /** Connects to a kiosk's local socket. @throws the system's error if nothing is listening, or TimeoutError */
  static async open(address: string): Promise<Connection> {
    const socket = net.connect(address);
    try {
      await withTimeout(once(socket, 'connect'), CONNECT_TIMEOUT_MS, 'connecting');
      return new Connection(socket);
    } catch (error) {
      socket.destroy();
      throw error;
    }
  }

  /** How the site writes amounts and times. It is known once the first response has arrived. */
  get format(): SiteFormat {
    return this.siteFormat;
  }

  /** Knows the events of the responses that have arrived. */
  readonly nameEvent: NameEvent = (id) => this.eventNames.get(id) ?? id;

  get closed(): boolean {
    return this.isClosed;
  }

  /**
   * Sends a request. It never rejects: a timeout or a lost connection also yields a response, with the reason `timeout` or `unreachable`.
   */
  execute(request: Request, onProgress: (progress: ProgressResponse) => void = () => {}): Promise<Response> {
    if (!this.socket.writable)
      return Promise.resolve(createClientRefusal(request, 'unreachable', 'the kiosk has ended; this request was not sent'));
    this.seq += 1;
    const { seq } = this;
    const line = JSON.stringify({ seq, request });
    if (Buffer.byteLength(line) > REQUEST_LINE_MAX_BYTES)
      return Promise.resolve(createClientRefusal(request, 'bad_request', 'this request is too large, and was not sent'));
    const response = new Promise<Response>((resolve) => this.pending.set(seq, { request, resolve, onProgress }));
    this.socket.write(`${line}\n`);
    const timeoutMs = responseTimeoutMs(request);
    return withTimeout(response, timeoutMs, request.op)
      .catch((error: Error) => {
        const { slowdown = 1 } = this.pending.get(seq)!;
        if (slowdown === 1) throw error;
        return withTimeout(response, (slowdown - 1) * timeoutMs, request.op);
      })
      .catch(() => createFallbackResponse(request, 'the kiosk does not answer'))
      .finally(() => this.pending.delete(seq));
  }

  /** Closes the connection immediately. A hung kiosk would never close its side, and the open socket would keep this process alive. */
  close(): void {
    this.closeCause = 'the client has stopped waiting';
    this.socket.destroy();
  }

  private onLine(line: string): void {
    const reply = tryParseJson(line) as EndpointReply | undefined;
    // Invalid JSON means that the other end is not a kiosk, or that the kiosk died in the middle of the line.
    if (reply === undefined) this.socket.destroy();
    else if ('progress' in reply) this.pending.get(reply.seq)?.onProgress(reply.progress);
    else if ('slowdown' in reply) Object.assign(this.pending.get(reply.seq) ?? {}, { slowdown: reply.slowdown });
    else {
      this.siteFormat = reply.format ?? NO_SITE;
      for (const [id, name] of reply.eventNames ?? []) this.eventNames.set(id, name);
      this.pending.get(reply.seq)?.resolve(reply.answer);
    }
  }

  private onClose(): void {
    this.isClosed = true;
    for (const { request, resolve } of this.pending.values()) resolve(responseOnClose(request, this.closeCause));
  }
}

function responseTimeoutMs(request: Request): number {
  if (!isMutating(request)) return request.op === 'pass-list' ? CHANGE_TIMEOUT_MS : READ_TIMEOUT_MS;
  const defaultMs = ['add_kiosk', 'change', 'retire', 'update', 'import', 'list'].includes(request.op)
    ? CHANGE_TIMEOUT_MS
    : DEFAULT_REQUEST_TIMEOUT_MS;
  return (request.timeoutMs ?? defaultMs) + RESPONSE_GRACE_MS;
}

/** Returns the response to a request whose connection was lost. For `exit` and `stop`, losing the connection means success. */
function responseOnClose(request: Request, cause: string): Response {
  if (request.op === 'exit' || request.op === 'stop') return { ok: true, op: request.op };
  return createFallbackResponse(request, cause);
}

/** Returns a substitute for a response that never arrived. If the request changes the state, its outcome is unknown. */
function createFallbackResponse(request: Request, cause: string): Response {
  if (!isMutating(request)) return createClientRefusal(request, 'unreachable', cause);
  const advice =
    request.op === 'import'
      ? `a part may be in already, and nothing counts twice if you repeat it at this kiosk: ${formatImportLine(request)}`
      : `repeat it, at any kiosk that has a majority, with --id ${request.id ?? 'ID'}`;
  return createClientRefusal(request, 'timeout', `${cause}: outcome unknown, the request may still complete; ${advice}`);
}

/** Builds a refusal on the client side, for a request that the kiosk did not answer. */
export function createClientRefusal(request: Request, reason: 'timeout' | 'unreachable' | 'bad_request', message: string): Response {
  return { ok: false, op: request.op, ...('id' in request && request.id !== undefined ? { requestId: request.id } : {}), reason, message };
}
