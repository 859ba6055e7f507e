/** The error for a broken rule. Its message begins with the name of the rule. */
export class Violation extends Error {
  override readonly name = 'Violation';
}

export function assertRule(condition: boolean, rule: string, message: string): asserts condition {
  if (!condition) throw new Violation(`${rule}: ${message}`);
}
