/** The result of one readiness check. */
export interface Finding {
  /** `warning` means that the checked item works but needs attention. `bad` means that it does not work or will soon fail. */
  readonly state: 'good' | 'warning' | 'bad';
  /** A description of the result, for display. */
  readonly what: string;
  /** What to do about the problem. It is null if nothing is wrong, or if `what` already includes the remedy. */
  readonly remedy: string | null;
  /** Set if there was nothing to check. `state` is then `good`. */
  readonly isNotApplicable?: true;
}

export interface Check<Name extends string = string> extends Finding {
  readonly name: Name;
}
