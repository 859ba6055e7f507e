/** What a row may ask while two logs are compared, and what it answers. The algorithm is in `maintenance/handIn`. */
import { type Fact, type FactOf, identifyFact, type Movement } from '../../../../shared/domain/handIn/facts';
import type { SaleHistory } from '../../../../shared/domain/handIn/handIn';
import type { ReserveSale } from '../../../../shared/domain/reserves/reserves';
import { canonicalJson } from '../../../lib/hash';
import type { ShopReader } from '../shopReader';

/** What becomes of a fact that the other log has, and the site has not. */
export type Verdict =
  | 'entered'
  /** It is entered unless the manager leaves it out. */
  | 'proposed'
  /** Somebody has entered the like since. It is left out unless the manager takes it. */
  | 'doubled'
  /** Somebody has entered the like since, so it is left out. */
  | 'repeated'
  /** The manager has left it out. */
  | 'declined'
  /** The site has changed the same thing. */
  | 'kept'
  /** Its shift is closed or unknown here, or its sale has a refund. */
  | 'final'
  /** A shift of this deposit is unknown here, or is in another deposit. */
  | 'banked'
  /** Its event stays closed, because the site has the same game under another id. */
  | 'twin'
  | 'no_list'
  /** No common slot was found, so nobody knows which log has changed it. */
  | 'unrelated'
  | 'awaits_update'
  | 'distrusted'
  /** The state can't take it, as when a drawer lacks the cash for a pay-out. */
  | 'refused'
  /** It is from an entry that may never have been chosen. */
  | 'uncertain';

/** Reports whether the manager is asked about a fact. Once the answer is applied, these are the facts that are entered. */
export function isTaken(verdict: Verdict): boolean {
  return verdict === 'entered' || verdict === 'proposed' || verdict === 'doubled';
}

/** Facts by `identifyFact`. Those whose value is null are left out. */
export type Facts = Map<string, Fact>;

/** What a fact is about. */
export type FactKey = { [Kind in Fact['kind']]: Omit<FactOf<Kind>, 'value'> }[Fact['kind']];
export type ValueOf<Key extends FactKey> = NonNullable<FactOf<Key['kind']>['value']>;

/** Returns the value of a fact, or undefined if it is null. */
export function findValue<Key extends FactKey>(facts: Facts, key: Key): ValueOf<Key> | undefined {
  return facts.get(identifyFact({ ...key, value: null } as Fact))?.value as never;
}

export function isSameValue(a: unknown, b: unknown): boolean {
  return a === b || canonicalJson(a) === canonicalJson(b);
}

/** The last entry with a code. `scannedAt` has the times of all its scans, which show whether one log knew those of the other. */
export interface Visit {
  readonly fact: FactOf<'visit' | 'guest'>;
  readonly scannedAt: number[];
}

/** The part of a handed-in log that the rows read. */
export interface OtherLog {
  readonly slot: number;
  /** The state hash of each slot from the first, as far as its history could be read. */
  readonly hashes: readonly string[];
  readonly facts: readonly Fact[];
  readonly visits: readonly Visit[];
  readonly sales: readonly { readonly sale: ReserveSale; readonly history: SaleHistory }[];
  readonly shifts: readonly { readonly shift: number; readonly kiosk: number; readonly openedAt: number }[];
}

/** The facts after the last common slot, and what the site has done since. */
export interface Common {
  readonly facts: Facts;
  /** The shifts in which the site's own clerks have worked. */
  readonly usedShifts: ReadonlySet<number>;
  /** The events whose capacity no manager has changed, but a late sale has raised. */
  readonly stretchedEvents: ReadonlySet<string>;
}

/** A comparison that is under way. */
export interface Comparing {
  /** The site's state, and its facts. */
  readonly shop: ShopReader;
  readonly ours: Facts;
  /** The other log, and its facts. */
  readonly log: OtherLog;
  readonly theirs: Facts;
  /** It is null if no common slot is known. */
  readonly common: Common | null;
  /** What has been judged so far. */
  readonly differences: readonly { readonly fact: Fact | Movement; readonly verdict: Verdict }[];
  /**
   * Applies the usual rule: a fact is entered if only the other log has changed it, and kept if both have. Returns null if the other log
   * has not changed it, or an earlier hand-in has settled it.
   * @param countsAsChanged treats the fact as a change of the other log, even if it has the common value
   */
  weigh(fact: Fact, countsAsChanged?: boolean): 'entered' | 'kept' | 'unrelated' | null;
}

/** Judges a fact that ends something. Whatever else the site has done with the thing, it is proposed, and the manager can leave it out. */
export function propose(fact: Fact, comparing: Comparing): Verdict | null {
  const verdict = comparing.weigh(fact);
  return fact.value !== null && (verdict === 'entered' || verdict === 'kept') ? 'proposed' : verdict;
}

/** Reports whether one of the two logs has a fact. */
export function isInEither({ ours, theirs }: Comparing, key: FactKey): boolean {
  return (findValue(theirs, key) ?? findValue(ours, key)) !== undefined;
}

/** Returns a function that builds an index of the other log once for each comparison, when it is first needed. */
export function indexOnce<Index>(build: (log: OtherLog) => Index): (comparing: Comparing) => Index {
  const indexes = new WeakMap<Comparing, Index>();
  return (comparing) => indexes.get(comparing) ?? indexes.set(comparing, build(comparing.log)).get(comparing)!;
}
