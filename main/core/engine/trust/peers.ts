import { type Ballot, compareBallots, type KioskId, type Slot, ZERO_BALLOT } from '../../../../shared/ballot';
import type { Command } from '../../../../shared/commands';
import { KIOSK_ID_MAX } from '../../../../shared/constants';
import { listKiosksIn } from '../../../../shared/domain/site/keys';
import { canonicalJson } from '../../../lib/hash';
import { ALPHA, getFirstGovernedSlot, type Identity, isMember, type Millis, type Peer, type PeerStatus } from '../../../paxos';
import { compareEpochs, countCommonEpochs, type EpochList, type Relation } from '../../formats/epochs';
import type { Message, ShopStatus } from '../../formats/messages';
import { findSubmitter, type Value } from '../../formats/values';
import type { ShopState } from '../../tickets';
import type { Effect, EngineDeps } from '../effects';
import type { Keys } from './keys';
import { RIGHTS, type Standing, type Statement } from './rights';

/** While a peer's epochs differ from this kiosk's, or it lacks keys, it is asked at this interval, because a message may have been lost. */
const ASK_INTERVAL_MS: Millis = 500;
/**
 * Each epoch allows this many more rounds. No site holds that many elections, but a thief could use up the rounds with one ballot. The entry
 * that bars him starts an epoch, so whoever knows of it can outbid every ballot that he has left behind.
 */
const ROUNDS_PER_EPOCH = 2 ** 32;
/**
 * Each theft that is not in the log yet allows this many more rounds, or nobody could commit it. All thefts together allow fewer than one
 * epoch, so the limit still rises when they enter the log.
 */
const ROUNDS_PER_UNLOGGED_THEFT = ROUNDS_PER_EPOCH / (KIOSK_ID_MAX + 1);
/** A kiosk does not vote further than this beyond its applied slot, because a leader needs seconds to fill such a gap with no-ops. */
const VOTE_AHEAD_SLOTS_MAX = 2 ** 14;

/** A fork is reported only once it has lasted this long. A kiosk that is outvoted sooner reports it itself, with a better remedy. */
const FORK_REPORT_DELAY_MS: Millis = 1_500;

/** How much the replica hears of a peer, from least to most. */
const HEARING = ['nothing', 'progress', 'everything'] as const;
type Hearing = (typeof HEARING)[number];

interface Link {
  readonly peer: Peer;
  epochs: EpochList;
  relation: Relation;
  hearing: Hearing;
  /** What the peer has said with its last epochs. */
  hasLeader: boolean;
  askedAt: Millis;
  /** When the `logs-differ` effect is due. It is null until the logs are found to differ, and infinite once it has been emitted. */
  reportAt: Millis | null;
}

/**
 * Stands between the links and the replica. It knows each peer's standing, lets through only what `RIGHTS` allows, and finds out if this
 * kiosk has been deceived. A standing changes when an entry is applied, so each message must be handled in a step of its own.
 */
export class Peers {
  private readonly links = new Map<KioskId, Link>();
  private epochCount = 0;
  private savedKeyCount = 0;

  constructor(
    private readonly deps: EngineDeps,
    private readonly keys: Keys,
  ) {}

  get epochs(): EpochList {
    const { applied, epochs } = this.deps.shop();
    return { applied, epochs: epochs.map(({ slot, hash }) => ({ slot, hash })) };
  }

  /** Whether a peer whose log contradicts this one has a leader. */
  get hasDissenterWithLeader(): boolean {
    return [...this.links.values()].some(({ relation, hasLeader }) => relation.kind === 'diverged' && hasLeader);
  }

  /** The linked peers whose logs contradict this one, in ascending order. */
  get dissenters(): readonly KioskId[] {
    return [...this.links.keys()].filter((kiosk) => this.isDissenter(kiosk)).sort((a, b) => a - b);
  }

  /** Reports whether a peer's state hash may stop this kiosk. The state of one that is behind or diverged may be a thief's work. */
  isHashHeeded(kiosk: KioskId): boolean {
    return this.standing(kiosk) === 'known';
  }

  /** @param epochs what the peer has said in a hello. If they are omitted, the peer is judged by its link */
  standing(kiosk: KioskId, epochs?: EpochList): Standing {
    const { keyring, self } = this.deps.config;
    const state = keyring.stateOf(kiosk);
    const link = epochs === undefined ? this.links.get(kiosk) : undefined;
    const relation = (epochs === undefined ? link?.relation : compareEpochs(this.epochs, epochs))?.kind;
    if (state === 'unknown') return state;
    if (state === 'stolen' || state === 'left_behind') return 'revoked';
    if (state === 'retired' || keyring.stateOf(self.node) !== 'known')
      return link === undefined || relation === 'diverged' ? 'revoked' : 'leaving';
    return relation === 'behind' || relation === 'diverged' ? relation : 'known';
  }

  /** Reports whether this kiosk believes a statement of a peer. */
  believes(kiosk: KioskId, statement: Statement, epochs?: EpochList): boolean {
    return RIGHTS[statement].from.includes(this.standing(kiosk, epochs)) && !this.isBarredByFork(kiosk, statement, epochs);
  }

  mayTell(kiosk: KioskId, statement: Statement, epochs?: EpochList): boolean {
    return RIGHTS[statement].to.includes(this.standing(kiosk, epochs)) && !this.isBarredByFork(kiosk, statement, epochs);
  }

  /** A hello opens a new link, on which the hashes are compared anew. */
  private isBarredByFork(kiosk: KioskId, statement: Statement, helloEpochs?: EpochList): boolean {
    return helloEpochs === undefined && RIGHTS[statement].crossesForks !== true && this.isForked(kiosk);
  }

  /** Reports whether a peer's epochs fit, but its state hash differs from this kiosk's; see `DivergenceCheck`. */
  private isForked(kiosk: KioskId): boolean {
    return this.deps.statuses.divergence.differs(kiosk) && ['known', 'behind'].includes(this.standing(kiosk));
  }

  /**
   * Returns the forwarded commands that come from the kiosk that they name. The link proves that. A relay names the link on which it got
   * them, and this kiosk then judges that origin for itself.
   */
  listProvedCommands(from: KioskId, { commands, origin = from }: Extract<Message, { t: 'forward' }>): Command[] {
    const mayRelay = origin === from || (this.standing(from) === 'known' && !this.isForked(from));
    if (!mayRelay || origin === this.deps.config.self.node || !this.believes(origin, 'forward')) return [];
    return commands.filter((command) => findSubmitter(command) === origin);
  }

  /** Reports whether an incarnation's vote has gone to another, and is no longer needed. It must not keep that one from linking. */
  isReplaced(peer: Identity): boolean {
    const { configurations, commitIndex } = this.deps.replica;
    return this.deps.shop().isReplaced(peer) && !isMember(configurations.findForSlot(commitIndex)!.members, peer);
  }

  /** Reports whether the state in a peer's snapshot may replace this kiosk's. It must continue this kiosk's log, and not revoke its sender. */
  acceptsSnapshot(shop: ShopState, from: KioskId): boolean {
    const { applied, kiosksDigest } = this.deps.shop();
    if (shop.commandsVersion > this.deps.config.supports) return false;
    if (!shop.matchesEpochs || compareEpochs(this.epochs, shop).kind === 'diverged') return false;
    if (this.isFalseRecovery(shop.memberships.at(-1)!.generation)) return false;
    if (applied > 0 && shop.epochs.length === 0 && shop.kiosksDigest !== kiosksDigest) return false;
    // The rest of the state may be forged, but to forge an epoch is to diverge from the others, who then take nothing from this kiosk.
    return !shop.epochs.some(({ revoked }) => revoked.includes(from));
  }

  onConnected(peer: Peer, epochs: EpochList): void {
    const { node: kiosk } = peer;
    const relation = compareEpochs(this.epochs, epochs);
    const link: Link = {
      // `Accusations` judges the votes that the peer remembers. The replica would stop at once.
      peer: { ...peer, observedVote: null },
      epochs,
      relation,
      hearing: 'nothing',
      hasLeader: false,
      askedAt: 0,
      reportAt: null,
    };
    this.onDisconnected(kiosk);
    // The key may have been revoked since the mesh checked it.
    if (!this.believes(kiosk, 'hello', epochs)) return;
    this.links.set(kiosk, link);
    link.hearing = this.findHearing(kiosk);
    if (link.hearing !== 'nothing') this.deps.enqueueInput({ type: 'connected', peer: link.peer });
    // A hello says nothing about the keys on disk, and this kiosk may have applied an entry since it made its own.
    this.ask(link);
  }

  onDisconnected(kiosk: KioskId): void {
    this.deps.statuses.divergence.onDisconnected(kiosk);
    if (this.links.delete(kiosk)) this.deps.enqueueInput({ type: 'disconnected', node: kiosk });
  }

  /** Returns as much of a peer's message as is believed, or null. */
  receive({ node: kiosk, incarnation }: Identity, message: Message): Message | null {
    const link = this.links.get(kiosk);
    if (link?.peer.incarnation !== incarnation || !this.believes(kiosk, message.t)) return null;
    const { divergence } = this.deps.statuses;
    switch (message.t) {
      case 'epochs':
        if (message.applied >= link.epochs.applied) this.setEpochs(link, message);
        link.hasLeader = message.hasLeader;
        if (link.relation.kind !== 'diverged') this.keys.onReported(kiosk, message.savedKeyCount);
        if (message.wantsResponse) this.deps.emit(this.announce(kiosk, false));
        return null;
      case 'ping':
      case 'pong': {
        if (message.status === undefined) return message;
        if (message.shop !== undefined) divergence.onStatus(link.peer, message.shop);
        const isForked = this.isForked(kiosk);
        if (!isForked && !this.believes(kiosk, 'accepted'))
          return { ...message, ...this.reduceStatus(message.status, message.shop, ZERO_BALLOT) };
        const status = this.checkStatus(link, message.status);
        // A forked peer's promise is kept, because its pong would otherwise confirm the reads of a leader that it has deposed.
        if (status !== null && isForked) return { ...message, ...this.reduceStatus(status, message.shop, status.promised) };
        // The state of a peer that is behind may be a thief's work. A newer version would stop this kiosk's sales.
        const shop = message.shop && link.relation.kind === 'behind' ? { ...message.shop, version: 0 } : message.shop;
        if (status !== null) return { ...message, status, shop };
        // The peer still gets its response, from which it learns that it is behind.
        return message.t === 'ping' ? { t: 'ping', heartbeatRound: message.heartbeatRound } : null;
      }
      case 'prepare':
        return this.isRoundAllowed(message.ballot) ? message : null;
      case 'reject':
        return this.isRoundAllowed(message.promised) ? message : null;
      case 'promise':
        // The promise is taken whole or not at all. An honest one fits once this kiosk has caught up with its sender.
        return message.entries.every(({ slot }) => slot <= this.deps.shop().applied + VOTE_AHEAD_SLOTS_MAX) ? message : null;
      case 'accept': {
        // Vote only within a window of the first epoch that this kiosk lacks. `isOutvoted` relies on that.
        const lastSlot = Math.min(link.relation.slot + ALPHA, this.deps.shop().applied + VOTE_AHEAD_SLOTS_MAX);
        if (!this.isRoundAllowed(message.ballot)) return null;
        // A fork may show here first. The acceptor would throw, whereas the next heartbeats name it.
        if (message.entries.some((entry) => this.contradictsLog(entry))) return null;
        const isProposal = (value: Value) => value.kind !== 'bootstrap' && value.kind !== 'recovery' && this.canApply(value);
        return message.entries.every(({ slot, value }) => slot <= lastSlot && isProposal(value)) ? message : null;
      }
      case 'log-request':
      case 'snapshot-request':
        // If the peer's log differs, a page would be appended to it, and a snapshot would erase its sales without a trace.
        return divergence.isChecked(kiosk) ? message : null;
      case 'log-page': {
        const isBelieved = (value: Value) => this.canApply(value) && !(value.kind === 'recovery' && this.isFalseRecovery(value.generation));
        return message.entries.every(({ value }) => isBelieved(value)) ? message : null;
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
      if (this.mayTell(link.peer.node, 'epochs')) allowed.push(this.announce(link.peer.node, true));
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

  /** Brings the keyring and the standings up to date with the log. Returns false if this kiosk has been deceived, and must stop. */
  update(): boolean {
    const { keys } = this;
    const { enqueueInput, now } = this.deps;
    const { epochs, applied } = this.deps.shop();
    keys.update();
    const hasNewEpoch = epochs.length !== this.epochCount;
    const hasSavedKeys = keys.savedCount !== this.savedKeyCount;
    this.epochCount = epochs.length;
    this.savedKeyCount = keys.savedCount;
    for (const [kiosk, link] of this.links) {
      if (hasNewEpoch || (link.relation.kind === 'ahead' && applied >= link.relation.slot)) {
        this.setEpochs(link, link.epochs);
        this.ask(link);
      }
      const isOverdue = now() - link.askedAt >= ASK_INTERVAL_MS && (link.relation.kind !== 'equal' || !keys.hasAll(kiosk));
      if (hasSavedKeys || isOverdue) this.ask(link);
      // If the replica is to hear less of a peer, it must also forget what it has heard.
      const hearing = this.findHearing(kiosk);
      const hearsLess = HEARING.indexOf(hearing) < HEARING.indexOf(link.hearing);
      if (hearsLess) enqueueInput({ type: 'disconnected', node: kiosk });
      if (hearing !== 'nothing' && (hearsLess || link.hearing === 'nothing')) enqueueInput({ type: 'connected', peer: link.peer });
      link.hearing = hearing;
      this.reportDissent(link);
    }
    return !keys.isKeyringFalse && !(hasNewEpoch && this.holdsFalseProposal) && !this.isOutvoted;
  }

  /**
   * Whether half of the members, and at least two, contradict this kiosk's log. They are counted in each configuration that has been in force
   * since the last common epoch, because the later ones may be false.
   */
  private get isOutvoted(): boolean {
    const { epochs, memberships, applied } = this.deps.shop();
    const dissenters: Link[] = [];
    for (const [kiosk, link] of this.links) if (link.relation.kind === 'diverged' && this.believes(kiosk, 'hello')) dissenters.push(link);
    if (dissenters.length < 2) return false;
    const common = Math.max(...dissenters.map((link) => countCommonEpochs(this.epochs, link.epochs)));
    const commonSlot = epochs[common - 1]?.slot ?? 1;
    const first = memberships.findLastIndex((entry) => getFirstGovernedSlot(entry) <= commonSlot);
    return memberships.slice(first).some((entry) => {
      const { members } = entry;
      if (getFirstGovernedSlot(entry) > applied) return false;
      return dissenters.filter(({ peer }) => isMember(members, peer)).length >= Math.max(2, members.length / 2);
    });
  }

  /**
   * Whether this kiosk has accepted an entry from a revoked key, for a slot in which that kiosk has no vote. No honest kiosk proposes that,
   * and the entry must not come back in a promise.
   */
  private get holdsFalseProposal(): boolean {
    const { replica, shop } = this.deps;
    return replica.listEntries(replica.commitIndex + 1).some(({ slot, ballot }) => {
      const { members } = replica.configurations.findForSlot(slot)!;
      return shop().roster.findRevocationSlot(ballot.node) !== null && !members.some(({ node }) => node === ballot.node);
    });
  }

  private reportDissent(link: Link): void {
    const { node: kiosk } = link.peer;
    const now = this.deps.now();
    if (!this.isDissenter(kiosk)) return;
    link.reportAt ??= link.relation.kind === 'diverged' ? now : now + FORK_REPORT_DELAY_MS;
    if (now < link.reportAt) return;
    link.reportAt = Number.POSITIVE_INFINITY;
    this.deps.emit({ type: 'logs-differ', kiosk });
  }

  private isDissenter(kiosk: KioskId): boolean {
    return this.isForked(kiosk) || this.standing(kiosk) === 'diverged';
  }

  private findHearing(kiosk: KioskId): Hearing {
    return this.believes(kiosk, 'accepted') ? 'everything' : this.believes(kiosk, 'ping') ? 'progress' : 'nothing';
  }

  private setEpochs(link: Link, { applied, epochs }: EpochList): void {
    link.epochs = { applied, epochs };
    link.relation = compareEpochs(this.epochs, link.epochs);
  }

  /** Makes `finishStep` send this kiosk's epochs to the peer, and ask for the peer's. */
  private ask(link: Link): void {
    link.askedAt = Number.NEGATIVE_INFINITY;
  }

  private announce(to: KioskId, wantsResponse: boolean): Effect {
    const state = { savedKeyCount: this.keys.savedCount, hasLeader: this.deps.replica.canPropose };
    return { type: 'send', to, message: { t: 'epochs', ...this.epochs, ...state, wantsResponse } };
  }

  /** Returns as much of a peer's status as is believed, or null. */
  private checkStatus({ relation }: Link, status: PeerStatus): PeerStatus | null {
    const { promised } = status;
    // A peer that is behind may have made its promise to a thief, who could then depose every leader through it.
    if (relation.kind === 'behind' && (status.commitIndex >= relation.slot || compareBallots(promised, this.deps.replica.promised) > 0))
      return null;
    return this.limitPromise(status);
  }

  /** An excessive promise is reduced, but never below this kiosk's own, because it would then confirm reads. */
  private limitPromise(status: PeerStatus): PeerStatus {
    const { promised } = status;
    const round = Math.max(this.roundMax, this.deps.replica.promised.round + 1);
    return promised.round <= round ? status : { ...status, promised: { ...promised, round }, claims: false, serves: false };
  }

  /** Returns the status of a peer that is leaving or forked, without everything that could sway this kiosk. */
  private reduceStatus({ commitIndex, quietMs }: PeerStatus, shop: ShopStatus | undefined, promised: Ballot) {
    const limit = this.deps.shop().applied;
    const { applied = 0, clock = 0, reaches = [] } = shop ?? {};
    return {
      status: { ...NO_CLAIMS, promised, commitIndex: Math.min(commitIndex, limit), quietMs },
      shop: { applied: Math.min(applied, limit), clock, reaches, version: 0, supports: 1, firstSlot: 0 },
    };
  }

  private contradictsLog({ slot, value }: { readonly slot: Slot; readonly value: Value }): boolean {
    const { replica } = this.deps;
    return slot <= replica.commitIndex && replica.listEntries(slot, slot).some((own) => canonicalJson(own.value) !== canonicalJson(value));
  }

  /** An entry that needs a newer program would stop this kiosk at every start. If it is real, the members' heartbeats say so too. */
  private canApply(value: Value): boolean {
    return value.kind !== 'version' || value.version <= this.deps.config.supports;
  }

  /** A recovery leaves every other key behind, so a kiosk can only learn of those that its keyring already comes from. */
  private isFalseRecovery(generation: number): boolean {
    return this.keys.isLogCurrent && generation > Math.max(1, this.deps.replica.configurations.generation);
  }

  private isRoundAllowed({ round }: Ballot): boolean {
    return round <= this.roundMax;
  }

  /** The highest round that this kiosk takes part in. */
  private get roundMax(): number {
    // The slots before the first epoch need rounds too.
    const roundsOfEpochs = (1 + this.deps.shop().epochs.length) * ROUNDS_PER_EPOCH;
    return roundsOfEpochs + this.countUnloggedThefts() * ROUNDS_PER_UNLOGGED_THEFT;
  }

  /** Counts the kiosks that are stolen according to the keyring, but not yet according to the log. */
  private countUnloggedThefts(): number {
    const { roster } = this.deps.shop();
    return listKiosksIn(this.deps.config.keyring.keys, 'stolen').filter((kiosk) => !roster.isStolen(kiosk)).length;
  }

  /** Returns as much of a message as the peer may be told, or null. */
  private limit(to: KioskId, message: Message): Message | null {
    if (!this.mayTell(to, message.t)) return null;
    if (message.t !== 'log-page' || this.standing(to) !== 'leaving') return message;
    const lastSlot: Slot = this.deps.shop().roster.findRevocationSlot(to) ?? 0;
    const entries = message.entries.filter(({ slot }) => slot <= lastSlot);
    return entries.length === 0 ? null : { ...message, entries, commitIndex: Math.min(message.commitIndex, lastSlot) };
  }
}

export const NO_CLAIMS = {
  claims: false,
  serves: false,
  reachesMajority: false,
  hasFitLeader: false,
  behind: false,
  majorityMs: 0,
} as const;
