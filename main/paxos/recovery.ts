import type { Slot } from '../../shared/ballot';
import { invariant } from '../../shared/invariant';
import { isSameIdentity } from './configurations';
import type { Core } from './core';
import { commandsIn, NO_OP, type Recovery, type Value } from './values';

/**
 * Restarts a cluster that has lost its majority for good, like etcd's --force-new-cluster. This node commits the entries that it has,
 * and starts a new generation in which it is the only member.
 *
 * This deliberately gives up the guarantees of Paxos, so only an operator may ask for it. Entries that only other nodes had are lost,
 * and if those nodes are still running, there are now two logs.
 * @param details the time, and the application's data for the recovery entry
 * @throws InvariantError if this node does not know slot 1
 */
export function forceRecovery(core: Core, details: Pick<Recovery, 'at'>): void {
  invariant(core.isBootstrapped, 'a node that does not know slot 1 has nothing to recover');
  const { log, config } = core;
  const ballot = core.nextBallot();
  core.promise(ballot);
  const learn = (slot: number, value: Value) => {
    log.put(slot, ballot, value);
    // A slot that was chosen out of order keeps its ballot. Its record is still needed, because the journal does not say that it is chosen.
    core.write({ t: 'learn', slot, ...log.get(slot)! });
    log.markChosen(slot);
  };
  const { last } = log;
  for (let slot = log.commitIndex + 1; slot <= last; slot += 1) learn(slot, chooseRecoveredValue(core, slot));
  const recovery: Recovery = { kind: 'recovery', generation: log.configurations.generation + 1, members: [config.self], ...details };
  learn(last + 1, recovery);
  core.follow(log.configurations);
}

/**
 * Returns the value that a recovery commits in an uncommitted slot. This is normally the stored value, because it may have been chosen.
 * There are two exceptions, unless the slot is known to be chosen:
 * - An empty slot or a configuration entry becomes a no-op.
 * - In a batch that this node proposed as leader, a command is dropped if it was never acknowledged and `shouldDiscardOnRecovery` is true.
 */
function chooseRecoveredValue(core: Core, slot: Slot): Value {
  const stored = core.log.get(slot);
  if (core.log.isChosen(slot)) return stored!.value;
  if (stored === undefined || stored.value.kind === 'configuration') return NO_OP;
  if (stored.value.kind !== 'batch' || !isSameIdentity(stored.ballot, core.config.self)) return stored.value;
  const commands = stored.value.commands.filter(
    (command) => !core.config.shouldDiscardOnRecovery(command) || !core.unacknowledgedRequests.has(command.requestId),
  );
  return commands.length === 0 ? NO_OP : { ...stored.value, commands };
}

/**
 * Records in `core.unacknowledgedRequests` the commands that this node proposed as leader but did not commit. It is called when the leader
 * steps down. Commands from local clients are also journaled as pending, so that they are still known after a restart.
 */
export function recordUnacknowledged(core: Core): void {
  const { log, config, pending, unacknowledgedRequests } = core;
  for (let slot = log.commitIndex + 1; slot <= log.last; slot += 1) {
    const stored = log.get(slot);
    if (stored === undefined || !isSameIdentity(stored.ballot, config.self)) continue;
    for (const command of commandsIn(stored.value)) {
      unacknowledgedRequests.add(command.requestId);
      if (command.kiosk !== config.self.kiosk || pending.has(command.requestId)) continue;
      pending.set(command.requestId, command);
      core.write({ t: 'pending', command });
    }
  }
}
