import type { Slot } from '../../shared/ballot';
import type { Clerk } from '../../shared/domain/clerks';
import type { ReservesState } from '../../shared/domain/reserves';
import type { SumsByKind } from '../../shared/domain/shifts';
import { describeIssue, type Locality } from '../../shared/domain/site';
import { InvariantError, invariant } from '../../shared/invariant';
import {
  type MembershipEntry,
  type OpenShift,
  SNAPSHOT_PART_BYTES,
  type Snapshot,
  type SnapshotPart,
  snapshotHeadSchema,
} from '../log/snapshot';
import type { SnapshotPartKind } from '../log/values';
import type { PoolState } from './pool';

/** The version of the commands in a log that has no version entry. */
export const FIRST_VERSION = 1;
/** Version of the snapshot's format. */
const SNAPSHOT_VERSION = 1;

export interface SnapshotHead {
  readonly slot: Slot;
  /** The log's time, in ms since 1970. */
  readonly time: number;
  readonly hash: string;
  /** Version of the commands that the log may contain. */
  readonly version: number;
  /** Null before slot 1. */
  readonly locality: Locality | null;
  readonly pools: readonly PoolState[];
  readonly membership: readonly MembershipEntry[];
  readonly clerks: readonly Clerk[];
  readonly openShifts: readonly OpenShift[];
  /** Number of the newest shift. */
  readonly lastShift: number;
  /** This field and the next are absent until the site uses reserves. */
  readonly reserves?: ReservesState | undefined;
  readonly reportedSince?: readonly (readonly [shift: number, sums: SumsByKind])[] | undefined;
  /** Number of the oldest row in each table. */
  readonly firstRows: Readonly<Record<TableKind, number>>;
}

/** A table whose rows are stored in the parts of a snapshot. */
export type TableKind = Exclude<SnapshotPartKind, 'head'>;

export function packHead(head: SnapshotHead): SnapshotPart[] {
  const bytes = new TextEncoder().encode(JSON.stringify({ format: SNAPSHOT_VERSION, ...head }));
  const parts: SnapshotPart[] = [];
  for (let at = 0; at < bytes.length; at += SNAPSHOT_PART_BYTES)
    parts.push({ kind: 'head', bytes: bytes.slice(at, at + SNAPSHOT_PART_BYTES) });
  return parts;
}

/** @throws InvariantError if the head is invalid */
export function unpackHead(snapshot: Snapshot): SnapshotHead {
  const pieces = snapshot.parts.filter(({ kind }) => kind === 'head').map(({ bytes }) => bytes);
  const bytes = new Uint8Array(pieces.reduce((sum, piece) => sum + piece.length, 0));
  let at = 0;
  for (const piece of pieces) {
    bytes.set(piece, at);
    at += piece.length;
  }
  const { format, ...head } = parse(new TextDecoder().decode(bytes));
  invariant(format === SNAPSHOT_VERSION, `the snapshot of slot ${head.slot} has format ${format}: update this kiosk`);
  invariant(
    head.slot === snapshot.slot && head.hash === snapshot.hash,
    `the snapshot of slot ${snapshot.slot} says that it is of slot ${head.slot}`,
  );
  return head;
}

function parse(text: string): SnapshotHead & { readonly format: number } {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    throw new InvariantError('the head of a snapshot is not JSON');
  }
  const parsed = snapshotHeadSchema.safeParse(value);
  if (parsed.success) return parsed.data;
  throw new InvariantError(
    `this program does not understand the head of a snapshot (${parsed.error.issues.map(describeIssue).join('; ')}): update this kiosk`,
  );
}
