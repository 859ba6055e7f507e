/** Returns `length` items, made in order. Replaying a log makes millions of short arrays, and `Array.from` takes ten times as long for one. */
export function buildArray<T>(length: number, make: (index: number) => T): T[] {
  const items: T[] = [];
  for (let index = 0; index < length; index += 1) items.push(make(index));
  return items;
}
