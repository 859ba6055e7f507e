import { createWriteStream, type WriteStream } from 'node:fs';
import { finished } from 'node:stream/promises';
import type { Request } from '../../shared/api/requests';
import type { KioskId } from '../../shared/ballot';
import type { Connections } from '../harness/connections';
import { type Attempt, type Call, type HistoryLine, toAttempt } from './history';

/** The clock of a history. It is monotonic, and counts ms. */
export function now(): number {
  return performance.now();
}

/** Sends the clients' requests and records the history. Each line is also written to a file, so that it survives a crash of this process. */
export class Requester {
  readonly history: HistoryLine[] = [];
  readonly problems: string[] = [];
  private readonly file: WriteStream;

  constructor(
    private readonly connections: Connections,
    path: string,
  ) {
    this.file = createWriteStream(path);
  }

  /** @param last for `show`, the number of log entries to return */
  async ask(client: string, kiosk: KioskId, call: Call, timeoutMs: number, last = 1): Promise<Attempt> {
    const start = now();
    const response = await this.connections.ask(kiosk, toRequest(call, timeoutMs, last));
    if (!response.ok && response.reason === 'bad_request')
      this.problems.push(`kiosk ${kiosk} does not understand ${call.op}: ${response.message}`);
    const attempt = toAttempt({ client, kiosk, start, end: now() }, call, response);
    this.record(attempt);
    return attempt;
  }

  record(line: HistoryLine): void {
    this.history.push(line);
    this.file.write(`${JSON.stringify(line)}\n`);
  }

  async close(): Promise<void> {
    await finished(this.file.end());
  }
}

function toRequest(call: Call, timeoutMs: number, last: number): Request {
  if (call.op === 'show') return { op: 'show', last };
  const { requestId: id, ...fields } = call;
  if (call.op !== 'change') return { ...fields, ...(call.op === 'void' && { reason: 'changed their mind' }), id, timeoutMs } as Request;
  const [change, kiosk] = call.change.split(' ');
  return { ...(change === 'add' ? { op: 'add_kiosk' } : { op: 'change', change }), kiosk: Number(kiosk), id, timeoutMs } as Request;
}
