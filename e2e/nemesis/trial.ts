import type { Scene } from './aftermath';
import type { HistoryLine } from './history';
import type { Nemesis } from './nemesis';

/** A site that sells, and the means to disturb it. */
export interface Stage extends Scene {
  readonly nemesis: Nemesis;
  /** It grows during the run. */
  readonly history: readonly HistoryLine[];
}

export interface Outcome {
  readonly problems: readonly string[];
  /** Null if the run ended before its check. */
  readonly figures: Readonly<Record<string, number>> | null;
}

/** The clients, faults and checks of one kind of run. */
export interface Trial {
  /** The lines of plan.txt. */
  readonly plan: readonly string[];
  run(stage: Stage): Promise<Outcome>;
}
