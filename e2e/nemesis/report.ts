import type { Verdict } from './checker';
import type { Violation } from './findings';

/** Most examples of each kind of violation. */
const EXAMPLES = 5;
/** Longest text for each example. */
const EVIDENCE_LETTERS = 700;

/** The result as text: the violations with examples, and the numbers about the history. */
export function formatVerdict({ violations, tooLittle, figures }: Verdict): string {
  const lines = violationLines(violations);
  lines.push(...tooLittle.map((reason) => `TOO LITTLE ${reason}`));
  lines.push(
    Object.entries(figures)
      .map(([name, value]) => `${name} ${Math.round(value * 10) / 10}`)
      .join(', '),
  );
  return lines.join('\n');
}

export function violationLines(violations: readonly Violation<string>[]): string[] {
  const codes = [...new Set(violations.map(({ code }) => code))];
  return codes.flatMap((code) => {
    const found = violations.filter((violation) => violation.code === code);
    const more = found.length > EXAMPLES ? [`  and ${found.length - EXAMPLES} more`] : [];
    return [`VIOLATION ${code} (${found.length})`, ...found.slice(0, EXAMPLES).flatMap(exampleLines), ...more];
  });
}

function exampleLines({ message, evidence }: Violation<string>): readonly string[] {
  return [`  ${message}`, ...evidence.map((item) => `      ${JSON.stringify(item).slice(0, EVIDENCE_LETTERS)}`)];
}
