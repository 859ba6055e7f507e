import type { Claims } from './claims';
import type { Spooler } from './spooler';

/**
 * The polling loop for a subset of the printers. Each iteration is called a round, and a lane runs one round at a time. Lanes are
 * independent, so if CUPS hangs, the receipt printers keep printing.
 */
export class Lane {
  private timer: NodeJS.Timeout;
  private currentRound: Promise<void> | null = null;
  private isWakeRequested = false;
  private isStopped = false;

  /**
   * @param handlesPrinter reports whether a printer belongs to this lane. Null stands for the PDF folder
   * @param runRound runs one round, and resolves with the pause before the next one, in ms. It must not reject
   */
  constructor(
    readonly name: string,
    readonly spooler: Spooler,
    readonly claims: Claims,
    readonly handlesPrinter: (printer: string | null) => boolean,
    private readonly runRound: (lane: Lane) => Promise<number>,
    firstPauseMs: number,
  ) {
    this.timer = setTimeout(() => this.wake(), firstPauseMs);
  }

  /** Runs a round as soon as possible. */
  wake(): void {
    if (this.isStopped) return;
    this.isWakeRequested = this.currentRound !== null;
    if (this.isWakeRequested) return;
    clearTimeout(this.timer);
    this.currentRound = Promise.resolve(this)
      .then(this.runRound)
      .then((pauseMs) => {
        this.currentRound = null;
        if (!this.isStopped) this.timer = setTimeout(() => this.wake(), this.isWakeRequested ? 0 : pauseMs);
      });
  }

  /** Stops the loop, and resolves once the current round has finished. */
  async stop(): Promise<void> {
    this.isStopped = true;
    clearTimeout(this.timer);
    await this.currentRound;
  }
}
