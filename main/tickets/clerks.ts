import type { Clerk } from '../../shared/domain/clerks';

/**
 * The clerks of the site. The kiosk where a PIN is typed checks it. The log only has the list, so that a removed clerk is refused
 * everywhere and at least one manager remains.
 */
export class Clerks {
  private readonly byId: Map<string, Clerk>;

  constructor(clerks: readonly Clerk[] = []) {
    this.byId = new Map(clerks.map((clerk) => [clerk.id, clerk]));
  }

  /** In the order they were added. */
  all(): readonly Clerk[] {
    return [...this.byId.values()];
  }

  get(id: string): Clerk | undefined {
    return this.byId.get(id);
  }

  set(clerk: Clerk): void {
    this.byId.set(clerk.id, clerk);
  }
}
