import { type AnyStep, findBrokenInvariant, findBrokenRule, getAction, type Specification } from './specification';

/** A finite part of a specification's behaviour, small enough to be searched. */
export interface Model<State, Step extends AnyStep> {
  /** The bounds, in words. */
  readonly name: string;
  readonly specification: Specification<State, Step>;
  readonly initial: State;
  /** How often a run may take any of some actions. The times add up to at most 31. */
  readonly limits?: readonly Limit[];
  /** The steps to try in a state. The specification's rules decide which of them are allowed. */
  listSteps(state: State): readonly Step[];
  /** Drops what can no longer matter from a state. The invariants are checked on the state that still has it. */
  forget?(state: State): State;
  /** States with the same key are explored only once, so they must be alike except for names. */
  toKey(state: State): string;
  /** Returns a check that is too slow for an invariant, and so is run once for each key. It names the goal that is missed, or gives null. */
  createGoalCheck?(specification: Specification<State, Step>): (state: State) => string | null;
  describe(step: Step): string;
}

interface Limit {
  readonly actions: readonly string[];
  readonly times: number;
}

export interface Exploration {
  readonly states: number;
  /** No invariant is broken within this many steps. */
  readonly depth: number;
  /** Whether every reachable state was visited. */
  readonly isComplete: boolean;
  readonly counterExample: { readonly invariant: string; readonly steps: readonly string[] } | null;
}

/** The steps that lead to a state, last one first. */
type Path<Step> = { readonly step: Step; readonly before: Path<Step> } | null;

/**
 * Visits the reachable states breadth first, until one breaks an invariant. A counter-example is therefore a shortest one.
 * @param shouldStop is asked before each state's steps are tried, with the number of states found so far
 */
export function explore<State, Step extends AnyStep>(
  model: Model<State, Step>,
  shouldStop: (states: number) => boolean = () => false,
): Exploration {
  const { specification, initial } = model;
  const findMissedGoal = model.createGoalCheck?.(specification);
  /** For each key, what the runs that led to it have spent of the limits. Another run goes on from there only if it has more left. */
  const seen = new Map<string, readonly Spent[]>([[model.toKey(initial), NOTHING_SPENT]]);
  let level: { readonly state: State; readonly path: Path<Step>; readonly spent: Spent }[] = [{ state: initial, path: null, spent: 0 }];
  for (let depth = 0; ; depth += 1) {
    const nextLevel: typeof level = [];
    for (const { state, path, spent: spentBefore } of level) {
      if (shouldStop(seen.size)) return { states: seen.size, depth, isComplete: false, counterExample: null };
      for (const step of model.listSteps(state)) {
        const spent = spend(model.limits ?? [], spentBefore, step);
        const action = getAction(specification, step);
        if (spent === null || findBrokenRule(action, state, step) !== null) continue;
        const next = action.next(state, step);
        const kept = model.forget?.(next) ?? next;
        const key = model.toKey(kept);
        const earlier = seen.get(key);
        const invariant = findBrokenInvariant(specification, next, state) ?? (earlier === undefined ? findMissedGoal?.(kept) : null);
        if (invariant != null) {
          const steps = listPath({ step, before: path }).map(model.describe);
          return { states: seen.size, depth, isComplete: false, counterExample: { invariant, steps } };
        }
        if (earlier?.some((other) => (other & spent) === other)) continue;
        seen.set(key, spent === 0 ? NOTHING_SPENT : [...(earlier ?? []), spent]);
        nextLevel.push({ state: kept, path: { step, before: path }, spent });
      }
    }
    if (nextLevel.length === 0) return { states: seen.size, depth, isComplete: true, counterExample: null };
    level = nextLevel;
  }
}

/** Each limit has as many bits as it allows steps. They are set from the lowest up. */
type Spent = number;
const NOTHING_SPENT: readonly Spent[] = [0];

/** Returns null if the step would exceed a limit. */
function spend(limits: readonly Limit[], before: Spent, { action }: AnyStep): Spent | null {
  let spent = before;
  let first = 0;
  for (const { actions, times } of limits) {
    if (actions.includes(action)) {
      const free = ~(before >> first) & ((1 << times) - 1);
      if (free === 0) return null;
      spent |= (free & -free) << first;
    }
    first += times;
  }
  return spent;
}

function listPath<Step>(path: Path<Step>): Step[] {
  return path === null ? [] : [...listPath(path.before), path.step];
}

/** Returns the model with a mistake planted in it: some of an action's rules are replaced. Throws if the action has no such rule. */
export function replaceRules<State, Step extends AnyStep, Name extends Step['action']>(
  model: Model<State, Step>,
  name: Name,
  rules: Specification<State, Step>['actions'][Name]['rules'],
): Model<State, Step> {
  const { actions, invariants } = model.specification;
  const unknownRule = Object.keys(rules).find((rule) => !(rule in actions[name].rules));
  if (unknownRule !== undefined) throw new Error(`${name} has no rule "${unknownRule}"`);
  const action = { ...actions[name], rules: { ...actions[name].rules, ...rules } };
  return { ...model, specification: { actions: { ...actions, [name]: action }, invariants } };
}
