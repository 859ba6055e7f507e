/** How deep the tests go. `npm test` and `npm run nightly` set `QK_DEPTH`. Everywhere else it is that of `npm test -- all`. */
export type Depth = 'quick' | 'all' | 'nightly';

const { QK_DEPTH } = process.env;
export const DEPTH: Depth = QK_DEPTH === 'quick' || QK_DEPTH === 'nightly' ? QK_DEPTH : 'all';

/** Returns the value for the depth of this run, such as a number of seeds. */
export function byDepth<T>(values: Readonly<Record<Depth, T>>): T {
  return values[DEPTH];
}

/** Returns the cases of a matrix: for `npm test` only the first and then every `quick`-th, and otherwise all of them. */
export function sample<T>(cases: readonly T[], { quick }: { readonly quick: number }): readonly T[] {
  return DEPTH === 'quick' ? cases.filter((_, index) => index % quick === 0) : cases;
}
