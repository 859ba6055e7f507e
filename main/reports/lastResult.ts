import type { Tickets } from '../tickets';

/** A cache with one entry. An open screen repeats its query after each sale, and must not read the whole history again each time. */
export class LastResult<T> {
  private readonly last = new WeakMap<Tickets, { readonly key: string; readonly value: T }>();

  /** Returns the last value if the state is the same object and `inputs` have the same JSON. Otherwise it calls `create`. */
  get(tickets: Tickets, inputs: readonly unknown[], create: () => T): T {
    const key = JSON.stringify(inputs);
    if (this.last.get(tickets)?.key !== key) this.last.set(tickets, { key, value: create() });
    return this.last.get(tickets)!.value;
  }
}
