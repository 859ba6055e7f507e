import { type Faults, NO_FAULTS } from './faults';
import { type RunOptions, runRandomSimulation } from './run';

const TRACE_TAIL_LINES = 80;
/** The kinds of faults that can be turned off. Fields ending in Min or Max are left out, because they only set the range of a delay. */
const FAULT_KINDS = (Object.keys(NO_FAULTS) as (keyof Faults)[]).filter((kind) => !kind.endsWith('Min') && !kind.endsWith('Max'));

interface Failure {
  /** The name of the broken rule: the text before the first colon. */
  readonly rule: string;
  readonly message: string;
  readonly trace: readonly string[];
}

function findFailure(run: RunOptions, disabledFaults: readonly (keyof Faults)[]): Failure | null {
  const trace: string[] = [];
  const faults = Object.fromEntries(disabledFaults.map((kind) => [kind, NO_FAULTS[kind]]));
  try {
    runRandomSimulation({ ...run, faults, trace: (line) => trace.push(line) });
    return null;
  } catch (error) {
    const { message } = error as Error;
    return { rule: message.split(':')[0]!, message, trace };
  }
}

/**
 * Simplifies a failing run by disabling each kind of fault that is not needed to break the same rule. Prints the end of the trace and
 * the faults that are still needed.
 * @returns the exit status: 1 if the seed breaks a rule
 */
export function shrink(run: RunOptions): number {
  let smallestFailure = findFailure(run, []);
  if (smallestFailure === null) {
    process.stdout.write(`seed ${run.seed} with ${run.kiosks} kiosks breaks no rule\n`);
    return 0;
  }
  let disabledFaults: (keyof Faults)[] = [];
  for (const kind of FAULT_KINDS) {
    const failure = findFailure(run, [...disabledFaults, kind]);
    if (failure === null || failure.rule !== smallestFailure.rule) continue;
    disabledFaults = [...disabledFaults, kind];
    smallestFailure = failure;
  }
  const neededFaults = FAULT_KINDS.filter((kind) => !disabledFaults.includes(kind));
  const lines =
    smallestFailure.trace.length > TRACE_TAIL_LINES
      ? [`... ${smallestFailure.trace.length - TRACE_TAIL_LINES} earlier lines`, ...smallestFailure.trace.slice(-TRACE_TAIL_LINES)]
      : smallestFailure.trace;
  process.stdout.write(`${lines.join('\n')}\n${smallestFailure.message}\nfaults needed: ${neededFaults.join(', ') || 'none'}\n`);
  return 1;
}
