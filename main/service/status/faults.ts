import type { KioskId } from '../../../shared/ballot';
import type { Fault, FaultKind } from '../../../shared/domain/site/faults';

/** How long a start excuses slowness. The start itself takes a few seconds, and a slow link is remembered for ten more. */
export const START_GRACE_MS = 20_000;
/** A link that opens again within this time is not excused again, or a link that keeps dropping would never be named. */
const EXCUSE_INTERVAL_MS = 120_000;
const SLOWNESS: readonly FaultKind[] = ['link', 'processor', 'behind'];

/** Decides which of the faults that the replica measures are worth a warning. */
export class FaultFilter {
  private linked: readonly KioskId[] = [];
  /** When each peer's link last opened with an excuse. That counts as its start. */
  private readonly linkedSince = new Map<KioskId, number>();
  private slowSince = new Map<KioskId, number>();

  /**
   * @param isLocal reports whether a kiosk has a loopback address
   * @param startedAt when this kiosk started, in ms on the clock of `filter`
   */
  constructor(
    private readonly isLocal: (kiosk: KioskId) => boolean,
    private readonly startedAt: number,
  ) {}

  /** Notes when links open and when slowness begins. Call it regularly. */
  observe(faults: readonly Fault[], linked: readonly KioskId[], now: number): void {
    for (const kiosk of linked) if (this.hasNewExcuse(kiosk, linked, now)) this.linkedSince.set(kiosk, now);
    this.linked = linked;
    this.slowSince = new Map(
      faults.filter((fault) => this.isSlowness(fault)).map(({ kiosk }) => [kiosk, this.slowSince.get(kiosk) ?? now]),
    );
  }

  /** Returns the faults to warn of. Whatever has not been observed yet counts as beginning `now`. */
  filter(faults: readonly Fault[], linked: readonly KioskId[], now: number): readonly Fault[] {
    const findStart = (kiosk: KioskId) => {
      // On one machine, a kiosk that starts slows the others down before they can know of it. So there only lasting slowness counts.
      if (this.isLocal(kiosk)) return this.slowSince.get(kiosk) ?? now;
      return this.hasNewExcuse(kiosk, linked, now) ? now : (this.linkedSince.get(kiosk) ?? this.startedAt);
    };
    return (
      faults
        .filter((fault) => !this.isSlowness(fault) || now - findStart(fault.kiosk) >= START_GRACE_MS)
        // No cable lies between the kiosks of one machine, so there a slow link means a busy processor.
        .map(({ kiosk, kind }) => ({ kiosk, kind: kind === 'link' && this.isLocal(kiosk) ? 'processor' : kind }))
    );
  }

  private hasNewExcuse(kiosk: KioskId, linked: readonly KioskId[], now: number): boolean {
    const hasOpened = linked.includes(kiosk) && !this.linked.includes(kiosk);
    return hasOpened && now - (this.linkedSince.get(kiosk) ?? Number.NEGATIVE_INFINITY) >= EXCUSE_INTERVAL_MS;
  }

  private isSlowness({ kiosk, kind }: Fault): boolean {
    // On one machine, a busy processor delays the end of a write too, so a slow disk has the same excuse.
    return SLOWNESS.includes(kind) || (kind === 'disk' && this.isLocal(kiosk));
  }
}
