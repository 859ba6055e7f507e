import type { Slot } from '../../shared/ballot';
import { invariant } from '../../shared/invariant';
import { ALPHA } from './timing';
import type { App, Identity, Member, Value } from './values';

/** Identifies a voter in a set of votes. It includes the incarnation, so that a node that has lost its disk cannot vote twice. */
export type VoterKey = string;

export function voterKey({ node, incarnation }: Identity): VoterKey {
  return `${node}:${incarnation}`;
}

export function isSameIdentity(a: Identity, b: Identity): boolean {
  return a.node === b.node && a.incarnation === b.incarnation;
}

export function isMember(members: readonly Member[], identity: Identity): boolean {
  return members.some((member) => isSameIdentity(member, identity));
}

/** Returns the size of the smallest majority. Any two majorities share a member, which is what makes Paxos safe. */
export function majoritySize(members: readonly Member[]): number {
  return Math.floor(members.length / 2) + 1;
}

/** Reports whether the voters include a majority of the members. Non-members and other incarnations do not count. */
export function isMajority(members: readonly Member[], voters: ReadonlySet<VoterKey>): boolean {
  return members.filter((member) => voters.has(voterKey(member))).length >= majoritySize(members);
}

/**
 * The summary of an entry that sets the members. The application keeps these in its snapshots, because the replica still needs them
 * after the log is compacted.
 */
export interface MembershipEntry {
  readonly slot: Slot;
  readonly kind: 'bootstrap' | 'configuration' | 'recovery';
  readonly members: readonly Member[];
  /** The bootstrap starts generation 1, and each recovery starts the next. */
  readonly generation: number;
}

/**
 * Returns the first slot that the members of this entry decide. The delay of ALPHA slots lets a leader have ALPHA slots in flight and still
 * know which members decide each of them (Lamport, "Paxos Made Simple", section 3).
 */
export function getFirstGovernedSlot({ slot, kind }: Pick<MembershipEntry, 'slot' | 'kind'>): Slot {
  return kind === 'bootstrap' ? 1 : kind === 'recovery' ? slot + 1 : slot + ALPHA;
}

/**
 * Returns the membership that a committed value sets, or null if it sets none.
 *
 * A configuration entry is ignored if the previous configuration is not yet in force. A single leader never causes this. But two successive
 * leaders may each propose a configuration, and the next leader must then re-propose both.
 * @param previous the newest configuration below `slot`
 */
export function toMembershipEntry(
  slot: Slot,
  entry: Value<App>,
  previous: { readonly generation: number; readonly fromSlot: Slot } | null,
): MembershipEntry | null {
  const value = entry as Value;
  switch (value.kind) {
    case 'bootstrap':
      return { slot, kind: 'bootstrap', members: value.members, generation: 1 };
    case 'configuration':
      return previous === null || slot < previous.fromSlot
        ? null
        : { slot, kind: 'configuration', members: value.members, generation: previous.generation };
    case 'recovery':
      return { slot, kind: 'recovery', members: value.members, generation: value.generation };
    default:
      return null;
  }
}

export interface Configuration {
  /** The slot of the entry that set this configuration. */
  readonly slot: Slot;
  /** The first slot that this configuration's members decide. */
  readonly fromSlot: Slot;
  readonly members: readonly Member[];
  readonly generation: number;
}

/** The committed configurations, oldest first. */
export class Configurations {
  private list: Configuration[] = [];

  /** Returns the configuration whose members decide a slot, or null before the bootstrap. */
  findForSlot(slot: Slot): Configuration | null {
    for (let index = this.list.length - 1; index >= 0; index -= 1) {
      const configuration = this.list[index]!;
      if (configuration.fromSlot <= slot) return configuration;
    }
    return null;
  }

  get newest(): Configuration | null {
    return this.list.at(-1) ?? null;
  }

  /** The current generation, or 0 while slot 1 is unknown. */
  get generation(): number {
    return this.newest?.generation ?? 0;
  }

  /** Returns every configuration that governs this slot or a later one. */
  listFromSlot(slot: Slot): readonly Configuration[] {
    const first = this.findForSlot(slot);
    return this.list.filter((configuration) => configuration === first || configuration.fromSlot > slot);
  }

  /**
   * Adds the configuration of an entry that has just been committed.
   * @throws InvariantError if the entry is out of order, or overlaps a pending configuration
   */
  add({ slot, kind, members, generation }: MembershipEntry): void {
    const previous = this.newest;
    if (kind === 'bootstrap') invariant(slot === 1 && previous === null, `a bootstrap entry in slot ${slot}: only slot 1 may hold one`);
    else {
      invariant(previous !== null && previous.slot < slot, `a ${kind} in slot ${slot} before the bootstrap, or out of turn`);
      if (kind === 'recovery')
        invariant(generation === previous.generation + 1, `slot ${slot} begins generation ${generation} after ${previous.generation}`);
      else invariant(previous.fromSlot <= slot, `a configuration in slot ${slot} while that of slot ${previous.slot} is not yet in force`);
    }
    // Only a recovery finds a configuration that is not yet in force. It drops it, because those members are gone.
    this.list = this.list.filter(({ fromSlot }) => fromSlot <= slot);
    this.list.push({ slot, fromSlot: getFirstGovernedSlot({ slot, kind }), members, generation });
  }

  replace(entries: readonly MembershipEntry[]): void {
    this.list = [];
    for (const entry of entries) this.add(entry);
  }
}
