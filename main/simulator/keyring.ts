import type { Incarnation, KioskId, Slot } from '../../shared/ballot';
import type { TrustLevel } from '../../shared/domain/enrolment';

/** A keyring without keys. It survives crashes and the loss of the data folder. Every kiosk is pinned unless `levels` says otherwise. */
export class SimulatedKeyring {
  readonly levels = new Map<KioskId, TrustLevel>();
  readonly reportedThefts: KioskId[] = [];
  retired: readonly KioskId[] = [];
  recoveries: readonly Incarnation[] = [];
  slot: Slot = 0;

  get stolen(): KioskId[] {
    return [...this.levels.keys()].filter((kiosk) => this.trustLevel(kiosk) === 'stolen');
  }

  trustLevel(kiosk: KioskId): TrustLevel {
    return this.levels.get(kiosk) ?? 'pinned';
  }

  isRetired(kiosk: KioskId): boolean {
    return this.retired.includes(kiosk);
  }

  reportStolen(kiosk: KioskId): void {
    this.levels.set(kiosk, 'stolen');
    if (!this.reportedThefts.includes(kiosk)) this.reportedThefts.push(kiosk);
  }
}
