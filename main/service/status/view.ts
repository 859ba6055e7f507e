import type { ConnectionState, KioskSummary, KioskView, NotSelling } from '../../../shared/api/service';
import { formatBallot, type KioskId } from '../../../shared/ballot';
import { MINUTE_MS, SECOND_MS } from '../../../shared/constants';
import type { Fault } from '../../../shared/domain/site/faults';
import { listKiosksIn } from '../../../shared/domain/site/keys';
import type { KioskSpec } from '../../../shared/domain/site/site';
import { formatNotSelling, type LocalizedMessage, localized, toEnglish } from '../../../shared/i18n/messages';
import { findRemedy, REMEDIES } from '../../../shared/readiness/remedies';
import type { EngineReader, EngineView } from '../../core/engine';
import type { Member } from '../../core/formats/values';
import type { ShopReader } from '../../core/tickets';
import type { KioskReports } from '../../io/driver/kioskReports';
import type { AddressBook } from '../../io/mesh/addresses';
import type { Keyring } from '../../io/site/keyring';
import { APP_VERSION } from '../../lib/version';

const RUNTIME = process.versions.electron === undefined ? `node ${process.versions.node}` : `electron ${process.versions.electron}`;

export interface ViewSources {
  readonly replica: EngineView;
  readonly self: KioskSpec;
  /** The faults that are worth a warning. */
  readonly faults: readonly Fault[];
  readonly addresses: AddressBook;
  readonly keyring: Keyring;
  readonly roster: ShopReader['roster'];
  readonly reports: Pick<KioskReports, 'get'>;
  /** Returns the milliseconds since this kiosk last heard from a disconnected kiosk, or null if it has never heard from it. */
  readonly msSinceHeard: (kiosk: KioskId) => number | null;
  readonly problem: LocalizedMessage | null;
  readonly otherLog: LocalizedMessage | null;
  /** True if the kiosk has just started and has not been able to sell yet. */
  readonly isStarting: boolean;
  /** True for a minute after the start, in which a kiosk that is joining reports no missing links. */
  readonly isInJoinGrace: boolean;
  /** Whether this kiosk came to a site that was already running. */
  readonly isPaired: boolean;
  readonly keys: Pick<EngineReader, 'listVotersWithoutKey'>;
  /** What a peer has said if this kiosk was retired, stolen or replaced. */
  readonly fence: LocalizedMessage | null;
  /** Whether the log has given this kiosk's vote to another incarnation. */
  readonly isReplaced: boolean;
  /** Why this kiosk can't reach the others, if known. */
  readonly linkError: LocalizedMessage | null;
  /** Whether this kiosk is cut off while an unknown or revoked key says that it sells. Anybody can, so the remedy stays the same. */
  readonly hearsStrangers: boolean;
  /** The linked kiosks whose logs contradict this one's. */
  readonly dissenters: readonly KioskId[];
  /** Those whose logs have done so, while this kiosk has not been online since. */
  readonly formerDissenters: readonly KioskId[];
}

/** Builds the part of a kiosk's view that describes the cluster and this kiosk's place in it. It only reads its sources. */
export function buildClusterView(sources: ViewSources) {
  const { replica, self, problem } = sources;
  const reached = listReachableMembers(replica, self.id);
  const isJoining = isJoiningSite(sources);
  const isPatient = isJoining && sources.isInJoinGrace && sources.linkError === null;
  const connection = classifyConnection({ ...sources, isStarting: sources.isStarting || isPatient }, reached);
  // Another log stops only the sales, so it changes neither the connection nor the role.
  const stop = problem ?? (findExclusion(sources)?.kind === 'stolen' ? null : sources.otherLog);
  const cause: NotSelling | null =
    stop !== null ? { kind: 'problem', said: stop } : connection === 'selling' ? null : explainNotSelling(sources, reached);
  const notSellingCause: NotSelling | null = connection === 'starting' && cause?.kind === 'no_sales' ? { kind: 'connecting' } : cause;
  const view = {
    kiosk: { id: self.id, name: self.name },
    connection,
    reason: notSellingCause === null ? null : formatNotSelling(notSellingCause, self.id),
    notSellingCause,
    role: problem !== null && !sources.isReplaced ? 'faulty' : isExcluded(sources) ? 'removed' : replica.role,
    leader: problem === null ? replica.leader : null,
    ballot: formatBallot(replica.ballot),
    reachableMemberCount: reached.length,
    memberCount: replica.members.length,
    kiosks: listKiosks(sources),
    applied: replica.applied,
    runtime: RUNTIME,
    appVersion: APP_VERSION,
    clockOffMs: Math.round(replica.clockOffMs / MINUTE_MS) * MINUTE_MS,
    pending: replica.pending.map((command) => ({
      requestId: command.requestId,
      op: command.op,
      at: command.at,
      target: command.op === 'cancel' ? command.target : null,
    })),
    hasLostData: replica.lostData,
    isJoining,
    generation: replica.generation,
    problem: stop === null ? null : toEnglish(stop),
  } satisfies Partial<KioskView>;
  return { ...view, remedy: findRemedy(view) };
}

type ExclusionSources = Pick<ViewSources, 'replica' | 'self' | 'keyring' | 'fence' | 'isReplaced'>;

/** Returns what this kiosk knows, from its log or from a peer, of being retired, stolen or replaced. Its log may still list it as a member. */
function findExclusion({ replica, self, keyring, fence, isReplaced }: ExclusionSources): NotSelling | null {
  const key = keyring.stateOf(self.id);
  // One kiosk's word does not count against a kiosk that the majority still sells with.
  const hearsay = replica.canPropose ? undefined : fence?.code;
  if (key === 'stolen') return { kind: 'stolen' };
  const by = (fence?.values[1] as KioskId | undefined) ?? 0;
  if (hearsay === 'own_certificate_revoked') return { kind: 'stolen', by };
  if (key !== 'known') return { kind: 'removed' };
  if (hearsay === 'own_key_retired') return { kind: 'removed', by };
  return isReplaced || hearsay === 'own_vote_replaced' ? { kind: 'problem', said: localized('own_vote_replaced', self.id) } : null;
}

function isExcluded(sources: ExclusionSources): boolean {
  return findExclusion(sources) !== null;
}

function isJoiningSite(sources: ViewSources): boolean {
  const { replica, roster, self, isPaired } = sources;
  if (replica.role !== 'learner' || replica.lostData || isExcluded(sources)) return false;
  if (roster.stateOf(self.id) === 'unknown') return isPaired;
  return roster.isJoining(self.id) || (isPaired && replica.members.some(({ node }) => node === self.id));
}

/** Returns what is wrong with each member. A member that is silent because it has failed has said why in its last report. */
export function listFaults({ faults }: Pick<EngineView, 'faults'>, reports: ViewSources['reports']): readonly Fault[] {
  return faults.map(({ kiosk, kind }) => ({ kiosk, kind: kind === 'silent' ? (reports.get(kiosk)?.failure ?? kind) : kind }));
}

function listReachableMembers(replica: EngineView, self: number): readonly number[] {
  const isReached = ({ node: kiosk, incarnation }: Member) =>
    replica.peers.some((peer) => peer.node === kiosk && peer.incarnation === incarnation && peer.isReachable);
  // A kiosk that has lost its data does not have the vote that goes by its number.
  return replica.members.filter((member) => (member.node === self ? !replica.lostData : isReached(member))).map(({ node }) => node);
}

/** Returns the connection state to display. `reached` lists the reachable members, including this kiosk if it is a member. */
export function classifyConnection(
  sources: ExclusionSources & Pick<ViewSources, 'problem' | 'isStarting'>,
  reached: readonly number[],
): ConnectionState {
  const { replica, self, problem, isStarting } = sources;
  if (problem !== null) return 'cut_off';
  if (replica.canPropose && !replica.isStalled && !isExcluded(sources)) return 'selling';
  // A removal or a disagreement among the initial members is shown immediately, even during startup.
  const isCertain = isExcluded(sources) || replica.bootstrap?.kind === 'disagreement';
  if (isStarting && !isCertain) return 'starting';
  const reachedPeers = replica.members.length > 0 ? reached.filter((kiosk) => kiosk !== self.id) : replica.connectedPeers;
  return reachedPeers.length === 0 && (replica.members.length !== 1 || reached.length === 0) ? 'cut_off' : 'waiting';
}

function explainNotSelling(sources: ViewSources, reached: readonly number[]): NotSelling {
  const { replica, reports, linkError, keyring, roster } = sources;
  const exclusion = findExclusion(sources);
  if (exclusion !== null) return exclusion;
  const isCutOff = !replica.reachesMajority && !replica.canPropose && replica.bootstrap?.kind !== 'disagreement';
  const fork = findFork(sources, isCutOff);
  if (fork !== null) return { kind: 'linkError', said: fork };
  // Until a majority knows of a theft, the usual advice to start the others may bring back a kiosk that the thief has reached.
  const thefts = listKiosksIn(keyring.keys, 'stolen').filter((kiosk) => !roster.isStolen(kiosk));
  if (thefts.length > 0 && isCutOff && replica.applied > 0)
    return { kind: 'linkError', said: localized('stolen_only_here', thefts.join(', ')) };
  // The fence outlasts a kiosk with another log that was retired or stolen, and then has no advice.
  if (linkError !== null && linkError.code !== 'states_differ' && isCutOff) return { kind: 'linkError', said: linkError };
  if (replica.bootstrap !== null) return replica.bootstrap;
  if (replica.catchUpProgress !== null) return { kind: 'fetching', have: replica.catchUpProgress.done, of: replica.catchUpProgress.total };
  const { faults, canPropose, reachesMajority, isStalled } = replica;
  // An election that a half-broken member holds up counts as a stall, because the member is what the operator has to know about.
  const halfBroken = faults.filter(({ kind }) => kind !== 'silent');
  const silent = faults.filter(({ kind }) => kind === 'silent');
  if (canPropose || (isStalled && reachesMajority && halfBroken.length > 0))
    return { kind: 'stalled', faults: listFaults({ faults: [...halfBroken, ...silent] }, reports) };
  if (!reachesMajority && sources.hearsStrangers)
    return { kind: 'linkError', said: localized('may_be_stranded', reached.length, replica.members.length) };
  return { kind: reachesMajority ? 'electing' : 'no_majority', reached: reached.length, members: replica.members.length };
}

/** Says so if this kiosk's log differs from a peer's, or if no peer sells and one reports such a fork. The network is then not to blame. */
function findFork({ dissenters, formerDissenters, replica, reports, linkError }: ViewSources, isCutOff: boolean): LocalizedMessage | null {
  // A kiosk that is shut out, or runs twice, has to start over whatever its log has.
  if (isCutOff && linkError !== null && linkError.code !== 'states_differ' && REMEDIES[linkError.code] !== undefined) return null;
  if (dissenters.length > 0) return localized('logs_differ_here', dissenters);
  if (formerDissenters.length > 0 && isCutOff) return localized('logs_differed', formerDissenters);
  const linked = replica.peers.map(({ node }) => node).sort((a, b) => a - b);
  const reporter = linked.find((kiosk) => reports.get(kiosk)?.warnings?.includes('logs_differ'));
  const isAnySelling = linked.some((kiosk) => reports.get(kiosk)?.isSelling);
  return reporter === undefined || isAnySelling ? null : localized('logs_differ_elsewhere', reporter);
}

function listKiosks(sources: ViewSources): readonly KioskSummary[] {
  const { replica, faults, addresses, keyring, roster, reports, msSinceHeard, self, dissenters } = sources;
  const highestCommitIndex = Math.max(replica.commitIndex, ...replica.peers.map(({ commitIndex }) => commitIndex));
  return addresses.all().map(({ kiosk, name, host, port }) => {
    const movedMember = replica.members.find((member) => member.node === kiosk && (member.host !== host || member.port !== port));
    const peer = replica.peers.find((other) => other.node === kiosk);
    const reachedPeer = peer?.isReachable ? peer : undefined;
    const isSelf = kiosk === self.id;
    const kioskCommitIndex = isSelf ? replica.commitIndex : peer?.commitIndex;
    const by = keyring.get(kiosk)?.by ?? null;
    const key = keyring.stateOf(kiosk);
    const isMarkedHere = key === 'stolen' || (isSelf && findExclusion(sources)?.kind === 'stolen');
    const { clerk = null, at = null } = roster.get(kiosk) ?? {};
    return {
      id: kiosk,
      name,
      address: `${host}:${port}`,
      loggedAddress: movedMember === undefined ? null : `${movedMember.host}:${movedMember.port}`,
      membership: isSelf && isExcluded(sources) ? 'removed' : classifyMembership(replica, kiosk, isSelf, peer?.incarnation),
      isLeader: replica.leader === kiosk,
      isSelf,
      isConnected: isSelf || peer !== undefined,
      commitIndex: isSelf ? replica.commitIndex : (reachedPeer?.commitIndex ?? null),
      lag:
        kioskCommitIndex === undefined || (isSelf ? dissenters.length > 0 : dissenters.includes(kiosk))
          ? null
          : highestCommitIndex - kioskCommitIndex,
      msSinceHeard: isSelf ? 0 : roundElapsedMs(peer === undefined ? msSinceHeard(kiosk) : peer.heardMs),
      reachablePeers: isSelf
        ? replica.peers.filter(({ isReachable }) => isReachable).map((other) => other.node)
        : (reachedPeer?.reaches ?? null),
      report: reports.get(kiosk),
      fault: faults.find((fault) => fault.kiosk === kiosk)?.kind ?? null,
      enrolment: by === null ? null : { by, clerk, at },
      enrolledKiosks: listEnrolledBy([kiosk], keyring, self.id),
      isJoining: roster.isJoining(kiosk) && key === 'known',
      awaitedVoters: key === 'known' ? sources.keys.listVotersWithoutKey(kiosk) : [],
      key,
      stolen: roster.isStolen(kiosk) ? 'logged' : isMarkedHere ? 'here' : null,
    };
  });
}

/** Returns the known kiosks that `signers` have enrolled, directly or through other kiosks. It leaves out `self` and the signers. */
export function listEnrolledBy(signers: readonly KioskId[], { keys }: Pick<Keyring, 'keys'>, self: KioskId): readonly KioskId[] {
  const family = new Set(signers);
  // A key is always added after the one that has enrolled it.
  for (const { enrolment } of keys) if (enrolment.by !== null && family.has(enrolment.by)) family.add(enrolment.kiosk);
  return listKiosksIn(keys, 'known').filter((kiosk) => family.has(kiosk) && !signers.includes(kiosk) && kiosk !== self);
}

/**
 * Rounds a duration down to whole seconds, or to whole minutes if it is a minute or more. This keeps an idle site's screen from changing
 * often.
 */
function roundElapsedMs(ms: number | null): number | null {
  if (ms === null || !Number.isFinite(ms)) return null;
  const stepMs = ms < MINUTE_MS ? SECOND_MS : MINUTE_MS;
  return Math.floor(ms / stepMs) * stepMs;
}

function classifyMembership(
  replica: EngineView,
  kiosk: number,
  isSelf: boolean,
  incarnation: string | undefined,
): KioskSummary['membership'] {
  const member = replica.members.find((other) => other.node === kiosk);
  if (isSelf) {
    if (replica.lostData) return 'lost';
    return replica.role === 'learner' ? 'learner' : replica.areMembersEffective || member === undefined ? 'member' : 'joining';
  }
  if (member === undefined) return incarnation === undefined ? 'none' : 'learner';
  if (incarnation !== undefined && incarnation !== member.incarnation) return 'lost';
  return replica.areMembersEffective ? 'member' : 'joining';
}
