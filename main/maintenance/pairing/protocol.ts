import { createHmac, type KeyObject, randomBytes, sign, timingSafeEqual } from 'node:crypto';
import type { TLSSocket } from 'node:tls';
import { z } from 'zod';
import { incarnationSchema, kioskIdSchema } from '../../../shared/ballot';
import { handInSummarySchema, joinerNameSchema } from '../../../shared/commands/site/invite';
import { formatGroupedCode } from '../../../shared/domain/gate/codes';
import { publicKeySchema } from '../../../shared/domain/site/enrolment';
import { toKnownTimeZone } from '../../../shared/domain/site/region';
import { portSchema, siteIdSchema, siteSchema } from '../../../shared/domain/site/site';
import { epochSchema } from '../../core/formats/epochs';
import { fromBase32, toBase32 } from '../../io/site/base32';
import { savedKeyringSchema } from '../../io/site/keyring';
import { isSignedBy } from '../../io/site/keys';
import { tryParseJson } from '../../lib/json';
import { withTimeout } from '../../lib/timeout';
import { APP_VERSION } from '../../lib/version';

/** The messages with which a new machine joins a site. See "Pairing" in docs/above-paxos.md. */

/** The length of a pairing code: 80 bits. A shorter code would not be safe, because whoever receives a proof can test guesses offline. */
const CODE_BYTES = 10;
/** The label and length of the TLS exporter value (RFC 9266), which is unique to a connection and binds each proof to that connection. */
const EXPORTER_LABEL = 'EXPORTER-Channel-Binding';
const EXPORTER_BYTES = 32;
/** The size limit of every message except the welcome and the hand-in. */
export const MESSAGE_BYTES_MAX = 2_048;
export const WELCOME_BYTES_MAX = 1_000_000;
export const HAND_IN_BYTES_MAX = 200_000_000;
/** How long the inviter waits for a machine to read and send its data. */
export const HAND_IN_TIMEOUT_MS = 300_000;
/** The signing key also signs tickets, backups and enrolments. This prefix provides domain separation. */
const POSSESSION_CONTEXT = 'quorum-kiosk start over 1';
/** How long each side waits for a message that the other side should send immediately. */
export const STEP_TIMEOUT_MS = 5_000;
/** How many free ports a joiner offers in its request. */
export const PORTS_OFFERED = 32;
/** How many epochs before its last one a machine names when it starts over. More would not fit into its request. */
export const EARLIER_EPOCHS_MAX = 10;
/** A machine that starts over names its app version in place of a protocol, so that no inviter accepts it without comparing that. */
export const NO_PROTOCOL = 0;
const NEWLINE = 0x0a;

/** Steps 1 and 2: each side proves that it knows the code. */
export const proofSchema = z.strictObject({ proof: z.string().regex(/^[\w-]{43}$/) });
export const wrongCodeSchema = z.strictObject({ refusal: z.literal('wrong_code') });

/** The kiosk that a machine was before it started over. Only `key.signing` is proved. */
const oldKioskSchema = z.object({
  uid: z.string().max(100),
  kiosk: kioskIdSchema,
  /** Null if the machine has lost its keys. `proof` is from `Channel.proveKey`. */
  key: z.object({ link: publicKeySchema, signing: publicKeySchema, proof: z.string().regex(/^[\w-]{86}$/) }).nullable(),
  /** The mark in its keyring, with only the last epoch, and a few `earlier` ones. */
  log: z.object({ id: epochSchema.shape.hash, epoch: epochSchema, earlier: z.array(epochSchema) }).nullable(),
  /** That of its data folder. It is absent if the folder has no journal. */
  incarnation: incarnationSchema.optional(),
});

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
  /** `PROTOCOL_VERSION`, or `NO_PROTOCOL` if the joiner starts over. */
  protocol: z.int(),
  /** The joiner's app version, if it starts over. */
  version: z.string().max(40).optional(),
  /** The newest command version that the joiner supports. */
  supports: z.int(),
  /** The id of the site that the joiner's installer was made for, or null if it may join any site. */
  site: siteIdSchema.nullable(),
  /** Set if the joiner starts over. */
  old: oldKioskSchema.optional(),
});
export type JoinRequest = z.infer<typeof joinRequestSchema>;

/** Step 3, from a machine that starts over with another version. What it says of its old kiosk, and its hand-in, may have any format. */
export const otherVersionSchema = z
  .object({ old: z.object({}), version: z.string().optional() })
  .refine(({ version }) => version !== APP_VERSION)
  .transform(() => 'other_version' as const);

/** Between steps 3 and 4, to a machine that starts over: the inviter asks for all of its data, or only for its ledgers. */
export const handInRequestSchema = z.strictObject({ handIn: z.enum(['all', 'ledgers']) });
export type HandInScope = z.infer<typeof handInRequestSchema>['handIn'];

/** Between steps 3 and 4, every `STEP_TIMEOUT_MS`: the inviter is still at work. `asking` is set while it waits for a manager's answer. */
export const progressSchema = z.strictObject({ asking: handInSummarySchema.nullable() });

/** Step 4, on failure: the inviter's refusal. `unconfirmed` means that the enrolment might have succeeded, so the code can't be reused. */
export const refusalSchema = z.object({
  refusal: z.enum(['used', 'other_site', 'other_version', 'no_majority', 'full', 'unconfirmed', 'needed', 'not_handed_in', 'not_retired']),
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
   * initial member and never tries to bootstrap the site. The inviter's runtime may know more time zones, and the log has the true one.
   */
  site: z.looseObject({ timeZone: z.string().transform(toKnownTimeZone) }).pipe(siteSchema),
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
  private buffered: Buffer = Buffer.alloc(0);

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

  /** Returns a signature that proves possession of a signing key. Like `prove`, it is bound to this connection. */
  proveKey(signing: KeyObject): string {
    return sign(null, this.possessionMessage, signing).toString('base64url');
  }

  /** Reports whether `proof` shows that the peer has the private half of the public key `signing`. */
  verifyKey(signing: string, proof: string): boolean {
    return isSignedBy(signing, this.possessionMessage, Buffer.from(proof, 'base64url'));
  }

  private get possessionMessage(): Buffer {
    return Buffer.concat([Buffer.from(POSSESSION_CONTEXT), this.keyingMaterial]);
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

  /** Resolves once the peer has hung up, or has sent something although it should wait. Nothing may be read afterwards. */
  async waitForHangUp(): Promise<void> {
    await this.readLine(0).catch(() => '');
  }

  private async readLine(bytesMax: number): Promise<string> {
    // The chunks are joined only once, because a hand-in has thousands.
    const chunks = [this.buffered];
    for (let length = this.buffered.length; !chunks.at(-1)!.includes(NEWLINE) && length <= bytesMax; length += chunks.at(-1)!.length) {
      const { done, value } = await this.chunks.next();
      if (done) return '';
      chunks.push(value);
    }
    const bytes = Buffer.concat(chunks);
    const end = bytes.indexOf(NEWLINE);
    if (end < 0 || end > bytesMax) return '';
    this.buffered = bytes.subarray(end + 1);
    return bytes.toString('utf8', 0, end);
  }
}
