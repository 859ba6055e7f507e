import type { KioskId, Slot } from '../../shared/ballot';
import { invariant } from '../../shared/invariant';
import { ALPHA } from './timing';
import type { Identity, Member, Value } from './values';

/** A vote belongs to one incarnation of a kiosk: after its data were lost, a kiosk's new votes must not add to its old ones. */
export type VoterKey = string;

export function voterKey({ kiosk, incarnation }: Identity): VoterKey {
  return `${kiosk}:${incarnation}`;
}

export function sameIdentity(a: Identity, b: Identity): boolean {
  return a.kiosk === b.kiosk && a.incarnation === b.incarnation;
}

export function isMember(members: readonly Member[], identity: Identity): boolean {
  return members.some((member) => sameIdentity(member, identity));
}

/** Majority size: any two majorities overlap. */
export function majoritySize(members: readonly Member[]): number {
  return Math.floor(members.length / 2) + 1;
}

/** True if the voters include a majority of the members. Other voters and old incarnations count for nothing. */
export function isMajority(members: readonly Member[], voters: ReadonlySet<VoterKey>): boolean {
  return members.filter((member) => voters.has(voterKey(member))).length >= majoritySize(members);
}

/** An entry of the log that sets the members. A replica needs these also below a snapshot. */
export interface MembershipEntry {
  readonly slot: Slot;
  readonly kind: 'founding' | 'configuration' | 'recovery';
  readonly members: readonly Member[];
  /** 1 after the founding. Each recovery begins the next one. */
  readonly generation: number;
  /** The time of a recovery, in ms since 1970. */
  readonly at?: number | undefined;
}

/** The first slot that the members of this entry decide. */
export function governsFrom({ slot, kind }: Pick<MembershipEntry, 'slot' | 'kind'>): Slot {
  return kind === 'founding' ? 1 : kind === 'recovery' ? slot + 1 : slot + ALPHA;
}

/**
 * The membership that an entry sets, or null. A configuration changes nothing while an earlier one is pending: two leaders may each
 * have proposed one, and the next leader has to propose both.
 * @param before the previous membership
 */
export function toMembershipEntry(
  slot: Slot,
  value: Value,
  before: { readonly generation: number; readonly from: Slot } | null,
): MembershipEntry | null {
  switch (value.kind) {
    case 'founding':
      return { slot, kind: 'founding', members: value.members, generation: 1 };
    case 'configuration':
      return before === null || slot < before.from
        ? null
        : { slot, kind: 'configuration', members: value.members, generation: before.generation };
    case 'recovery':
      return { slot, kind: 'recovery', members: value.members, generation: value.generation, at: value.at };
    case 'batch':
    case 'version':
    case 'no-op':
      return null;
  }
}

/** Identifies a log. */
export interface LogId {
  readonly generation: number;
  readonly recovery: string;
}

export interface Configuration extends LogId {
  /** The slot that holds it. */
  readonly slot: Slot;
  /** The first slot that its members decide. */
  readonly from: Slot;
  readonly members: readonly Member[];
}

/** The chosen configurations, oldest first. The chosen mark has reached each of them. */
export class Configurations {
  private list: Configuration[] = [];

  /** The configuration that governs a slot; null before the bootstrap. */
  governing(slot: Slot): Configuration | null {
    for (let index = this.list.length - 1; index >= 0; index -= 1) {
      const configuration = this.list[index]!;
      if (configuration.from <= slot) return configuration;
    }
    return null;
  }

  get newest(): Configuration | null {
    return this.list.at(-1) ?? null;
  }

  /** The site's generation; 0 before the bootstrap is known here. */
  get generation(): number {
    return this.newest?.generation ?? 0;
  }

  /** Two kiosks may each have begun the same generation. This name tells their logs apart. */
  get recovery(): string {
    return this.newest?.recovery ?? '';
  }

  /** Every configuration that governs the slot or one after it. */
  governingFrom(slot: Slot): readonly Configuration[] {
    const first = this.governing(slot);
    return this.list.filter((configuration) => configuration === first || configuration.from > slot);
  }

  /** Adds the configuration of an entry that the chosen mark has reached. */
  add({ slot, kind, members, generation }: MembershipEntry): void {
    const before = this.newest;
    const from = governsFrom({ slot, kind });
    if (kind === 'founding') {
      invariant(slot === 1 && before === null, `a bootstrap entry in slot ${slot}: only slot 1 may hold one`);
      this.list.push({ slot, from, members, generation, recovery: '' });
      return;
    }
    invariant(before !== null && before.slot < slot, `a ${kind} in slot ${slot} before the bootstrap, or out of turn`);
    if (kind === 'recovery') {
      invariant(generation === before.generation + 1, `slot ${slot} begins generation ${generation} after ${before.generation}`);
      // A pending configuration is void: its members are lost.
      this.list = this.list.filter((configuration) => configuration.from <= slot);
      this.list.push({ slot, from, members, generation, recovery: `${slot}.${members.map(voterKey).join()}` });
      return;
    }
    invariant(before.from <= slot, `a configuration in slot ${slot} while that of slot ${before.slot} is not yet in force`);
    this.list.push({ slot, from, members, generation, recovery: before.recovery });
  }

  /** Replaces everything with a snapshot's configurations. */
  replace(entries: readonly MembershipEntry[]): void {
    this.list = [];
    for (const entry of entries) this.add(entry);
  }

  /**
   * The slot from which a former member is excluded from the site, in any incarnation; null if it is not. A stolen kiosk still has
   * its certificate after its data were deleted.
   */
  fencedFrom(kiosk: KioskId): Slot | null {
    const has = ({ members }: Configuration) => members.some((member) => member.kiosk === kiosk);
    const last = this.list.findLastIndex(has);
    if (last === -1 || last === this.list.length - 1) return null;
    return this.list[last + 1]!.from;
  }

  /** The slot from which this incarnation is no longer a member; null if it is one, or never was. */
  removedFrom(identity: Identity): Slot | null {
    const last = this.list.findLastIndex((configuration) => isMember(configuration.members, identity));
    if (last === -1 || last === this.list.length - 1) return null;
    return this.list[last + 1]!.from;
  }
}
