import type { KioskId } from '../../shared/ballot';
import type { ChangeCommand } from '../../shared/commands/change';
import { isOutOfEpochs } from '../log/epochs';
import { type ConfigurationEntry, MEMBERS_MAX, type Member, type Shop } from '../log/values';
import { isSameIdentity, type Leadership, type Millis } from '../paxos';
import { findSignerStanding, isBeforeRecovery } from '../tickets';
import type { EngineDeps } from './effects';
import { RETRY_MS } from './retry';

/** How long a new leader waits for other kiosks to resend their pending `add` commands. */
const ADDITIONS_GRACE_MS = 2 * RETRY_MS;
/** A kiosk can become a member once it is at most this many slots behind the leader. */
const JOIN_LAG_SLOTS_MAX = 64;

export type ChangeDeps = Pick<EngineDeps, 'config' | 'replica' | 'tickets' | 'now' | 'enqueueInput'>;

/**
 * What the leader proposes for a change command. If the membership changes, this is a new configuration. Otherwise it is the command
 * with `outcome` filled in, which goes into an ordinary batch.
 */
export type Plan = ConfigurationEntry | ChangeCommand;

interface LeaderState {
  readonly leadership: Leadership<Shop>;
  readonly leadsSince: Millis;
  /** All change commands that wait at the leader. */
  readonly queued: readonly ChangeCommand[];
}

/**
 * Decides what the leader proposes for a change command. Returns null if the command has to stay queued, for example until the new kiosk
 * has caught up. Only one configuration may be pending at a time.
 */
export function planChange(deps: ChangeDeps, leader: LeaderState, command: ChangeCommand): Plan | null {
  const { config, replica } = deps;
  const tickets = deps.tickets();
  const { members } = replica.configurations.newest!;
  const { isChangePending } = leader.leadership;
  const withOutcome = (outcome: ChangeCommand['outcome']): Plan => ({ ...command, outcome });
  // This request has already been applied, and the state machine will respond with the stored result. Do not change the members again.
  if (tickets.findKnownResult(command) !== null) return withOutcome('already');
  const { change } = command;
  const member = members.find(({ node: kiosk }) => kiosk === change.kiosk);
  // The state machine withdraws a joining kiosk whatever the outcome is, so that stays possible too.
  const isAlwaysAllowed = change.kind === 'leader' || (change.kind === 'remove' && member !== undefined);
  if (isOutOfEpochs(tickets) && !isAlwaysAllowed) return withOutcome('not_allowed');
  switch (change.kind) {
    case 'add': {
      if (member !== undefined) {
        if (isChangePending) return null;
        const neighbour = replica.peers.neighbour(change.kiosk);
        const hasLostData = neighbour !== undefined && !isSameIdentity(neighbour.peer, member);
        return withOutcome(hasLostData ? 'not_allowed' : 'already');
      }
      if (tickets.roster.isWithdrawn(command)) return withOutcome('withdrawn');
      if (members.length >= MEMBERS_MAX || tickets.roster.isStolen(change.kiosk) || isBeforeRecovery(tickets, change.kiosk))
        return withOutcome('not_allowed');
      const newcomer = findReadyKiosk(deps, change.kiosk);
      return isChangePending || newcomer === null ? null : toConfigurationEntry(command, [...members, newcomer]);
    }
    case 'remove': {
      if (member === undefined) return planWithdrawal(deps, leader, command);
      if (isChangePending) return withOutcome('change_pending');
      if (members.length === 1) return withOutcome('not_allowed');
      const remainingMembers = members.filter((other) => other !== member);
      // Nothing can be fetched from a stolen kiosk, so there is no point in waiting.
      if (!tickets.roster.isStolen(change.kiosk) && !majorityHasFullHistory(deps, remainingMembers)) return null;
      const holdsReserve = tickets.reserves.open.some(({ id, kiosk }) => kiosk === change.kiosk && !command.without?.includes(id));
      return holdsReserve ? withOutcome('lent') : toConfigurationEntry(command, remainingMembers);
    }
    case 'readmit': {
      if (member === undefined) return withOutcome('unknown_kiosk');
      if (tickets.roster.isStolen(change.kiosk)) return withOutcome('not_allowed');
      const newcomer = findReadyKiosk(deps, change.kiosk);
      if (newcomer !== null && newcomer.incarnation === member.incarnation) return withOutcome('already');
      if (isChangePending || newcomer === null) return member.node === config.self.node ? withOutcome('already') : null;
      return toConfigurationEntry(command, [...members.filter((other) => other !== member), newcomer]);
    }
    case 'leader': {
      if (member === undefined) return withOutcome('unknown_kiosk');
      if (isSameIdentity(member, config.self)) return withOutcome('already');
      if (isChangePending) return withOutcome('change_pending');
      return findReadyKiosk(deps, change.kiosk) === null ? withOutcome('not_allowed') : withOutcome('done');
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

/**
 * Plans the removal of a kiosk that is not a member, which withdraws all earlier requests to add it. For a retired kiosk it succeeds even
 * if no request is queued, because a kiosk that is off may hold such a request. It retires a kiosk that was left behind.
 */
function planWithdrawal({ now, tickets }: ChangeDeps, { queued, leadsSince }: LeaderState, command: ChangeCommand): Plan | null {
  const { kiosk } = command.change;
  const isRetired = findSignerStanding(tickets(), kiosk) === 'retired';
  if (isRetired || queued.some(({ change }) => change.kind === 'add' && change.kiosk === kiosk)) return { ...command, outcome: 'done' };
  return now() - leadsSince < ADDITIONS_GRACE_MS ? null : { ...command, outcome: 'unknown_kiosk' };
}

/**
 * Returns a `Member` for the kiosk if it is reachable and has nearly caught up, and otherwise null. Adding a dead or slow one could raise
 * the size of a majority without adding a vote, and so stall the cluster (Ongaro, "Consensus: Bridging Theory and Practice", section
 * 4.2.1).
 */
function findReadyKiosk({ replica, tickets }: ChangeDeps, id: KioskId): Member | null {
  const neighbour = replica.peers.neighbour(id);
  if (neighbour?.status == null || !replica.peers.reaches(id)) return null;
  // A kiosk whose software is too old would stop at the first command that it does not know.
  if (neighbour.peer.supports < tickets().commandsVersion) return null;
  if (neighbour.status.commitIndex + JOIN_LAG_SLOTS_MAX < replica.commitIndex || neighbour.status.commitIndex === 0) return null;
  const { node: kiosk, incarnation, name, host, port, priority, keys } = neighbour.peer;
  return { node: kiosk, incarnation, name, host, port, priority, ...(keys === undefined ? {} : { keys }) };
}

/**
 * Reports whether a majority of the remaining members has archived the log from slot 1 on. A removal must wait for this, because the
 * removed member might otherwise take the only copy of the oldest entries with it.
 */
function majorityHasFullHistory({ config, replica }: ChangeDeps, remainingMembers: readonly Member[]): boolean {
  const withFullHistory = remainingMembers.filter((member) => {
    if (isSameIdentity(member, config.self)) return replica.firstSlot === 1;
    return replica.peers.findLinkedNeighbour(member)?.status?.firstSlot === 1;
  });
  return 2 * withFullHistory.length > remainingMembers.length;
}

function toConfigurationEntry(command: ChangeCommand, members: readonly Member[]): ConfigurationEntry {
  return { kind: 'configuration', command, members: [...members].sort((a, b) => a.node - b.node) };
}
