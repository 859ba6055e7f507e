import type { KioskId } from '../../shared/ballot';
import { isSameIdentity } from './configurations';
import type { Core } from './core';
import type { Election } from './election';
import type { Leadership } from './leadership';
import { FORWARD_RETRY_MS, JOIN_LAG_SLOTS_MAX } from './timing';
import { type ChangeCommand, type ConfigurationEntry, MEMBERS_MAX, type Member, type RequestId } from './values';

/** How long a new leader waits for other nodes to resend their pending `add` commands. */
const ADDITIONS_GRACE_MS = 2 * FORWARD_RETRY_MS;

/**
 * What the leader proposes for a change command. If the membership changes, this is a new configuration. Otherwise it is a list of commands
 * with `outcome` filled in, which go into an ordinary batch.
 */
type Plan = ConfigurationEntry | readonly ChangeCommand[];

/** Lets `planChange` look at the other commands that the leader has queued or proposed. */
export interface ChangeQueue {
  /** Returns the queued commands that would add the given node. */
  pendingAdditions(kiosk: KioskId): readonly ChangeCommand[];
  /** Reports whether a cancellation of this request has been proposed but not yet applied. */
  isBeingCancelled(id: RequestId): boolean;
}

/**
 * Decides what the leader proposes for a change command. Returns null if the command has to stay queued, for example until the new node
 * has caught up. Only one configuration may be pending at a time.
 */
export function planChange(
  core: Core,
  election: Election,
  leadership: Leadership,
  queue: ChangeQueue,
  command: ChangeCommand,
): Plan | null {
  const newest = core.log.configurations.newest;
  if (newest === null || queue.isBeingCancelled(command.requestId)) return null;
  const { members } = newest;
  const isChangePending = !core.rules.mayChangeConfiguration(leadership.isChangePending);
  const withOutcome = (outcome: string): Plan => [{ ...command, outcome }];
  // This request has already been applied, and the application will respond with the stored result. Do not change the members again.
  if (core.config.hasResult(command)) return withOutcome('already');
  const { change } = command;
  const member = members.find(({ kiosk }) => kiosk === change.kiosk);
  switch (change.kind) {
    case 'add': {
      if (member !== undefined) {
        if (isChangePending) return null;
        const neighbour = election.neighbour(change.kiosk);
        const hasLostData = neighbour !== undefined && !isSameIdentity(neighbour.peer, member);
        return withOutcome(hasLostData ? 'not_allowed' : 'already');
      }
      const veto = members.length >= MEMBERS_MAX ? 'not_allowed' : core.config.vetoAddition(command);
      if (veto !== null) return withOutcome(veto);
      const newcomer = findReadyNode(core, election, change.kiosk);
      return isChangePending || newcomer === null ? null : toConfigurationEntry(command, [...members, newcomer]);
    }
    case 'remove': {
      if (member === undefined) return planWithdrawal(core, leadership, queue, command);
      if (isChangePending) return withOutcome('change_pending');
      if (members.length === 1) return withOutcome('not_allowed');
      const remainingMembers = members.filter((other) => other !== member);
      if (!core.config.isLockedOut(change.kiosk) && !majorityHasFullHistory(core, election, remainingMembers)) return null;
      const veto = core.config.vetoRemoval(command);
      return veto === null ? toConfigurationEntry(command, remainingMembers) : withOutcome(veto);
    }
    case 'readmit': {
      if (member === undefined) return withOutcome('unknown_kiosk');
      const veto = core.config.vetoAddition(command);
      if (veto !== null) return withOutcome(veto);
      const newcomer = findReadyNode(core, election, change.kiosk);
      if (newcomer !== null && newcomer.incarnation === member.incarnation) return withOutcome('already');
      if (isChangePending || newcomer === null) return member.kiosk === core.config.self.kiosk ? withOutcome('already') : null;
      return toConfigurationEntry(command, [...members.filter((other) => other !== member), newcomer]);
    }
    case 'leader': {
      if (member === undefined) return withOutcome('unknown_kiosk');
      if (isSameIdentity(member, core.config.self)) return withOutcome('already');
      if (isChangePending) return withOutcome('change_pending');
      return findReadyNode(core, election, change.kiosk) === null ? withOutcome('not_allowed') : withOutcome('done');
    }
    case 'address': {
      if (member === undefined) return withOutcome('unknown_kiosk');
      if (member.host === change.host && member.port === change.port) return withOutcome('already');
      if (isChangePending) return withOutcome('change_pending');
      return toConfigurationEntry(command, [
        ...members.filter((other) => other !== member),
        { ...member, host: change.host, port: change.port },
      ]);
    }
  }
}

/** Plans the removal of a node that is not a member. This withdraws all queued `add` commands for that node, whoever submitted them. */
function planWithdrawal(core: Core, leadership: Leadership, queue: ChangeQueue, command: ChangeCommand): Plan | null {
  const additions = queue.pendingAdditions(command.change.kiosk);
  if (additions.length === 0 && core.now - leadership.startedAt < ADDITIONS_GRACE_MS) return null;
  const outcome = additions.length === 0 ? 'unknown_kiosk' : 'done';
  return [...additions.map((addition) => ({ ...addition, outcome: 'withdrawn' })), { ...command, outcome }];
}

/**
 * Returns a `Member` for the node if it is reachable and has nearly caught up, and otherwise null. Adding a dead or slow node could raise
 * the size of a majority without adding a vote, and so stall the cluster (Ongaro, "Consensus: Bridging Theory and Practice", section
 * 4.2.1).
 */
function findReadyNode(core: Core, election: Election, kioskId: KioskId): Member | null {
  const neighbour = election.neighbour(kioskId);
  if (neighbour?.status == null || !election.isReachable(neighbour)) return null;
  // A node whose software is too old would stop at the first command that it does not know.
  if (neighbour.peer.supports < core.config.logVersion()) return null;
  if (neighbour.status.chosen + JOIN_LAG_SLOTS_MAX < core.log.commitIndex || neighbour.status.chosen === 0) return null;
  const { kiosk, incarnation, name, host, port, priority, keys } = neighbour.peer;
  return { kiosk, incarnation, name, host, port, priority, ...(keys === undefined ? {} : { keys }) };
}

/**
 * Reports whether a majority of the remaining members has archived the log from slot 1 on. A removal must wait for this, because the
 * removed member might otherwise take the only copy of the oldest entries with it.
 */
function majorityHasFullHistory(core: Core, election: Election, remainingMembers: readonly Member[]): boolean {
  const withFullHistory = remainingMembers.filter((member) => {
    if (isSameIdentity(member, core.config.self)) return core.firstSlot === 1;
    return election.findLinkedNeighbour(member)?.status?.firstSlot === 1;
  });
  return 2 * withFullHistory.length > remainingMembers.length;
}

function toConfigurationEntry(command: ChangeCommand, members: readonly Member[]): ConfigurationEntry {
  return { kind: 'configuration', command, members: [...members].sort((a, b) => a.kiosk - b.kiosk) };
}
