import { compareBallots, type KioskId, type Slot, ZERO_BALLOT } from '../../shared/ballot';
import type { Command } from '../../shared/commands';
import type { ChangeCommand } from '../../shared/commands/change';
import { KIOSK_ID_MAX } from '../../shared/constants';
import { compareEpochs, countCommonEpochs, type EpochList, findCommonSlot, isBehindEpochs, type Relation } from '../log/epochs';
import type { Message } from '../log/messages';
import { findSubmitter, type Value } from '../log/values';
import { ALPHA, getFirstGovernedSlot, type Identity, isMember, type Millis, type Peer, type PeerStatus } from '../paxos';
import { findSignerStanding, listRetiredKiosks, type Tickets } from '../tickets';
import type { Effect, EngineDeps, StopReason } from './effects';
import { RIGHTS, type Standing, type Statement } from './rights';

/** While a peer's epochs differ from this kiosk's, it is asked for them at this interval, because a message may have been lost. */
const ASK_INTERVAL_MS: Millis = 500;
/** How long `add_kiosk` at a kiosk that is cut off vouches for a retired peer. */
const VOUCH_MS: Millis = 60_000;
/** How long an `invited` message counts. */
const ANNOUNCEMENT_MS: Millis = 4 * ASK_INTERVAL_MS;
/**
 * Each epoch allows this many more rounds. No site holds that many elections, but a thief could use up the rounds with one ballot. The entry
 * that bars him starts an epoch, so whoever knows of it can outbid every ballot that he has left behind.
 */
const ROUNDS_PER_EPOCH = 2 ** 32;
/** A kiosk does not vote further than this beyond its applied slot, because a leader needs seconds to fill such a gap with no-ops. */
const VOTE_AHEAD_SLOTS_MAX = 2 ** 14;

/** How much the replica hears of a peer, from least to most. A `source` is a non-member whose commit index is believed. */
const HEARING = ['nothing', 'progress', 'source', 'everything'] as const;
type Hearing = (typeof HEARING)[number];

export interface Bar {
  readonly standing: Standing;
  readonly notice: { readonly isStolen?: true; readonly removedFrom?: Slot };
}

interface Link {
  readonly peer: Peer;
  epochs: EpochList;
  relation: Relation;
  hearing: Hearing;
  /** Whether the peer has been allowed to read the log over this link. */
  wasReader: boolean;
  /** The epochs of the peer's last refused snapshot. It is then asked for its archive, whose entries can be judged one by one. */
  refusedEpochs: Tickets['epochs'] | null;
  askedAt: Millis;
  /** The peer's last `invited` message. It ends with the epoch, because the next one may bar whoever made the request. */
  invited?: { readonly kiosks: readonly KioskId[]; readonly at: Millis; readonly epochCount: number };
}

/**
 * Stands between the links and the replica. It knows each peer's standing, lets through only what `RIGHTS` allows, and finds out if this
 * kiosk has been deceived. A standing changes when an entry is applied, so each message must be handled in a step of its own.
 */
export class Peers {
  private readonly links = new Map<KioskId, Link>();
  /** When an `add_kiosk` for each kiosk was last refused for lack of a majority, since this kiosk last had a leader. */
  private readonly vouchedAt = new Map<KioskId, Millis>();
  private epochCount = 0;
  private announcedAt = Number.NEGATIVE_INFINITY;
  /** Whether this kiosk is a member, or has caught up with a leader and its own keyring. Until then it is replaying history. */
  isLogCurrent = false;

  constructor(private readonly deps: EngineDeps) {}

  get epochs(): EpochList {
    const { applied, epochs } = this.deps.tickets();
    return { applied, epochs: epochs.map(({ slot, hash }) => ({ slot, hash })) };
  }

  /** @param epochs what the peer has said in a hello or a refusal. If they are omitted, the peer is judged by its link */
  standing(kiosk: KioskId, epochs?: EpochList): Standing {
    const standing = this.findKeyStanding(kiosk);
    const link = epochs === undefined ? this.links.get(kiosk) : undefined;
    const relation = this.findRelation(kiosk, epochs);
    if (standing === 'retired' && relation === 'ahead' && this.isVouchedHere(kiosk)) return 'vouched';
    if (standing === 'retired' && link?.wasReader) return 'leaving';
    if (relation === 'diverged' && RIGHTS.hello.from.includes(standing)) return 'diverged';
    if (standing === 'member' && link !== undefined && this.awaitsReadmission(link.peer))
      return this.mayHaveBeenReadmitted(link.peer) ? 'learner' : 'rejoining';
    return standing === 'member' && relation === 'behind' ? 'behind' : standing;
  }

  /** Reports whether this kiosk believes a statement of a peer. */
  believes(kiosk: KioskId, statement: Statement, epochs?: EpochList): boolean {
    const standing = this.standing(kiosk, epochs);
    const { from, fromIfCutOff } = RIGHTS[statement];
    if (from.includes(standing)) return true;
    if (fromIfCutOff?.includes(standing) !== true) return false;
    // To a kiosk that is replaying history, today's members may be learners. They must get their turn before the vouched keys.
    const mayBeMember = standing === 'learner' && !this.isLogCurrent && this.deps.replica.route === null;
    if (!mayBeMember && !this.deps.progress.isCutOff) return false;
    return this.findRelation(kiosk, epochs) === 'ahead' || this.deps.tickets().applied === 0;
  }

  mayTell(kiosk: KioskId, statement: Statement, epochs?: EpochList): boolean {
    return RIGHTS[statement].to.includes(this.standing(kiosk, epochs));
  }

  /**
   * Returns the forwarded commands that come from the kiosk that they name. The link proves that. A relay, which must be a member, names
   * the link on which it got them, and this kiosk then judges that origin for itself.
   */
  listProvedCommands(from: KioskId, { commands, origin = from }: Extract<Message, { t: 'forward' }>): Command[] {
    const mayRelay = origin === from || this.standing(from) === 'member';
    if (!mayRelay || origin === this.deps.config.self.node || !this.believes(origin, 'forward')) return [];
    return commands.filter((command) => findSubmitter(command) === origin);
  }

  /**
   * Returns why a peer may not link, or null if it may. `notice` is what it is told. A peer whose log contradicts this kiosk's is told
   * nothing, because this kiosk may be the one that was deceived.
   */
  findBar(peer: Identity, epochs: EpochList): Bar | null {
    const { node: kiosk } = peer;
    const standing = this.standing(kiosk, epochs);
    // An incarnation that was replaced has the keys of a member, but must not come back with its old votes.
    const removedFrom = this.isLogCurrent && standing !== 'vouched' && !this.isInvited(kiosk) ? this.findRemovalSlot(peer) : null;
    if (removedFrom === null && this.believes(kiosk, 'hello', epochs)) return null;
    if (!this.mayTell(kiosk, 'you-are-barred', epochs) || this.findRelation(kiosk, epochs) === 'diverged') return { standing, notice: {} };
    return { standing, notice: standing === 'stolen' ? { isStolen: true } : removedFrom === null ? {} : { removedFrom } };
  }

  /** Returns what the keyring copies about the log's kiosks; see `LoggedKiosks`. */
  listKiosks(): Readonly<Record<'retired' | 'dropped' | 'fellows', readonly KioskId[]>> {
    const { roster, members } = this.deps.tickets();
    const kiosks = listRetiredKiosks(this.deps.tickets()).filter((kiosk) => this.isRetired(kiosk));
    return {
      retired: kiosks.filter((kiosk) => !roster.isDropped(kiosk)),
      dropped: kiosks.filter((kiosk) => roster.isDropped(kiosk)),
      fellows: isMember(members, this.deps.config.self) ? [...members.map(({ node }) => node), ...roster.joiningKiosks] : [],
    };
  }

  /**
   * Reports whether the state in a peer's snapshot may replace this kiosk's. It must continue this kiosk's log, and must not say that its
   * own sender was stolen or retired meanwhile: nothing that follows such an entry can be taken on that kiosk's word.
   */
  acceptsSnapshot(state: Tickets, from: KioskId): boolean {
    const { applied, memberships, kiosksDigest } = this.deps.tickets();
    const { generation } = this.deps.replica.view(this.deps.now());
    if (state.commandsVersion > this.deps.config.supports) return false;
    if (!state.matchesEpochs || compareEpochs(this.epochs, state).kind === 'diverged' || state.roster.isStolen(from)) return false;
    if (memberships.length > 0 && state.memberships.at(-1)!.generation > generation) return false;
    if (applied > 0 && state.epochs.length === 0 && state.kiosksDigest !== kiosksDigest) return false;
    if (this.isClearedBy(state.epochs, from)) return true;
    // The sender may be honest, and have been added again.
    const link = this.links.get(from);
    if (link !== undefined) link.refusedEpochs = state.epochs;
    return false;
  }

  /**
   * Reports whether a snapshot's epochs show that its sender is in good standing. The rest of the state may be forged, but to forge an epoch
   * is to diverge from the others. Only the end can be forged unnoticed, so if they say that the sender was barred and added again, a peer
   * that they never bar must have the same epochs. They bar only kiosks of the log, and say nothing about a key that such a kiosk has signed.
   */
  private isClearedBy(epochs: Tickets['epochs'], sender: KioskId): boolean {
    const { keyring } = this.deps.config;
    const knownSlot = this.goesByKeyring ? findCommonSlot({ epochs }, keyring) : this.deps.tickets().applied;
    const isPinned = (kiosk: KioskId) => keyring.trustLevel(kiosk) === 'pinned';
    const isNeverBarred = (kiosk: KioskId) => !epochs.some(({ slot, barred }) => slot > knownSlot && barred.includes(kiosk));
    const isWitness = ([kiosk, link]: [KioskId, Link]) =>
      isPinned(kiosk) && !this.isRetired(kiosk) && isNeverBarred(kiosk) && countCommonEpochs({ epochs }, link.epochs) === epochs.length;
    return isPinned(sender) && (isNeverBarred(sender) || (!epochs.at(-1)!.barred.includes(sender) && [...this.links].some(isWitness)));
  }

  /** Reports whether a kiosk is joining, or this one knows of a request to add it that is still in flight. */
  isBeingAdded(kiosk: KioskId): boolean {
    return this.deps.tickets().roster.isJoining(kiosk) || this.isToBeAdded(kiosk);
  }

  /** Notes a request that this kiosk has refused. A kiosk that was off while a retired peer was added again can learn that only so. */
  onNoMajority(command: Command): void {
    if (command.op === 'change' && command.change.kind === 'add') this.vouchedAt.set(command.change.kiosk, this.deps.now());
  }

  onConnected(peer: Peer, epochs: EpochList): void {
    const { node: kiosk } = peer;
    const relation = compareEpochs(this.epochs, epochs);
    const link: Link = {
      peer: { ...peer, observedVote: null },
      epochs,
      relation,
      hearing: 'nothing',
      wasReader: false,
      refusedEpochs: null,
      askedAt: this.deps.now(),
    };
    this.onDisconnected(kiosk);
    this.links.set(kiosk, link);
    link.hearing = this.findHearing(kiosk);
    link.wasReader = this.believes(kiosk, 'log-request');
    if (link.hearing !== 'nothing')
      this.deps.enqueueInput({ type: 'connected', peer: this.believes(kiosk, 'remembered-votes') ? peer : link.peer });
    if (relation.kind === 'diverged') this.deps.emit({ type: 'refused-message', kiosk });
    // This kiosk may have applied an entry since it made its hello.
    if (this.epochCount > 0) this.ask(link);
  }

  onDisconnected(kiosk: KioskId): void {
    if (this.links.delete(kiosk)) this.deps.enqueueInput({ type: 'disconnected', node: kiosk });
  }

  /** Returns as much of a peer's message as is believed, or null. */
  receive({ node: kiosk, incarnation }: Identity, message: Message): Message | null {
    const link = this.links.get(kiosk);
    if (link?.peer.incarnation !== incarnation || !this.believes(kiosk, message.t)) return null;
    const bringsHistory = message.t === 'snapshot-page' || (message.t === 'log-page' && message.entries.length > 0);
    if (bringsHistory && !this.isLogCurrent && ['member', 'learner'].includes(this.standing(kiosk))) this.deps.progress.onHelped();
    switch (message.t) {
      case 'epochs':
        if (message.applied >= link.epochs.applied) this.setEpochs(link, message);
        if (message.wantsResponse) this.send(kiosk, { t: 'epochs', ...this.epochs, wantsResponse: false });
        return null;
      case 'invited':
        link.invited = { kiosks: message.kiosks, at: this.deps.now(), epochCount: this.epochCount };
        return null;
      case 'ping':
      case 'pong': {
        if (message.status === undefined) return message;
        const status = link.hearing === 'everything' ? this.checkStatus(link, message.status) : this.reduceStatus(link, message.status);
        if (status !== null) return { ...message, status };
        // The peer still gets its response, from which it learns that it is behind.
        return message.t === 'ping' ? { t: 'ping', heartbeatRound: message.heartbeatRound } : null;
      }
      case 'prepare':
        return message.ballot.round <= this.roundMax ? message : null;
      case 'reject':
        return message.promised.round <= this.roundMax ? message : null;
      case 'promise':
        // The promise is taken whole or not at all. An honest one fits once this kiosk has caught up with its sender.
        return message.entries.every(({ slot }) => slot <= this.deps.tickets().applied + VOTE_AHEAD_SLOTS_MAX) ? message : null;
      case 'accept': {
        // Vote only within a window of the first epoch that this kiosk lacks. `findDeception` relies on that.
        const lastSlot = Math.min(link.relation.slot + ALPHA, this.deps.tickets().applied + VOTE_AHEAD_SLOTS_MAX);
        if (message.ballot.round > this.roundMax) return null;
        const isProposal = (value: Value) => value.kind !== 'bootstrap' && value.kind !== 'recovery' && this.canApply(value);
        return message.entries.every(({ slot, value }) => slot <= lastSlot && isProposal(value)) ? message : null;
      }
      case 'log-page': {
        if (!message.entries.every(({ value }) => this.canApply(value))) return null;
        const maySendSnapshot = this.believes(kiosk, 'snapshot-page');
        if (message.base === undefined || (maySendSnapshot && link.refusedEpochs === null)) return message;
        this.send(kiosk, { t: 'archive-request', fromSlot: this.deps.tickets().applied + 1 });
        // The archive may lack the oldest entries, so try the snapshot again once a witness has turned up.
        return maySendSnapshot && this.isClearedBy(link.refusedEpochs!, kiosk) ? message : null;
      }
      case 'forward': {
        // Only a false name proves a lie. While a kiosk joins or leaves, an honest relay may judge the origin differently.
        if (message.commands.some((command) => findSubmitter(command) !== (message.origin ?? kiosk)))
          this.deps.emit({ type: 'refused-message', kiosk });
        const commands = this.listProvedCommands(kiosk, message);
        return commands.length === 0 ? null : { ...message, commands };
      }
      default:
        return message;
    }
  }

  /**
   * Ends a step. It returns the step's effects without the messages that their receivers may not be told. If an epoch has started, its
   * announcement goes first, so that no peer takes this kiosk to be behind.
   */
  finishStep(effects: readonly Effect[], hasStopped: boolean): readonly Effect[] {
    const allowed: Effect[] = [];
    for (const link of this.links.values()) {
      if (hasStopped || link.askedAt !== Number.NEGATIVE_INFINITY) continue;
      link.askedAt = this.deps.now();
      if (this.mayTell(link.peer.node, 'epochs'))
        allowed.push({ type: 'send', to: link.peer.node, message: { t: 'epochs', ...this.epochs, wantsResponse: true } });
    }
    for (const effect of effects) {
      if (effect.type !== 'send') allowed.push(effect);
      else {
        const message = this.limit(effect.to, effect.message);
        if (message !== null) allowed.push(message === effect.message ? effect : { ...effect, message });
      }
    }
    return allowed;
  }

  /** Brings the standings up to date with the log. Returns why this kiosk must stop if it has been deceived, and otherwise null. */
  update(): StopReason | null {
    const { config, replica, enqueueInput, emit, now } = this.deps;
    const { epochs, memberships, applied } = this.deps.tickets();
    const hasNewEpoch = epochs.length !== this.epochCount;
    const wasLogCurrent = this.isLogCurrent;
    this.epochCount = epochs.length;
    if (replica.route !== null) this.vouchedAt.clear();
    // A barred peer's link stays open for a moment, and its claims must not prolong the replay.
    const hasMore = ([kiosk, { relation }]: [KioskId, Link]) => relation.kind === 'ahead' && this.believes(kiosk, 'forward');
    this.isLogCurrent ||=
      (replica.canPropose && !this.goesByKeyring && ![...this.links].some(hasMore)) ||
      memberships.some(({ members }) => members.some(({ incarnation }) => incarnation === config.self.incarnation));
    if (hasNewEpoch || this.isLogCurrent !== wasLogCurrent) emit({ type: 'standings' });
    for (const [kiosk, link] of this.links) {
      if (hasNewEpoch || (link.relation.kind === 'ahead' && applied >= link.relation.slot)) {
        this.setEpochs(link, link.epochs);
        this.ask(link);
      } else if (link.relation.kind !== 'equal' && now() - link.askedAt >= ASK_INTERVAL_MS) this.ask(link);
      // If the replica is to hear less of a peer, it must also forget what it has heard.
      const hearing = this.findHearing(kiosk);
      const hearsLess = HEARING.indexOf(hearing) < HEARING.indexOf(link.hearing);
      if (hearsLess) enqueueInput({ type: 'disconnected', node: kiosk });
      if (hearing !== 'nothing' && (hearsLess || link.hearing === 'nothing')) enqueueInput({ type: 'connected', peer: link.peer });
      link.hearing = hearing;
      link.wasReader ||= this.believes(kiosk, 'log-request');
    }
    if (now() - this.announcedAt >= ASK_INTERVAL_MS) this.announceInvited();
    return this.findDeception(hasNewEpoch);
  }

  /**
   * Asks the other members to let the retired kiosks that are to be added read their logs too. If this kiosk was once retired itself, those
   * stop believing it when they reach that entry, and need the rest from somebody else.
   */
  private announceInvited(): void {
    this.announcedAt = this.deps.now();
    const kiosks = [...this.links.keys()].filter((kiosk) => this.isRetired(kiosk) && this.isToBeAdded(kiosk));
    if (kiosks.length > 0) for (const to of this.links.keys()) this.send(to, { t: 'invited', kiosks });
  }

  /**
   * This kiosk has been deceived in two cases:
   * - It has accepted an entry that a removed kiosk proposed for a slot after its removal. The entry must not come back in a promise.
   * - Half of the members, and at least two, contradict this kiosk's log. They are counted in each configuration that has been in
   *   force since the last common epoch, because the later ones may be false.
   */
  private findDeception(hasNewEpoch: boolean): StopReason | null {
    const { epochs, memberships, applied } = this.deps.tickets();
    if (hasNewEpoch && this.holdsProposalOfRemovedKiosk) return this.describeDeception(epochs.length);
    const dissenters: Link[] = [];
    for (const [kiosk, link] of this.links) if (link.relation.kind === 'diverged' && this.believes(kiosk, 'hello')) dissenters.push(link);
    if (dissenters.length < 2) return null;
    const common = Math.max(...dissenters.map((link) => countCommonEpochs(this.epochs, link.epochs)));
    const commonSlot = epochs[common - 1]?.slot ?? 1;
    const first = memberships.findLastIndex((entry) => getFirstGovernedSlot(entry) <= commonSlot);
    const isOutvoted = memberships.slice(first).some((entry) => {
      const { members } = entry;
      if (getFirstGovernedSlot(entry) > applied) return false;
      return dissenters.filter(({ peer }) => isMember(members, peer)).length >= Math.max(2, members.length / 2);
    });
    return isOutvoted ? this.describeDeception(common) : null;
  }

  private describeDeception(trueEpochCount: number): StopReason {
    const { epochs, roster, memberships } = this.deps.tickets();
    const { slot = 1, enrolledCount = 0, stolenCount = 0 } = epochs[trueEpochCount - 1] ?? {};
    const falseMembers = memberships.flatMap((entry) => (entry.slot > slot ? entry.members : []));
    const trueMembers = memberships.flatMap((entry) => (entry.slot > slot ? [] : entry.members));
    const enrolled = [
      ...roster.enrolledKiosks.slice(enrolledCount).map(({ enrolment }) => enrolment.kiosk),
      ...falseMembers.map(({ node }) => node),
    ];
    return {
      kind: 'deceived',
      falseEnrolments: enrolled.filter((kiosk) => !trueMembers.some((member) => member.node === kiosk)),
      falseThefts: roster.stolenKiosks.slice(stolenCount),
    };
  }

  private findKeyStanding(kiosk: KioskId): Standing {
    const { config, tickets } = this.deps;
    const trust = tickets().roster.isStolen(kiosk) ? 'stolen' : config.keyring.trustLevel(kiosk);
    if (trust === 'stolen' || trust === 'unknown') return trust;
    if (trust === 'lost') return config.keyring.isRetired(kiosk) ? 'retired' : trust;
    const isRetired = this.isRetired(kiosk);
    if (trust === 'pinned' && !isRetired) return this.isMember(kiosk) ? 'member' : 'learner';
    if (isRetired && (this.goesByKeyring ? config.keyring : tickets().roster).isDropped(kiosk)) return 'dropped';
    if (this.isInvited(kiosk)) return 'invited';
    return isRetired ? 'retired' : 'vouched';
  }

  /** Reports whether any incarnation of a kiosk decides an uncommitted slot, or has yet to see its removal take effect. */
  private isMember(kiosk: KioskId): boolean {
    const { configurations, commitIndex } = this.deps.replica;
    if (commitIndex === 0) return this.deps.config.initialMembers.includes(kiosk);
    const includes = (member: Identity) => member.node === kiosk;
    return configurations.newest!.members.some(includes) || configurations.findForSlot(commitIndex)!.members.some(includes);
  }

  private awaitsReadmission(peer: Identity): boolean {
    const { configurations, commitIndex } = this.deps.replica;
    return (
      commitIndex > 0 &&
      !isMember(configurations.newest!.members, peer) &&
      !isMember(configurations.findForSlot(commitIndex)!.members, peer)
    );
  }

  /**
   * Reports whether this kiosk has a reason of its own to think that a peer was readmitted: it is still replaying history, or has voted
   * for that. The peer's word is not enough, because a thief could have put a readmission into its log.
   */
  private mayHaveBeenReadmitted(peer: Identity): boolean {
    const { replica } = this.deps;
    const readmits = ({ value }: { readonly value: Value }) => value.kind === 'configuration' && isMember(value.members, peer);
    return !this.isLogCurrent || replica.listEntries(replica.commitIndex + 1).some(readmits);
  }

  /**
   * Returns the first slot in which a removed kiosk or incarnation is no longer a member, or null if it has not been removed. The result
   * stays null until that slot is committed, because the kiosk's vote may still be needed.
   */
  private findRemovalSlot(identity: Identity): Slot | null {
    const { configurations, commitIndex } = this.deps.replica;
    const from = configurations.removedFrom(identity) ?? configurations.findRemovalSlot(identity.node);
    return from !== null && commitIndex >= from ? from : null;
  }

  /** Whether this kiosk has accepted an entry that a kiosk proposed for a slot after its own removal. No honest kiosk does that. */
  private get holdsProposalOfRemovedKiosk(): boolean {
    const { replica } = this.deps;
    return replica
      .listEntries(replica.commitIndex + 1)
      .some(({ slot, ballot }) => slot >= (replica.configurations.findRemovalSlot(ballot.node) ?? Number.POSITIVE_INFINITY));
  }

  /** Whether the keyring has more of this same log. It may know that a kiosk which the log has retired so far was added again. */
  private get goesByKeyring(): boolean {
    if (this.isLogCurrent) return false;
    const log = this.deps.tickets();
    return log.applied === 0 || isBehindEpochs(log, this.deps.config.keyring.epochs);
  }

  /** A kiosk that has left is retired once its vote is no longer needed. After a power cut, only the keyring may know of a removal. */
  private isRetired(kiosk: KioskId): boolean {
    const { config, tickets } = this.deps;
    if (this.goesByKeyring) return config.keyring.isRetired(kiosk) || config.keyring.isDropped(kiosk);
    if (config.keyring.isRetired(kiosk) && isBehindEpochs(tickets(), config.keyring.epochs)) return true;
    if (findSignerStanding(tickets(), kiosk) !== 'retired') return false;
    return !this.isMember(kiosk) || tickets().memberships.at(-1)!.kind === 'recovery';
  }

  private isInvited(kiosk: KioskId): boolean {
    return this.isToBeAdded(kiosk) || this.isAnnounced(kiosk);
  }

  /** A request to readmit a kiosk that is no member will be refused, so it does not count. */
  private isToBeAdded(kiosk: KioskId): boolean {
    const counts = ({ kiosk: issuer, change }: ChangeCommand) => this.mayInvite(issuer) && (change.kind === 'add' || this.isMember(kiosk));
    return this.deps.forwarder.listAdditions(kiosk).some(counts);
  }

  /** An announcement lets a kiosk only read. It does not count while this one is cut off, and would take that kiosk's log. */
  private isAnnounced(kiosk: KioskId): boolean {
    const { now, tickets, progress } = this.deps;
    const announces = ({ peer, invited }: Link) =>
      invited?.epochCount === tickets().epochs.length &&
      now() - invited.at < ANNOUNCEMENT_MS &&
      invited.kiosks.includes(kiosk) &&
      this.mayInvite(peer.node);
    return [...this.links.values()].some(announces) && this.isRetired(kiosk) && !progress.isCutOff;
  }

  private mayInvite(issuer: KioskId): boolean {
    const { config, tickets } = this.deps;
    return this.isMember(issuer) && !tickets().roster.isStolen(issuer) && config.keyring.trustLevel(issuer) === 'pinned';
  }

  private isVouchedHere(kiosk: KioskId): boolean {
    return this.deps.now() - (this.vouchedAt.get(kiosk) ?? Number.NEGATIVE_INFINITY) < VOUCH_MS && this.deps.progress.isCutOff;
  }

  private findRelation(kiosk: KioskId, epochs: EpochList | undefined): Relation['kind'] | undefined {
    return (epochs === undefined ? this.links.get(kiosk)?.relation : compareEpochs(this.epochs, epochs))?.kind;
  }

  private findHearing(kiosk: KioskId): Hearing {
    if (this.believes(kiosk, 'accepted')) return 'everything';
    if (!this.believes(kiosk, 'ping')) return 'nothing';
    return this.believes(kiosk, 'log-page') ? 'source' : 'progress';
  }

  private setEpochs(link: Link, { applied, epochs }: EpochList): void {
    const wasDiverged = link.relation.kind === 'diverged';
    link.epochs = { applied, epochs };
    link.relation = compareEpochs(this.epochs, link.epochs);
    if (link.relation.kind === 'diverged' && !wasDiverged) this.deps.emit({ type: 'refused-message', kiosk: link.peer.node });
  }

  /** Makes `finishStep` send this kiosk's epochs to the peer, and ask for the peer's. */
  private ask(link: Link): void {
    link.askedAt = Number.NEGATIVE_INFINITY;
  }

  private send(to: KioskId, message: Message): void {
    this.deps.emit({ type: 'send', to, message });
  }

  /** Returns as much of a member's status as is believed, or null. */
  private checkStatus({ relation }: Link, reported: PeerStatus): PeerStatus | null {
    // The state of a member that is behind may be a thief's work. Another hash or a newer version would stop this kiosk's sales.
    const status = relation.kind === 'behind' ? { ...reported, hash: undefined, version: 0 } : reported;
    const { promised } = status;
    // A member that is behind may have made its promise to a thief, who could then depose every leader through it.
    if (relation.kind === 'behind' && (status.commitIndex >= relation.slot || compareBallots(promised, this.deps.replica.promised) > 0))
      return null;
    // An excessive promise is reduced, but never below this kiosk's own, because it would then confirm reads.
    const round = Math.max(this.roundMax, this.deps.replica.promised.round + 1);
    return promised.round <= round ? status : { ...status, promised: { ...promised, round }, claims: false, serves: false };
  }

  /** Returns the status of a peer that is no member, without everything that could sway this kiosk. */
  private reduceStatus({ hearing }: Link, { commitIndex, applied, quietMs, clock, reaches }: PeerStatus): PeerStatus {
    const limit = hearing === 'source' ? commitIndex : this.deps.tickets().applied;
    return { ...NO_CLAIMS, commitIndex: Math.min(commitIndex, limit), applied: Math.min(applied, limit), quietMs, clock, reaches };
  }

  /** An entry that needs a newer program would stop this kiosk at every start. If it is real, the members' heartbeats say so too. */
  private canApply(value: Value): boolean {
    return value.kind !== 'version' || value.version <= this.deps.config.supports;
  }

  /** The highest round that this kiosk takes part in. Each theft that is not in the log yet allows more, or nobody could commit it. */
  private get roundMax(): number {
    const { epochs, roster } = this.deps.tickets();
    const unloggedThefts = this.deps.config.keyring.reportedThefts.filter((kiosk) => !roster.isStolen(kiosk));
    return (epochs.length + 1 + unloggedThefts.length / (KIOSK_ID_MAX + 1)) * ROUNDS_PER_EPOCH;
  }

  /** Returns as much of a message as the peer may be told, or null. */
  private limit(to: KioskId, message: Message): Message | null {
    const standing = this.standing(to);
    if (!RIGHTS[message.t].to.includes(standing)) return null;
    if (standing !== 'leaving' || message.t !== 'log-page') return message;
    const lastSlot: Slot = this.findRemovalSlot({ node: to, incarnation: '' }) ?? 0;
    const entries = message.entries.filter(({ slot }) => slot <= lastSlot);
    return entries.length === 0 ? null : { ...message, entries, commitIndex: Math.min(message.commitIndex, lastSlot) };
  }
}

const NO_CLAIMS = {
  promised: ZERO_BALLOT,
  claims: false,
  serves: false,
  reachesMajority: false,
  hasFitLeader: false,
  version: 0,
  firstSlot: 0,
  behind: false,
  majorityMs: 0,
  wrongClock: false,
} as const;
