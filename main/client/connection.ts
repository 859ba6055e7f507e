import { once } from 'node:events';
import net from 'node:net';
import type { EndpointReply } from '../../shared/api/endpoint';
import { type ChangingRequest, isChanging, type Request } from '../../shared/api/requests';
import type { ProgressResponse, Response } from '../../shared/api/responses';
import { BUY_TIMEOUT_MS, CHANGE_TIMEOUT_MS } from '../../shared/commands/fields';
import { NO_CURRENCY } from '../../shared/domain/money';
import { withTimeout } from '../../shared/timeout';
import { LineReader } from './lines';

/** Longest answer in bytes. `show` with 10,000 full entries stays far below it. */
const REPLY_LINE_MAX = 256 * 1024 * 1024;
/** Added to the request's own timeout before the kiosk counts as not answering. */
const GRACE_MS = 3_000;
/** Timeout of a read. */
const READ_PATIENCE_MS = 15_000;
/** Timeout of connecting. A named pipe of Windows waits for its server. */
const CONNECT_MS = 5_000;

interface Waiting {
  readonly request: Request;
  readonly resolve: (response: Response) => void;
  readonly onProgress: (progress: ProgressResponse) => void;
}

/** A client's connection to a kiosk's local socket. Requests may overlap. Each gets exactly one answer, even if the kiosk dies. */
export class Connection {
  private readonly waiting = new Map<number, Waiting>();
  private seq = 0;
  private lost = false;
  private siteCurrency = NO_CURRENCY;

  private constructor(private readonly socket: net.Socket) {
    const lines = new LineReader(REPLY_LINE_MAX, { onLine: (line) => this.read(line), onTooLong: () => socket.destroy() });
    socket.on('data', (chunk: Buffer) => lines.add(chunk));
    socket.on('error', () => socket.destroy());
    socket.on('close', () => this.end());
  }

  /** @throws the system's error if no process listens there, or TimeoutError */
  static async open(address: string): Promise<Connection> {
    const socket = net.connect(address);
    try {
      await withTimeout(once(socket, 'connect'), CONNECT_MS, 'connecting');
      return new Connection(socket);
    } catch (error) {
      socket.destroy();
      throw error;
    }
  }

  /** The currency of the amounts in all answers, from the first answer on. */
  get currency(): string {
    return this.siteCurrency;
  }

  get closed(): boolean {
    return this.lost;
  }

  execute(request: Request, onProgress: (progress: ProgressResponse) => void = () => {}): Promise<Response> {
    if (!this.socket.writable) return Promise.resolve(refusal(request, 'unreachable', 'the kiosk has ended; this request was not sent'));
    this.seq += 1;
    const { seq } = this;
    const response = new Promise<Response>((resolve) => this.waiting.set(seq, { request, resolve, onProgress }));
    this.socket.write(`${JSON.stringify({ seq, request })}\n`);
    withTimeout(response, patienceMs(request), request.op).catch(() => this.settle(seq, silent(request)));
    return response;
  }

  /** Closes at once. A kiosk that hangs would never close its side, and the open socket would keep this program from ending. */
  close(): void {
    this.socket.destroy();
  }

  private read(line: string): void {
    let reply: EndpointReply;
    try {
      reply = JSON.parse(line) as EndpointReply;
    } catch {
      // This is not a kiosk, or it died in the middle of the line.
      this.socket.destroy();
      return;
    }
    if ('progress' in reply) this.waiting.get(reply.seq)?.onProgress(reply.progress);
    else {
      this.siteCurrency = reply.currency ?? NO_CURRENCY;
      this.settle(reply.seq, reply.answer);
    }
  }

  private settle(seq: number, response: Response): void {
    const waiting = this.waiting.get(seq);
    if (waiting === undefined) return;
    this.waiting.delete(seq);
    waiting.resolve(response);
  }

  private end(): void {
    this.lost = true;
    for (const [seq, { request }] of this.waiting) this.settle(seq, unanswered(request));
  }
}

function patienceMs(request: Request): number {
  if (!isChanging(request)) return READ_PATIENCE_MS;
  const given = request.op === 'add_kiosk' || request.op === 'change' ? CHANGE_TIMEOUT_MS : BUY_TIMEOUT_MS;
  return (request.timeoutMs ?? given) + GRACE_MS;
}

/** The connection was lost before the answer. */
function unanswered(request: Request): Response {
  if (request.op === 'exit' || request.op === 'stop') return { ok: true, op: request.op };
  return without(request, 'the kiosk ended before it answered');
}

/** The process exists but does not answer: it is paused or overloaded. */
function silent(request: Request): Response {
  return without(request, 'the kiosk does not answer');
}

/** The answer for a request without one. If the request changes state, its outcome is unknown. */
function without(request: Request, what: string): Response {
  return isChanging(request) ? unknown(request, what) : refusal(request, 'unreachable', what);
}

function unknown(request: ChangingRequest, what: string): Response {
  return refusal(
    request,
    'timeout',
    `${what}: outcome unknown, the request may still complete; repeat it, here or at another kiosk, with --id ${request.id ?? 'ID'}`,
  );
}

function refusal(request: Request, reason: 'timeout' | 'unreachable', message: string): Response {
  return { ok: false, op: request.op, ...('id' in request && request.id !== undefined ? { requestId: request.id } : {}), reason, message };
}
