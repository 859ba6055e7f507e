import { z } from 'zod';
import { requestSchema } from '../../../shared/api/requests';
import type { ProgressResponse, Response } from '../../../shared/api/responses';
import type { SiteFormat } from '../../../shared/i18n/formatters';

const NEWLINE = 0x0a;

export interface LineHandlers {
  /** Called with each complete line, without its newline. */
  readonly onLine: (line: string) => void;
  /** Called once for a line that exceeds `maxBytes`. The rest of that line is discarded. */
  readonly onTooLong: () => void;
}

/** Splits a byte stream into UTF-8 lines. It buffers at most `maxBytes` per line. */
export class LineReader {
  private chunks: Buffer[] = [];
  private byteCount = 0;
  private dropping = false;

  constructor(
    private readonly maxBytes: number,
    private readonly handlers: LineHandlers,
  ) {}

  add(chunk: Buffer): void {
    let from = 0;
    for (let end = chunk.indexOf(NEWLINE); end !== -1; end = chunk.indexOf(NEWLINE, from)) {
      this.append(chunk.subarray(from, end));
      this.endLine();
      from = end + 1;
    }
    this.append(chunk.subarray(from));
  }

  private append(piece: Buffer): void {
    if (this.dropping || piece.length === 0) return;
    if (this.byteCount + piece.length > this.maxBytes) {
      this.dropping = true;
      this.chunks = [];
      this.byteCount = 0;
      this.handlers.onTooLong();
      return;
    }
    this.chunks.push(piece);
    this.byteCount += piece.length;
  }

  private endLine(): void {
    const { chunks, dropping } = this;
    this.chunks = [];
    this.byteCount = 0;
    this.dropping = false;
    if (!dropping) this.handlers.onLine((chunks.length === 1 ? chunks[0]! : Buffer.concat(chunks)).toString('utf8'));
  }
}

/** The largest request is the import of a guest list: 100,000 codes of 256 characters, each of which JSON may have to escape. */
export const REQUEST_LINE_MAX_BYTES = 50 * 1024 * 1024;

/** A request from a client to its kiosk, sent as one line of JSON. The reply carries the same sequence number (`seq`). */
export const endpointRequestSchema = z.strictObject({ seq: z.int().min(0), request: requestSchema });
export type EndpointRequest = z.infer<typeof endpointRequestSchema>;

/**
 * A reply from a kiosk to its client, sent as one line of JSON. Any number of `progress` replies may precede the final one, which has the
 * response in `answer`, the site's currency, time zone and region in `format`, and the id and name of its events in `eventNames`. In the demo's slow
 * motion, `slowdown` comes first. It says how many times longer the request's time limit lasts.
 */
export type EndpointReply =
  | {
      readonly seq: number;
      readonly format: SiteFormat;
      readonly eventNames?: readonly (readonly [string, string])[];
      readonly answer: Response;
    }
  | { readonly seq: number; readonly slowdown: number }
  | { readonly seq: number; readonly progress: ProgressResponse };
