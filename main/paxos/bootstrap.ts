import type { Ballot, NodeId } from '../../shared/ballot';
import { invariant } from '../../shared/invariant';
import { canonicalJson } from '../lib/hash';
import { isSameIdentity } from './configurations';
import type { Core } from './core';
import { areBootstrapFieldsValid, memberSchema } from './misuse';
import { HEARTBEAT_MS, type Millis } from './timing';
import type { AnyApp, App, Bootstrap, Identity, Member } from './values';

/** A reason why the initial members will never agree on slot 1. The operator has to resolve it. */
type Conflict<A extends App = AnyApp> =
  /** The peer is configured with another cluster id. */
  | { readonly kind: 'other-cluster'; readonly node: NodeId }
  /** The peer has signed a bootstrap entry that lists an earlier incarnation of this node. */
  | { readonly kind: 'old-incarnation'; readonly node: NodeId }
  /** The peer has signed a bootstrap entry whose members or application data differ from this node's. */
  | { readonly kind: 'other-entry'; readonly node: NodeId; readonly ours: A['bootstrap']; readonly theirs: A['bootstrap'] };

/** What a node is waiting for while it does not know slot 1. */
export type BootstrapStatus<A extends App = AnyApp> =
  /** The node takes no part in the bootstrap, and will learn the log from a peer. */
  | { readonly kind: 'joining' }
  /** The node has lost its data, and no connected peer has a log. */
  | { readonly kind: 'no-log' }
  /** The node is waiting for these initial members to connect or, once all are connected, to sign. */
  | { readonly kind: 'signing'; readonly awaited: readonly NodeId[] }
  | Conflict<A>;

/**
 * Chooses slot 1. Paxos cannot do that, because there is no configuration yet whose majority could vote.
 *
 * Instead, every initial member builds the same bootstrap entry, which lists each member's incarnation. A member signs the entry by writing
 * it to its journal, and the entry is chosen once all members have signed. A majority would not be enough: if a node lost its disk, two
 * majorities could each start a cluster. An incarnation signs only once, so it never belongs to two clusters.
 */
export class Bootstrapper {
  /** The entry that each peer has signed, as canonical JSON. */
  private readonly signatures = new Map<NodeId, string>();
  private sentAt: Millis = Number.NEGATIVE_INFINITY;
  private readonly conflicts = new Map<NodeId, Conflict>();

  constructor(private readonly core: Core) {}

  get isInitialMember(): boolean {
    return this.core.config.mayBootstrap && this.core.config.initialMembers.includes(this.core.config.self.node);
  }

  /** What the bootstrap is waiting for, or null once slot 1 is known. */
  get status(): BootstrapStatus | null {
    if (this.core.isBootstrapped) return null;
    if (!this.isInitialMember) {
      const hasLog = this.core.detector.allNeighbours().some(({ status }) => status !== null && status.commitIndex > 0);
      return { kind: this.core.config.mayBootstrap || hasLog ? 'joining' : 'no-log' };
    }
    const [conflict] = this.conflicts.values();
    if (conflict !== undefined) return conflict;
    const disconnectedMembers = this.otherMembers().filter((node) => this.core.detector.neighbour(node) === undefined);
    const awaited = disconnectedMembers.length > 0 ? disconnectedMembers : this.otherMembers().filter((node) => !this.signatures.has(node));
    return { kind: 'signing', awaited };
  }

  /**
   * Advances the bootstrap. Called after every step. It signs the bootstrap entry once all initial members are connected, resends the
   * signature periodically, and commits slot 1 once all members have signed.
   */
  advance(): void {
    const { core } = this;
    // A snapshot that is being installed has slot 1 already, and the commit index must not move meanwhile.
    if (core.isBootstrapped || core.installing || !this.isInitialMember) return;
    if (core.signedBootstrap === null) {
      const bootstrap = this.buildEntry();
      if (bootstrap === null) return;
      core.signedBootstrap = bootstrap;
      core.write({ t: 'sign', bootstrap });
    }
    if (core.now - this.sentAt >= HEARTBEAT_MS) {
      this.sentAt = core.now;
      for (const node of this.otherMembers()) this.sendSignature(node);
    }
    this.commitIfSigned(core.signedBootstrap);
  }

  onSign(from: Identity, bootstrap: Bootstrap): void {
    const { core } = this;
    if (core.isBootstrapped || !bootstrap.members.some((member) => isSameIdentity(member, from))) return;
    this.signatures.set(from.node, canonicalJson(bootstrap));
    const selfEntry = bootstrap.members.find((member) => member.node === core.config.self.node);
    const conflict = this.findConflict(from.node, bootstrap, selfEntry);
    if (conflict === null) this.conflicts.delete(from.node);
    else this.conflicts.set(from.node, conflict);
  }

  onConnected(node: NodeId): void {
    if (!this.core.isBootstrapped && this.core.signedBootstrap !== null) this.sendSignature(node);
  }

  private findConflict(node: NodeId, bootstrap: Bootstrap, selfEntry: Member | undefined): Conflict | null {
    const { core } = this;
    if (bootstrap.uid !== core.config.uid) return { kind: 'other-cluster', node };
    if (selfEntry !== undefined && selfEntry.incarnation !== core.config.self.incarnation) return { kind: 'old-incarnation', node };
    if (core.signedBootstrap === null || canonicalJson(core.signedBootstrap) === canonicalJson(bootstrap)) return null;
    return { kind: 'other-entry', node, ours: core.signedBootstrap, theirs: bootstrap };
  }

  private otherMembers(): readonly NodeId[] {
    return this.core.config.initialMembers.filter((node) => node !== this.core.config.self.node);
  }

  private sendSignature(node: NodeId): void {
    if (this.core.signedBootstrap === null || this.core.detector.neighbour(node) === undefined || !this.otherMembers().includes(node))
      return;
    this.core.out.sendAfterWrites(node, { t: 'sign', bootstrap: this.core.signedBootstrap });
  }

  /** Returns the bootstrap entry, or null while an initial member is not connected, or describes itself wrongly. */
  private buildEntry(): Bootstrap | null {
    const members: Member[] = [];
    for (const node of [...this.core.config.initialMembers].sort((a, b) => a - b)) {
      if (node === this.core.config.self.node) members.push(toMember(this.core.config.self));
      else {
        const neighbour = this.core.detector.neighbour(node);
        // If a peer already has a log, the cluster exists, and this node must learn that log instead of starting another.
        if (neighbour === undefined || neighbour.status === null || neighbour.status.commitIndex > 0) return null;
        if (!memberSchema.safeParse(neighbour.peer).success) return null;
        members.push(toMember(neighbour.peer));
      }
    }
    const { uid, getBootstrapFields } = this.core.config;
    const fields = getBootstrapFields();
    invariant(areBootstrapFieldsValid(fields), 'wrong parameter getBootstrapFields: it must return JSON without kind, uid or members');
    return { kind: 'bootstrap', uid, members, ...fields };
  }

  private commitIfSigned(signed: Bootstrap): void {
    const { core } = this;
    const signedJson = canonicalJson(signed);
    if (!this.otherMembers().every((node) => this.signatures.get(node) === signedJson)) return;
    const ballot = bootstrapBallot(signed);
    core.log.put(1, ballot, signed);
    core.write({ t: 'learn', slot: 1, ballot, value: signed });
    core.log.markChosen(1);
  }
}

/** Returns the ballot of slot 1. It is the same at every node, and lower than the ballot of any election. */
function bootstrapBallot(bootstrap: Bootstrap): Ballot {
  const firstMember = bootstrap.members[0]!;
  return { round: 0, priority: 0, node: firstMember.node, incarnation: firstMember.incarnation };
}

/** Drops all other fields. The nodes would otherwise sign different entries, and never start. */
function toMember({ node, incarnation, name, host, port, priority }: Member): Member {
  return { node, incarnation, name, host, port, priority };
}
