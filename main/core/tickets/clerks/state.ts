import { PERMISSIONS } from '../../../../shared/constants';
import type { Clerk } from '../../../../shared/domain/clerks/clerks';
import type { Bootstrap } from '../../formats/values';
import type { Saved, SnapshotHeader } from '../snapshotHeader';

export interface ClerksReader {
  /**
   * The clerks by id. PINs are checked at the kiosk where they are typed. The list is replicated so that a disabled clerk is refused
   * everywhere, and so that at least one manager always remains.
   */
  readonly clerks: ReadonlyMap<string, Clerk>;
  /** The hash of the emergency sheet's reset code, or null if the code was used or the site never had one. */
  readonly resetCodeHash: string | null;
}

export interface ClerksState extends ClerksReader {
  readonly staff: Pick<Staff, 'setClerk' | 'setResetCode'>;
}

/** The clerks, and the code that resets a manager's PIN. */
export class Staff implements ClerksReader {
  readonly clerks: Map<string, Clerk>;
  resetCodeHash: string | null;

  constructor({ clerks, resetCodeHash }: SnapshotHeader) {
    this.clerks = new Map(clerks.map((record) => [record.id, record]));
    this.resetCodeHash = resetCodeHash ?? null;
  }

  save(): Saved<'clerks' | 'resetCodeHash'> {
    return { clerks: [...this.clerks.values()], resetCodeHash: this.resetCodeHash ?? undefined };
  }

  /** Adds the manager with whom a site is founded, if it has one. */
  bootstrap({ manager }: Bootstrap): void {
    if (manager === undefined) return;
    const { resetCodeHash = null, ...record } = manager;
    this.setClerk({ ...record, permissions: [...PERMISSIONS], active: true });
    this.setResetCode(resetCodeHash);
  }

  /** Adds a clerk, or replaces the one with the same id. */
  setClerk(clerk: Clerk): void {
    this.clerks.set(clerk.id, clerk);
  }

  /** Replaces the reset code. Null ends it. */
  setResetCode(hash: string | null): void {
    this.resetCodeHash = hash;
  }
}
