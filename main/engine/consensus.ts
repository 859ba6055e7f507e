/** Translates the state of the replica for display. */

import type { BootstrapWait } from '../../shared/api/service';
import type { KioskId } from '../../shared/ballot';
import type { Command } from '../../shared/commands';
import type { Role } from '../../shared/commands/status';
import type { Fault } from '../../shared/domain/faults';
import { type LocalizedMessage, localized } from '../../shared/i18n/messages';
import { canonicalJson } from '../hash';
import type { Bootstrap, Shop } from '../log/values';
import type { BootstrapStatus, ReplicaView } from '../paxos';

/** The state of the replica, as status responses and screens show it. */
export interface EngineView extends Omit<ReplicaView<Shop>, 'role' | 'bootstrap' | 'faults'> {
  readonly faults: readonly Fault[];
  readonly role: Exclude<Role, 'faulty' | 'removed'>;
  /** Why the kiosk does not have the site's first log entry (slot 1) yet; null once it has that entry. */
  readonly bootstrap: BootstrapWait | null;
  /** Whether the log makes no progress in time; see `ProgressMonitor`. */
  readonly isStalled: boolean;
  /** The commands of this kiosk's clients whose outcome is not known yet, oldest first. They may still take effect. */
  readonly pending: readonly Command[];
}

export function toEngineView({ role, bootstrap, ...view }: ReplicaView<Shop>, own: Pick<EngineView, 'isStalled' | 'pending'>): EngineView {
  // People are shown a member without a leader as a candidate, whether or not it campaigns yet.
  const isLeaderless = role === 'follower' && !view.hasHealthyLeader;
  return {
    ...view,
    ...own,
    faults: view.faults.map(({ node, kind }) => ({ kiosk: node, kind })),
    role: role === 'bootstrapping' ? 'founding' : isLeaderless ? 'candidate' : role,
    bootstrap: bootstrap && toBootstrapWait(bootstrap),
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
