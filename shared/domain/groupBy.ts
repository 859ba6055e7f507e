/** Groups items by key, in order of first appearance. This stands in for `Map.groupBy`, which Node 20 lacks. */
export function groupBy<T>(items: readonly T[], getKey: (item: T) => string | number | null): readonly (readonly T[])[] {
  const groups = new Map<string | number | null, T[]>();
  for (const item of items) {
    const key = getKey(item);
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key)!.push(item);
  }
  return [...groups.values()];
}
