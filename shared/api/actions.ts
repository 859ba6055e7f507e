import type { CommandView } from './log';
import type { ProgressResponse, Response } from './responses';

/** An action counts as delayed if the clerk has not seen its outcome within this time. */
export const DELAY_THRESHOLD_MS = 1_300;

/** A clerk's state-changing request whose outcome the clerk has not seen yet. */
export interface ActionView {
  readonly command: CommandView;
  /** The final response; null while the outcome is unknown. */
  readonly response: Response | null;
  /** True if a request to cancel the action has been saved. The action can still take effect until the cancellation is in the log. */
  readonly cancelling: boolean;
  /** For a membership change, the progress so far. Otherwise null. */
  readonly progress: ProgressResponse | null;
}

/** The delayed actions, oldest first. The version increases with each change. */
export interface ActionsView {
  readonly version: number;
  readonly actions: readonly ActionView[];
}
