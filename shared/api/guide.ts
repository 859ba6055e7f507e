import type { KioskId } from '../ballot';

/** The steps of the demo's guide, in the order of its story. */
export const GUIDE_STEPS = ['buy', 'show', 'rescue', 'majority', 'restart', 'grow', 'split', 'outvote', 'mend', 'retire'] as const;
export type GuideStep = (typeof GUIDE_STEPS)[number];

/** The site grows to this many members. */
export const GROWN_MEMBER_COUNT = 5;
/** The kiosks that *Split* cuts off from the others. Their windows share the left column. */
export const SPLIT_OFF_KIOSKS: readonly KioskId[] = [1, 4];

/** The state of the demo's guide, which all its windows share. The version increases with each change. */
export interface GuideView {
  readonly version: number;
  readonly isHidden: boolean;
  /** Whether this kiosk's window is the one that has the guide. */
  readonly isHere: boolean;
  /** Whether *Split* is in force. */
  readonly isSplit: boolean;
  /** The steps that have happened. */
  readonly done: readonly GuideStep[];
}
