import { invariant } from '../../shared/invariant';
import { governsFrom, type MembershipEntry } from '../log/snapshot';
import type { Identity } from './inputs';
import { isMember, voterKey } from './quorum';
import type { KioskId, Member, Slot } from './types';

export interface Configuration {
  /** The slot that holds it. */
  readonly slot: Slot;
  /** The first slot that its members decide. */
  readonly from: Slot;
  readonly members: readonly Member[];
  readonly generation: number;
  /** Unique name of the recovery that began the generation; empty for the first generation. */
  readonly recovery: string;
}

/** The chosen configurations, oldest first. The chosen mark has reached each of them. */
export class Configurations {
  private list: Configuration[] = [];

  /** The configuration that governs a slot; null before the founding. */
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

  /** The site's generation; 0 before the founding is known here. */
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
  learn({ slot, kind, members, generation }: MembershipEntry): void {
    const before = this.newest;
    const from = governsFrom({ slot, kind });
    if (kind === 'founding') {
      invariant(slot === 1 && before === null, `a founding in slot ${slot}: only slot 1 may hold one`);
      this.list.push({ slot, from, members, generation, recovery: '' });
      return;
    }
    invariant(before !== null && before.slot < slot, `a ${kind} in slot ${slot} before the founding, or out of turn`);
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
    for (const entry of entries) this.learn(entry);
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
