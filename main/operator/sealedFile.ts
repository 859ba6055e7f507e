import { createCipheriv, createDecipheriv, randomBytes } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { open, readFile } from 'node:fs/promises';
import { Transform, type TransformCallback } from 'node:stream';
import { z } from 'zod';
import { tryParseJson } from '../json';
import { CIPHER, deriveKey, generateBackupCode, isLongCode, SALT_BYTES, SCRYPT_COST, SCRYPT_COST_MAX, TAG_BYTES } from '../site/backupCode';
import { type Result, refused } from '../site/load';
import { toolCommand } from '../site/remedies';
import { createDurably, exists } from '../storage/files';
import { ignoreFileInGit } from '../storage/gitignore';

/**
 * The format of a file that is encrypted with a secret code. The first line holds the encryption parameters. The data follows in pieces,
 * and each piece's nonce encodes its position and whether it is the last. So changing, moving or removing a piece, or truncating the file,
 * is detected, and each piece is verified before it is used. Files of any length are read and written as a stream.
 */
const headSchema = z.strictObject({
  sealed: z.literal('quorum-kiosk'),
  format: z.literal(1),
  cost: z.int().min(SCRYPT_COST).max(SCRYPT_COST_MAX),
  salt: z.string().regex(new RegExp(`^[0-9a-f]{${SALT_BYTES * 2}}$`)),
});
type Head = z.infer<typeof headSchema>;

const MAGIC_PREFIX = '{"sealed":';
const HEAD_MAX_BYTES = 512;
export const SEALED_CHUNK_BYTES = 64 * 1024;
const NONCE_BYTES = 12;

export class SealError extends Error {}

function deriveNonce(index: number, isLast: boolean): Buffer {
  const nonce = Buffer.alloc(NONCE_BYTES);
  nonce.writeUInt8(isLast ? 1 : 0, 0);
  nonce.writeBigUInt64BE(BigInt(index), NONCE_BYTES - 8);
  return nonce;
}

/** Encrypts a stream. Each file has its own key, so no nonce is used twice with the same key. */
export async function createEncryptStream(code: string): Promise<Transform> {
  const head: Head = { sealed: 'quorum-kiosk', format: 1, cost: SCRYPT_COST, salt: randomBytes(SALT_BYTES).toString('hex') };
  const headerLine = `${JSON.stringify(head)}\n`;
  const key = await deriveKey(code, head.salt, head.cost);
  let buffered = Buffer.alloc(0);
  let index = 0;
  const encryptPiece = (piece: Buffer, isLast: boolean): Buffer => {
    const cipher = createCipheriv(CIPHER, key, deriveNonce(index, isLast)).setAAD(Buffer.from(headerLine));
    index += 1;
    return Buffer.concat([cipher.update(piece), cipher.final(), cipher.getAuthTag()]);
  };
  const transform = new Transform({
    transform(chunk: Buffer, _encoding, done: TransformCallback) {
      buffered = Buffer.concat([buffered, chunk]);
      // Hold back up to one full piece, because it may turn out to be the last, which needs a different nonce.
      while (buffered.length > SEALED_CHUNK_BYTES) {
        this.push(encryptPiece(buffered.subarray(0, SEALED_CHUNK_BYTES), false));
        buffered = buffered.subarray(SEALED_CHUNK_BYTES);
      }
      done();
    },
    flush(done: TransformCallback) {
      done(null, encryptPiece(buffered, true));
    },
  });
  transform.push(headerLine);
  return transform;
}

/** Reports whether a file starts like an encrypted one. @throws the system's error if it can't be read */
export async function isSealed(file: string): Promise<boolean> {
  const handle = await open(file, 'r');
  try {
    const { buffer, bytesRead } = await handle.read(Buffer.alloc(MAGIC_PREFIX.length), 0, MAGIC_PREFIX.length, 0);
    return buffer.toString('latin1', 0, bytesRead) === MAGIC_PREFIX;
  } finally {
    await handle.close();
  }
}

/** Decrypts a file piece by piece. @throws SealError if the code is wrong or the file was modified, or the system's error */
export async function* decryptFile(file: string, code: string): AsyncGenerator<Buffer> {
  let key: Buffer | null = null;
  let headerLine = '';
  let buffered = Buffer.alloc(0);
  let index = 0;
  const decryptPiece = (ciphertext: Buffer, isLast: boolean): Buffer => {
    const end = ciphertext.length - TAG_BYTES;
    if (key === null || end < 0) throw new SealError(`${file} is cut short`);
    const isFirst = index === 0;
    try {
      const decipher = createDecipheriv(CIPHER, key, deriveNonce(index, isLast), { authTagLength: TAG_BYTES })
        .setAAD(Buffer.from(headerLine))
        .setAuthTag(ciphertext.subarray(end));
      index += 1;
      return Buffer.concat([decipher.update(ciphertext.subarray(0, end)), decipher.final()]);
    } catch {
      throw new SealError(
        isFirst
          ? `the code does not open ${file}: use the code file that it was made with. If that is the right one, the file was changed`
          : `${file} is cut short or was changed`,
      );
    }
  };
  for await (const chunk of createReadStream(file)) {
    buffered = Buffer.concat([buffered, chunk as Buffer]);
    if (key === null) {
      const end = buffered.indexOf('\n') + 1;
      if (end === 0 && buffered.length < HEAD_MAX_BYTES) continue;
      headerLine = buffered.toString('latin1', 0, end);
      const head = headSchema.safeParse(tryParseJson(headerLine)).data;
      if (head === undefined) throw new SealError(`${file} is encrypted in a way that this version does not know: update this program`);
      key = await deriveKey(code, head.salt, head.cost);
      buffered = buffered.subarray(end);
    }
    while (buffered.length > SEALED_CHUNK_BYTES + TAG_BYTES) {
      yield decryptPiece(buffered.subarray(0, SEALED_CHUNK_BYTES + TAG_BYTES), false);
      buffered = buffered.subarray(SEALED_CHUNK_BYTES + TAG_BYTES);
    }
  }
  yield decryptPiece(buffered, true);
}

/** Reads the code from the first line of a file. With `forEncryption`, it rejects a code that is too short to be safe. */
export async function readCodeFile(file: string, forEncryption: boolean): Promise<Result<string>> {
  let text: string;
  try {
    text = await readFile(file, 'utf8');
  } catch (error) {
    return refused(`the code file ${file} can't be read (${(error as NodeJS.ErrnoException).code ?? String(error)})`);
  }
  const code = text.split('\n')[0] ?? '';
  if (forEncryption && !isLongCode(code))
    return refused(
      `the code in ${file} is too short to be safe: it needs at least 20 letters and digits; ${toolCommand('backup')} --new-code FILE makes one`,
    );
  return { ok: true, value: code };
}

/** Writes a new code to a new file that only its owner can read. Returns an error message, or null on success. */
export async function writeCodeFile(file: string): Promise<string | null> {
  try {
    if (!(await exists(file))) await ignoreFileInGit(file);
    await createDurably(file, `${generateBackupCode()}\n`);
    return null;
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'EEXIST') return `${file} already exists, and backups may need its code: choose another name`;
    return `${file} can't be written (${code ?? String(error)}): choose a folder that you can write to`;
  }
}
