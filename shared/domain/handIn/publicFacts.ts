import type { Fact, FactOf } from './facts';

type Without<Kind extends Fact['kind'], Field extends string> = Omit<FactOf<Kind>, Field>;

/** A fact without its secrets: a PIN's hash, a code's digest, or a ticket's secret. */
type Disclosed =
  | Exclude<Fact, { kind: 'pin' | 'code' | 'guest' | 'payment' | 'replacement' }>
  | Without<'pin', 'value'>
  | Without<'guest', 'digest'>
  | Without<'payment', 'secret'>
  | Without<'replacement', 'secret' | 'newSecret'>
  /** It stands for all codes of its list in the command. */
  | { readonly kind: 'codes'; readonly list: string; readonly added: number; readonly removed: number };

/** A fact as the log shows it. `position` is its index in the `merge` command. */
export type PublicFact = Disclosed & { readonly position: number };

export function toPublicFacts(facts: readonly Fact[]): PublicFact[] {
  const counted = new Set<string>();
  return facts.flatMap((fact, position) => {
    if (fact.kind !== 'code') return { ...disclose(fact), position };
    const { list } = fact;
    if (counted.size === counted.add(list).size) return [];
    const codes = facts.filter((other) => other.kind === 'code' && other.list === list);
    const removed = codes.filter(({ value }) => value === null).length;
    return { kind: 'codes' as const, list, added: codes.length - removed, removed, position };
  });
}

function disclose(fact: Exclude<Fact, { kind: 'code' }>): Disclosed {
  switch (fact.kind) {
    case 'pin':
      return { kind: fact.kind, clerk: fact.clerk };
    case 'guest':
      return { kind: fact.kind, event: fact.event, list: fact.list, value: fact.value };
    case 'payment':
      return { kind: fact.kind, sale: fact.sale, value: fact.value };
    case 'replacement':
      return { kind: fact.kind, sale: fact.sale, ticketIndex: fact.ticketIndex, value: fact.value };
    default:
      return fact;
  }
}
