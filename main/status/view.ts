import type { ConnectionState, KioskSummary, KioskView, NotSelling } from '../../shared/api/service';
import { formatBallot, type KioskId } from '../../shared/ballot';
import { MINUTE_MS, SECOND_MS } from '../../shared/constants';
import type { Fault } from '../../shared/domain/faults';
import type { KioskSpec } from '../../shared/domain/site';
import { formatNotSelling, type LocalizedMessage, toEnglish } from '../../shared/i18n/messages';
import { findRemedy } from '../../shared/readiness/remedies';
import type { KioskReports } from '../driver/kioskReports';
import type { EngineView } from '../engine';
import type { Member } from '../log/values';
import type { AddressBook } from '../mesh/addresses';
import type { Keyring } from '../site/keyring';
import type { Tickets } from '../tickets';
import { APP_VERSION } from '../version';

const RUNTIME = process.versions.electron === undefined ? `node ${process.versions.node}` : `electron ${process.versions.electron}`;

export interface ViewSources {
  readonly replica: EngineView;
  readonly self: KioskSpec;
  /** The faults that are worth a warning. */
  readonly faults: readonly Fault[];
  readonly addresses: AddressBook;
  readonly keyring: Keyring;
  readonly roster: Tickets['roster'];
  readonly reports: Pick<KioskReports, 'get'>;
  /** Returns the milliseconds since this kiosk last heard from a disconnected kiosk, or null if it has never heard from it. */
  readonly msSinceHeard: (kiosk: KioskId) => number | null;
  readonly problem: LocalizedMessage | null;
  readonly otherLog: LocalizedMessage | null;
  /** True if the kiosk has just started and has not been able to sell yet. */
  readonly isStarting: boolean;
  /** True for a minute after the start, in which a kiosk that is joining reports no missing links. */
  readonly isInJoinGrace: boolean;
  /** The slot at which this kiosk was removed, according to its peers. */
  readonly reportedRemovedFrom: number | null;
  /** True if a peer or the log has said that this kiosk was marked as stolen. */
  readonly isReportedStolen: boolean;
  /** Why this kiosk can't reach the others, if known. */
  readonly linkError: LocalizedMessage | null;
}

/** Builds the part of a kiosk's view that describes the cluster and this kiosk's place in it. It only reads its sources. */
export function buildClusterView(sources: ViewSources) {
  const { replica, self, problem } = sources;
  const reached = listReachableMembers(replica, self.id);
  const isJoining = isJoiningSite(sources);
  const isPatient = isJoining && sources.isInJoinGrace && sources.linkError === null;
  const connection = classifyConnection({ ...sources, isStarting: sources.isStarting || isPatient }, reached);
  // Another log stops only the sales, so it changes neither the connection nor the role.
  const stop = problem ?? (knowsItIsStolen(sources) ? null : sources.otherLog);
  const cause: NotSelling | null =
    stop !== null ? { kind: 'problem', said: stop } : connection === 'selling' ? null : explainNotSelling(sources, reached);
  const notSellingCause: NotSelling | null = connection === 'starting' && cause?.kind === 'no_sales' ? { kind: 'connecting' } : cause;
  const view = {
    kiosk: { id: self.id, name: self.name },
    connection,
    reason: notSellingCause === null ? null : formatNotSelling(notSellingCause, self.id),
    notSellingCause,
    role: problem !== null ? 'faulty' : isExcluded(sources) ? 'removed' : replica.role,
    leader: problem === null ? replica.leader : null,
    ballot: formatBallot(replica.ballot),
    reachableMemberCount: reached.length,
    memberCount: replica.members.length,
    kiosks: listKiosks(sources),
    lostKiosks: sources.keyring.serialize().lost,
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

type ExclusionSources = Pick<ViewSources, 'replica' | 'reportedRemovedFrom' | 'isReportedStolen'>;

/** One member's word does not count against a kiosk that the majority still sells with. */
function knowsItIsStolen({ replica, isReportedStolen }: ExclusionSources): boolean {
  return isReportedStolen && !replica.canPropose;
}

/** Reports whether this kiosk knows, from its log or from a peer, that it was retired or stolen. Its log may still list it as a member. */
function isExcluded(sources: ExclusionSources): boolean {
  return sources.replica.role === 'removed' || sources.reportedRemovedFrom !== null || knowsItIsStolen(sources);
}

/** Until the log shows this kiosk's enrolment, the keyring tells: only a machine that has joined with a code has its own enrolment there. */
function isJoiningSite(sources: ViewSources): boolean {
  const { replica, roster, keyring, self } = sources;
  if ((replica.role !== 'founding' && replica.role !== 'learner') || replica.lostData || isExcluded(sources)) return false;
  if (roster.get(self.id) !== undefined) return roster.isJoining(self.id) || replica.members.some(({ node }) => node === self.id);
  return keyring.serialize().enrolments.some(({ kiosk, by }) => kiosk === self.id && by !== null);
}

/** Returns what is wrong with each member. A member that is silent because it has failed has said why in its last report. */
export function listFaults({ faults }: Pick<EngineView, 'faults'>, reports: ViewSources['reports']): readonly Fault[] {
  return faults.map(({ kiosk, kind }) => ({ kiosk, kind: kind === 'silent' ? (reports.get(kiosk)?.failure ?? kind) : kind }));
}

function listReachableMembers(replica: EngineView, self: number): readonly number[] {
  const isReached = ({ node: kiosk, incarnation }: Member) =>
    replica.peers.some((peer) => peer.node === kiosk && peer.incarnation === incarnation && peer.isReachable);
  return replica.members.filter((member) => member.node === self || isReached(member)).map(({ node }) => node);
}

/** Returns the connection state to display. `reached` lists the reachable members, including this kiosk if it is a member. */
export function classifyConnection(
  sources: ExclusionSources & Pick<ViewSources, 'self' | 'problem' | 'isStarting'>,
  reached: readonly number[],
): ConnectionState {
  const { replica, self, problem, isStarting } = sources;
  if (problem !== null) return 'cut_off';
  if (replica.canPropose && !replica.isStalled && replica.role !== 'removed') return 'selling';
  // A removal or a disagreement among the initial members is shown immediately, even during startup.
  const isCertain = isExcluded(sources) || replica.bootstrap?.kind === 'disagreement';
  if (isStarting && !isCertain) return 'starting';
  const reachedPeers = replica.members.length > 0 ? reached.filter((kiosk) => kiosk !== self.id) : replica.connectedPeers;
  return reachedPeers.length === 0 && replica.members.length !== 1 ? 'cut_off' : 'waiting';
}

function explainNotSelling(sources: ViewSources, reached: readonly number[]): NotSelling {
  const { replica, reports, reportedRemovedFrom, linkError } = sources;
  if (knowsItIsStolen(sources)) return { kind: 'stolen' };
  const isCutOff = !replica.reachesMajority && !replica.canPropose && replica.bootstrap?.kind !== 'disagreement';
  if (linkError !== null && isCutOff) return { kind: 'linkError', said: linkError };
  const removedFrom = reportedRemovedFrom ?? replica.removedFrom;
  // Check for removal before bootstrap. Otherwise a new machine with a removed kiosk's id would claim to be waiting for the site to open.
  if (removedFrom !== null && replica.bootstrap?.kind !== 'disagreement') return { kind: 'removed' };
  if (replica.bootstrap !== null) return replica.bootstrap;
  if (replica.catchUpProgress !== null) return { kind: 'fetching', have: replica.catchUpProgress.done, of: replica.catchUpProgress.total };
  const { faults, canPropose, reachesMajority, isStalled } = replica;
  // An election that a half-broken member holds up counts as a stall, because the member is what the operator has to know about.
  const halfBroken = faults.filter(({ kind }) => kind !== 'silent');
  const silent = faults.filter(({ kind }) => kind === 'silent');
  if (canPropose || (isStalled && reachesMajority && halfBroken.length > 0))
    return { kind: 'stalled', faults: listFaults({ faults: [...halfBroken, ...silent] }, reports) };
  return { kind: reachesMajority ? 'electing' : 'no_majority', reached: reached.length, members: replica.members.length };
}

function listKiosks(sources: ViewSources): readonly KioskSummary[] {
  const { replica, faults, addresses, keyring, roster, reports, msSinceHeard, self } = sources;
  const highestCommitIndex = Math.max(replica.commitIndex, ...replica.peers.map(({ commitIndex }) => commitIndex));
  return addresses.allWithCallers().map(({ kiosk, name, host, port }) => {
    const movedMember = replica.members.find((member) => member.node === kiosk && (member.host !== host || member.port !== port));
    const peer = replica.peers.find((other) => other.node === kiosk);
    const reachedPeer = peer?.isReachable ? peer : undefined;
    const isSelf = kiosk === self.id;
    const kioskCommitIndex = isSelf ? replica.commitIndex : peer?.commitIndex;
    const by = keyring.get(kiosk)?.by ?? null;
    const isMarkedHere = keyring.trustLevel(kiosk) === 'stolen' || (isSelf && knowsItIsStolen(sources));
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
      lag: kioskCommitIndex === undefined ? null : highestCommitIndex - kioskCommitIndex,
      msSinceHeard: isSelf ? 0 : roundElapsedMs(peer === undefined ? msSinceHeard(kiosk) : peer.heardMs),
      reachablePeers: isSelf
        ? replica.peers.filter(({ isReachable }) => isReachable).map((other) => other.node)
        : (reachedPeer?.reaches ?? null),
      report: reports.get(kiosk),
      fault: faults.find((fault) => fault.kiosk === kiosk)?.kind ?? null,
      enrolment: by === null ? null : { by, clerk, at },
      enrolledKiosks: listEnrolledBy([kiosk], keyring, addresses, self.id, roster.joiningKiosks),
      isJoining: roster.isJoining(kiosk) && keyring.trustLevel(kiosk) === 'pinned',
      isLeftBehind: roster.isDropped(kiosk),
      stolen: roster.isStolen(kiosk) ? 'logged' : isMarkedHere ? 'here' : null,
    };
  });
}

/**
 * Returns the kiosks that `signers` have enrolled, directly or through other kiosks. A thief can hide behind a key that nobody has pinned,
 * or let a withdrawn machine join again, so for him it also returns those whose signers are unknown, and those that are `joining`. It leaves
 * out `self`, the signers, and kiosks that are no longer trusted.
 */
export function listEnrolledBy(
  signers: readonly KioskId[],
  keyring: Keyring,
  addresses: AddressBook,
  self: KioskId,
  joining: readonly KioskId[],
): readonly KioskId[] {
  const kiosks = addresses.allWithCallers().map(({ kiosk }) => kiosk);
  const isTheft = signers.some((signer) => keyring.trustLevel(signer) === 'stolen');
  const isSuspect = (kiosk: KioskId) => {
    const chain = keyring.chain(kiosk);
    return (
      chain.some(({ by }) => by !== null && signers.includes(by)) || (isTheft && (chain.at(-1)?.by != null || joining.includes(kiosk)))
    );
  };
  // A kiosk with another site file may be able to verify an enrolment that this one can't.
  const mayLink = (kiosk: KioskId) =>
    ['pinned', 'vouched', ...(joining.includes(kiosk) ? ['unknown'] : [])].includes(keyring.trustLevel(kiosk));
  return kiosks.filter((kiosk) => isSuspect(kiosk) && !signers.includes(kiosk) && kiosk !== self && mayLink(kiosk));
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
