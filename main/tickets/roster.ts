import type { KioskId, Slot } from '../../shared/ballot';
import type { ChangeCommand } from '../../shared/commands/change';
import type { Enrolment } from '../../shared/domain/enrolment';
import type { EnrolledKiosk, RosterState } from '../log/snapshot';
import type { Recovery } from '../log/values';

/** Tracks the kiosks that were enrolled through the log, and those that are joining, were left out by a recovery, or are stolen. */
export class Roster {
  constructor(
    private readonly current: RosterState = { enrolled: [], joining: [], dropped: [], retired: [], stolen: [], withdrawals: [] },
  ) {}

  /** The kiosks that were enrolled through the log, oldest first. This excludes kiosks whose keys were created with the site file. */
  get enrolledKiosks(): readonly EnrolledKiosk[] {
    return this.current.enrolled;
  }

  get joiningKiosks(): readonly KioskId[] {
    return this.current.joining;
  }

  get stolenKiosks(): readonly KioskId[] {
    return this.current.stolen;
  }

  /** The keys of the kiosks whose enrolments a restore has lost. */
  get missedKeys(): readonly Enrolment[] {
    return this.current.missed ?? [];
  }

  /** The kiosks that a recovery has named as retired or missed. The log may say nothing else about them. */
  get retiredKiosks(): readonly KioskId[] {
    return this.current.retired;
  }

  /** Returns the state to store in a snapshot, or null if it is empty. */
  state(): RosterState | null {
    return Object.values(this.current).every((list = []) => list.length === 0) ? null : this.current;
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

  /** Reports whether a recovery has left out a kiosk that was a member or joining, and not known to be retired. */
  isDropped(kiosk: KioskId): boolean {
    return this.current.dropped.includes(kiosk);
  }

  isStolen(kiosk: KioskId): boolean {
    return this.stolenKiosks.includes(kiosk);
  }

  /** Allows a kiosk to join. If it is already enrolled, its original record is kept. */
  add(record: EnrolledKiosk): void {
    const { kiosk } = record.enrolment;
    if (this.isJoining(kiosk)) return;
    if (this.get(kiosk) === undefined) this.current.enrolled.push(record);
    this.welcome(kiosk);
    this.current.joining.push(kiosk);
  }

  /** Notes that a kiosk belongs to the site, so that it is no longer joining, dropped or retired. */
  welcome(kiosk: KioskId): void {
    for (const list of ['joining', 'dropped', 'retired'] as const)
      this.current[list] = this.current[list].filter((other) => other !== kiosk);
  }

  /** Revokes a kiosk's permission to add itself as a member. Returns whether it had that permission. */
  endJoining(kiosk: KioskId): boolean {
    const wasJoining = this.isJoining(kiosk);
    this.current.joining = this.current.joining.filter((other) => other !== kiosk);
    return wasJoining;
  }

  /** Withdraws the requests to add a kiosk that were issued before `slot`. */
  withdrawAdditions(kiosk: KioskId, slot: Slot): void {
    this.current.withdrawals = [...this.current.withdrawals.filter((other) => other.kiosk !== kiosk), { kiosk, slot }];
  }

  /** Reports whether a request to add a kiosk is withdrawn. Its sender may have been off since it was issued, and still resend it. */
  isWithdrawn({ change, issued }: ChangeCommand): boolean {
    return change.kind === 'add' && this.current.withdrawals.some(({ kiosk, slot }) => kiosk === change.kiosk && issued < slot);
  }

  /**
   * Applies a recovery. It also drops the kiosks that are joining, because the lost entries may have made them members.
   * @returns the kiosks that it drops
   */
  recover(formerMembers: readonly KioskId[], { retired = [], missed = [] }: Pick<Recovery, 'retired' | 'missed'>): KioskId[] {
    const { current } = this;
    const missedKiosks = missed.map(({ kiosk }) => kiosk);
    if (missed.length > 0) current.missed = [...this.missedKeys, ...missed];
    current.retired = [...new Set([...current.retired, ...retired, ...missedKiosks])];
    const isNotRetired = (kiosk: KioskId) => !retired.includes(kiosk);
    const dropped = [...current.joining.splice(0), ...formerMembers, ...missedKiosks].filter(isNotRetired);
    current.dropped = [...current.dropped.filter(isNotRetired), ...dropped];
    return dropped;
  }

  markStolen(kiosk: KioskId): void {
    this.endJoining(kiosk);
    if (!this.isStolen(kiosk)) this.current.stolen.push(kiosk);
  }
}
