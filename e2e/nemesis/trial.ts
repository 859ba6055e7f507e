import { setTimeout as pause } from 'node:timers/promises';
import type { Scene } from './aftermath';
import type { HistoryLine } from './history';
import type { Nemesis } from './nemesis';
import { now } from './requester';

const WAIT_MS = 60_000;
const LOOK_MS = 100;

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

/** Waits until a condition holds. @throws Error with `what` and the state of each kiosk after a minute */
export async function until({ operator }: Stage, what: string, holds: () => boolean | Promise<boolean>): Promise<void> {
  const deadline = now() + WAIT_MS;
  while (!(await holds())) {
    if (now() > deadline) {
      const states = (await operator.statuses()).map(({ kiosk, applied, notSelling, reserve }) => ({
        kiosk,
        applied,
        notSelling,
        reserve,
      }));
      throw new Error(`timeout after ${WAIT_MS} ms of waiting until ${what}: ${JSON.stringify(states)}`);
    }
    await pause(LOOK_MS);
  }
}
