import path from 'node:path';
import { z } from 'zod';
import type { Clerk } from '../../../shared/domain/clerks/clerks';
import { openStateFile, type StateFile } from '../../io/storage/stateFile';
import { SerialQueue } from '../../lib/serialQueue';
import { verifyPin } from './pins';

/** How many wrong PINs in a row are tolerated without a wait, to allow for typos. */
const FREE_FAILURES = 3;
/** The wait after the next wrong PIN. It doubles with each further one. */
const FIRST_WAIT_MS = 5_000;
/** The longest wait, and also the time in which one wrong PIN is forgotten. In the long run, that allows 48 guesses a day. */
const WAIT_MAX_MS = 30 * 60_000;
/** A right PIN excuses the wrong ones before it, but only this many. Otherwise each sign-in would give a guesser a fresh start. */
const EXCUSED_MAX = 15;
/** How often the passing of time is saved. A power cut lengthens a wait by at most this. */
const SAVE_INTERVAL_MS = 60_000;

export const backOffSchema = z.object({
  clerk: z.string(),
  /** Identifies the PIN that was guessed at. A new PIN starts without a back-off. */
  salt: z.string(),
  /** The wrong PINs that are not forgotten yet. It falls steadily, and so has a fraction. */
  failures: z.number().min(0),
  /** How many of `failures` were followed by the right PIN. */
  excused: z.number().min(0),
  waitMs: z.number().min(0).max(WAIT_MAX_MS),
});
type BackOff = Readonly<z.infer<typeof backOffSchema>>;
export type BackOffFile = StateFile<readonly BackOff[]>;

export function openBackOffFile(folder: string, log: (line: string) => void): Promise<BackOffFile> {
  return openStateFile<readonly BackOff[]>(path.join(folder, 'pins.json'), z.array(backOffSchema), log);
}

export interface PinGuardDeps {
  readonly file: BackOffFile;
  /** Returns the time of a monotonic clock, in ms. */
  readonly now: () => number;
  /** Records a wrong PIN for the managers. The answer waits for it. */
  readonly onWrongPin: (clerk: string) => Promise<void>;
}

/**
 * Checks every PIN that is entered at this kiosk, and slows down guessing with a back-off for each clerk. Only the time in which the kiosk
 * runs counts, so neither a restart nor a changed clock shortens a wait.
 */
export class PinGuard {
  private backOffs: readonly BackOff[];
  /** The time to which `backOffs` refers. */
  private updatedAt: number;
  private savedAt: number;
  private isSaved = true;
  /** Parallel attempts would bypass the back-off. */
  private readonly queue = new SerialQueue();

  constructor(private readonly deps: PinGuardDeps) {
    this.backOffs = deps.file.saved ?? [];
    this.updatedAt = deps.now();
    this.savedAt = this.updatedAt;
  }

  /**
   * Checks a PIN. During a wait, every PIN is refused unseen, and the wait stays as it is.
   * @returns `waitMs` is the time until the next attempt is allowed
   */
  check(clerk: Pick<Clerk, 'id' | 'pin'>, pin: string): Promise<{ readonly isRight: boolean; readonly waitMs: number }> {
    return this.queue.run(async () => {
      const { id, pin: hash } = clerk;
      this.passTime();
      const fresh = { clerk: id, salt: hash.salt, failures: 0, excused: 0, waitMs: 0 };
      const before = this.backOffs.find((other) => other.clerk === id && other.salt === hash.salt) ?? fresh;
      if (before.waitMs > 0) return { isRight: false, waitMs: Math.ceil(before.waitMs) };
      const failures = before.failures + 1;
      const waitMs = computeWaitMs(failures - before.excused);
      // The attempt is on disk as a wrong one before anybody learns the answer, so that pulling the plug gains nothing.
      const [isRight] = await Promise.all([verifyPin(pin, hash), this.put({ ...before, failures, waitMs })]);
      if (isRight) void this.put({ ...before, excused: Math.min(before.failures, EXCUSED_MAX) });
      else await this.deps.onWrongPin(id);
      return { isRight, waitMs: isRight ? 0 : waitMs };
    });
  }

  /** Saves the passing of time now and then, so that a wait that is over does not come back after a power cut. Call it regularly. */
  tick(): void {
    if (this.deps.now() - this.savedAt >= SAVE_INTERVAL_MS) void this.flush();
  }

  async flush(): Promise<void> {
    this.passTime();
    if (!this.isSaved) await this.save();
  }

  private passTime(): void {
    const now = this.deps.now();
    const elapsedMs = now - this.updatedAt;
    this.updatedAt = now;
    if (this.backOffs.length > 0) this.isSaved = false;
    this.backOffs = this.backOffs.flatMap((backOff) => {
      const failures = backOff.failures - elapsedMs / WAIT_MAX_MS;
      const waitMs = Math.max(0, backOff.waitMs - elapsedMs);
      return failures > 0 ? [{ ...backOff, failures, excused: Math.min(backOff.excused, failures), waitMs }] : [];
    });
  }

  private put(backOff: BackOff): Promise<void> {
    this.backOffs = [...this.backOffs.filter(({ clerk }) => clerk !== backOff.clerk), backOff].filter(({ failures }) => failures > 0);
    return this.save();
  }

  private async save(): Promise<void> {
    const { backOffs } = this;
    this.isSaved = false;
    this.savedAt = this.deps.now();
    await this.deps.file.save(backOffs);
    this.isSaved = backOffs === this.backOffs;
  }
}

function computeWaitMs(failures: number): number {
  const excess = Math.round(failures) - FREE_FAILURES;
  return excess <= 0 ? 0 : Math.min(WAIT_MAX_MS, FIRST_WAIT_MS * 2 ** (excess - 1));
}
