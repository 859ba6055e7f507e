import type { KioskId, Slot } from '../../../../shared/ballot';
import type { ChangeCommand } from '../../../../shared/commands/site/change.format';
import type { Enrolment } from '../../../../shared/domain/site/enrolment';
import {
  findKey,
  type KeyRecord,
  type KeyState,
  listKiosksIn,
  mergeKeys,
  type Revocation,
  toKnownKey,
} from '../../../../shared/domain/site/keys';
import type { EnrolledKiosk, RosterState } from '../../formats/snapshot';

/** The log's keys, and the kiosks that wait for a vote or for their retirement. Who votes is in the memberships. */
export class Roster {
  constructor(
    private readonly current: RosterState = { keys: [], revocations: [], enrolled: [], joining: [], retiring: null, withdrawals: [] },
  ) {}

  /** In log order. A change replaces the list. */
  get keys(): readonly KeyRecord[] {
    return this.current.keys;
  }

  /** The kiosks that were paired, oldest first. The keys of the site file are not among them. */
  get enrolledKiosks(): readonly EnrolledKiosk[] {
    return this.current.enrolled;
  }

  /** Returns the state to store in a snapshot. */
  state(): RosterState {
    return this.current;
  }

  get(kiosk: KioskId): EnrolledKiosk | undefined {
    return this.enrolledKiosks.find(({ enrolment }) => enrolment.kiosk === kiosk);
  }

  stateOf(kiosk: KioskId): KeyState | 'unknown' {
    return findKey(this.keys, kiosk)?.state ?? 'unknown';
  }

  isStolen(kiosk: KioskId): boolean {
    // Every command asks this, and most sites have revoked nothing.
    return this.current.revocations.length > 0 && this.stateOf(kiosk) === 'stolen';
  }

  /** Returns the slot in which a kiosk's key was first revoked, or was revoked for this reason. It is null if there is none. */
  findRevocationSlot(kiosk: KioskId, reason?: Revocation): Slot | null {
    return this.current.revocations.find((other) => other.kiosk === kiosk && other.reason === (reason ?? other.reason))?.slot ?? null;
  }

  /** Returns the record that has the same link key or the same signing key. */
  findByKey({ link, signing }: Pick<Enrolment, 'link' | 'signing'>): KeyRecord | undefined {
    return this.keys.find(({ enrolment }) => enrolment.link === link || enrolment.signing === signing);
  }

  /** Reports whether a kiosk was paired to vote, and is still waiting for that vote. It asks for it by itself. */
  isJoining(kiosk: KioskId): boolean {
    return this.current.joining.includes(kiosk);
  }

  /** Adds keys, or advances them, in the entry of `slot`. */
  add(keys: readonly KeyRecord[], slot: Slot): void {
    const before = this.keys;
    this.current.keys = mergeKeys(before, keys);
    for (const [index, record] of this.keys.entries()) {
      const { kiosk } = record.enrolment;
      if (record === before[index] || record.state === 'known' || findKey(this.keys, kiosk) !== record) continue;
      this.current.revocations.push({ kiosk, reason: record.state, slot });
      this.endJoining(kiosk);
    }
  }

  enrol(record: EnrolledKiosk, votes: boolean, slot: Slot): void {
    this.add([toKnownKey(record.enrolment)], slot);
    this.current.enrolled.push(record);
    if (votes) this.current.joining.push(record.enrolment.kiosk);
  }

  /** Does nothing if the number has no key. */
  revoke(kiosk: KioskId, reason: Revocation, slot: Slot): void {
    const record = findKey(this.keys, kiosk);
    if (record !== undefined) this.add([{ ...record, state: reason }], slot);
  }

  /** Notes that the newest configuration retires a kiosk. Its key stays known until that is in force, because its vote may be needed. */
  beginRetirement(kiosk: KioskId): void {
    this.current.retiring = kiosk;
  }

  /** Call this in the slot in which the newest configuration takes over. */
  finishRetirement(slot: Slot): void {
    if (this.current.retiring !== null) this.revoke(this.current.retiring, 'retired', slot);
    this.current.retiring = null;
  }

  endJoining(kiosk: KioskId): void {
    this.current.joining = this.current.joining.filter((other) => other !== kiosk);
  }

  /** Withdraws the requests to give a kiosk a vote that were issued before `slot`. */
  withdrawAdditions(kiosk: KioskId, slot: Slot): void {
    this.endJoining(kiosk);
    this.current.withdrawals = [...this.current.withdrawals.filter((other) => other.kiosk !== kiosk), { kiosk, slot }];
  }

  /** Reports whether a request to add a kiosk is withdrawn. Its sender may have been off since it was issued, and still resend it. */
  isWithdrawn({ change, issued }: ChangeCommand): boolean {
    return change.kind === 'add' && this.current.withdrawals.some(({ kiosk, slot }) => kiosk === change.kiosk && issued < slot);
  }

  /**
   * Applies a recovery, which leaves every key but the survivor's behind.
   * @param keyring the survivor's keys. The entries that added or revoked some of them may be among the lost ones
   * @returns the kiosks that it leaves behind
   */
  recover(survivor: KioskId, keyring: readonly KeyRecord[], slot: Slot): KioskId[] {
    const earlier = listKiosksIn(this.keys, 'left_behind');
    this.add(keyring, slot);
    for (const kiosk of listKiosksIn(this.keys, 'known')) if (kiosk !== survivor) this.revoke(kiosk, 'left_behind', slot);
    this.current.retiring = null;
    return listKiosksIn(this.keys, 'left_behind').filter((kiosk) => !earlier.includes(kiosk));
  }
}
