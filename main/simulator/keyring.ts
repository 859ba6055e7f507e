import type { KioskId } from '../../shared/ballot';
import type { TrustLevel } from '../../shared/domain/enrolment';
import type { Epoch } from '../log/epochs';

/** A keyring without keys. It survives crashes and the loss of the data folder. Every kiosk is pinned unless `levels` says otherwise. */
export class SimulatedKeyring {
  readonly levels = new Map<KioskId, TrustLevel>();
  readonly reportedThefts: KioskId[] = [];
  retired: readonly KioskId[] = [];
  dropped: readonly KioskId[] = [];
  epochs: readonly Epoch[] = [];

  get stolen(): KioskId[] {
    return [...this.levels.keys()].filter((kiosk) => this.trustLevel(kiosk) === 'stolen');
  }

  trustLevel(kiosk: KioskId): TrustLevel {
    return this.levels.get(kiosk) ?? 'pinned';
  }

  isRetired(kiosk: KioskId): boolean {
    return this.retired.includes(kiosk);
  }

  isDropped(kiosk: KioskId): boolean {
    return this.dropped.includes(kiosk);
  }

  /** A theft that was reported at this kiosk stays. */
  forgetThefts(kiosks: readonly KioskId[]): void {
    for (const kiosk of kiosks) if (!this.reportedThefts.includes(kiosk)) this.levels.delete(kiosk);
  }

  reportStolen(kiosk: KioskId): void {
    this.levels.set(kiosk, 'stolen');
    if (!this.reportedThefts.includes(kiosk)) this.reportedThefts.push(kiosk);
  }
}
