/** Translates the state of the replica for display. */

import type { BootstrapWait } from '../../../../shared/api/service';
import type { KioskId, Slot } from '../../../../shared/ballot';
import type { Command } from '../../../../shared/commands';
import type { Role } from '../../../../shared/commands/site/status';
import type { Fault } from '../../../../shared/domain/site/faults';
import { type LocalizedMessage, localized } from '../../../../shared/i18n/messages';
import { canonicalJson } from '../../../lib/hash';
import type { BootstrapStatus, Identity, Millis, ReplicaView } from '../../../paxos';
import type { ShopStatus } from '../../formats/messages';
import type { Bootstrap, Shop } from '../../formats/values';
import type { EngineDeps } from '../effects';
import type { ClockDispute } from './clusterTime';
import { listFaults } from './faults';

/** The state of the replica, as status responses and screens show it. */
export interface EngineView extends Omit<ReplicaView<Shop>, 'role' | 'bootstrap'> {
  readonly faults: readonly Fault[];
  readonly role: Exclude<Role, 'faulty' | 'removed'>;
  /** Why the kiosk does not have the site's first log entry (slot 1) yet; null once it has that entry. */
  readonly bootstrap: BootstrapWait | null;
  /** Whether the log makes no progress in time; see `ProgressMonitor`. */
  readonly isStalled: boolean;
  /** The commands of this kiosk's clients whose outcome is not known yet, oldest first. They may still take effect. */
  readonly pending: readonly Command[];
  /** How much longer the journal write in progress has taken than the previous one. */
  readonly diskDelayMs: Millis;
  /** How far the local clock is ahead of the cluster time (negative if behind), or 0 if the difference is within tolerance. */
  readonly clockOffMs: Millis;
  readonly clockDispute: ClockDispute | null;
  /** The linked peers, as of their last heartbeats. */
  readonly peers: readonly (Identity &
    Pick<ShopStatus, 'applied' | 'firstSlot'> & {
      /** The time since the peer was last heard from. */
      readonly heardMs: Millis;
      /** Whether the peer has responded to a recent heartbeat. */
      readonly isReachable: boolean;
      readonly commitIndex: Slot;
      readonly reaches: readonly KioskId[] | null;
    })[];
}

export function buildEngineView(deps: EngineDeps, pending: readonly Command[], now: Millis): EngineView {
  const { replica, statuses, progress } = deps;
  const { role, bootstrap, ...view } = replica.view();
  // People are shown a member without a leader as a candidate, whether or not it campaigns yet.
  const isLeaderless = role === 'follower' && !view.hasHealthyLeader;
  return {
    ...view,
    faults: listFaults(deps),
    role: role === 'bootstrapping' ? 'founding' : isLeaderless ? 'candidate' : role,
    bootstrap: bootstrap && toBootstrapWait(bootstrap),
    isStalled: progress.isStalled,
    pending,
    diskDelayMs: replica.health.diskDelayMs,
    clockOffMs: statuses.clusterTime.skewMs,
    clockDispute: statuses.clusterTime.dispute,
    peers: replica.peers.allNeighbours().map(({ peer: { node, incarnation }, heardAt, status }) => {
      const { applied = 0, firstSlot = 0, reaches = null } = statuses.get(node) ?? {};
      const heardMs = Math.max(0, now - heardAt);
      const commitIndex = status?.commitIndex ?? 0;
      return { node, incarnation, heardMs, isReachable: replica.peers.reaches(node), commitIndex, applied, firstSlot, reaches };
    }),
  };
}

function toBootstrapWait(status: BootstrapStatus<Shop>): BootstrapWait {
  switch (status.kind) {
    case 'joining':
      return { kind: 'connecting' };
    case 'no-log':
      return { kind: 'no_sales' };
    case 'signing':
      return { kind: 'founding', awaited: status.awaited };
    case 'other-cluster':
      return { kind: 'disagreement', said: localized('founder_of_other_site', status.node) };
    case 'old-incarnation':
      return { kind: 'disagreement', said: localized('founder_of_earlier_data', status.node) };
    case 'other-entry':
      return { kind: 'disagreement', said: describeDifference(status.node, status.ours, status.theirs) };
  }
}

function describeDifference(kiosk: KioskId, ours: Bootstrap, theirs: Bootstrap): LocalizedMessage {
  if (canonicalJson(ours.events) !== canonicalJson(theirs.events)) return localized('founder_with_other_events', kiosk);
  if (canonicalJson(ours.locality) !== canonicalJson(theirs.locality)) return localized('founder_with_other_locality', kiosk);
  return localized('founder_with_other_list', kiosk);
}
