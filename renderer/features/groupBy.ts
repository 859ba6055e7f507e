/** Groups the items that have the same key, in the order in which the keys first appear. Node 20 has no `Map.groupBy`. */
export function groupBy<T>(items: readonly T[], getKey: (item: T) => string): readonly (readonly T[])[] {
  const groups = new Map<string, T[]>();
  for (const item of items) {
    const key = getKey(item);
    groups.set(key, [...(groups.get(key) ?? []), item]);
  }
  return [...groups.values()];
}
