import type { KioskId } from '../../shared/ballot';
import type { Enrolment } from '../../shared/domain/enrolment';
import type { EnrolledKiosk, RosterState } from '../log/snapshot';

/**
 * Tracks the kiosks that were enrolled through the log, including whether each is still joining, and the kiosks that were reported stolen.
 */
export class Roster {
  constructor(private readonly current: RosterState = { enrolled: [], joining: [], dropped: [], stolen: [] }) {}

  /** The kiosks that were enrolled through the log, oldest first. This excludes kiosks whose keys were created with the site file. */
  get enrolledKiosks(): readonly EnrolledKiosk[] {
    return this.current.enrolled;
  }

  get stolenKiosks(): readonly KioskId[] {
    return this.current.stolen;
  }

  /** Returns the state to store in a snapshot, or null if no kiosk was ever enrolled or stolen. */
  state(): RosterState | null {
    return this.enrolledKiosks.length + this.stolenKiosks.length === 0 ? null : this.current;
  }

  get(kiosk: KioskId): EnrolledKiosk | undefined {
    return this.enrolledKiosks.find(({ enrolment }) => enrolment.kiosk === kiosk);
  }

  /** Returns the enrolment that has the same link key or the same signing key. */
  findByKey({ link, signing }: Pick<Enrolment, 'link' | 'signing'>): Enrolment | undefined {
    return this.enrolledKiosks.find(({ enrolment }) => enrolment.link === link || enrolment.signing === signing)?.enrolment;
  }

  /** Reports whether a kiosk is enrolled but not yet a member, and is allowed to add itself as one. */
  isJoining(kiosk: KioskId): boolean {
    return this.current.joining.includes(kiosk);
  }

  /** Reports whether a recovery has ended a kiosk's joining. */
  isDropped(kiosk: KioskId): boolean {
    return this.current.dropped.includes(kiosk);
  }

  isStolen(kiosk: KioskId): boolean {
    return this.stolenKiosks.includes(kiosk);
  }

  /** Allows a kiosk to join. If it is already enrolled, its original record is kept. */
  add(record: EnrolledKiosk): void {
    const { kiosk } = record.enrolment;
    if (this.get(kiosk) === undefined) this.current.enrolled.push(record);
    this.endJoining(kiosk);
    this.current.joining.push(kiosk);
  }

  /** Revokes a kiosk's permission to add itself as a member. Returns whether it had that permission. */
  endJoining(kiosk: KioskId): boolean {
    const wasJoining = this.isJoining(kiosk);
    this.current.joining = this.current.joining.filter((other) => other !== kiosk);
    this.current.dropped = this.current.dropped.filter((other) => other !== kiosk);
    return wasJoining;
  }

  /** Ends all joining at a recovery, because the lost entries may have retired those kiosks. */
  dropJoining(): void {
    this.current.dropped.push(...this.current.joining.splice(0));
  }

  markStolen(kiosk: KioskId): void {
    this.endJoining(kiosk);
    if (!this.isStolen(kiosk)) this.current.stolen.push(kiosk);
  }
}
