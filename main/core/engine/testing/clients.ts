import type { Command } from '../../../../shared/commands';
import type { CommandResult } from '../../../../shared/commands/results.format';
import { ShopState } from '../../tickets';
import type { Outcome } from '../effects';
import { PendingRequests } from '../proposals/pendingRequests';

/** Creates a `PendingRequests` with a fake engine that the test controls, and a `start` function that makes a client's request. */
export function makeRequests({ soldOffline = false } = {}) {
  const fakeEngine = { now: 0, proposed: [] as string[], withdrawn: [] as string[], known: new Map<string, CommandResult>() };
  const resolvers: ((outcome: Outcome) => void)[] = [];
  const requests = new PendingRequests(
    {
      now: () => fakeEngine.now,
      shop: () => new ShopState(null),
      enqueueInput: () => {},
      submit: (input) =>
        input.type === 'propose' ? fakeEngine.proposed.push(input.command.requestId) : fakeEngine.withdrawn.push(input.requestId),
      emit: (effect) => effect.type === 'response' && resolvers[effect.handle]!(effect.outcome),
    },
    { findResult: ({ requestId }) => fakeEngine.known.get(requestId) ?? null, wasServedOffline: () => soldOffline },
  );
  const start = (command: Command, timeoutMs: number) =>
    new Promise<Outcome>((resolve) => requests.start({ type: 'request', handle: resolvers.push(resolve) - 1, command, timeoutMs }));
  /** Advances the clock to `now`, and lets the requests time out. */
  const tickAt = (now: number, { expectsLeader = true } = {}) => {
    fakeEngine.now = now;
    requests.tick({ hasProblem: false, isStalled: !expectsLeader, isElecting: false });
  };
  /** Applies a command in a slot, where it gets this result. */
  const apply = (command: Command, result: CommandResult, slot: number, { isConfiguration = false } = {}) => {
    fakeEngine.known.set(command.requestId, result);
    requests.onApplied(command, slot, isConfiguration);
  };
  return { fakeEngine, requests, start, tickAt, apply };
}
