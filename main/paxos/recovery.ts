import type { Slot } from '../../shared/ballot';
import { invariant } from '../../shared/invariant';
import { sameIdentity } from './configurations';
import type { Core } from './core';
import { commandsIn, NO_OP, type Recovery, type Value } from './values';

/**
 * The operator recovers a site that has lost its majority for good. This kiosk treats everything it holds as chosen, and begins a
 * new generation in which it alone decides. Entries that only other kiosks knew are lost.
 */
export function forceRecovery(core: Core, details: Pick<Recovery, 'at'>): void {
  invariant(core.bootstrapped, 'a site that was never opened has nothing to recover');
  const { log, config } = core;
  const ballot = core.nextBallot();
  core.promise(ballot);
  const learn = (slot: number, value: Value) => {
    log.put(slot, ballot, value);
    core.write({ t: 'learn', slot, ballot, value });
    log.choose(slot);
  };
  const { last } = log;
  for (let slot = log.commitIndex + 1; slot <= last; slot += 1) {
    learn(slot, salvage(core, slot));
  }
  const recovery: Recovery = {
    kind: 'recovery',
    generation: log.configurations.generation + 1,
    members: [config.self],
    ...details,
  };
  learn(last + 1, recovery);
  core.follow(log.configurations);
}

/**
 * What to keep of an entry that may or may not have been chosen. Membership changes are dropped. So are sales and holds that this
 * kiosk never answered: if the majority is still alive, it has sold those tickets to others.
 */
function salvage(core: Core, slot: Slot): Value {
  const stored = core.log.get(slot);
  if (stored === undefined || stored.value.kind === 'configuration') return NO_OP;
  if (stored.value.kind !== 'batch' || !sameIdentity(stored.ballot, core.config.self)) return stored.value;
  const commands = stored.value.commands.filter(
    (command) => !core.config.discardsOnRecovery(command) || !core.unacknowledged.has(command.requestId),
  );
  return commands.length === 0 ? NO_OP : { ...stored.value, commands };
}

/** Notes which sales a leader never answered when it lost its majority. The note is kept over a restart. */
export function noteUnacknowledged(core: Core): void {
  const { log, config, pending, unacknowledged: unanswered } = core;
  for (let slot = log.commitIndex + 1; slot <= log.last; slot += 1) {
    const stored = log.get(slot);
    if (stored === undefined || !sameIdentity(stored.ballot, config.self)) continue;
    for (const command of commandsIn(stored.value)) {
      unanswered.add(command.requestId);
      if (command.kiosk !== config.self.kiosk || pending.has(command.requestId)) continue;
      pending.set(command.requestId, command);
      core.write({ t: 'pending', command });
    }
  }
}
