/**
 * Everything that a red variant runs. This module is bundled with the patched code. Each scenario passes on the true code, and throws
 * if the checker, or an expectation of its own, finds a broken rule.
 */

import { expect } from 'vitest';
import { ZERO_BALLOT } from '../../../shared/ballot';
import type { Value } from '../../core/formats/values';
import { ShopState } from '../../core/tickets';
import { batch, bootstrap, buy, event, fakeEnrolment } from '../../core/tickets/fixtures';
import { fakeDigests, fakeList } from '../../core/tickets/testing/lists';
import { Model } from '../../core/tickets/testing/model';
import { ALPHA } from '../../paxos';
import { BOOTSTRAP_RECORD, peer, sendInvalidVotes, TestReplica, WHOLE_SNAPSHOT_PAGE } from '../../paxos/cluster.fixtures';
import { ballot, command, configuration } from '../../paxos/fixtures';
import { checkIdle } from '../idle';
import { ALL_SEEDS, awaitResult, execute, openSite, restartOffline, sell } from '../scenarios/harness';
import { reconnect, sellThree, sellWithoutVote } from '../scenarios/offline';

export { deliverLatePing, sendLongPromise } from '../contract/scenarios';
export { runRandomSimulation } from '../run';
export { awaitSilentAccuser, loseLinkToAccuser, loseVoteWithoutFork } from '../scenarios/accusation';
export {
  Attack,
  checkRule,
  endAdditionWithoutLeader,
  offerFalseRecovery,
  offerSnapshotWithoutRevocation,
  passOnFalseTheft,
} from '../scenarios/adversary';
export { sellDuringDispute } from '../scenarios/dispute';
export { submitInvalidCommand } from '../scenarios/door';
export { importLongerFork, meetFork, meetForkFromBehind, settleForkFromBehind, settleForkWithLiar } from '../scenarios/fork';
export { admitByCount, admitThroughOtherList } from '../scenarios/gate';
export { addKioskWithoutKeys, pairBehindVoter, retireNeededVoter, returnReplacedVoter, takeNeededVote } from '../scenarios/keys';
export * as learning from '../scenarios/learning';
export { scanWhileLoading } from '../scenarios/loading';
export { loseCounter } from '../scenarios/lostCounter';
export { addMalformedKiosk } from '../scenarios/misuse';
export { printAroundPowerCut, printAroundRefund, scanTwiceAtOnce } from '../scenarios/offline';
export { handOverRestTwice, handOverTwice, handOverWhileCutOff } from '../scenarios/pickUp';
export { addLeftBehindKiosk, meetOtherLog, sellThroughCheckpoints, startOldMinority } from '../scenarios/recovery';
export { removeBeforeSnapshot, removeWithHalfTheHistory } from '../scenarios/roster';
export { withholdForgedNumbers, withholdLentNumbers } from '../scenarios/withheld';
export { jumpAndReturn, YEAR_MS } from '../scenarios/wrongClocks';

export function receiveInvalidVotes(): void {
  const node = new TestReplica(1);
  sendInvalidVotes(node);
  expect(node.applied.slice(1), 'the slots chosen by invalid votes').toEqual([]);
}

export function proposeNoMembers(): void {
  const node = new TestReplica(1);
  node.becomeLeader();
  expect(() => node.propose(configuration()), 'a configuration without members').toThrow();
}

export function findTwoValues(): void {
  const node = new TestReplica(1, [
    BOOTSTRAP_RECORD,
    { t: 'accept', slot: 2, ballot: ballot(1, 2), value: command('older'), commitIndex: 1 },
  ]);
  const ownBallot = node.campaign(ballot(5, 3));
  const entries = [{ slot: 2, ballot: ballot(5, 3), value: command('newer') }];
  node.receive(3, { t: 'promise', ballot: ownBallot, fromSlot: 2, commitIndex: 1, entries });
  expect(node.sentMessages('accept')[0]?.entries[0]?.value, 'the value of the highest ballot').toEqual(command('newer'));
}

export function findValueAtNewMember(): void {
  const node = new TestReplica(1);
  for (const id of [4, 5]) node.step({ type: 'connected', peer: peer(id) });
  const ownBallot = node.becomeLeader();
  const slot = ALPHA + 2;
  const change = { slot: 2, ballot: ownBallot, value: configuration(1, 4, 5) };
  node.receive(2, { t: 'log-page', commitIndex: 2, entries: [change] });
  node.receive(2, { t: 'accepted', ballot: ownBallot, slots: Array.from({ length: ALPHA - 1 }, (_, index) => index + 3) });
  // The barrier is passed before the promise arrives, which reports what an earlier leader has proposed to the new members.
  node.receive(4, { t: 'barrier-ack', ballot: ownBallot, slot: slot - 1 });
  const entries = [{ slot, ballot: ballot(0, 5), value: command('found') }];
  node.receive(4, { t: 'promise', ballot: ownBallot, fromSlot: 2, commitIndex: 1, entries });
  const proposal = node
    .sentMessages('accept')
    .flatMap((accept) => accept.entries)
    .find((entry) => entry.slot === slot);
  expect(proposal?.value, 'the first value of the new members').toEqual(command('found'));
}

export function readWithoutPeers(): void {
  const node = new TestReplica(1);
  const ownBallot = node.becomeLeader();
  node.tick(100);
  node.answerPings(ownBallot);
  // No peer responds from here on, so the read must not be confirmed: the peers may already have another leader.
  node.step({ type: 'read', id: 'stale' });
  expect(node.reads, 'the reads confirmed without a fresh round').toEqual([]);
}

export function leadDuringInstallation(): void {
  const node = new TestReplica(1);
  node.receive(3, { t: 'log-page', commitIndex: 40, entries: [], base: 30 });
  node.receive(3, WHOLE_SNAPSHOT_PAGE);
  expect(node.installs).toHaveLength(1);
  node.answerPings(ZERO_BALLOT);
  node.receive(2, { t: 'hand-over', ballot: ZERO_BALLOT, commitIndex: 1 });
  const { ballot: ownBallot } = node.view;
  const entries = [{ slot: 2, ballot: ballot(0, 2), value: command('found') }];
  node.receive(2, { t: 'promise', ballot: ownBallot, fromSlot: 2, commitIndex: 1, entries });
  node.receive(2, { t: 'accepted', ballot: ownBallot, slots: [2] });
  expect(node.applied.slice(1), 'the slots chosen during the installation').toEqual([]);
}

export function restoreOlderDisk(): void {
  const site = openSite(1);
  const restoreCopy = site.backUpDisk(3);
  for (let sale = 0; sale < 3; sale += 1) sell(site, 3);
  site.crash(3);
  restoreCopy();
  site.start(3);
  site.run(2_000);
}

export function enrolTwoMachines(): void {
  const site = openSite(1);
  for (const inviter of [1, 2]) awaitResult(site, site.enrol(inviter, 4));
}

export function stealKioskWithReserve(): void {
  execute(isolateWithReserve(), 1, { op: 'stolen', kiosks: [3] });
}

export function enrolAtStolenKiosk(): void {
  const [shop, model] = [new ShopState(), new Model()];
  const apply = (value: Value) => model.check(shop.applied + 1, value, shop.apply(shop.applied + 1, value));
  const stamp = { kiosk: 1, clerk: 'ann', issued: 0, at: 0 };
  apply(bootstrap(event('match', 10)));
  apply(batch({ ...stamp, requestId: 'pair', op: 'enrol', ...fakeEnrolment(20, 'honest', 1) }));
  apply(batch({ ...stamp, requestId: 'theft', op: 'stolen', kiosks: [20] }));
  apply(batch({ ...stamp, requestId: 'late', kiosk: 20, op: 'enrol', ...fakeEnrolment(21, 'thief', 20) }));
}

export function restWithReserves(): void {
  const site = openSite(1, { keep: 5 });
  for (const kiosk of [1, 2]) {
    sell(site, kiosk);
    checkIdle(site);
  }
}

/** Opens a site in which kiosk 3 has a reserve, and is cut off. */
function isolateWithReserve() {
  const site = openSite(1, { keep: 10 });
  site.run(5_000);
  site.isolate(3, true);
  site.run(3_000);
  return site;
}

/**
 * Kiosk 3 loses power as it applies the `settle` of its reserve. It restarts offline, with a log in which the reserve is still open. The
 * seed decides whether the ledger's `ended` record has reached the disk.
 */
export function cutPowerAfterSettle(): void {
  for (const seed of ALL_SEEDS) {
    const site = openSite(seed, { keep: 10 });
    site.run(2_000);
    site.onApplied = (kiosk) => {
      if (kiosk !== 3 || site.kiosk(3).shop.reserves.open.some((reserve) => reserve.kiosk === 3)) return;
      site.onApplied = () => {};
      site.runLater(0, () => restartOffline(site, 3));
    };
    execute(site, 1, { op: 'event', action: { kind: 'change', event: 'demo', keep: 0 } });
    site.run(2_000);
    site.buy(3);
    site.run(2_000);
  }
}

export function sellFromCopiedFolder(): void {
  const site = isolateWithReserve();
  const restoreCopy = site.backUpDisk(3);
  sell(site, 3);
  site.crash(3);
  restoreCopy();
  site.kiosk(3).moveFolder();
  site.start(3);
  site.buy(3);
  site.run(3_000);
}

export function printAroundRestart(): void {
  const { site, print } = sellThree(1);
  site.isolate(3, true);
  site.run(1_000);
  print(3);
  restartOffline(site, 3);
  print(3);
}

export function cancelAfterOfflinePrint(): void {
  const { site, print } = sellThree(1);
  site.isolate(3);
  print(3);
  site.cancel(3, 'sold');
  site.run(100);
  reconnect(site);
}

/** Kiosk 1 is offline, and is asked to print a sale while its owner cancels it. */
export function printAtOtherKiosk(): void {
  const { site, sale } = sellThree(1);
  site.isolate(1, true);
  site.run(2_000);
  site.print(1, sale, [1]);
  site.run(1_000);
  awaitResult(site, site.cancel(3, 'sold'));
  reconnect(site);
}

export function printWithoutOwner(): void {
  const { laptop, print } = sellWithoutVote();
  for (const kiosk of [laptop, 1]) print(kiosk);
}

export function scanAroundRestart(): void {
  const { site, scan } = sellThree(1);
  site.isolate(3, true);
  site.run(2_000);
  scan(3);
  restartOffline(site, 3);
  scan(3);
}

export function cancelPrintedSale(): void {
  const { site, print } = sellThree(1);
  print(3);
  awaitResult(site, site.cancel(3, 'sold'));
}

export function refundTwice(): void {
  const { site, sale } = sellThree(1);
  for (const kiosk of [1, 2]) awaitResult(site, site.void(kiosk, sale));
}

export function sellAfterRecovery(): void {
  const { site } = sellThree(1);
  site.run(1_000);
  for (const kiosk of [2, 3]) site.crash(kiosk);
  site.run(3_000);
  site.recover(1);
  site.run(3_000);
  sell(site, 1);
}

export function scanAtTwoGates(): void {
  const { scan } = sellThree(1);
  scan(1);
  scan(2);
}

/** Scans a ticket that was sold offline, before and after its sale is reported, and then tries to refund it. */
export function scanAroundReport(): void {
  const site = isolateWithReserve();
  const { sale, tickets } = sell(site, 3);
  const scan = () =>
    awaitResult(site, site.submit(1, { op: 'admit', action: 'in', sale, event: 'demo', number: tickets[0]!, gate: 'demo' }));
  expect(scan()).toMatchObject({ ok: true, unreported: true });
  reconnect(site);
  scan();
  awaitResult(site, site.void(1, sale));
}

/** An offline gate admits a visitor and checks them out, while another gate admits the same ticket. */
export function checkOutOffline(): void {
  const { site, scan } = sellThree(1);
  execute(site, 3, { op: 'event', action: { kind: 'change', event: 'demo', reentry: true } });
  site.isolate(3);
  expect([scan(3), scan(3, 1, 'out'), scan(1)]).toMatchObject(Array(3).fill({ ok: true }));
  reconnect(site);
  scan(1);
}

/** Two gates admit one ticket while one of them is offline. The next guest's result has the number of people inside. */
export function admitCopyOffline(): void {
  const { site, scan } = sellThree(1);
  site.isolate(3);
  scan(3);
  scan(1);
  reconnect(site);
  expect(scan(1, 2)).toMatchObject({ inside: 3 });
}

/** Sells between the steps of a list that takes places: an import that lacks a part, a whole one, and one that removes a used code. */
export function sellAroundList(): void {
  const site = openSite(1);
  const list = fakeList('a');
  const settings = { events: ['demo'], takesPlaces: true };
  const importCodes = (codes: readonly number[], count = codes.length) => {
    execute(site, 1, { ...list, action: { kind: 'stage', draft: 'one', isFirst: true, digests: fakeDigests(codes) } });
    awaitResult(site, site.submit(1, { ...list, action: { kind: 'change', ...settings, draft: { id: 'one', count } } }));
    sell(site, 2);
  };
  execute(site, 1, { ...list, action: { kind: 'create', ...settings } });
  importCodes([1], 3);
  importCodes([1, 2, 3]);
  execute(site, 3, { op: 'admit', action: 'in', list: list.list, event: 'demo', number: 1, gate: 'demo' });
  importCodes([3]);
}

export { mergeFacts } from '../scenarios/merge';

/** Another log has refunded ticket 1 of a sale that both have, sold and refunded it again, and admitted ticket 2. The reference model watches. */
export function handInRefunds(): void {
  const [shop, model] = [new ShopState(), new Model()];
  const apply = (value: Value) => model.check(shop.applied + 1, value, shop.apply(shop.applied + 1, value));
  const stamp = { kiosk: 1, clerk: 'ann', at: 0 };
  const reversal = { ...stamp, ticketIndexes: [0], status: 'void' as const, shift: null, approver: null, reason: null };
  const handIn = (requestId: string, id: string, numbers: number[]) => {
    const payment = { kind: 'card' as const, given: 1_200 * numbers.length, change: 0, rounding: 0 };
    const items = [{ event: 'match', category: 'adult', categoryName: 'Adult', price: 1_200, tickets: numbers }];
    const sale = { ...stamp, sale: id, requestId: id, shift: null, secret: 7, payment, remaining: 0, items };
    const history = { reversals: [reversal], admissions: numbers.length > 1 ? [{ ...stamp, ticketIndex: 1 }] : [] };
    apply(batch({ op: 'import', ...stamp, requestId, issued: 0, sale, history }));
  };
  apply(bootstrap(event('match', 10)));
  apply(batch({ ...buy('2.1', '2 match'), secret: 7 }));
  handIn('first', '2.1', [1, 2]);
  apply(batch(buy('next', '1 match')));
  handIn('second', '90.1', [3]);
  apply(
    batch({
      op: 'admit',
      ...stamp,
      requestId: 'scan',
      issued: 0,
      action: 'in',
      sale: '2.1',
      event: 'match',
      number: 2,
      secret: 7,
      gate: 'match',
    }),
  );
}

/** Sells two season tickets, although one of the games has only one place. The reference model watches. */
export function sellSeasonTickets(): void {
  const [shop, model] = [new ShopState(), new Model()];
  const apply = (value: Value) => model.check(shop.applied + 1, value, shop.apply(shop.applied + 1, value));
  const stamp = { kiosk: 1, clerk: 'ann', issued: 0, at: 0 };
  const terms = { id: 'season', name: 'Season', price: 2_000, tickets: [{ category: 'adult', n: 1 }], events: ['match', 'final'] };
  apply(bootstrap(event('match', 10), event('final', 1)));
  apply(batch({ op: 'package', ...stamp, requestId: 'make', action: { kind: 'create', ...terms } }));
  for (const requestId of ['first', 'second'])
    apply(batch({ op: 'buy', ...stamp, requestId, items: [], packages: [{ package: 'season', n: 1 }] }));
}
