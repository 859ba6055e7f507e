/** The bounds within which the specifications are explored. docs/testing.md lists the number of states in each. */
import type { LifeBounds } from './lifeModel';
import type { PaxosBounds } from './paxosModel';

/** `npm test -- all` explores these completely, and `npm test` all but the last. */
export const QUICK_PAXOS_BOUNDS: readonly PaxosBounds[] = [
  // Competing leaders.
  { members: 'abc', changes: [], slots: 1, ballots: 4, alpha: 1 },
  // New members, whose majorities need not overlap with the old ones.
  { members: 'abc', changes: ['cd'], slots: 2, ballots: 2, alpha: 1 },
  // Pipelining, and two pending changes.
  { members: 'abc', changes: ['ab', 'c'], slots: 4, ballots: 2, alpha: 2 },
];
export const QUICK_LOANS = 3;

const ONE_OF_EACH = { 'changes of votes': 1, retirements: 1, thefts: 1, losses: 1, recoveries: 1, 'start overs': 1 };
const TWO_OF_EACH = { 'changes of votes': 2, retirements: 2, thefts: 2, losses: 2, recoveries: 2, 'start overs': 2 };

/** `npm test` explores the first of these, and `npm test -- all` all. */
export const QUICK_LIFE_BOUNDS: readonly LifeBounds[] = [
  { voters: 'ab', spares: '', empty: '', limits: ONE_OF_EACH, total: 3 },
  { voters: 'ab', spares: '', empty: 'c', limits: { 'changes of votes': 3, retirements: 1, losses: 1 } },
  { voters: 'ab', spares: '', empty: 'c', limits: TWO_OF_EACH, total: 2 },
  { voters: 'ab', spares: '', empty: 'c', limits: { recoveries: 2, 'start overs': 2 } },
];

/** The nightly run explores these in turn, as far as its time allows. */
export const LARGE_PAXOS_BOUNDS: readonly PaxosBounds[] = [
  { members: 'abcde', changes: [], slots: 1, ballots: 3, alpha: 1 },
  { members: 'ab', changes: ['b', 'a'], slots: 4, ballots: 2, alpha: 3 },
  { members: 'abc', changes: [], slots: 1, ballots: 5, alpha: 1 },
  { members: 'abc', changes: ['abcd', 'abd'], slots: 4, ballots: 2, alpha: 2 },
  { members: 'ab', changes: ['b', 'a'], slots: 4, ballots: 3, alpha: 2 },
  { members: 'abc', changes: ['def'], slots: 2, ballots: 3, alpha: 1 },
  { members: 'abc', changes: ['ab', 'c'], slots: 4, ballots: 3, alpha: 2 },
];
export const LARGE_LOANS = 4;
export const LARGE_LIFE_BOUNDS: readonly LifeBounds[] = [
  { voters: 'abc', spares: '', empty: 'd', limits: { 'changes of votes': 1, recoveries: 2, 'start overs': 2 } },
  { voters: 'ab', spares: '', empty: 'c', limits: TWO_OF_EACH, total: 4 },
  { voters: 'abc', spares: '', empty: 'd', limits: TWO_OF_EACH, total: 2 },
  { voters: 'ab', spares: '', empty: 'cd', limits: { 'changes of votes': 4, retirements: 1 } },
  { voters: 'abc', spares: '', empty: 'd', limits: TWO_OF_EACH, total: 3 },
];
