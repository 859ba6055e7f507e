import { createHash, type KeyObject, sign } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { createGunzip, createGzip } from 'node:zlib';
import { z } from 'zod';
import { kioskIdSchema } from '../../../shared/ballot';
import { DATA_FORMAT } from '../../../shared/constants';
import { possibleSaleSchema, type ReserveSale } from '../../../shared/domain/reserves/reserves';
import { keyListSchema } from '../../../shared/domain/site/keys';
import { type LocalizedMessage, localized, toEnglish } from '../../../shared/i18n/messages';
import { APPLIED_ENTRY_BYTES_MAX, type AppliedEntry } from '../../core/formats/appliedEntry';
import { scanRecordSchema } from '../../core/formats/ledger';
import { undecidedEntrySchema } from '../../core/formats/values';
import { LineReader } from '../../io/client/protocol';
import { isSignedBy } from '../../io/site/keys';
import { type Result, toFailure } from '../../io/site/load';
import { checkFormat, hasUnknownParts } from '../../io/storage/errors';
import { fileSize, writeDurably } from '../../io/storage/files';
import { ignoreFileInGit } from '../../io/storage/gitignore';
import { tryParseJson } from '../../lib/json';
import { handedInLedgerSchema, type Unlogged } from '../handIn';
import { DecryptionError, decryptFile, encrypt, isEncryptedFile, readWithProgress } from './encryptedFile';
import { HistoryVerifier } from './historyVerifier';

/**
 * A backup is a gzipped file of JSON lines, optionally encrypted. It contains, in this order:
 * - a header, which names the site and lists its public keys, the offline work and the undecided entries;
 * - one line per log entry, as in the archive;
 * - one line per offline sale that is not in those entries;
 * - a trailer with the last slot, the hashes and the kiosk's signature.
 */

export const BACKUP_EXTENSION = '.backup';
/** The subfolder that holds the automatic backups, inside the drive or folder that a manager has chosen. */
export const BACKUPS_FOLDER = 'quorum-kiosk-backups';
/** Matches the time in the name of an automatic backup, such as 2027-01-04T01-00-00-000Z. */
export const FILE_TIME_PATTERN = /(\d{4}-\d\d-\d\dT\d\d)-(\d\d)-(\d\d)-(\d{3})Z/;
/**
 * A domain-separation prefix for the signed message. The same key signs tickets, so a signature must never be valid for both a backup and a
 * ticket.
 */
const SIGNATURE_CONTEXT = 'quorum-kiosk export 1';
/** How much zlib takes or gives at once. Each piece is a trip to another thread, which takes longer than verifying an entry. */
const CHUNK_LENGTH = 256 * 1024;

/** The fields by which a backup of any version is recognized. */
const labelSchema = z.object({ export: z.literal('quorum-kiosk'), format: z.int() });
const printableSchema = z.string().regex(/^\P{Cc}*$/u);
const headerSchema = labelSchema.extend({
  site: printableSchema,
  uid: printableSchema,
  /** The id and app version of the kiosk that wrote the backup. */
  kiosk: kioskIdSchema,
  version: printableSchema,
  /** When the backup was written, in ms since 1970 by the kiosk's clock. */
  at: z.int(),
  /** That kiosk's keyring. */
  keys: keyListSchema,
  /** See `Unlogged` and `HistorySource`. A stored backup may lack these four. */
  ledgers: z.array(handedInLedgerSchema).readonly().optional(),
  scans: z.array(scanRecordSchema).readonly().optional(),
  undecided: z.array(undecidedEntrySchema).readonly().optional(),
  gaps: z.array(z.string()).readonly().optional(),
});
export type BackupHeader = z.infer<typeof headerSchema>;

const offlineSchema = z.strictObject({ offline: possibleSaleSchema });

const trailerSchema = z.strictObject({
  slots: z.int().min(1),
  /** The chained hash of the last slot. */
  hash: z.string().length(64),
  /** SHA-256 of all earlier lines, in hexadecimal. */
  digest: z.string().length(64),
  /** The Ed25519 signature of the site's uid and the fields above, in base64. Null if the kiosk had no key. */
  signature: z.string().nullable(),
});
export type BackupTrailer = z.infer<typeof trailerSchema>;

/** The result of reading all entries of a history. */
export type HistoryEnd =
  /** The history is complete. */
  | { readonly kind: 'whole'; readonly trailer: BackupTrailer | null; readonly unlogged: Unlogged }
  /** Entries or offline sales are missing. */
  | { readonly kind: 'broken'; readonly what: string };

/** The lines of a backup that was just written. */
export interface VerifiedLines {
  /** As in the trailer. */
  readonly digest: string;
  /** It has verified all entries, each as it was parsed from its line. */
  readonly verifier: HistoryVerifier;
}

/** Thrown if a history is invalid or incomplete. No backup is written then. */
export class HistoryError extends Error {}

function buildSignedMessage(uid: string, { slots, hash, digest }: Omit<BackupTrailer, 'signature'>): Buffer {
  return Buffer.from(`${SIGNATURE_CONTEXT}\0${uid}\0${slots}\0${hash}\0${digest}`);
}

/**
 * Writes a backup atomically, and verifies each entry as it is written.
 * @param code the backup code to encrypt with, or null for no encryption
 * @param offline the kiosk's offline sales; only those that are not yet in the entries are written
 * @returns the last slot, its hash, the number of offline sales written, and what was verified
 * @throws HistoryError, or a system error if the file can't be written
 */
export async function writeBackupFile(
  file: string,
  header: Omit<BackupHeader, 'export' | 'format'>,
  entries: AsyncIterable<AppliedEntry>,
  key: KeyObject | null,
  code: string | null = null,
  offline: readonly ReserveSale[] = [],
): Promise<{ readonly slots: number; readonly hash: string; readonly offline: number; readonly lines: VerifiedLines }> {
  const hasher = createHash('sha256');
  let digest = '';
  const verifier = new HistoryVerifier();
  const encodeLine = (value: unknown) => {
    const text = `${JSON.stringify(value)}\n`;
    if (Buffer.byteLength(text) > APPLIED_ENTRY_BYTES_MAX) throw new HistoryError('one of its records is too large to be read back');
    return text;
  };
  const addToDigest = (text: string) => {
    const bytes = Buffer.from(text);
    hasher.update(bytes);
    return bytes;
  };
  async function* generateChunks(): AsyncGenerator<Buffer | string> {
    let text = encodeLine({ export: 'quorum-kiosk', format: DATA_FORMAT, ...header });
    for await (const entry of entries) {
      const line = encodeLine(entry);
      // Verify what a reader will get, so that a file with the same digest needs no second replay.
      const finding = verifier.verify(JSON.parse(line));
      if (finding !== null) throw new HistoryError(`slot ${finding.slot}: ${finding.what}`);
      text += line;
      if (text.length < CHUNK_LENGTH) continue;
      yield addToDigest(text);
      text = '';
    }
    const { slots, hash } = verifier;
    if (slots === 0) throw new HistoryError('the log has no entries yet');
    for (const sale of verifier.filterUnreported(offline)) text += encodeLine({ offline: sale });
    yield addToDigest(text);
    digest = hasher.digest('hex');
    const unsignedTrailer = { slots, hash, digest };
    const signature = key === null ? null : sign(null, buildSignedMessage(header.uid, unsignedTrailer), key).toString('base64');
    yield `${JSON.stringify({ ...unsignedTrailer, signature })}\n`;
  }
  await ignoreFileInGit(file);
  const gzip = createGzip({ chunkSize: CHUNK_LENGTH });
  // The rejection can be ignored, because the same error is thrown when `gzip` is read below.
  void pipeline(Readable.from(generateChunks()), gzip).catch(() => undefined);
  await writeDurably(file, code === null ? gzip : encrypt(gzip, code)).finally(() => gzip.destroy());
  const { slots, hash } = verifier;
  return { slots, hash, offline: verifier.filterUnreported(offline).length, lines: { digest, verifier } };
}

/** Reports whether a backup may overwrite the file, that is, whether the file is missing, empty, or itself a backup. */
export async function mayOverwriteWithBackup(file: string): Promise<boolean> {
  return !(await fileSize(file)) || (await isEncryptedFile(file)) || (await readPlainHeader(file)) !== null;
}

/** Returns the header of a backup that is not encrypted, or null for any other file. */
export async function readPlainHeader(file: string): Promise<BackupHeader | null> {
  const lines = readLines(createReadStream(file));
  const firstLine = await lines.next().catch(() => null);
  await lines.return(undefined);
  return firstLine?.done === false ? (headerSchema.safeParse(tryParseJson(firstLine.value)).data ?? null) : null;
}

/** Returns the time in the name of an automatic backup, in ms since 1970, or null if the name has none. */
export function parseFileTime(name: string): number | null {
  const [, hour, minute, second, ms] = FILE_TIME_PATTERN.exec(name) ?? [];
  return hour === undefined ? null : Date.parse(`${hour}:${minute}:${second}.${ms}Z`) || null;
}

export interface BackupReader {
  readonly header: BackupHeader;
  readonly entries: AsyncGenerator<unknown, HistoryEnd>;
}

/** Builds the error result for a backup that can't be opened. The command line prints `message`, and the window shows `said`. */
export function createOpenFailure(message: string, said: LocalizedMessage = localized('backup_unreadable')): Result<never> {
  return { ok: false, message, said };
}

/**
 * Opens a backup, and decrypts it with `code` if necessary.
 * @param verified the lines that were just written to it. No entry is then yielded, and the file is whole only if it has those very lines.
 */
export async function openBackupFile(file: string, code: string | null, verified?: VerifiedLines): Promise<Result<BackupReader>> {
  const notABackup = `${file} is not a backup of a site`;
  const isEncrypted = await isEncryptedFile(file).catch((error: NodeJS.ErrnoException) => error);
  if (isEncrypted instanceof Error) return createOpenFailure(`${notABackup} (${isEncrypted.code ?? isEncrypted.message})`);
  if (isEncrypted && code === null)
    return createOpenFailure(
      `${file} is encrypted: add --code-file FILE with the code that it was made with`,
      localized('backup_code_wrong'),
    );
  const lines = readLines(Readable.from(isEncrypted && code !== null ? decryptFile(file, code) : readWithProgress(file)));
  const digest = createHash('sha256');
  const firstLine = await lines.next().catch((error: NodeJS.ErrnoException) => error);
  if (firstLine instanceof DecryptionError) return createOpenFailure(firstLine.message, localized('backup_code_wrong'));
  if (firstLine instanceof Error) return createOpenFailure(`${notABackup} (${firstLine.code ?? firstLine.message})`);
  if (firstLine.done) return createOpenFailure(notABackup);
  const label = labelSchema.safeParse(tryParseJson(firstLine.value));
  const refusal = label.success ? checkFormat(file, label.data.format) : null;
  if (refusal !== null) return createOpenFailure(toEnglish(refusal), refusal);
  const header = headerSchema.safeParse(tryParseJson(firstLine.value));
  if (!header.success)
    return label.success && hasUnknownParts(header.error) ? toFailure(localized('data_newer', file)) : createOpenFailure(notABackup);
  digest.update(`${firstLine.value}\n`);
  const { ledgers = [], scans = [], undecided = [] } = header.data;
  async function* readEntries(): AsyncGenerator<unknown, HistoryEnd> {
    const offline: ReserveSale[] = [];
    // The last line is the trailer, so a line is yielded only after the next one has been read.
    let previousLine: string | null = null;
    try {
      for await (const line of lines) {
        if (previousLine !== null) {
          digest.update(`${previousLine}\n`);
          const sale = previousLine.startsWith('{"offline":')
            ? offlineSchema.safeParse(tryParseJson(previousLine)).data?.offline
            : undefined;
          if (sale !== undefined) offline.push(sale);
          else if (verified === undefined) yield tryParseJson(previousLine) ?? previousLine;
        }
        previousLine = line;
      }
    } catch (error) {
      const { code, message } = error as NodeJS.ErrnoException;
      return { kind: 'broken', what: `the file is cut short or damaged (${code ?? message})` };
    }
    const trailer = trailerSchema.safeParse(tryParseJson(previousLine ?? ''));
    if (!trailer.success) return { kind: 'broken', what: 'the file has no valid end: it is cut short, or was changed' };
    const actual = digest.digest('hex');
    if (trailer.data.digest !== actual || (verified !== undefined && verified.digest !== actual))
      return { kind: 'broken', what: 'the file was changed after it was written' };
    return { kind: 'whole', trailer: trailer.data, unlogged: { ledgers, sales: offline, scans, undecided } };
  }
  return { ok: true, value: { header: header.data, entries: readEntries() } };
}

/** Verifies the signature in a backup's trailer against the public key `key`. */
export function isBackupSignedBy(uid: string, { signature, ...unsignedTrailer }: BackupTrailer, key: string): boolean {
  return signature !== null && isSignedBy(key, buildSignedMessage(uid, unsignedTrailer), Buffer.from(signature, 'base64'));
}

/** Yields the lines of a gzipped stream. It throws on I/O and zlib errors, and on a line that is too long. */
async function* readLines(compressed: Readable): AsyncGenerator<string> {
  const gunzip = createGunzip({ chunkSize: CHUNK_LENGTH });
  // Pipeline errors are thrown by the loop below.
  void pipeline(compressed, gunzip).catch(() => undefined);
  const lines: string[] = [];
  // A file of a few KB can unpack to a line of any length.
  const reader = new LineReader(APPLIED_ENTRY_BYTES_MAX, {
    onLine: (line) => lines.push(line),
    onTooLong: () => gunzip.destroy(new Error('a line is too long')),
  });
  for await (const chunk of gunzip) {
    reader.add(chunk);
    yield* lines.splice(0);
  }
  // The last line may lack its newline.
  reader.add(Buffer.from('\n'));
  yield* lines.filter((line) => line !== '');
}
