/** The kinds of violations. The checker's own test has a bad history for each. */
export type ViolationCode =
  /** The recording is invalid, for example because a client has two attempts open at once. */
  | 'malformed'
  // The kiosks' logs and states are compared with each other.
  | 'log-gap'
  | 'log-diverged'
  | 'log-shrank'
  | 'log-behind'
  | 'state-diverged'
  // The log is compared with the reference model, and with what the clients sent.
  | 'wrong-result'
  | 'wrong-members'
  | 'phantom'
  | 'two-originals'
  | 'printed-and-cancelled'
  | 'not-sent-but-committed'
  // The responses are compared with the reference model.
  | 'lost-ack'
  | 'wrong-response'
  | 'wrong-counts'
  // The order of the log is compared with real time.
  | 'realtime-order'
  | 'stale-read'
  | 'future-read'
  | 'read-went-back'
  | 'impossible-read'
  // A kiosk without a majority made progress.
  | 'minority-sold'
  | 'minority-read';

/** The kinds of violations that only a run with reserves can have. */
export type ReserveCode = 'sold-offline-twice' | 'unsold' | 'idle-offline' | 'no-recall';

interface Violation {
  readonly code: ViolationCode | ReserveCode;
  readonly message: string;
  /** The parts of the history or the logs that show the violation. */
  readonly evidence: readonly unknown[];
}

const MAX_EXAMPLES = 5;
const MAX_EVIDENCE_LENGTH = 700;

/** Collects the violations of one run. */
export class Findings {
  readonly violations: Violation[] = [];

  add(code: Violation['code'], message: string, ...evidence: readonly unknown[]): void {
    this.violations.push({ code, message, evidence: evidence.filter((item) => item !== undefined) });
  }
}

/** Returns the lines of a report, with a few examples of each kind of violation. */
export function formatViolations(violations: readonly Violation[]): string[] {
  return [...new Set(violations.map(({ code }) => code))].flatMap((code) => {
    const sameCodeViolations = violations.filter((violation) => violation.code === code);
    const examples = sameCodeViolations
      .slice(0, MAX_EXAMPLES)
      .flatMap(({ message, evidence }) => [
        `  ${message}`,
        ...evidence.map((item) => `      ${JSON.stringify(item).slice(0, MAX_EVIDENCE_LENGTH)}`),
      ]);
    return [`VIOLATION ${code} (${sameCodeViolations.length})`, ...examples];
  });
}
