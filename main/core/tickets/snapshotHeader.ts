import { DATA_FORMAT } from '../../../shared/constants';
import { describeIssue, type VenueSettings } from '../../../shared/domain/site/site';
import { appError } from '../../../shared/i18n/messages';
import { InvariantError, invariant } from '../../../shared/invariant';
import {
  type MembershipEntry,
  readHeaderText,
  SNAPSHOT_PART_BYTES,
  type Snapshot,
  type SnapshotPart,
  snapshotHeaderSchema,
} from '../formats/snapshot';
import { needsNewerProgram, SNAPSHOT_PART_KINDS } from '../formats/values';
import type { Rows } from './collections/rows';

/**
 * The header of a snapshot, which holds all state except the row tables. `locality` is null only before slot 1 is applied, and that empty
 * state is never saved.
 */
export type SnapshotHeader = Omit<ReturnType<typeof snapshotHeaderSchema.parse>, 'format' | 'locality' | 'membership'> & {
  readonly locality: VenueSettings | null;
  readonly membership: readonly MembershipEntry[];
};

/** Some fields of a header, as their subject saves them. It must name each, and one that is undefined is left out of the snapshot. */
export type Saved<Key extends keyof SnapshotHeader> = Required<Pick<SnapshotHeader, Key>>;

/** The tables whose rows are stored in the parts of a snapshot. */
export const TABLE_KINDS = SNAPSHOT_PART_KINDS.filter((kind) => kind !== 'head');
export type TableKind = (typeof TABLE_KINDS)[number];
export type Tables = Readonly<Record<TableKind, Rows>>;

/** Returns an object with one value for each table. */
export function mapTables<T>(create: (kind: TableKind) => T): Record<TableKind, T> {
  return Object.fromEntries(TABLE_KINDS.map((kind) => [kind, create(kind)])) as Record<TableKind, T>;
}

/** Encodes the header as JSON, and splits it into parts of at most SNAPSHOT_PART_BYTES. */
export function packHeader(header: SnapshotHeader): SnapshotPart[] {
  const bytes = new TextEncoder().encode(JSON.stringify({ format: DATA_FORMAT, ...header }));
  const parts: SnapshotPart[] = [];
  for (let at = 0; at < bytes.length; at += SNAPSHOT_PART_BYTES)
    parts.push({ kind: 'head', bytes: bytes.slice(at, at + SNAPSHOT_PART_BYTES) });
  return parts;
}

/** Decodes the header of a snapshot. @throws InvariantError if it is invalid or has another format, or AppError if it is newer */
export function unpackHeader(snapshot: Snapshot): SnapshotHeader {
  const { format, ...header } = parseHeader(readHeaderText(snapshot));
  invariant(format === DATA_FORMAT, `the snapshot of slot ${header.slot} has format ${format}: update this kiosk`);
  invariant(
    header.slot === snapshot.slot && header.hash === snapshot.hash,
    `the snapshot of slot ${snapshot.slot} says that it is of slot ${header.slot}`,
  );
  return header;
}

function parseHeader(text: string): SnapshotHeader & { readonly format: number } {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    throw new InvariantError('the header of a snapshot is not JSON');
  }
  const parsed = snapshotHeaderSchema.safeParse(value);
  if (parsed.success) return parsed.data;
  if (needsNewerProgram(value)) throw appError('too_old', (value as SnapshotHeader).version);
  throw new InvariantError(
    `this program does not understand the header of a snapshot (${parsed.error.issues.map(describeIssue).join('; ')}): update this kiosk`,
  );
}
