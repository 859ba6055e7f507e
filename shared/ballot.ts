import { z } from 'zod';
import { KIOSK_ID_MAX } from './constants';

/** Identifies a kiosk. The id stays the same when its address changes. */
export const kioskIdSchema = z.int().min(1).max(KIOSK_ID_MAX);
export type KioskId = z.infer<typeof kioskIdSchema>;

/** What Paxos calls a kiosk. */
export const nodeIdSchema = kioskIdSchema;
export type NodeId = KioskId;

/** A random id that identifies a kiosk's data folder. A kiosk that has lost its data starts again with a new incarnation. */
export const incarnationSchema = z.string().regex(/^[a-z0-9]{8,32}$/);
export type Incarnation = z.infer<typeof incarnationSchema>;

/** A position in the log, counted from 1. Slot 0 means "before the first entry". */
export const slotSchema = z.int().min(0);
export type Slot = number;

/**
 * Identifies one attempt to become leader. Ballots are ordered by round, priority, node and incarnation. Each node campaigns only with
 * its own id and incarnation, so two nodes or incarnations never share a ballot.
 */
export const ballotSchema = z.strictObject({
  round: z.int().min(0),
  priority: z.int().min(0),
  node: z.int().min(0).max(255),
  incarnation: z.string().max(32),
});
export type Ballot = z.infer<typeof ballotSchema>;

/** Lower than every ballot that a node can send. */
export const ZERO_BALLOT: Ballot = { round: 0, priority: 0, node: 0, incarnation: '' };

/** Returns a negative number if `a` is lower than `b`, a positive number if it is higher, and 0 if the ballots are equal. */
export function compareBallots(a: Ballot, b: Ballot): number {
  if (a.round !== b.round) return a.round - b.round;
  if (a.priority !== b.priority) return a.priority - b.priority;
  if (a.node !== b.node) return a.node - b.node;
  if (a.incarnation === b.incarnation) return 0;
  return a.incarnation < b.incarnation ? -1 : 1;
}

export function isSameBallot(a: Ballot, b: Ballot): boolean {
  return compareBallots(a, b) === 0;
}

/** Returns the kiosk that owns a formatted ballot. Returns null for round 0, in which the founders open the site without a leader. */
export function findBallotLeader(ballot: string): KioskId | null {
  const [round, , node] = ballot.split('.').map(Number);
  return round === 0 ? null : (node ?? null);
}

/** Formats a ballot for display as round.priority.node, for example 7.0.2. */
export function formatBallot(ballot: Ballot): string {
  return `${ballot.round}.${ballot.priority}.${ballot.node}`;
}
