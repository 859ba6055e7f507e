import type { Slot } from '../../shared/ballot';
import { invariant } from '../../shared/invariant';
import type { Core } from './core';
import { NO_OP, type Recovery, type Value } from './values';

/**
 * Restarts a cluster that has lost its majority for good, like etcd's --force-new-cluster. This node commits the entries that it has,
 * and starts a new generation in which it is the only member.
 *
 * This deliberately gives up the guarantees of Paxos, so only an operator may ask for it. Entries that only other nodes had are lost,
 * and if those nodes are still running, there are now two logs. The transport must never again link this node to them.
 * @param details the application's fields of the recovery entry
 * @param replacements values to commit in place of those that this node has accepted, unless these are known to be chosen
 * @throws InvariantError if this node does not know slot 1, or is installing a snapshot
 */
export function forceRecovery(core: Core, details: object, replacements?: ReadonlyMap<Slot, Value>): void {
  invariant(core.isBootstrapped, 'a node that does not know slot 1 has nothing to recover');
  invariant(!core.installing, 'the snapshot that is being installed would undo a recovery');
  const { log, config } = core;
  const ballot = core.nextBallot();
  core.promise(ballot);
  const learn = (slot: Slot, value: Value) => {
    log.put(slot, ballot, value);
    // A slot that was chosen out of order keeps its ballot. Its record is still needed, because the journal does not say that it is chosen.
    core.write({ t: 'learn', slot, ...log.get(slot)! });
    log.markChosen(slot);
  };
  const { last } = log;
  for (let slot = log.commitIndex + 1; slot <= last; slot += 1) {
    // An accepted value is kept, because it may have been chosen. An undecided change of the members is pointless now.
    const value = log.get(slot)?.value ?? NO_OP;
    learn(slot, log.isChosen(slot) ? value : value.kind === 'configuration' ? NO_OP : (replacements?.get(slot) ?? value));
  }
  const recovery: Recovery = { kind: 'recovery', generation: log.configurations.generation + 1, members: [config.self], ...details };
  learn(last + 1, recovery);
}
