/** The form of a specification: a state machine whose steps are allowed by named rules. `paxos.ts`, `reserves.ts` and `life.ts` use it. */

export interface Action<State, Step> {
  /** A step may be taken whenever all of these hold. Nothing says that it must be. */
  readonly rules: Readonly<Record<string, (state: State, step: Step) => boolean>>;
  /** Returns the state after the step, and leaves `state` unchanged. */
  next(state: State, step: Step): State;
}

export interface AnyStep {
  readonly action: string;
}

export interface Specification<State, Step extends AnyStep> {
  readonly actions: { readonly [Name in Step['action']]: Action<State, Extract<Step, { action: Name }>> };
  /** What the rules are meant to achieve. Each must hold in every state that allowed steps can reach, from the state `before`. */
  readonly invariants: Readonly<Record<string, (state: State, before: State) => boolean>>;
}

export function getAction<State, Step extends AnyStep>({ actions }: Specification<State, Step>, step: Step): Action<State, Step> {
  return actions[step.action as Step['action']] as Action<State, Step>;
}

/** Returns the name of the first rule that forbids the step, or null if the step is allowed. */
export function findBrokenRule<State, Step>({ rules }: Action<State, Step>, state: State, step: Step): string | null {
  for (const name in rules) if (!rules[name]!(state, step)) return name;
  return null;
}

/** Returns the name of the first invariant that does not hold, or null. */
export function findBrokenInvariant<State>(
  { invariants }: Pick<Specification<State, never>, 'invariants'>,
  state: State,
  before = state,
): string | null {
  for (const name in invariants) if (!invariants[name]!(state, before)) return name;
  return null;
}
