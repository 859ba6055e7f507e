import type { KioskId } from '../../shared/ballot';
import { sameIdentity } from './configurations';
import type { Core } from './core';
import type { Election } from './election';
import type { Leadership } from './leadership';
import { FORWARD_RETRY_MS, JOIN_LAG_SLOTS } from './timing';
import { type ChangeCommand, type ConfigurationEntry, MEMBERS_MAX, type Member, type RequestId } from './values';

/** Additions that wait at other kiosks reach a new leader within this time. */
const ADDITIONS_ARRIVE_MS = 2 * FORWARD_RETRY_MS;

/** A new configuration, or commands with their outcome that change no member. */
type Plan = ConfigurationEntry | readonly ChangeCommand[];

/** The membership commands that wait at the leader. */
export interface ChangeQueue {
  /** Waiting additions of this kiosk. */
  pendingAdditions(kiosk: KioskId): readonly ChangeCommand[];
  /** A cancel of this request is proposed and not yet applied. */
  isBeingCancelled(id: RequestId): boolean;
}

/** What a leader proposes for a membership command now; null to wait. */
export function planChange(
  core: Core,
  election: Election,
  leadership: Leadership,
  waiting: ChangeQueue,
  command: ChangeCommand,
): Plan | null {
  const newest = core.log.configurations.newest;
  if (newest === null || waiting.isBeingCancelled(command.requestId)) return null;
  const { members } = newest;
  const pending = !core.rules.mayChange(leadership.changePending);
  const withOutcome = (outcome: string): Plan => [{ ...command, outcome }];
  // The log will repeat the first answer to this id, so the members must not change again.
  if (core.config.hasResult(command)) return withOutcome('already');
  const { change } = command;
  const member = members.find(({ kiosk }) => kiosk === change.kiosk);
  switch (change.kind) {
    case 'add': {
      if (member !== undefined) {
        if (pending) return null;
        const neighbour = election.neighbour(change.kiosk);
        const lost = neighbour !== undefined && !sameIdentity(neighbour.peer, member);
        return withOutcome(lost ? 'not_allowed' : 'already');
      }
      if (members.length >= MEMBERS_MAX) return withOutcome('not_allowed');
      const newcomer = findReadyNode(core, election, change.kiosk);
      return pending || newcomer === null ? null : configuration(command, [...members, newcomer]);
    }
    case 'remove': {
      if (member === undefined) return planWithdrawal(core, leadership, waiting, command);
      if (pending) return withOutcome('change_pending');
      if (members.length === 1) return withOutcome('not_allowed');
      const staying = members.filter((other) => other !== member);
      if (!keepsHistory(core, election, staying)) return null;
      const veto = core.config.vetoRemoval(command);
      return veto === null ? configuration(command, staying) : withOutcome(veto);
    }
    case 'readmit': {
      if (member === undefined) return withOutcome('unknown_kiosk');
      const newcomer = findReadyNode(core, election, change.kiosk);
      if (newcomer !== null && newcomer.incarnation === member.incarnation) return withOutcome('already');
      if (pending || newcomer === null) return member.kiosk === core.config.self.kiosk ? withOutcome('already') : null;
      return configuration(command, [...members.filter((other) => other !== member), newcomer]);
    }
    case 'leader': {
      if (member === undefined) return withOutcome('unknown_kiosk');
      if (sameIdentity(member, core.config.self)) return withOutcome('already');
      if (pending) return withOutcome('change_pending');
      return findReadyNode(core, election, change.kiosk) === null ? withOutcome('not_allowed') : withOutcome('done');
    }
    case 'address': {
      if (member === undefined) return withOutcome('unknown_kiosk');
      if (member.host === change.host && member.port === change.port) return withOutcome('already');
      if (pending) return withOutcome('change_pending');
      return configuration(command, [...members.filter((other) => other !== member), { ...member, host: change.host, port: change.port }]);
    }
  }
}

/** Removing a kiosk that is not a member cancels its waiting additions, wherever they were requested. */
function planWithdrawal(core: Core, leadership: Leadership, waiting: ChangeQueue, command: ChangeCommand): Plan | null {
  const additions = waiting.pendingAdditions(command.change.kiosk);
  if (additions.length === 0 && core.now - leadership.startedAt < ADDITIONS_ARRIVE_MS) return null;
  const outcome = additions.length === 0 ? 'unknown_kiosk' : 'done';
  return [...additions.map((addition) => ({ ...addition, outcome: 'withdrawn' })), { ...command, outcome }];
}

/** The kiosk as a member, if it is linked and nearly up to date. Otherwise null, so that a dead or slow newcomer never stops sales. */
function findReadyNode(core: Core, election: Election, wanted: KioskId): Member | null {
  const neighbour = election.neighbour(wanted);
  if (neighbour?.status == null || !election.reaches(neighbour)) return null;
  // A kiosk stops at a command that it doesn't know.
  if (neighbour.peer.supports < core.config.logVersion()) return null;
  if (neighbour.status.chosen + JOIN_LAG_SLOTS < core.log.commitIndex || neighbour.status.chosen === 0) return null;
  const { kiosk, incarnation, name, host, port, priority } = neighbour.peer;
  return { kiosk, incarnation, name, host, port, priority };
}

/** Nobody may leave before a majority of the remaining members has the whole history. */
function keepsHistory(core: Core, election: Election, staying: readonly Member[]): boolean {
  const whole = staying.filter((member) => {
    if (sameIdentity(member, core.config.self)) return core.firstSlot === 1;
    return election.linked(member)?.status?.firstSlot === 1;
  });
  return 2 * whole.length > staying.length;
}

function configuration(command: ChangeCommand, members: readonly Member[]): ConfigurationEntry {
  return { kind: 'configuration', command, members: [...members].sort((a, b) => a.kiosk - b.kiosk) };
}
