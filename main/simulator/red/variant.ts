import type { RunOptions } from '../run';
import type { Patch, Scenarios } from './patch';

/** A deliberate bug that the tests must catch. `faults` and `reserves` apply to its random runs. */
export interface RedVariant extends Pick<RunOptions, 'faults' | 'reserves'> {
  readonly name: string;
  readonly patches: readonly Patch[];
  /** The error that must catch it. The bug may also break other rules, or keep the site from converging, but that does not count. */
  readonly caughtBy: RegExp;
  /** Runs instead of random seeds. A bug that few seeds reveal needs a scenario, or stronger `faults`. */
  readonly scenario?: (scenarios: Scenarios) => unknown;
}

export const DISAGREEMENT =
  /safe value:|one value per slot|would change its value|two values in ballot|another value than the chosen one|equal state|quorum:|no ticket twice|should be a duplicate|one answer|nothing is held there/;

export function anyOf(...patterns: readonly RegExp[]): RegExp {
  return new RegExp(patterns.map(({ source }) => source).join('|'));
}
