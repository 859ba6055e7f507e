import { createCipheriv, createDecipheriv, randomBytes } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import { z } from 'zod';
import { AppError } from '../../../shared/i18n/messages';
import { deriveKey, generateBackupCode, isFullLengthCode } from '../../io/site/backupCode';
import { type Result, toFailure } from '../../io/site/load';
import { toolCommand } from '../../io/site/remedies';
import { createDurably, exists, fileSize } from '../../io/storage/files';
import { ignoreFileInGit } from '../../io/storage/gitignore';
import { readTextFile } from '../../io/storage/textFile';
import { tryParseJson } from '../../lib/json';
import { reportProgress } from '../../lib/progress';

const CIPHER = 'aes-256-gcm';
const SALT_BYTES = 16;
const NONCE_BYTES = 12;
const TAG_BYTES = 16;
/**
 * The base-2 logarithm of scrypt's cost parameter N. At this cost, deriving a key takes 32 MiB and a few tenths of a second. A file's
 * header may specify a higher cost, up to `SCRYPT_COST_MAX`.
 */
const SCRYPT_COST = 15;
const SCRYPT_COST_MAX = 18;

/**
 * The first line of an encrypted file, which holds the encryption parameters.
 *
 * The data follows in segments that are encrypted separately, so a file of any length can be streamed, and each segment is authenticated
 * before it is used. A segment's nonce encodes its index and whether it is the last one. Decryption therefore fails if a segment is
 * changed, moved or removed, or if the file is truncated.
 */
const headerSchema = z.strictObject({
  /** Identifies the file as encrypted. It must be the first field (see `MAGIC_PREFIX`). */
  sealed: z.literal('quorum-kiosk'),
  format: z.literal(1),
  /** The base-2 logarithm of scrypt's cost parameter N. */
  cost: z.int().min(SCRYPT_COST).max(SCRYPT_COST_MAX),
  salt: z.string().regex(new RegExp(`^[0-9a-f]{${SALT_BYTES * 2}}$`)),
});
type Header = z.infer<typeof headerSchema>;

const MAGIC_PREFIX = '{"sealed":';
const HEADER_BYTES_MAX = 512;
export const SEGMENT_BYTES = 64 * 1024;

export class DecryptionError extends Error {}

/**
 * Splits a stream into segments of `size` bytes, each with its nonce. The last segment may be shorter. An empty stream yields one empty
 * segment.
 */
async function* splitIntoSegments(chunks: AsyncIterable<Buffer>, size: number): AsyncGenerator<{ segment: Buffer; nonce: Buffer }> {
  let buffered = Buffer.alloc(0);
  let index = 0;
  for await (const chunk of chunks) {
    buffered = Buffer.concat([buffered, chunk]);
    // Hold back up to one full segment, because it may turn out to be the last, which needs a different nonce.
    for (; buffered.length > size; index += 1) {
      yield { segment: buffered.subarray(0, size), nonce: deriveNonce(index, false) };
      buffered = buffered.subarray(size);
    }
  }
  yield { segment: buffered, nonce: deriveNonce(index, true) };
}

function deriveNonce(index: number, isLast: boolean): Buffer {
  const nonce = Buffer.alloc(NONCE_BYTES);
  nonce.writeUInt8(isLast ? 1 : 0, 0);
  nonce.writeBigUInt64BE(BigInt(index), NONCE_BYTES - 8);
  return nonce;
}

/**
 * Encrypts a stream, and yields the contents of the encrypted file. Each file gets its own key from a random salt, so a nonce is never
 * reused with the same key.
 */
export async function* encrypt(chunks: AsyncIterable<Buffer>, code: string): AsyncGenerator<Buffer> {
  const header: Header = { sealed: 'quorum-kiosk', format: 1, cost: SCRYPT_COST, salt: randomBytes(SALT_BYTES).toString('hex') };
  const headerLine = Buffer.from(`${JSON.stringify(header)}\n`);
  const key = await deriveKey(code, header.salt, header.cost);
  yield headerLine;
  for await (const { segment, nonce } of splitIntoSegments(chunks, SEGMENT_BYTES)) {
    const cipher = createCipheriv(CIPHER, key, nonce).setAAD(headerLine);
    yield Buffer.concat([cipher.update(segment), cipher.final(), cipher.getAuthTag()]);
  }
}

/**
 * Decrypts a file segment by segment.
 * @throws DecryptionError if the code is wrong or the file was modified, or a system error if the file can't be read
 */
export async function* decryptFile(file: string, code: string): AsyncGenerator<Buffer> {
  const start = await readHead(file);
  const headerLine = start.subarray(0, start.indexOf('\n') + 1);
  if (headerLine.length === 0 && start.length < HEADER_BYTES_MAX) throw new DecryptionError(`${file} is cut short`);
  const header = headerSchema.safeParse(tryParseJson(String(headerLine))).data;
  if (header === undefined) throw new DecryptionError(`${file} is encrypted in a way that this version does not know: update this program`);
  const key = await deriveKey(code, header.salt, header.cost);
  // If the first segment fails to decrypt, the code is probably wrong. If a later segment fails, the file is damaged.
  let failure = `the code does not open ${file}: use the code file that it was made with. If that is the right one, the file was changed`;
  const ciphertext = readWithProgress(file, headerLine.length);
  for await (const { segment, nonce } of splitIntoSegments(ciphertext, SEGMENT_BYTES + TAG_BYTES)) {
    if (segment.length < TAG_BYTES) throw new DecryptionError(`${file} is cut short`);
    const decipher = createDecipheriv(CIPHER, key, nonce, { authTagLength: TAG_BYTES });
    const plaintext = decipher.setAAD(headerLine).setAuthTag(segment.subarray(-TAG_BYTES)).update(segment.subarray(0, -TAG_BYTES));
    try {
      decipher.final();
    } catch {
      throw new DecryptionError(failure);
    }
    failure = `${file} is cut short or was changed`;
    yield plaintext;
  }
}

/** Yields the bytes of a file from offset `start`, and reports how much of it is read. @throws a system error if it can't be read */
export async function* readWithProgress(file: string, start = 0): AsyncGenerator<Buffer> {
  const size = await fileSize(file);
  const stream = createReadStream(file, { start });
  for await (const chunk of stream) {
    if (size) reportProgress(start + stream.bytesRead, size);
    yield chunk;
  }
}

/** Reports whether a file begins with the header of an encrypted file. @throws a system error if it can't be read */
export async function isEncryptedFile(file: string): Promise<boolean> {
  return String(await readHead(file)).startsWith(MAGIC_PREFIX);
}

/** Reads the first `HEADER_BYTES_MAX` bytes of a file, or the whole file if it is shorter. */
function readHead(file: string): Promise<Buffer> {
  return buffer(createReadStream(file, { start: 0, end: HEADER_BYTES_MAX - 1 }));
}

/** Reads a backup code from the first line of a file. If `forEncryption` is true, a code that is too short to be safe is rejected. */
export async function readCodeFile(file: string, forEncryption: boolean): Promise<Result<string>> {
  let text: string;
  try {
    text = await readTextFile(file);
  } catch (error) {
    if (error instanceof AppError) return toFailure(error.said);
    return toFailure(`the code file ${file} can't be read (${(error as NodeJS.ErrnoException).code ?? String(error)})`);
  }
  const code = text.split('\n')[0] ?? '';
  if (forEncryption && !isFullLengthCode(code))
    return toFailure(
      `the code in ${file} is too short to be safe: it needs at least 20 letters and digits; ${toolCommand('backup')} --new-code FILE makes one`,
    );
  return { ok: true, value: code };
}

/** Generates a backup code and writes it to a new file that only its owner can read. Returns an error message, or null on success. */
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
