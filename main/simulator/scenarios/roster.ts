import { expect } from 'vitest';
import type { Site } from '../site';
import { awaitResult, openSite } from './harness';

export function listMembers(site: Site): readonly number[] {
  return site.checker.members.map(({ node }) => node);
}

/** Asks to add a kiosk that the log lists as stolen. Returns the result. */
export function addStolenKiosk(seed: number) {
  const site = openSite(seed, { kiosks: 4 });
  awaitResult(site, site.submit(1, { op: 'stolen', kiosks: [4] }));
  return awaitResult(site, site.changeMembership(2, 'add', 4));
}

/**
 * Withdraws the vote of a joining kiosk, and then delivers that kiosk's own request to be added, as if the network had delayed it. Returns the members
 * afterwards.
 */
export function delayOwnAddition(seed: number): readonly number[] {
  const site = openSite(seed);
  const newcomer = site.addMachine();
  site.crash(newcomer);
  awaitResult(site, site.enrol(1, newcomer));
  expect(awaitResult(site, site.changeMembership(1, 'remove', newcomer))).toMatchObject({ ok: true });
  site.start(newcomer);
  site.run(2_000);
  const fields = { requestId: 'auto:late', kiosk: newcomer, clerk: 'kiosk', issued: 1, at: 0 };
  site.kiosk(newcomer).input({ type: 'propose', command: { op: 'change', change: { kind: 'add', kiosk: newcomer }, ...fields } });
  site.run(5_000);
  return listMembers(site);
}

/** Asks to remove kiosk 3 while kiosk 2 lacks the start of the history, and returns the members once it has that. */
export function removeWithHalfTheHistory(seed: number): readonly number[] {
  const site = openSite(seed);
  site.kiosk(2).input({ type: 'history', firstSlot: 2 });
  site.run(3_000);
  site.changeMembership(1, 'remove', 3);
  site.run(3_000);
  if (listMembers(site).length < 3) throw new Error('a member is removed while half of the others lack the history');
  site.kiosk(2).input({ type: 'history', firstSlot: 1 });
  awaitResult(site, site.changeMembership(1, 'remove', 3));
  return listMembers(site);
}

/** Asks to remove kiosk 2 while kiosk 3 has the start of the history, but needs a snapshot. Returns the members once it has loaded all. */
export function removeBeforeSnapshot(seed: number): readonly number[] {
  const site = openSite(seed, { snapshotEvery: 10, priorities: new Map([[1, 1]]) });
  site.run(1_000);
  site.crash(3);
  for (let sale = 0; sale < 60; sale += 1) awaitResult(site, site.buy(1, 1));
  // For now, the snapshot is lost on its way.
  const send = site.send.bind(site);
  site.send = (from, to, message) => {
    if (message.t !== 'snapshot-page') send(from, to, message);
  };
  site.start(3);
  site.run(3_000);
  const removal = site.changeMembership(1, 'remove', 2);
  removal.retries = true;
  site.run(3_000);
  if (listMembers(site).length < 3) throw new Error('a member is removed while half of the others lack the history');
  site.send = send;
  awaitResult(site, removal, 60_000);
  return listMembers(site);
}
