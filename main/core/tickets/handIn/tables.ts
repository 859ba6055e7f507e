/** The hand-in tables of all subjects. A new part of the state, or a new kind of fact, does not compile until one of them has its row. */
import type { Fact } from '../../../../shared/domain/handIn/facts';
import { CLERKS } from '../clerks/handIn';
import { EVENTS } from '../events/handIn';
import { GATE } from '../gate/handIn';
import { MONEY } from '../money/handIn';
import { RESERVES } from '../reserves/handIn';
import { SALES } from '../sales/handIn';
import type { ShopReader } from '../shopReader';
import { SITE } from '../site/handIn';
import type { Visit } from './comparison';
import type { AnyFact, Kind, Rules, StatePart, Table, VisitRules } from './row';

const ALL = {
  format: 'never',
  slot: 'never',
  time: 'never',
  hash: 'never',
  firstRows: 'never',
  lasting: 'never',
  refusals: 'never',
  ...SITE,
  ...EVENTS,
  ...CLERKS,
  ...GATE,
  ...MONEY,
  ...SALES,
  ...RESERVES,
} satisfies Table<ShopReader, Record<StatePart, unknown>>;

/** The paths of the rows of one kind, such as `.pools.spec.name`. */
type Paths<K extends Kind, Rows> = {
  [Field in keyof Rows & string]: Rows[Field] extends { kind: K }
    ? `.${Field}`
    : Rows[Field] extends { rows: infer Inner }
      ? `.${Field}${Paths<K, Inner>}`
      : never;
}[keyof Rows & string];
/** It is `true` for one path, `false` for several, and `never` for none. */
type IsSingle<Path, All = Path> = Path extends unknown ? ([All] extends [Path] ? true : false) : never;
type KindsWithoutOneRow = { [K in Kind]: true extends IsSingle<Paths<K, typeof ALL>> ? never : K }[Kind];

type AnyRow = { readonly kind: Kind; read?(item: unknown, shop: ShopReader): Iterable<object> } & Rules<AnyFact>;
type AnyTable = {
  readonly [field: string]: string | AnyRow | { each?(parent: unknown, shop: ShopReader): Iterable<unknown>; readonly rows: AnyTable };
};

/** If the compiler misses a property here, the kind of that name has no row, or more than one. */
export const HAND_IN_TABLE = ALL satisfies Record<KindsWithoutOneRow, never> as unknown as AnyTable;

function listRows(table: AnyTable): AnyRow[] {
  return Object.values(table).flatMap((row) => (typeof row === 'string' ? [] : 'rows' in row ? listRows(row.rows) : row));
}

const ROWS = new Map(listRows(HAND_IN_TABLE).map((row) => [row.kind, row]));

export function findRules(fact: Visit['fact']): Rules<AnyFact> & VisitRules;
export function findRules(fact: AnyFact): Rules<AnyFact>;
export function findRules({ kind }: AnyFact): Rules<AnyFact> {
  return ROWS.get(kind)!;
}

/** Yields all facts of a state but the visits. The facts of an event follow one another, and so do those of a clerk. */
export function listFacts(shop: ShopReader): Generator<Fact> {
  return readTable(HAND_IN_TABLE, shop, shop);
}

function* readTable(table: AnyTable, item: unknown, shop: ShopReader): Generator<Fact> {
  for (const row of Object.values(table)) {
    if (typeof row === 'string') continue;
    if ('rows' in row) for (const inner of row.each?.(item, shop) ?? []) yield* readTable(row.rows, inner, shop);
    else for (const fields of row.read?.(item, shop) ?? []) yield { kind: row.kind, ...fields } as Fact;
  }
}
