import { expect, it } from 'vitest';
import { IDLE_STATUS } from '../../../paxos/cluster.fixtures';
import { member } from '../../../paxos/fixtures';
import { ShopStatuses } from './shopStatuses';

const NEW_ROUND = 2;

it("ignores a peer's status that arrives out of order, but not one that responds to a new round", () => {
  const peers = { findLinkedNeighbour: () => ({}), isNewResponse: (_: unknown, round: number) => round === NEW_ROUND };
  const statuses = new ShopStatuses(
    { replica: { peers, voters: [] }, config: { self: member(1), clock: () => 0 }, shop: () => ({ now: 0 }), now: () => 0 } as never,
    () => {},
  );
  const receive = (t: 'ping' | 'pong', heartbeatRound: number, applied: number) => {
    const shop = { applied, version: 1, supports: 1, firstSlot: 1, clock: 0, reaches: [] };
    statuses.onInput({ type: 'message', from: member(2), message: { t, heartbeatRound, status: IDLE_STATUS, shop } as never });
    return statuses.get(2)?.applied;
  };
  expect([receive('ping', 7, 9), receive('ping', 6, 8), receive('pong', 1, 8), receive('pong', NEW_ROUND, 5)]).toEqual([9, 9, 9, 5]);
});
