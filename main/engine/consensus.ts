/** The adapter between Paxos and the ticket shop. It tells the replica how to treat commands, and translates its status for display. */

import type { BootstrapWait } from '../../shared/api/service';
import type { KioskId } from '../../shared/ballot';
import type { Command } from '../../shared/commands';
import type { Role } from '../../shared/commands/status';
import type { EventSpec, FirstManager, VenueSettings } from '../../shared/domain/site';
import { type LocalizedMessage, localized } from '../../shared/i18n/messages';
import { canonicalJson } from '../hash';
import { mayStartEpoch } from '../log/epochs';
import type { Bootstrap, Shop } from '../log/values';
import type { BootstrapStatus, ReplicaConfig, ReplicaView } from '../paxos';
import { findCancelTarget } from '../tickets';

/** Callbacks that tell the replica how to treat a command. They depend only on the command, not on the application's state. */
export const COMMAND_TRAITS = {
  findCancelledRequest: findCancelTarget,
  affectsPeers: mayStartEpoch,
  mustJournalBeforeSending,
  // When a buy is committed, only the kiosk that submitted it is notified at once. Any other command is announced to all kiosks
  // immediately, so that a client that retries a buy at another kiosk sees whether the sale has been cancelled or voided.
  notifiesOriginOnly: ({ op }) => op === 'buy',
  // A recovery discards pending buys and holds, because the old majority may still be running and may have sold the same tickets.
  shouldDiscardOnRecovery: ({ op }) => op === 'buy' || op === 'hold',
} satisfies Partial<ReplicaConfig<Shop>>;

/**
 * Whether a command must be journaled before it is sent, so that after a crash the kiosk still knows that it is in flight. Otherwise the
 * kiosk could restart offline, and print or admit a ticket that the log has already printed, admitted or cancelled. An offline report needs
 * no record, because the ledger has it.
 */
function mustJournalBeforeSending(command: Command): boolean {
  return ['print', 'cancel', 'admit'].includes(command.op) && !('offline' in command);
}

/** Returns the callback that writes the site's events, venue settings and first manager into slot 1. */
export function createBootstrapCompleter(
  events: readonly EventSpec[],
  venueSettings: VenueSettings,
  manager?: FirstManager,
): Required<ReplicaConfig<Shop>>['completeBootstrap'] {
  return ({ kind, uid, members, ...rest }) => ({
    kind,
    uid,
    locality: venueSettings,
    members: [...members],
    events: [...events],
    ...(manager && { manager }),
    ...rest,
  });
}

/** The state of the replica, as status responses and screens show it. */
export interface EngineView extends Omit<ReplicaView<Shop>, 'role' | 'bootstrap'> {
  readonly role: Exclude<Role, 'faulty'>;
  /** Why the kiosk does not have the site's first log entry (slot 1) yet; null once it has that entry. */
  readonly bootstrap: BootstrapWait | null;
}

export function toEngineView({ role, bootstrap, ...view }: ReplicaView<Shop>): EngineView {
  return { ...view, role: role === 'bootstrapping' ? 'founding' : role, bootstrap: bootstrap && toBootstrapWait(bootstrap) };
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
