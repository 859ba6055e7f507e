import { randomBytes } from 'node:crypto';

export const OPCODES = { continuation: 0, text: 1, binary: 2, close: 8, ping: 9, pong: 10 } as const;
const LENGTH_7BIT_MAX = 125;
const LENGTH_16BIT_MAX = 0xffff;
const MASK_BYTES = 4;

export interface FrameOptions {
  readonly fin: boolean;
  /** The three reserved bits. They are 0 in a valid frame. */
  readonly reserved: number;
  readonly opcode: number;
  readonly masked: boolean;
  /** The length to write into the header. In a valid frame it equals the length of the payload. */
  readonly length: number;
}

/** Encodes a client's WebSocket frame (RFC 6455, section 5.2). By default it is a valid text frame. */
export function encodeFrame(payload: Buffer, shape: Partial<FrameOptions> = {}): Buffer {
  const { fin = true, reserved = 0, opcode = OPCODES.text, masked = true, length = payload.length } = shape;
  const extendedLengthBytes = length <= LENGTH_7BIT_MAX ? 0 : length <= LENGTH_16BIT_MAX ? 2 : 8;
  const head = Buffer.alloc(2 + extendedLengthBytes);
  head[0] = (fin ? 0x80 : 0) | ((reserved & 7) << 4) | (opcode & 15);
  head[1] = (masked ? 0x80 : 0) | (extendedLengthBytes === 0 ? length : extendedLengthBytes === 2 ? 126 : 127);
  if (extendedLengthBytes === 2) head.writeUInt16BE(length, 2);
  if (extendedLengthBytes === 8) head.writeBigUInt64BE(BigInt(length), 2);
  if (!masked) return Buffer.concat([head, payload]);
  const mask = randomBytes(MASK_BYTES);
  const body = Buffer.from(payload);
  for (let index = 0; index < body.length; index += 1) body[index]! ^= mask[index % MASK_BYTES]!;
  return Buffer.concat([head, mask, body]);
}

/** Decodes a server's WebSocket frames, which are not masked, and passes the text frames to `onText`. */
export class FrameReader {
  private rest: Buffer = Buffer.alloc(0);

  constructor(private readonly onText: (text: string) => void) {}

  add(chunk: Buffer): void {
    this.rest = this.rest.length === 0 ? chunk : Buffer.concat([this.rest, chunk]);
    for (;;) {
      const { rest } = this;
      if (rest.length < 2) return;
      const lengthByte = rest[1]! & 0x7f;
      const extendedLengthBytes = lengthByte === 126 ? 2 : lengthByte === 127 ? 8 : 0;
      if (rest.length < 2 + extendedLengthBytes) return;
      const length =
        extendedLengthBytes === 0 ? lengthByte : extendedLengthBytes === 2 ? rest.readUInt16BE(2) : Number(rest.readBigUInt64BE(2));
      if (rest.length < 2 + extendedLengthBytes + length) return;
      if ((rest[0]! & 15) === OPCODES.text) this.onText(rest.toString('utf8', 2 + extendedLengthBytes, 2 + extendedLengthBytes + length));
      this.rest = rest.subarray(2 + extendedLengthBytes + length);
    }
  }
}
