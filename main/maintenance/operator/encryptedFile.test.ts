import { randomBytes } from 'node:crypto';
import { readFile, stat, writeFile } from 'node:fs/promises';
import { Readable } from 'node:stream';
import { gunzipSync } from 'node:zlib';
import { beforeEach, describe, expect, it } from 'vitest';
import { tempPath } from '../../../shared/testing/folder';
import { expectMode } from '../../../shared/testing/platform';
import { unwrap } from '../../app/cli/command';
import { generateBackupCode } from '../../io/site/backupCode';
import { audit } from './audit';
import { writeBackupFile } from './backupFile';
import { decryptFile, encrypt, readCodeFile, SEGMENT_BYTES, writeCodeFile } from './encryptedFile';
import { openSource } from './source';
import { makeHistory, UID, useCheapKeyDerivation } from './testing/sold';
import { NO_TRUST_ANCHOR } from './trustAnchor';

const CODE = generateBackupCode();
const TAG_BYTES = 16;

async function writeEncrypted(bytes: Buffer, chunkSize: number): Promise<string> {
  const file = tempPath('sealed');
  const chunks = Array.from({ length: Math.ceil(bytes.length / chunkSize) }, (_, index) =>
    bytes.subarray(index * chunkSize, (index + 1) * chunkSize),
  );
  await writeFile(file, encrypt(Readable.from(chunks), CODE));
  return file;
}

async function decrypt(file: string, code = CODE): Promise<Buffer> {
  const segments: Buffer[] = [];
  for await (const segment of decryptFile(file, code)) segments.push(segment);
  return Buffer.concat(segments);
}

describe('an encrypted file', () => {
  beforeEach(useCheapKeyDerivation);

  it('returns the original data, for lengths around a segment and any chunks', async () => {
    for (const length of [0, 1, SEGMENT_BYTES - 1, SEGMENT_BYTES, SEGMENT_BYTES + 1, 3 * SEGMENT_BYTES, 200_001]) {
      const bytes = randomBytes(length);
      const file = await writeEncrypted(bytes, 70_001);
      expect((await decrypt(file)).equals(bytes), `${length} bytes`).toBe(true);
    }
  });

  it('opens with its code in any spelling, and with no other code', async () => {
    const file = await writeEncrypted(Buffer.from('what was sold'), 5);
    expect(String(await decrypt(file, CODE.toLowerCase().replaceAll('-', ' ')))).toBe('what was sold');
    await expect(decrypt(file, generateBackupCode())).rejects.toThrow('the code does not open');
    expect((await readFile(file)).includes('what')).toBe(false);
  });

  it('is refused if it was changed, cut short or reordered', async () => {
    const original = await readFile(await writeEncrypted(randomBytes(3 * SEGMENT_BYTES + 10), 1_000_000));
    const headerBytes = original.indexOf('\n') + 1;
    const stride = SEGMENT_BYTES + TAG_BYTES;
    const segments = [0, 1, 2].map((index) => original.subarray(headerBytes + index * stride, headerBytes + (index + 1) * stride));
    const lastSegment = original.subarray(headerBytes + 3 * stride);
    const withFlippedBit = Buffer.from(original);
    withFlippedBit[headerBytes + 2 * stride + 5]! ^= 1;
    const withChangedHeader = Buffer.concat([
      Buffer.from(original.toString('latin1', 0, headerBytes).replace('"cost":15', '"cost":16'), 'latin1'),
      original.subarray(headerBytes),
    ]);
    const file = tempPath('forged');
    for (const [description, bytes] of [
      ['a flipped bit', withFlippedBit],
      ['another header', withChangedHeader],
      ['no end', original.subarray(0, original.length - 1)],
      ['no last segment', original.subarray(0, headerBytes + 3 * stride)],
      ['no segments', original.subarray(0, headerBytes)],
      ['two segments exchanged', Buffer.concat([original.subarray(0, headerBytes), segments[1]!, segments[0]!, segments[2]!, lastSegment])],
      ['a segment left out', Buffer.concat([original.subarray(0, headerBytes), segments[0]!, segments[2]!, lastSegment])],
      ['something behind the end', Buffer.concat([original, Buffer.from('x')])],
    ] as const) {
      await writeFile(file, bytes);
      await expect(decrypt(file), description).rejects.toThrow(/cut short or was changed|does not open|is cut short/);
    }
    await writeFile(file, '{"sealed":"quorum-kiosk","format":2}\n');
    await expect(decrypt(file)).rejects.toThrow('update this program');
    await writeFile(file, '{"sealed":');
    await expect(decrypt(file)).rejects.toThrow('is cut short');
  });
});

describe('an encrypted backup', () => {
  it('can be verified only with its code, is readable only by its owner, and reveals no sales', async () => {
    const file = tempPath('season.backup');
    const { entries } = makeHistory(60);
    // An earlier attempt has left a file with other permissions.
    await writeFile(`${file}.new`, 'x', { mode: 0o666 });
    const header = { site: 'one', uid: UID, kiosk: 1, version: '1.2.3', at: 1, keys: [] };
    await writeBackupFile(file, header, Readable.from(entries), null, CODE);
    expectMode(await stat(file), 0o600);
    const bytes = await readFile(file);
    expect(() => gunzipSync(bytes)).toThrow();
    expect(await openSource(file)).toMatchObject({ message: expect.stringContaining('is encrypted: add --code-file FILE') });
    expect(await openSource(file, generateBackupCode())).toMatchObject({ message: expect.stringContaining('the code does not open') });
    const source = unwrap(await openSource(file, CODE));
    const [result] = await audit([source], NO_TRUST_ANCHOR);
    expect(result).toMatchObject({ finding: null, totals: { slots: 60 } });
    await writeFile(file, bytes.subarray(0, bytes.length - 3));
    expect(await openSource(file, CODE)).toMatchObject({ message: expect.stringMatching(/does not open|cut short/) });
  });
});

describe('a code file', () => {
  it('is never overwritten, is readable only by its owner, and is refused if its code is too short', async () => {
    const file = tempPath('code');
    expect(await writeCodeFile(file)).toBeNull();
    expectMode(await stat(file), 0o600);
    expect(await writeCodeFile(file)).toContain('already');
    expect(await readCodeFile(file, true)).toMatchObject({ ok: true, value: expect.stringMatching(/^(\w{5}-){3}\w{5}$/) });
    await writeFile(file, 'season 2026\n');
    expect(await readCodeFile(file, true)).toMatchObject({ ok: false, message: expect.stringContaining('too short') });
    expect(await readCodeFile(file, false)).toMatchObject({ ok: true });
    expect(await readCodeFile(`${file}.gone`, false)).toMatchObject({ ok: false, message: expect.stringContaining('ENOENT') });
  });
});
