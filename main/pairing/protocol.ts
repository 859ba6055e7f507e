import { createHmac, randomBytes, timingSafeEqual } from 'node:crypto';
import type { TLSSocket } from 'node:tls';
import { z } from 'zod';
import { kioskIdSchema } from '../../shared/ballot';
import { joinerNameSchema } from '../../shared/commands/invite';
import { formatGroupedCode } from '../../shared/domain/codes';
import { publicKeySchema } from '../../shared/domain/enrolment';
import { portSchema, siteIdSchema, siteSchema } from '../../shared/domain/site';
import { tryParseJson } from '../json';
import { fromBase32, toBase32 } from '../site/base32';
import { savedKeyringSchema } from '../site/keyring';
import { withTimeout } from '../timeout';

/** The messages with which a new machine joins a site. See "Pairing" in docs/protocol.md. */

/** The length of a pairing code: 80 bits. A shorter code would not be safe, because whoever receives a proof can test guesses offline. */
const CODE_BYTES = 10;
/** The label and length of the TLS exporter value (RFC 9266), which is unique to a connection and binds each proof to that connection. */
const EXPORTER_LABEL = 'EXPORTER-Channel-Binding';
const EXPORTER_BYTES = 32;
/** The size limit of every message except the welcome. */
export const MESSAGE_BYTES_MAX = 2_048;
export const WELCOME_BYTES_MAX = 1_000_000;
/** How long each side waits for a message that the other side should send immediately. */
export const STEP_TIMEOUT_MS = 5_000;
/** How many free ports a joiner offers in its request. */
export const PORTS_OFFERED = 32;
const NEWLINE = 0x0a;

/** Steps 1 and 2: each side proves that it knows the code. */
export const proofSchema = z.strictObject({ proof: z.string().regex(/^[\w-]{43}$/) });
export const wrongCodeSchema = z.strictObject({ refusal: z.literal('wrong_code') });

/**
 * Step 3: the joiner asks to be enrolled. Its link key is not included, because it is in the joiner's TLS certificate. Unknown fields are
 * ignored, so that a joiner with a newer version gets a version refusal instead of a closed connection.
 */
export const joinRequestSchema = z.object({
  name: joinerNameSchema.nullable(),
  /** The joiner's public signing key. */
  signing: publicKeySchema,
  /** Ports that are free on the joiner's machine. The inviter picks the first one that is not assigned to another kiosk on that machine. */
  ports: z.array(portSchema).min(1).max(PORTS_OFFERED),
  protocol: z.int(),
  /** The newest command version that the joiner supports. */
  supports: z.int(),
  /** The id of the site that the joiner's installer was made for, or null if it may join any site. */
  site: siteIdSchema.nullable(),
});
export type JoinRequest = z.infer<typeof joinRequestSchema>;

/** Step 4, on failure: the inviter's refusal. `unconfirmed` means that the enrolment might have succeeded, so the code can't be reused. */
export const refusalSchema = z.object({
  refusal: z.enum(['used', 'other_site', 'other_version', 'no_majority', 'full', 'unconfirmed']),
  site: siteIdSchema,
  /** The inviter's app version. */
  version: z.string().regex(/^[\w.+-]{1,40}$/),
});
export type JoinRefusal = z.infer<typeof refusalSchema>;

/** Step 4, on success: the welcome, which has everything that the new kiosk needs to start. */
export const welcomeSchema = z.object({
  kiosk: kioskIdSchema,
  /**
   * The joiner's site file, with all kiosks at their current addresses. The `members` field lists only the inviter, so the joiner is not an
   * initial member and never tries to bootstrap the site.
   */
  site: siteSchema,
  keyring: savedKeyringSchema,
  backupCode: z.string().min(1).max(200),
});
export type Welcome = z.infer<typeof welcomeSchema>;

/** Returns the random bytes of a new pairing code. */
export function generateCode(): Uint8Array {
  return randomBytes(CODE_BYTES);
}

/** Returns a code as the user sees it, for example `7QK2-M0DX-9TZB-41HR`. */
export function formatCode(code: Uint8Array): string {
  return formatGroupedCode(toBase32(code), 4);
}

/** Parses a typed code, ignoring case, spaces and dashes. Returns null if it is malformed. */
export function parseCode(text: string): Uint8Array | null {
  const code = fromBase32(text.replace(/[\s-]/g, ''));
  return code?.length === CODE_BYTES ? code : null;
}

type Role = 'joiner' | 'inviter';

/** One end of a pairing connection, which carries one JSON message per line. The socket is read only during a call to `read`. */
export class Channel {
  private readonly chunks: AsyncIterator<Buffer>;
  private readonly keyingMaterial: Buffer;
  private buffered = Buffer.alloc(0);

  /**
   * @param socket a connection that has just completed its TLS handshake
   * @throws if the connection is already closed
   */
  constructor(readonly socket: TLSSocket) {
    // Close the socket on an error. `read` then returns null.
    socket.on('error', () => socket.destroy());
    this.keyingMaterial = socket.exportKeyingMaterial(EXPORTER_BYTES, EXPORTER_LABEL, Buffer.alloc(0));
    this.chunks = socket[Symbol.asyncIterator]();
  }

  /** Returns an HMAC that proves that `role` knows the code. It is bound to this TLS connection, so a man in the middle can't reuse it. */
  prove(role: Role, code: Uint8Array): string {
    return createHmac('sha256', code).update(role).update(this.keyingMaterial).digest('base64url');
  }

  /**
   * Reports, in constant time, whether `proof` shows that `role` knows the code.
   * @throws RangeError if `proof` does not have the length that `proofSchema` requires
   */
  verify(role: Role, code: Uint8Array, proof: string): boolean {
    return timingSafeEqual(Buffer.from(proof), Buffer.from(this.prove(role, code)));
  }

  send(message: object): void {
    this.socket.write(`${JSON.stringify(message)}\n`);
  }

  /** Returns the next message. On a timeout, an oversized or invalid message, or a hang-up, it closes the connection and returns null. */
  async read<T>(schema: z.ZodType<T>, timeoutMs = STEP_TIMEOUT_MS, bytesMax = MESSAGE_BYTES_MAX): Promise<T | null> {
    const line = await withTimeout(this.readLine(bytesMax), timeoutMs, 'pairing').catch(() => '');
    const parsed = schema.safeParse(tryParseJson(line));
    if (!parsed.success) this.socket.destroy();
    return parsed.data ?? null;
  }

  private async readLine(bytesMax: number): Promise<string> {
    while (!this.buffered.includes(NEWLINE) && this.buffered.length <= bytesMax) {
      const { done, value } = await this.chunks.next();
      if (done) return '';
      this.buffered = Buffer.concat([this.buffered, value]);
    }
    const end = this.buffered.indexOf(NEWLINE);
    if (end < 0 || end > bytesMax) return '';
    const line = this.buffered.toString('utf8', 0, end);
    this.buffered = this.buffered.subarray(end + 1);
    return line;
  }
}
