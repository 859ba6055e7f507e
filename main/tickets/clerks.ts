import type { Clerk } from '../../shared/domain/clerks';

/**
 * The clerks of the site. PINs are checked at the kiosk where they are typed. The list is replicated so that a disabled clerk is refused
 * everywhere, and so that at least one manager always remains.
 */
export class Clerks {
  private readonly byId: Map<string, Clerk>;

  constructor(clerks: readonly Clerk[] = []) {
    this.byId = new Map(clerks.map((clerk) => [clerk.id, clerk]));
  }

  all(): Clerk[] {
    return [...this.byId.values()];
  }

  get(id: string): Clerk | undefined {
    return this.byId.get(id);
  }

  set(clerk: Clerk): void {
    this.byId.set(clerk.id, clerk);
  }
}
