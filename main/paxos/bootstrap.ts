import type { Ballot, KioskId } from '../../shared/ballot';
import { canonicalJson } from '../../shared/hash';
import { sameIdentity } from './configurations';
import type { Core } from './core';
import type { Election } from './election';
import { HEARTBEAT_MS, type Millis } from './timing';
import type { App, Bootstrap as FoundingValue, Identity, Member } from './values';

/** The initial members cannot agree on slot 1. */
type Conflict<A extends App = App> =
  /** Other cluster. */
  | { readonly kind: 'other-cluster'; readonly kiosk: KioskId }
  /** Old incarnation. */
  | { readonly kind: 'old-incarnation'; readonly kiosk: KioskId }
  /** Other entry. */
  | { readonly kind: 'other-entry'; readonly kiosk: KioskId; readonly ours: A['bootstrap']; readonly theirs: A['bootstrap'] };

/** Status. */
export type BootstrapStatus<A extends App = App> =
  /** Joining. */
  | { readonly kind: 'joining' }
  /** No log. */
  | { readonly kind: 'no-log' }
  /** Signing. */
  | { readonly kind: 'signing'; readonly awaited: readonly KioskId[] }
  | Conflict<A>;

/**
 * The founding of a site. Each founder starts with an empty folder and durably signs one list of all founders' incarnations. The
 * list that all have signed becomes slot 1. An incarnation signs only once, so two lists can't both be signed by all.
 */
export class Bootstrapper {
  private readonly signatures = new Map<KioskId, string>();
  private sentAt: Millis = Number.NEGATIVE_INFINITY;
  /** Why the signature of a kiosk does not fit, by kiosk. */
  private readonly conflicts = new Map<KioskId, Conflict>();

  constructor(
    private readonly core: Core,
    private readonly election: Election,
  ) {}

  get isInitialMember(): boolean {
    return this.core.config.mayBootstrap && this.core.config.initialMembers.includes(this.core.config.self.kiosk);
  }

  /** What the founding waits for; null once the site is founded. */
  get status(): BootstrapStatus | null {
    if (this.core.bootstrapped) return null;
    if (!this.isInitialMember) {
      const hasLog = this.election.all().some(({ status }) => status !== null && status.chosen > 0);
      return { kind: this.core.config.mayBootstrap || hasLog ? 'joining' : 'no-log' };
    }
    const [disagreement] = this.conflicts.values();
    if (disagreement !== undefined) return disagreement;
    const missing = this.others().filter((kiosk) => this.election.neighbour(kiosk) === undefined);
    const awaited = missing.length > 0 ? missing : this.others().filter((kiosk) => !this.signatures.has(kiosk));
    return { kind: 'signing', awaited };
  }

  /** Signs, sends the signature, and checks whether all have signed. Runs after every input until the site is founded. */
  advance(): void {
    const { core } = this;
    if (core.bootstrapped || !this.isInitialMember) return;
    if (core.signed === null) {
      const bootstrap = this.buildEntry();
      if (bootstrap === null) return;
      core.signed = bootstrap;
      core.write({ t: 'sign', founding: bootstrap });
      this.sentAt = Number.NEGATIVE_INFINITY;
    }
    if (core.now - this.sentAt >= HEARTBEAT_MS) {
      this.sentAt = core.now;
      for (const kiosk of this.others()) this.sendSignature(kiosk);
    }
    this.commitIfSigned(core.signed);
  }

  onSign(from: Identity, bootstrap: FoundingValue): void {
    const { core } = this;
    if (core.bootstrapped || !bootstrap.members.some((member) => sameIdentity(member, from))) return;
    this.signatures.set(from.kiosk, canonicalJson(bootstrap));
    const mine = bootstrap.members.find((member) => member.kiosk === core.config.self.kiosk);
    const conflict = this.findConflict(from.kiosk, bootstrap, mine);
    if (conflict === null) this.conflicts.delete(from.kiosk);
    else this.conflicts.set(from.kiosk, conflict);
  }

  onConnected(kiosk: KioskId): void {
    if (!this.core.bootstrapped && this.core.signed !== null) this.sendSignature(kiosk);
  }

  private findConflict(kiosk: KioskId, bootstrap: FoundingValue, mine: Member | undefined): Conflict | null {
    const { core } = this;
    if (bootstrap.uid !== core.config.uid) return { kind: 'other-cluster', kiosk };
    if (mine !== undefined && mine.incarnation !== core.config.self.incarnation) return { kind: 'old-incarnation', kiosk };
    if (core.signed === null || canonicalJson(core.signed) === canonicalJson(bootstrap)) return null;
    return { kind: 'other-entry', kiosk, ours: core.signed, theirs: bootstrap };
  }

  private others(): readonly KioskId[] {
    return this.core.config.initialMembers.filter((kiosk) => kiosk !== this.core.config.self.kiosk);
  }

  private sendSignature(kiosk: KioskId): void {
    if (this.core.signed === null || this.election.neighbour(kiosk) === undefined || !this.others().includes(kiosk)) return;
    this.core.out.sendAfterWrites(kiosk, { t: 'sign', founding: this.core.signed });
  }

  /** The list of founders, once all of them are linked. */
  private buildEntry(): FoundingValue | null {
    const members: Member[] = [];
    let version = this.core.config.bootstrapVersion;
    for (const kiosk of [...this.core.config.initialMembers].sort((a, b) => a - b)) {
      if (kiosk === this.core.config.self.kiosk) members.push(this.core.config.self);
      else {
        const neighbour = this.election.neighbour(kiosk);
        // If a founder already has a log, the site exists: this kiosk learns that log.
        if (neighbour === undefined || neighbour.status === null || neighbour.status.chosen > 0) return null;
        const { incarnation, name, host, port, priority } = neighbour.peer;
        members.push({ kiosk, incarnation, name, host, port, priority });
        version = Math.min(version, neighbour.peer.supports);
      }
    }
    const { uid, completeBootstrap } = this.core.config;
    return completeBootstrap({ kind: 'founding', uid, members, ...(version > 1 ? { version } : {}) });
  }

  private commitIfSigned(signed: FoundingValue): void {
    const { core } = this;
    const text = canonicalJson(signed);
    const signatures = this.others().filter((kiosk) => this.signatures.get(kiosk) === text).length + 1;
    if (!core.rules.isBootstrapped(signatures, core.config.initialMembers.length)) return;
    const ballot = bootstrapBallot(signed);
    core.log.put(1, ballot, signed);
    core.write({ t: 'learn', slot: 1, ballot, value: signed });
    core.log.choose(1);
  }
}

/** The same at every founder, and below the ballot of every campaign. */
function bootstrapBallot(bootstrap: FoundingValue): Ballot {
  const first = bootstrap.members[0]!;
  return { round: 0, priority: 0, kiosk: first.kiosk, incarnation: first.incarnation };
}
