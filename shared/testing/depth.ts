/** How deep the tests go. `npm test` and `npm run nightly` set `QK_DEPTH`. Everywhere else it is that of `npm test -- all`. */
export type Depth = 'quick' | 'all' | 'nightly';

const { QK_DEPTH } = process.env;
export const DEPTH: Depth = QK_DEPTH === 'quick' || QK_DEPTH === 'nightly' ? QK_DEPTH : 'all';

/** Returns the value for the depth of this run, such as a number of seeds. */
export function byDepth<T>(values: Readonly<Record<Depth, T>>): T {
  return values[DEPTH];
}

/** Returns the first case of a matrix, and then every `quick`-th or `all`-th at those depths. The nightly run gets every case. */
export function sample<T>(cases: readonly T[], { quick = 1, all = 1 }: { readonly quick?: number; readonly all?: number }): readonly T[] {
  return cases.filter((_, index) => index % byDepth({ quick, all, nightly: 1 }) === 0);
}

/** Returns the cases that are always tested, followed in the nightly run by the others. */
export function moreAtNight<const T>(always: readonly T[], atNight: readonly T[]): readonly T[] {
  return DEPTH === 'nightly' ? [...always, ...atNight] : always;
}
