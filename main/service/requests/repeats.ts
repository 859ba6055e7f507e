import type { KnownRequest } from '../../core/engine';
import { type Choices, findChoices } from '../../core/tickets';

/** What an earlier attempt of a request with this `op` has filled in. */
export type Earlier<Op> = Op extends keyof ChoicesByOp ? ChoicesByOp[Op] : never;
type ChoicesByOp = { [C in Choices as C['op']]: C };

/** Returns the choices of the attempt that the log has decided, or else of the pending one. An attempt with another `op` does not count. */
export function findEarlier<Op extends string>(op: Op, { decision, pending }: KnownRequest): Earlier<Op> | undefined {
  const attempt = decision?.stored ?? pending?.command;
  const choices = attempt === undefined ? null : findChoices(attempt);
  return choices?.op === op ? (choices as Earlier<Op>) : undefined;
}
