/** All kinds of violations. For each there is a bad history in the checker's own test. */
export type Code =
  /** The recording or a log is invalid, so it can't be checked. */
  | 'malformed'
  /** A client has two attempts open at once: the recording is wrong. */
  | 'client-overlap'
  // Logs compared with each other.
  | 'log-gap'
  | 'log-diverged'
  | 'log-shrank'
  | 'log-behind'
  /** Two kiosks applied the same slots but have different states. */
  | 'state-diverged'
  // The log compared with the rules of selling.
  | 'committed-twice'
  | 'bad-repeat'
  | 'double-sold'
  | 'oversold'
  | 'false-sold-out'
  | 'ticket-range'
  | 'ticket-count'
  | 'ticket-order'
  | 'wrong-total'
  | 'wrong-sale'
  | 'wrong-return'
  | 'wrong-refusal'
  | 'wrong-copies'
  | 'wrong-members'
  /** A command in the log that nobody sent, or with other contents. */
  | 'phantom'
  // The answers compared with the log.
  | 'lost-ack'
  | 'answer-mismatch'
  | 'refusal-mismatch'
  | 'definite-but-committed'
  | 'show-sum'
  | 'show-mismatch'
  // Real time.
  | 'realtime-order'
  | 'stale-read'
  | 'future-read'
  | 'read-went-back'
  | 'impossible-read'
  // Kiosks without a majority.
  | 'minority-sold'
  | 'minority-read';

export interface Violation<C extends string = Code> {
  readonly code: C;
  readonly message: string;
  /** The part of the history or the logs that shows it. */
  readonly evidence: readonly unknown[];
}

/** Collects violations. `More`: the codes that another checker adds. */
export class Findings<More extends string = never> {
  readonly violations: Violation<Code | More>[] = [];

  add(code: Code | More, message: string, ...evidence: readonly unknown[]): void {
    this.violations.push({ code, message, evidence: evidence.filter((item) => item !== undefined && item !== null) });
  }

  get codes(): readonly (Code | More)[] {
    return [...new Set(this.violations.map(({ code }) => code))];
  }
}
