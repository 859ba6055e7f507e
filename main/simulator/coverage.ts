import { Session } from 'node:inspector/promises';

export interface Coverage {
  /** The number of branches (V8 blocks) that ran. */
  readonly run: number;
  readonly total: number;
  readonly uncalledFunctions: readonly string[];
}

/** Counts which branches of a folder run between `start` and `take`, with V8's own counters. */
export class BranchCoverage {
  private readonly session = new Session();

  async start(): Promise<void> {
    this.session.connect();
    await this.session.post('Profiler.enable');
    await this.session.post('Profiler.startPreciseCoverage', { callCount: false, detailed: true });
  }

  /** @param folder a part of the files' path, for example `/main/paxos/` */
  async take(folder: string): Promise<Coverage> {
    const { result: scripts } = await this.session.post('Profiler.takePreciseCoverage');
    this.session.disconnect();
    let executedCount = 0;
    let total = 0;
    const uncalledFunctions: string[] = [];
    for (const { url, functions } of scripts.filter((script) => script.url.includes(folder) && !script.url.includes('.test.'))) {
      for (const { functionName, ranges } of functions) {
        if (functionName === '') continue;
        total += ranges.length;
        executedCount += ranges.filter(({ count }) => count > 0).length;
        if (ranges[0]?.count === 0) uncalledFunctions.push(`${url.split('/').at(-1)} ${functionName}`);
      }
    }
    return { run: executedCount, total, uncalledFunctions };
  }
}
