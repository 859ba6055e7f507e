import { type AnyStep, findBrokenInvariant, findBrokenRule, getAction, type Specification } from './specification';

/** A finite part of a specification's behaviour, small enough to be searched. */
export interface Model<State, Step extends AnyStep> {
  /** The bounds, in words. */
  readonly name: string;
  readonly specification: Specification<State, Step>;
  readonly initial: State;
  /** The steps to try in a state. The specification's rules decide which of them are allowed. */
  listSteps(state: State): readonly Step[];
  /** Drops what can no longer matter from a state. It is called after the invariants were checked. */
  forget?(state: State): State;
  /** States with the same key are explored only once, so they must be alike except for names. */
  toKey(state: State): string;
  describe(step: Step): string;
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
  const seen = new Set([model.toKey(initial)]);
  let level: { readonly state: State; readonly path: Path<Step> }[] = [{ state: initial, path: null }];
  for (let depth = 0; ; depth += 1) {
    const nextLevel: typeof level = [];
    for (const { state, path } of level) {
      if (shouldStop(seen.size)) return { states: seen.size, depth, isComplete: false, counterExample: null };
      for (const step of model.listSteps(state)) {
        const action = getAction(specification, step);
        if (findBrokenRule(action, state, step) !== null) continue;
        const next = action.next(state, step);
        const invariant = findBrokenInvariant(specification, next);
        if (invariant !== null) {
          const steps = listPath({ step, before: path }).map(model.describe);
          return { states: seen.size, depth, isComplete: false, counterExample: { invariant, steps } };
        }
        const kept = model.forget?.(next) ?? next;
        const count = seen.size;
        if (seen.add(model.toKey(kept)).size > count) nextLevel.push({ state: kept, path: { step, before: path } });
      }
    }
    if (nextLevel.length === 0) return { states: seen.size, depth, isComplete: true, counterExample: null };
    level = nextLevel;
  }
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
