import { expect, it } from 'vitest';
import type { Identity } from '../../../paxos';
import { RESERVE_ID } from '../../tickets/testing/office';
import { buyCommand, command, EscrowRig } from '../testing/rig';

const retries = (rig: EscrowRig) => rig.proposed.filter(({ op }) => op === 'buy');

/** Returns a rig in which only the reserve has tickets left, and request `a` has recalled that reserve. */
function startRecall(): EscrowRig {
  const rig = new EscrowRig();
  rig.office.execute(buyCommand('rest', 90));
  rig.propose(buyCommand('a'));
  rig.apply(buyCommand('a'));
  return rig;
}

it('keeps a request in flight, also after its client has left, and tries again when the reserve is back', () => {
  const rig = startRecall();
  expect([rig.requests.get('a')?.isInFlight, rig.effects]).toEqual([true, []]);
  expect(rig.propose(buyCommand('a'))).toBe(true);
  rig.step({ type: 'withdraw', requestId: 'a' });
  expect(rig.requests.listUndecided()).toEqual([buyCommand('a')]);
  rig.office.settle();
  rig.connect();
  expect(retries(rig)).toMatchObject([{ requestId: 'a', at: 1, without: [] }]);
});

it('does not try again what was sold offline meanwhile', () => {
  const rig = startRecall();
  rig.wait(500);
  expect(rig.records).toMatchObject([{ sale: { requestId: 'a', gaveUp: true } }]);
  rig.connect();
  expect(retries(rig)).toEqual([]);
});

it('does not try again what was cancelled meanwhile', () => {
  const rig = startRecall();
  rig.apply(command('x', { op: 'cancel', target: 'a' }));
  rig.connect();
  expect(retries(rig)).toEqual([]);
});

it('gives up the reserve of a running kiosk only after ten seconds with a leader', () => {
  const rig = startRecall();
  rig.guard.maySellOffline = false;
  rig.wait(60_000);
  rig.connect();
  rig.apply();
  rig.wait(10_000);
  expect(retries(rig)).toMatchObject([{ without: [] }, { without: [RESERVE_ID] }]);
});

it('does not count the holder of a reserve as running once it was removed', () => {
  const rig = new EscrowRig();
  const reserve = rig.office.shop.reserves.get(RESERVE_ID)!;
  expect(rig.escrow.recalls.isHolderReachable(reserve)).toBe(true);
  rig.removeFromMembers();
  expect(rig.escrow.recalls.isHolderReachable(reserve)).toBe(false);
});

it.each([
  ['incarnation1', true],
  ['other', false],
])('counts a linked kiosk with %s as the holder: %s', (incarnation, isHolder) => {
  const { replica, escrow, office } = new EscrowRig();
  Object.assign(replica, {
    peers: { reaches: () => true, findLinkedNeighbour: (peer: Identity) => (peer.incarnation === incarnation ? {} : undefined) },
  });
  expect(escrow.recalls.isHolderReachable({ ...office.shop.reserves.get(RESERVE_ID)!, kiosk: 2 })).toBe(isHolder);
});
