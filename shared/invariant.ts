/** Signals a bug. Code must never catch it and carry on; the driver logs it and stops the kiosk. */
export class InvariantError extends Error {
  override readonly name = 'InvariantError';
}

/** Throws an `InvariantError` unless the condition holds. It is active in production too, because a faulty kiosk must stop. */
export function invariant(condition: unknown, message: string): asserts condition {
  if (!condition) throw new InvariantError(message);
}
