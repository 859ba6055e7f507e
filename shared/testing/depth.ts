/** How deep the tests go. `npm test` and `npm run nightly` set `QK_DEPTH`. Everywhere else it is that of `npm test -- all`. */
export type Depth = 'quick' | 'all' | 'nightly';

const { QK_DEPTH } = process.env;
export const DEPTH: Depth = QK_DEPTH === 'quick' || QK_DEPTH === 'nightly' ? QK_DEPTH : 'all';

/** Returns the value for the depth of this run, such as a number of seeds. */
export function byDepth<T>(values: Readonly<Record<Depth, T>>): T {
  return values[DEPTH];
}

/**
 * Returns every n-th case of a matrix, beginning with the first. The nightly run gets all of them. Choose strides that don't divide the
 * length of any of the matrix's dimensions, so that the cases differ in all of them.
 */
export function sample<T>(cases: readonly T[], strides: { readonly quick: number; readonly all?: number }): readonly T[] {
  const stride = byDepth({ all: 1, ...strides, nightly: 1 });
  return cases.filter((_, index) => index % stride === 0);
}
