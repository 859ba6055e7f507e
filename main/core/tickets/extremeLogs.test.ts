// @slow: it runs for seconds.

import { readFileSync } from 'node:fs';
import path from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { expect, it } from 'vitest';
import type { Snapshot, SnapshotPart } from '../formats/snapshot';
import { commandsIn, valueSchema } from '../formats/values';
import { ShopState } from './shopState';
import { HASH_LENGTH, LOGS_FOLDER } from './testing/replay';

/** If this test fails, a site's stored data no longer open: change the code, not the data. The README beside the logs says what they are. */

interface RecordedLog {
  readonly name: string;
  /** From slot 1 on. If there is one more than there are hashes, the recording program has stopped at it. */
  readonly values: readonly unknown[];
  readonly hashes: readonly string[];
  /** The state at the last hash, with its bytes in base64. */
  readonly snapshot: Omit<Snapshot, 'parts'> & { readonly parts: readonly (Omit<SnapshotPart, 'bytes'> & { readonly bytes: string })[] };
  /** For each command up to there, whether it succeeds if it is repeated, or null if its result is not known. */
  readonly repeated: readonly (boolean | null)[];
}

it('logs without bounds keep their hashes and their answers to repeated requests, and go on where they have stopped a kiosk', () => {
  const text = brotliDecompressSync(readFileSync(path.join(LOGS_FOLDER, 'extreme.jsonl.br'))).toString();
  for (const line of text.trimEnd().split('\n')) {
    const { name, hashes, snapshot, repeated, ...log }: RecordedLog = JSON.parse(line);
    const values = log.values.map((value) => valueSchema.parse(value));
    const applied = values.slice(0, hashes.length);
    const replayed = new ShopState();
    for (const [index, value] of applied.entries()) {
      replayed.apply(index + 1, value);
      expect(replayed.hash.slice(0, HASH_LENGTH), `${name}: slot ${index + 1}`).toBe(hashes[index]);
    }

    const parts = snapshot.parts.map((part) => ({ ...part, bytes: new Uint8Array(Buffer.from(part.bytes, 'base64')) }));
    const restored = new ShopState({ ...snapshot, parts });
    const answers = applied.flatMap(commandsIn).map((command) => restored.findKnownResult(command)?.ok ?? null);
    expect(answers, name).toEqual(repeated);

    for (const value of values.slice(hashes.length)) for (const shop of [replayed, restored]) shop.apply(values.length, value);
    expect(new ShopState(restored.snapshot()), name).toMatchObject({ applied: values.length, hash: replayed.hash });
  }
});
