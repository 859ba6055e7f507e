/** A group is the tickets that one sale has for one event. A gate can admit them, or a number of them, with one request. */

/** The most sales that the gate lists for a name. */
export const GATE_NAMES_MAX = 12;

/** The guest for whom a sale is kept for pick-up. */
export interface NamedGuest {
  readonly name: string;
  /** Whose guest they are, if the sale has comps that say so. */
  readonly host?: string | undefined;
}

/** How many of a group's tickets have a price that needs an ID. */
export interface IdCheck {
  /** The price's name, such as Student. */
  readonly category: string;
  readonly n: number;
}

/** What the check-in of a group, or its undo, has done. */
export interface GroupOutcome {
  /** The tickets that it has used up or made valid again, in ascending order. */
  readonly numbers: readonly number[];
  readonly idChecks: readonly IdCheck[];
  /** After a check-in: how many of the group's tickets are still valid. */
  readonly left?: number;
}

/** Counts the tickets of each price, given the `check` of each ticket. */
export function countIdChecks(tickets: readonly { readonly check: string | null }[]): IdCheck[] {
  const counts = new Map<string, number>();
  for (const { check } of tickets) if (check !== null) counts.set(check, (counts.get(check) ?? 0) + 1);
  return [...counts].map(([category, n]) => ({ category, n }));
}

/** Formats the prices that need an ID, as in "28 × Student, 2 × Senior". */
export function formatIdChecks(idChecks: readonly IdCheck[], times = '\u00a0×\u00a0'): string {
  return idChecks.map(({ category, n }) => `${n}${times}${category}`).join(', ');
}
