import { crc32 } from 'node:zlib';

/**
 * One record is one line of a file:
 *
 *     length:8 remaining:8 payloadCrc:8 headerCrc:8 space payload newline
 *
 * The four header fields are in lower-case hexadecimal. `length` is the payload's size in bytes. `remaining` counts the bytes from the
 * start of this line to the end of its append group, that is, of the lines that were written together. The header has its own checksum, so
 * that a corrupted length is not mistaken for an interrupted write. The payload is JSON with all non-ASCII characters escaped, because NeDB
 * treats U+2028, U+2029 and U+0085 as line ends.
 */
const FIELD_LENGTH = 8;
const HEADER_BYTES = 4 * FIELD_LENGTH + 1;
const NEWLINE = 0x0a;
const NUL = 0x00;
/** Disks write whole sectors. After a power cut, sectors that were not written read as zeros. */
const SECTOR_BYTES = 512;

function hex(value: number): string {
  return value.toString(16).padStart(FIELD_LENGTH, '0');
}

/** Returns the size in bytes of the line for an ASCII payload, including its header and newline. */
export function lineBytes(payload: string): number {
  return HEADER_BYTES + payload.length + 1;
}

const NOT_ASCII = /[\u007f-\uffff]/;

/** Escapes all characters beyond ASCII in a JSON text. */
export function escapeNonAscii(json: string): string {
  if (!NOT_ASCII.test(json)) return json;
  return json.replace(/[\u007f-\uffff]/g, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

/** Encodes a payload as a line without its newline. `remainingBytes` counts from the line's start to the end of its append group. */
export function encodeLine(payload: string, remainingBytes: number): string {
  return encodeHeader(payload, remainingBytes) + payload;
}

/** Like `encodeLine`, but writes the line into `bytes` at `offset` and adds a newline. Returns the offset after the newline. */
export function writeLine(bytes: Buffer, offset: number, payload: string, remainingBytes: number): number {
  bytes.write(encodeHeader(payload, remainingBytes), offset, 'latin1');
  bytes.write(payload, offset + HEADER_BYTES, 'latin1');
  const end = offset + lineBytes(payload);
  bytes[end - 1] = NEWLINE;
  return end;
}

/** Encodes each payload as a line that forms its own append group. */
export function encodeLines(payloads: readonly string[]): Buffer {
  const lines = Buffer.allocUnsafe(payloads.reduce((sum, payload) => sum + lineBytes(payload), 0));
  let offset = 0;
  for (const payload of payloads) offset = writeLine(lines, offset, payload, lineBytes(payload));
  return lines;
}

function encodeHeader(payload: string, remainingBytes: number): string {
  const fields = hex(payload.length) + hex(remainingBytes) + hex(crc32(payload));
  return `${fields}${hex(crc32(fields))} `;
}

/** Returns the payload of one whole line, or null if the line is damaged. */
export function decodeLine(line: string): string | null {
  const header = readHeader(line);
  const payload = line.slice(HEADER_BYTES);
  return payload.length === header?.length && hex(crc32(payload)) === header.payloadCrc ? payload : null;
}

/** Returns the payloads of all intact lines in a file, skipping any damage between them. */
export function salvage(bytes: Buffer): string[] {
  const text = bytes.toString('latin1');
  return findHeaders(text, 0).flatMap(({ offset, length }) => decodeLine(text.slice(offset, offset + HEADER_BYTES + length)) ?? []);
}

/** Returns the intact headers at or after offset `from`, wherever they are. */
function findHeaders(text: string, from: number): (Header & { readonly offset: number })[] {
  return [...text.slice(from).matchAll(/(?=[0-9a-f]{32} )/g)].flatMap(({ index }) => {
    const offset = from + index;
    const header = readHeader(text.slice(offset, offset + HEADER_BYTES));
    return header === null ? [] : [{ ...header, offset }];
  });
}

interface Header {
  readonly length: number;
  readonly remainingBytes: number;
  readonly payloadCrc: string;
}

function readHeader(text: string): Header | null {
  const fields = text.slice(0, 3 * FIELD_LENGTH);
  if (text.length < HEADER_BYTES || text[4 * FIELD_LENGTH] !== ' ' || text.slice(3 * FIELD_LENGTH, 4 * FIELD_LENGTH) !== hex(crc32(fields)))
    return null;
  return {
    length: Number.parseInt(fields.slice(0, FIELD_LENGTH), 16),
    remainingBytes: Number.parseInt(fields.slice(FIELD_LENGTH, 2 * FIELD_LENGTH), 16),
    payloadCrc: fields.slice(2 * FIELD_LENGTH),
  };
}

export interface ScanResult {
  readonly payloads: readonly string[];
  /** The length of the file's intact prefix, in bytes. If the file is torn or damaged, the first bad line starts at this offset. */
  readonly intactBytes: number;
  /** How the file ends: `whole` if it has no fault, `torn` if only the last append group was cut short, and otherwise `damaged`. */
  readonly tail: 'whole' | 'torn' | 'damaged';
}

/**
 * Parses the lines of a file up to the first fault. The tail is `torn` only if a crash or power cut during the last append group can
 * explain the fault: the file ends before the announced length, or whole sectors read as zeros. A last line that lacks only its newline is
 * kept. Any other fault is reported as `damaged`, because a record that was already durable may have been lost.
 */
export function scan(bytes: Buffer): ScanResult {
  const payloads: string[] = [];
  let offset = 0;
  /** The end of the current append group, or null between groups. */
  let groupEnd: number | null = null;
  const stop = (isTorn: boolean): ScanResult => ({ payloads, intactBytes: offset, tail: isTorn ? 'torn' : 'damaged' });
  while (offset < bytes.length) {
    const header = readHeader(bytes.toString('latin1', offset, offset + HEADER_BYTES));
    if (header === null) return stop(isTornHeader(bytes, offset, groupEnd));
    const end = offset + HEADER_BYTES + header.length;
    const endOfGroup: number = groupEnd ?? offset + header.remainingBytes;
    if (endOfGroup !== offset + header.remainingBytes || end + 1 > endOfGroup) return stop(false);
    if (end > bytes.length) return stop(bytes.length < endOfGroup);
    const payload = bytes.toString('latin1', offset + HEADER_BYTES, end);
    const isIntact = hex(crc32(payload)) === header.payloadCrc && (end === bytes.length || bytes[end] === NEWLINE);
    if (!isIntact) return stop(bytes.length <= endOfGroup && hasZeroedSector(bytes, offset, Math.min(end + 1, bytes.length)));
    payloads.push(payload);
    offset = Math.min(end + 1, bytes.length);
    groupEnd = offset >= endOfGroup ? null : endOfGroup;
  }
  return { payloads, intactBytes: offset, tail: 'whole' };
}

/** Like `scan`, but keeps nothing of a last append group that is incomplete. */
export function scanWholeGroups(bytes: Buffer): ScanResult {
  const result = scan(bytes);
  let whole = { count: 0, bytes: 0 };
  let offset = 0;
  for (const [index, payload] of result.payloads.entries()) {
    const { remainingBytes } = readHeader(bytes.toString('latin1', offset, offset + HEADER_BYTES))!;
    offset += lineBytes(payload);
    if (remainingBytes === lineBytes(payload)) whole = { count: index + 1, bytes: offset };
  }
  if (result.tail === 'damaged' || whole.count === result.payloads.length) return result;
  return { payloads: result.payloads.slice(0, whole.count), intactBytes: whole.bytes, tail: 'torn' };
}

/** Reports whether the line at `offset` reaches into a sector that was never written. In a file that is not synced, intact lines may follow. */
export function isUnwrittenLine(bytes: Buffer, offset: number): boolean {
  const newline = bytes.indexOf(NEWLINE, offset);
  return hasZeroedSector(bytes, offset, newline === -1 ? bytes.length : newline + 1);
}

/** Reports whether a torn write can explain an unreadable header: the header is cut short, or lies in sectors that were never written. */
function isTornHeader(bytes: Buffer, offset: number, groupEnd: number | null): boolean {
  const rest = bytes.subarray(offset);
  if (groupEnd !== null && bytes.length > groupEnd) return false;
  if (rest.length < HEADER_BYTES) return isHeaderPrefix(rest) || hasZeroedSector(bytes, offset, bytes.length);
  return hasZeroedSector(bytes, offset, offset + HEADER_BYTES) && (groupEnd !== null || mayBeLastGroup(bytes, offset));
}

/**
 * Reports whether the append group at `offset`, whose first header is unreadable, may reach the end of the file. It does not if any header
 * that is left announces an earlier end: another write has followed that group, so the group was acknowledged.
 */
function mayBeLastGroup(bytes: Buffer, offset: number): boolean {
  const text = bytes.toString('latin1');
  const ends = findHeaders(text, offset).map((header) => header.offset + header.remainingBytes);
  const remainingField = text.slice(offset + FIELD_LENGTH, offset + 2 * FIELD_LENGTH);
  if (/^[0-9a-f]{8}$/.test(remainingField)) ends.push(offset + Number.parseInt(remainingField, 16));
  return ends.every((end) => end >= bytes.length);
}

function isHeaderPrefix(rest: Buffer): boolean {
  return /^[0-9a-f]*$/.test(rest.toString('latin1').slice(0, 4 * FIELD_LENGTH)) && rest.length < HEADER_BYTES;
}

/** Reports whether the range [from, to) overlaps a sector that reads as zeros. Bytes before `from` are not considered. */
function hasZeroedSector(bytes: Buffer, from: number, to: number): boolean {
  for (let sector = from - (from % SECTOR_BYTES); sector < to; sector += SECTOR_BYTES) {
    const start = Math.max(sector, from);
    const end = Math.min(sector + SECTOR_BYTES, bytes.length);
    if (end > start && isZero(bytes, start, end)) return true;
  }
  return endsInZeros(bytes, from, to);
}

/**
 * Reports whether the file ends in a run of zeros that starts within [from, to). The run need not start at a sector boundary, because a
 * torn write may have begun in the middle of a sector.
 */
function endsInZeros(bytes: Buffer, from: number, to: number): boolean {
  const firstZero = bytes.indexOf(NUL, from);
  return firstZero !== -1 && firstZero < to && isZero(bytes, firstZero, bytes.length);
}

function isZero(bytes: Buffer, from: number, to: number): boolean {
  for (let index = from; index < to; index += 1) if (bytes[index] !== NUL) return false;
  return true;
}
