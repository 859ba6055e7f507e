/** The adapter between Paxos and the ticket shop. It tells the replica how to treat commands, and translates its status for display. */

import type { BootstrapWait } from '../../shared/api/service';
import type { KioskId } from '../../shared/ballot';
import type { Role } from '../../shared/commands/status';
import type { EventSpec, Locality } from '../../shared/domain/site';
import { type LocalizedMessage, localized } from '../../shared/i18n/messages';
import { canonicalJson } from '../hash';
import type { Bootstrap, Shop } from '../log/values';
import type { BootstrapStatus, ReplicaConfig, ReplicaView } from '../paxos';
import { cancelledBy } from '../tickets';

/** The callbacks of a replica that depend on the command alone. */
export const COMMAND_TRAITS = {
  cancels: cancelledBy,
  // Every kiosk has to learn of a cancel or a void at once, because a client may repeat the sale at any of them.
  notifiesOriginOnly: ({ op }) => op === 'buy',
  // If the majority has survived after all, it may have sold the same tickets to other customers.
  discardsOnRecovery: ({ op }) => op === 'buy' || op === 'hold',
} satisfies Partial<ReplicaConfig<Shop>>;

/** Returns the callback that writes the site's events and locality into slot 1. */
export function bootstrapWith(specs: readonly EventSpec[], locality: Locality): Required<ReplicaConfig<Shop>>['completeBootstrap'] {
  // `keep` enters the log by a command, once every kiosk understands it.
  const events = specs.map(({ keep: _, ...event }) => event);
  return ({ kind, uid, members, ...rest }) => ({ kind, uid, locality, members: [...members], events, ...rest });
}

/** The state of the replica, as status responses and screens show it. */
export interface EngineView extends Omit<ReplicaView<Shop>, 'role' | 'bootstrap'> {
  readonly role: Exclude<Role, 'faulty'>;
  /** What the kiosk waits for before it knows slot 1; null afterwards. */
  readonly bootstrap: BootstrapWait | null;
}

export function describeReplica({ role, bootstrap, ...view }: ReplicaView<Shop>): EngineView {
  return { ...view, role: role === 'bootstrapping' ? 'founding' : role, bootstrap: bootstrap && describeBootstrap(bootstrap) };
}

function describeBootstrap(status: BootstrapStatus<Shop>): BootstrapWait {
  switch (status.kind) {
    case 'joining':
      return { kind: 'connecting' };
    case 'no-log':
      return { kind: 'no_sales' };
    case 'signing':
      return { kind: 'founding', awaited: status.awaited };
    case 'other-cluster':
      return { kind: 'disagreement', said: localized('founder_of_other_site', status.kiosk) };
    case 'old-incarnation':
      return { kind: 'disagreement', said: localized('founder_of_earlier_data', status.kiosk) };
    case 'other-entry':
      return { kind: 'disagreement', said: describeDifference(status.kiosk, status.ours, status.theirs) };
  }
}

function describeDifference(kiosk: KioskId, ours: Bootstrap, theirs: Bootstrap): LocalizedMessage {
  if (canonicalJson(ours.events) !== canonicalJson(theirs.events)) return localized('founder_with_other_events', kiosk);
  if (canonicalJson(ours.locality) !== canonicalJson(theirs.locality)) return localized('founder_with_other_locality', kiosk);
  return localized('founder_with_other_list', kiosk);
}
