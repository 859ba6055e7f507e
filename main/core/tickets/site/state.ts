import type { KioskId, Slot } from '../../../../shared/ballot';
import { toKnownKey } from '../../../../shared/domain/site/keys';
import type { VenueSettings } from '../../../../shared/domain/site/site';
import type { Updates } from '../../../../shared/domain/site/updates';
import { canonicalJson, sha256 } from '../../../lib/hash';
import { type EpochRecord, getFirstGovernedSlot, type MembershipEntry, toMembershipEntry } from '../../formats/snapshot';
import type { Bootstrap, Member, Recovery, Value } from '../../formats/values';
import type { Saved, SnapshotHeader } from '../snapshotHeader';
import { LogTags } from './logTags';
import { Roster } from './roster';

/** In hexadecimal digits. Every hello carries all epochs, so their hashes are cut to 128 bits. */
const EPOCH_HASH_LENGTH = 32;
const digestForEpoch = (value: unknown) => sha256(canonicalJson(value)).slice(0, EPOCH_HASH_LENGTH);

export interface SiteReader
  extends Readonly<
    Pick<
      Site,
      | 'venueSettings'
      | 'updates'
      | 'commandsVersion'
      | 'memberships'
      | 'members'
      | 'epochs'
      | 'isMember'
      | 'wasEverMember'
      | 'isReplaced'
      | 'kiosksDigest'
    >
  > {
  readonly logTags: Readonly<Pick<LogTags, 'all' | 'find' | 'formatId' | 'isLost' | 'isOfOtherLog'>>;
  readonly roster: Readonly<
    Pick<
      Roster,
      | 'keys'
      | 'enrolledKiosks'
      | 'get'
      | 'stateOf'
      | 'isStolen'
      | 'findRevocationSlot'
      | 'findByKey'
      | 'isJoining'
      | 'isWithdrawn'
      | 'state'
    >
  >;
}

export interface SiteState extends SiteReader {
  readonly logTags: LogTags;
  readonly roster: Roster;
  readonly site: Pick<Site, 'changeVenue' | 'setUpdates'>;
}

/** The venue's settings, the members and their keys, and the versions. */
export class Site {
  /** The site's currency, time zone and place. It is null only before slot 1 is applied, so command handlers can rely on it. */
  venueSettings: VenueSettings | null;
  /** Undefined until the site's first update. */
  updates: Updates | undefined;
  /** The newest version of the command set that the log may contain. */
  commandsVersion: number;
  /** Every list of members that the site has had, oldest first. A replica that starts from a snapshot needs them. */
  memberships: readonly MembershipEntry[];
  /** Oldest first; see `epochs.ts`. */
  epochs: readonly EpochRecord[];
  readonly logTags: LogTags;
  readonly roster: Roster;

  constructor(header: SnapshotHeader) {
    this.venueSettings = header.locality;
    this.updates = header.updates;
    this.commandsVersion = header.version;
    this.memberships = header.membership;
    this.epochs = header.epochs;
    this.logTags = new LogTags(header.logTags);
    this.roster = new Roster(header.roster);
  }

  save(): Saved<'locality' | 'updates' | 'version' | 'membership' | 'epochs' | 'logTags' | 'roster'> {
    return {
      locality: this.venueSettings,
      updates: this.updates,
      version: this.commandsVersion,
      membership: this.memberships,
      epochs: this.epochs,
      logTags: this.logTags.all.length === 0 ? undefined : this.logTags.all,
      roster: this.roster.state(),
    };
  }

  /** The members of the newest configuration. */
  get members(): readonly Member[] {
    return this.memberships.at(-1)?.members ?? [];
  }

  /** Reports whether this incarnation is in the newest configuration. */
  isMember(incarnation: string): boolean {
    return this.members.some((member) => member.incarnation === incarnation);
  }

  /** Reports whether any incarnation of this kiosk is or was a member. */
  wasEverMember(kiosk: KioskId): boolean {
    return this.memberships.some(({ members }) => members.some((member) => member.node === kiosk));
  }

  /** Reports whether an incarnation's vote has gone to another one with the same key. It never gets one again. */
  isReplaced({ node, incarnation }: Pick<Member, 'node' | 'incarnation'>): boolean {
    const holders = this.memberships.flatMap(({ members }) => members.filter((member) => member.node === node));
    return holders.at(-1)?.incarnation !== incarnation && holders.some((holder) => holder.incarnation === incarnation);
  }

  /** A digest of the keys and the members. It changes only with a new epoch. */
  get kiosksDigest(): string {
    return digestForEpoch([this.roster.state(), this.memberships]);
  }

  /** Reports whether each epoch matches its hash, and the newest has this state's kiosks. Only a forged snapshot can make that false. */
  matchesEpochs(applied: Slot): boolean {
    const isSound = ({ hash, ...epoch }: EpochRecord) => epoch.slot <= applied && hash === digestForEpoch(epoch);
    return this.epochs.every(isSound) && (this.epochs.at(-1)?.kiosks ?? this.kiosksDigest) === this.kiosksDigest;
  }

  bootstrap({ enrolments, locality, version }: Bootstrap): void {
    this.roster.add(enrolments.map(toKnownKey), 1);
    this.commandsVersion = version;
    this.venueSettings = locality;
  }

  /** Starts a new log, and returns the kiosks that the recovery leaves behind. */
  recover(slot: Slot, { tag, members, keys }: Recovery): KioskId[] {
    this.logTags.add(slot, tag);
    return this.roster.recover(members[0]!.node, keys, slot);
  }

  /** Lets the newest configuration take over if this is its first slot, and reports whether it is. */
  bringIntoForce(slot: Slot): boolean {
    const isInForce = slot > 1 && slot === getFirstGovernedSlot(this.memberships.at(-1)!);
    if (isInForce) this.roster.finishRetirement(slot);
    return isInForce;
  }

  /** Records the members that an entry names. Returns false if it names none, or was chosen while another change was pending. */
  addMembership(slot: Slot, value: Value): boolean {
    const previous = value.kind === 'batch' ? undefined : this.memberships.at(-1);
    const membership = toMembershipEntry(
      slot,
      value,
      previous === undefined ? null : { ...previous, fromSlot: getFirstGovernedSlot(previous) },
    );
    if (membership === null) return false;
    this.memberships = [...this.memberships, membership];
    for (const { node } of membership.members) this.roster.endJoining(node);
    return true;
  }

  /** Starts an epoch, whose hash covers the keys, the members and `seed`. */
  startEpoch(slot: Slot, seed: unknown): void {
    const epoch = {
      slot,
      seed: digestForEpoch(seed),
      kiosks: this.kiosksDigest,
      revoked: this.roster.state().revocations.flatMap((revocation) => (revocation.slot === slot ? revocation.kiosk : [])),
    };
    this.epochs = [...this.epochs, { ...epoch, hash: digestForEpoch(epoch) }];
  }

  raiseVersion(version: number): void {
    this.commandsVersion = Math.max(this.commandsVersion, version);
  }

  /** Changes some of the venue's settings. The currency never changes. */
  changeVenue(changes: Partial<Omit<VenueSettings, 'currency'>>): void {
    this.venueSettings = { ...this.venueSettings!, ...changes };
  }

  setUpdates(updates: Updates): void {
    this.updates = updates;
  }
}
