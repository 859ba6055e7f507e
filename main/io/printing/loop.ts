/** A polling loop. Each iteration is called a round, and a loop runs one round at a time. */
export class Loop {
  private timer: NodeJS.Timeout;
  private currentRound: Promise<void> | null = null;
  private isWakeRequested = false;
  private isStopped = false;

  /** @param runRound runs one round, and resolves with the pause before the next one, in ms. It must not reject */
  constructor(
    private readonly runRound: () => Promise<number>,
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
    this.currentRound = Promise.resolve()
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
