/** The shape of the table in which a subject says what a hand-in does with each field of its state. */
import type { MergeDetails } from '../../../../shared/commands/handIn/merge.format';
import type { Fact, Movement } from '../../../../shared/domain/handIn/facts';
import type { LocalizedMessage } from '../../../../shared/i18n/messages';
import type { ShopReader } from '../shopReader';
import type { SnapshotHeader, TableKind } from '../snapshotHeader';
import type { Comparing, FactKey, Facts, OtherLog, ValueOf, Verdict, Visit } from './comparison';

export type AnyFact = Fact | Movement;
export type Kind = AnyFact['kind'];
export type OfKind<K extends Kind> = Extract<AnyFact, { kind: K }>;

/** The steps in which a hand-in is entered, in their order. Its sales are entered in the step `sales`. */
export const STEPS = [
  ...['event', 'hold', 'package', 'list', 'code', 'visit', 'knownPayment'],
  'sales',
  ...['replacement', 'payment', 'payIn', 'float', 'payOut', 'closing', 'recount', 'depositTakenBack', 'deposit'],
  ...['capacity', 'opening', 'erased', 'manager', 'clerk'],
] as const;
export type Step = (typeof STEPS)[number];

/** What a row needs to word a fact. */
export interface Words {
  readonly shop: ShopReader;
  readonly money: (cents: number) => string;
  readonly time: (at: string | number | undefined) => string;
  /** Returns a value of the other log, or else of the site's. */
  readonly lookUp: <Key extends FactKey>(key: Key) => ValueOf<Key> | undefined;
}

/** How one kind of fact is worded, compared and ordered. Most kinds need only `describe`. */
export interface Rules<F extends AnyFact> {
  /** Words the fact for the manager. @param n how many facts the line stands for */
  describe(fact: F, words: Words, n: number): LocalizedMessage;
  /** Facts for which it returns the same text share one line. Without it, each has its own. */
  countBy?(fact: F): string;
  /** Reports whether the fact needs no line if its event is new. */
  isImpliedIfNew?(fact: F): boolean;

  /** Returns what becomes of a fact that differs, or null if there is nothing to enter or to show. The default is `weigh`. */
  judge?(fact: F, comparing: Comparing): Verdict | null;
  /** Set if `judge` never weighs, which may save replaying the site's history. */
  readonly ignoresCommonFacts?: true;
  /** Reports whether the fact counts as null in the state that has these facts. */
  hasLapsed?(fact: F, facts: Facts, shop: ShopReader): boolean;
  /** Reports whether another fact makes a difference in this one pointless. */
  isMoot?(fact: F, comparing: Comparing): boolean;
  /** Returns facts that must be judged along with this one of the other log, although no state has them. */
  listImplied?(fact: F, comparing: Comparing): Fact[];

  /** Reports whether a change by an entry that may never have been chosen is named. The default is true. */
  isNamedIfUncertain?(fact: F, isNew: boolean, after: ShopReader): boolean;
  /** Set if it is also named when such an entry removes the fact, so that `read` no longer yields it. */
  readonly namesUncertainRemoval?: true;

  /** When it is entered. The default is the first step. `related` has all facts to enter that are about the same thing. */
  readonly step?: Step | ((fact: F, shop: ShopReader, related: readonly AnyFact[]) => Step);
  /** Returns a second fact that entering this one needs, with its step. */
  addEntry?(fact: F, shop: ShopReader): readonly [Step, Fact] | null;
  /** Reports whether the fact must still be entered when its step has come. The default is true. */
  isDue?(fact: F, shop: ShopReader): boolean;
  /** Reports whether the fact is skipped if the log could not take the other. */
  dependsOn?(fact: F, other: AnyFact): boolean;
  /** Returns the details of a `merge` that starts with this fact. */
  findDetails?(fact: F, shop: ShopReader, log: OtherLog | null): MergeDetails;
}

/** Visits travel in a list of their own, with their scans. */
export interface VisitRules {
  judgeVisit(visit: Visit, comparing: Comparing): Verdict | null;
}

/** `read` returns the facts that an item has, without their kind. Movements come from the history, because no state has them. */
type Reading<K extends Kind, Item> = K extends 'movement'
  ? unknown
  : K extends Visit['fact']['kind']
    ? VisitRules
    : { read(item: Item, shop: ShopReader): Iterable<Omit<OfKind<K>, 'kind'>> };

export type FactRow<Item> = { [K in Kind]: { readonly kind: K } & Rules<OfKind<K>> & Reading<K, Item> }[Kind];

/**
 * Why a field has no fact of its own:
 * - `in …`: the facts of that kind have it.
 * - `with its sale`, `withheld`: the command `import` or `withhold` enters it.
 * - `derived`: this log works it out from what is entered.
 * - `shown`: the manager is told of a difference.
 * - `never`: it belongs to this log alone, or is too dangerous to take from another machine.
 */
type Reason = `in ${Kind}` | 'with its sale' | 'withheld' | 'derived' | 'shown' | 'never';

/** A field whose items have fields again. All facts of one item are read before those of the next. */
export interface Nested<Parent, Item, Fields = Item> {
  each(parent: Parent, shop: ShopReader): Iterable<Item>;
  readonly rows: Table<Item, Fields>;
}

/** A field whose items have fields again, of which no row reads facts. */
export interface Unread<Fields> {
  readonly rows: { readonly [Field in keyof Required<Fields>]: Reason | Extract<FactRow<never>, { kind: 'movement' | 'visit' | 'guest' }> };
}

/** A row for each field. The facts are read in the order of the rows. */
export type Table<Item, Fields = Item> = {
  readonly [Field in keyof Required<Fields>]:
    | Reason
    | FactRow<Item>
    | { each?(parent: Item, shop: ShopReader): unknown; readonly rows: object };
};

/** The parts of a snapshot. */
export type StatePart = keyof SnapshotHeader | TableKind | 'format';

/** The rows of the parts that one subject owns. */
export type SubjectTable = Partial<Table<ShopReader, Record<StatePart, unknown>>>;
