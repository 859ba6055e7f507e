/** The steps of the demo's guide, in the order of its story. */
export const GUIDE_STEPS = ['buy', 'show', 'rescue', 'majority', 'restart', 'grow'] as const;
export type GuideStep = (typeof GUIDE_STEPS)[number];

/** The state of the demo's guide, which all its windows share. The version increases with each change. */
export interface GuideView {
  readonly version: number;
  readonly isHidden: boolean;
  /** The steps that have happened since `npm start`. */
  readonly done: readonly GuideStep[];
}
