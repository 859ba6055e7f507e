import { Session } from 'node:inspector';

interface Range {
  readonly startOffset: number;
  readonly endOffset: number;
  readonly count: number;
}

interface Script {
  readonly url: string;
  readonly functions: readonly { readonly functionName: string; readonly ranges: readonly Range[] }[];
}

export interface Coverage {
  /** The number of branches (V8 blocks) that ran. */
  readonly run: number;
  readonly total: number;
  readonly uncalledFunctions: readonly string[];
}

/** Counts which branches of a folder run between `start` and `take`, with V8's own counters. */
export class BranchCoverage {
  private readonly session = new Session();

  start(): void {
    this.session.connect();
    this.session.post('Profiler.enable');
    this.session.post('Profiler.startPreciseCoverage', { callCount: false, detailed: true });
  }

  /** @param folder a part of the files' path, for example `/main/paxos/` */
  take(folder: string): Coverage {
    let scripts: readonly Script[] = [];
    this.session.post('Profiler.takePreciseCoverage', (error, report) => {
      if (error === null) scripts = (report as unknown as { result: readonly Script[] }).result;
    });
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
