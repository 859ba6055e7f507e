import type { KioskId } from '../../shared/ballot';
import type { Fault, FaultKind } from '../../shared/domain/faults';

/** How long a start excuses slowness. The start itself takes a few seconds, and a slow link is remembered for ten more. */
export const START_GRACE_MS = 20_000;
const SLOWNESS: readonly FaultKind[] = ['link', 'processor', 'behind'];

/** Decides which of the faults that the replica measures are worth a warning. */
export class FaultFilter {
  /** Since when each peer has been linked. That counts as its start. */
  private linkedSince = new Map<KioskId, number>();
  private slowSince = new Map<KioskId, number>();

  /**
   * @param isLocal reports whether a kiosk has a loopback address
   * @param startedAt when this kiosk started, in ms on the clock of `filter`
   */
  constructor(
    private readonly isLocal: (kiosk: KioskId) => boolean,
    private readonly startedAt: number,
  ) {}

  /** Call it regularly, so that it notices when links open and when slowness begins. */
  filter(faults: readonly Fault[], linked: readonly KioskId[], now: number): readonly Fault[] {
    const isSlowness = ({ kind }: Fault) => SLOWNESS.includes(kind);
    this.linkedSince = new Map(linked.map((kiosk) => [kiosk, this.linkedSince.get(kiosk) ?? now]));
    this.slowSince = new Map(faults.filter(isSlowness).map(({ kiosk }) => [kiosk, this.slowSince.get(kiosk) ?? now]));
    // On one machine, a kiosk that starts slows the others down before they can know of it. So there only lasting slowness counts.
    const findStart = (kiosk: KioskId) => (this.isLocal(kiosk) ? this.slowSince : this.linkedSince).get(kiosk) ?? this.startedAt;
    return (
      faults
        .filter((fault) => !isSlowness(fault) || now - findStart(fault.kiosk) >= START_GRACE_MS)
        // No cable lies between the kiosks of one machine.
        .map(({ kiosk, kind }) => ({ kiosk, kind: kind === 'link' && this.isLocal(kiosk) ? 'processor' : kind }))
    );
  }
}
