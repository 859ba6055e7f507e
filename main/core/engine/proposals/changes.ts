import type { KioskId } from '../../../../shared/ballot';
import type { ChangeCommand } from '../../../../shared/commands/site/change.format';
import { isSameIdentity, type Leadership } from '../../../paxos';
import { isOutOfEpochs } from '../../formats/epochs';
import { type ConfigurationEntry, MEMBERS_MAX, type Member, type Shop } from '../../formats/values';
import type { EngineDeps } from '../effects';
import type { Keys } from '../trust/keys';

/** A kiosk can become a member once it is at most this many slots behind the leader. */
const JOIN_LAG_SLOTS_MAX = 64;

export interface ChangeDeps extends Pick<EngineDeps, 'config' | 'replica' | 'statuses' | 'shop' | 'enqueueInput'> {
  readonly keys: Pick<Keys, 'hasAll' | 'listVotersWithoutKey'>;
}

/**
 * What the leader proposes for a change command. If the membership changes, this is a new configuration. Otherwise it is the command
 * with `outcome` filled in, which goes into an ordinary batch.
 */
export type Plan = ConfigurationEntry | ChangeCommand;

/**
 * Decides what the leader proposes for a change command. Returns null if the command has to stay queued, for example until the new kiosk
 * has caught up. Only one configuration may be pending at a time.
 */
export function planChange(deps: ChangeDeps, leadership: Leadership<Shop>, command: ChangeCommand): Plan | null {
  const plan = draftPlan(deps, leadership, command);
  // The members come from a peer's hello and from earlier leaders' entries. Wrong ones must not stop this leader.
  const isRefused = plan !== null && 'kind' in plan && leadership.findProposalError(plan) !== null;
  return isRefused ? { ...command, outcome: 'not_allowed' } : plan;
}

function draftPlan(deps: ChangeDeps, { isChangePending }: Leadership<Shop>, command: ChangeCommand): Plan | null {
  const { config, replica } = deps;
  const shop = deps.shop();
  const { members } = replica.configurations.newest!;
  const withOutcome = (outcome: ChangeCommand['outcome']): Plan => ({ ...command, outcome });
  // This request has already been applied, and the state machine will respond with the stored result. Do not change the members again.
  if (shop.findKnownResult(command) !== null) return withOutcome('already');
  const { change } = command;
  const member = members.find(({ node: kiosk }) => kiosk === change.kiosk);
  const others = members.filter((other) => other !== member);
  const key = shop.roster.stateOf(change.kiosk);
  const isAlwaysAllowed = change.kind === 'leader' || change.kind === 'retire' || (change.kind === 'remove' && member !== undefined);
  if (isOutOfEpochs(shop) && !isAlwaysAllowed) return withOutcome('not_allowed');
  if (key === 'unknown') return withOutcome('unknown_kiosk');
  switch (change.kind) {
    case 'add': {
      if (key !== 'known' || others.length >= MEMBERS_MAX) return withOutcome('not_allowed');
      if (member === undefined && shop.roster.isWithdrawn(command)) return withOutcome('withdrawn');
      if (isChangePending) return null;
      // A member that is linked under another incarnation has lost its data, and gets its vote back.
      if (member !== undefined && isSameIdentity(replica.peers.neighbour(change.kiosk)?.peer ?? member, member))
        return withOutcome('already');
      const newcomer = findReadyKiosk(deps, change.kiosk);
      return newcomer !== null && mayVote(deps, newcomer) ? toConfigurationEntry(command, [...others, newcomer]) : null;
    }
    case 'remove':
    case 'retire': {
      if (member === undefined) {
        // The members that are in force may still need its vote, and so its link.
        if (change.kind === 'retire' && isChangePending) return null;
        return withOutcome(key === 'known' || (key === 'left_behind' && change.kind === 'retire') ? 'done' : 'already');
      }
      if (isChangePending) return withOutcome('change_pending');
      if (others.length === 0) return withOutcome('not_allowed');
      // A stolen kiosk neither votes nor serves its history any more, so there is nothing to lose.
      if (key !== 'stolen' && !isMajorityRunning(deps, others)) return withOutcome('needed');
      if (key !== 'stolen' && !majorityHasFullHistory(deps, others)) return null;
      const holdsReserve = shop.reserves.open.some(({ id, kiosk }) => kiosk === change.kiosk && !command.without?.includes(id));
      return holdsReserve ? withOutcome('lent') : toConfigurationEntry(command, others);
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
      return toConfigurationEntry(command, [...others, { ...member, host: change.host, port: change.port }]);
    }
  }
}

/** Voters must know each other, so that any majority can link. */
function mayVote({ keys, shop }: ChangeDeps, newcomer: Member): boolean {
  return keys.hasAll(newcomer.node) && keys.listVotersWithoutKey(newcomer.node).length === 0 && !shop().isReplaced(newcomer);
}

function isMajorityRunning({ config, replica: { peers } }: ChangeDeps, members: readonly Member[]): boolean {
  const isLinked = (member: Member) => peers.findLinkedNeighbour(member) !== undefined && !peers.isSilent(member.node);
  return 2 * members.filter((member) => isSameIdentity(member, config.self) || isLinked(member)).length > members.length;
}

/**
 * Returns a `Member` for the kiosk if it is reachable and has nearly caught up, and otherwise null. Adding a dead or slow one could raise
 * the size of a majority without adding a vote, and so stall the cluster (Ongaro, "Consensus: Bridging Theory and Practice", section
 * 4.2.1).
 */
function findReadyKiosk({ replica, statuses, shop }: ChangeDeps, id: KioskId): Member | null {
  const neighbour = replica.peers.neighbour(id);
  if (neighbour?.status == null || !replica.peers.reaches(id)) return null;
  // A kiosk whose software is too old would stop at the first command that it does not know.
  if ((statuses.get(id)?.supports ?? 0) < shop().commandsVersion) return null;
  if (neighbour.status.commitIndex + JOIN_LAG_SLOTS_MAX < replica.commitIndex || neighbour.status.commitIndex === 0) return null;
  const { node: kiosk, incarnation, name, host, port, priority } = neighbour.peer;
  return { node: kiosk, incarnation, name, host, port, priority };
}

/**
 * Reports whether a majority of the remaining members has archived the log from slot 1 on. A removal must wait for this, because the
 * removed member might otherwise take the only copy of the oldest entries with it. A member that is far behind does not count, because it
 * may be about to install a snapshot, which leaves a gap in its history.
 */
function majorityHasFullHistory({ config, replica, statuses }: ChangeDeps, remainingMembers: readonly Member[]): boolean {
  const withFullHistory = remainingMembers.filter((member) => {
    if (isSameIdentity(member, config.self)) return statuses.firstSlot === 1;
    const status = replica.peers.findLinkedNeighbour(member) && statuses.get(member.node);
    return status?.firstSlot === 1 && status.applied + config.keptSlots >= replica.commitIndex;
  });
  return 2 * withFullHistory.length > remainingMembers.length;
}

function toConfigurationEntry(command: ChangeCommand, members: readonly Member[]): ConfigurationEntry {
  return { kind: 'configuration', command, members: [...members].sort((a, b) => a.node - b.node) };
}
