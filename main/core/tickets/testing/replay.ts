/** Replays the stored logs. The README in their folder says what they are for. */

import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { canonicalJson, sha256 } from '../../../lib/hash';
import { readHeaderText, type Snapshot } from '../../formats/snapshot';
import type { valueSchema } from '../../formats/values';
import { RowReader, Rows } from '../collections/rows';
import { withoutMessage } from '../hashChain';
import type { ShopState } from '../shopState';

export const LOGS_FOLDER = path.join(import.meta.dirname, 'logs');
export const LOG_FILES = readdirSync(LOGS_FOLDER).filter((name) => name.endsWith('.jsonl'));

/** In hexadecimal digits. That is enough to notice a mistake. */
export const HASH_LENGTH = 12;

/** An entry with the state hash after it, or the digests of a snapshot's parts, by their kind. */
type Line = { readonly slot: number; readonly hash: string; readonly value: unknown } | { readonly snapshot: Record<string, string> };

/** The code that reads and applies the entries. */
export interface StateMachine {
  readonly valueSchema: typeof valueSchema;
  create(): ShopState;
}

export function readLines(file: string): Line[] {
  const lines = readFileSync(path.join(LOGS_FOLDER, file), 'utf8').trimEnd().split('\n');
  return lines.map((line) => JSON.parse(line));
}

/** Yields each line with the hash or the digests that `machine` computes. Slot 1 begins a new log, and a slot without a line is a no-op. */
export function* replay(lines: readonly Line[], machine: StateMachine): Generator<Line> {
  let shop = machine.create();
  for (const line of lines) {
    if ('snapshot' in line) {
      yield { snapshot: digestSnapshot(shop.snapshot()) };
      continue;
    }
    const { slot, value } = line;
    if (slot === 1) shop = machine.create();
    while (shop.applied < slot - 1) shop.apply(shop.applied + 1, { kind: 'no-op' });
    shop.apply(slot, machine.valueSchema.parse(value));
    yield { slot, hash: shop.hash.slice(0, HASH_LENGTH), value };
  }
}

/** Leaves out what may differ between kiosks: the order of the header's fields, and the wording of refusals. */
function digestSnapshot(snapshot: Snapshot): Record<string, string> {
  const digests = [...new Set(snapshot.parts.map(({ kind }) => kind))].map((kind) => {
    if (kind === 'head') return [kind, digest(JSON.parse(readHeaderText(snapshot)))];
    const chunks = snapshot.parts.flatMap((part) => (part.kind === kind ? [part.bytes] : []));
    return [kind, digest(kind === 'lasting' || kind === 'refusals' ? readResults(chunks) : chunks.map((bytes) => sha256(bytes)))];
  });
  return Object.fromEntries(digests);
}

function digest(value: unknown): string {
  return sha256(canonicalJson(value)).slice(0, HASH_LENGTH);
}

/** Decodes the rows of a `ResultTable`. Each result must fit into one row. */
function readResults(chunks: readonly Uint8Array[]): unknown[] {
  const rows = Rows.restore(chunks, 0);
  return Array.from({ length: rows.count }, (_, row) => {
    const reader = new RowReader(rows.read(row));
    return [reader.u53(), reader.ascii(), reader.text(), withoutMessage(JSON.parse(reader.text()))];
  });
}
