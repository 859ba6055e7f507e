// @slow: it runs for seconds.

import { describe, expect, it } from 'vitest';
import { commandsIn } from '../../core/formats/values';
import { checkIdle } from '../idle';
import type { Site } from '../site';
import { awaitResult, openSite, SEEDS, waitUntil } from './harness';
import { addStolenKiosk, delayOwnAddition, listMembers, removeBeforeSnapshot, removeWithHalfTheHistory } from './roster';

/** Starts recording the `change` and `stolen` commands that reach the log, and returns the growing list. Each item is "clerk op". */
function recordCommands(site: Site): readonly string[] {
  const commands: string[] = [];
  let lastSlot = site.checker.length;
  site.onApplied = (_, { slot, value }) => {
    if (slot <= lastSlot) return;
    lastSlot = slot;
    for (const command of commandsIn(value))
      if (command.op === 'change' || command.op === 'stolen')
        commands.push(`${command.clerk} ${command.op === 'change' ? command.change.kind : command.op}`);
  };
  return commands;
}

describe.each(SEEDS)('with seed %i', (seed) => {
  it('machines that are enrolled together add themselves with one command each, also to a site of one', () => {
    const site = openSite(seed, { initialMembers: 1 });
    const commands = recordCommands(site);
    for (const newcomer of [site.addMachine(), site.addMachine()]) site.enrol(1, newcomer);
    waitUntil(site, () => listMembers(site).length === 3);
    checkIdle(site);
    expect(commands).toEqual(['kiosk add', 'kiosk add']);
  });

  it('a machine that has no link with the leader waits without filling the log', () => {
    const site = openSite(seed);
    const commands = recordCommands(site);
    const newcomer = site.addMachine();
    site.cut(newcomer, site.leader()!);
    site.enrol(1, newcomer);
    site.run(20_000);
    site.heal();
    waitUntil(site, () => listMembers(site).includes(newcomer));
    checkIdle(site);
    expect(commands).toEqual(['kiosk add']);
  });

  it('a machine that never comes blocks no other change, and gets no vote once that is withdrawn', () => {
    expect(delayOwnAddition(seed)).toEqual([1, 2, 3]);
  });

  it('a stolen leader that keeps running is removed, and its reserve is written off', () => {
    const site = openSite(seed, { keep: 10, capacity: 100 });
    waitUntil(site, () => site.kiosk(1).shop.reserves.open.length === 3);
    const commands = recordCommands(site);
    const thief = site.leader()!;
    const others = [1, 2, 3].filter((id) => id !== thief);
    site.lockOut(others[0]!, thief);
    expect(awaitResult(site, site.submit(others[0]!, { op: 'stolen', kiosks: [thief] }))).toMatchObject({ reserves: [expect.any(String)] });
    waitUntil(site, () => listMembers(site).length === 2);
    checkIdle(site);
    expect([listMembers(site), commands]).toEqual([others, ['ann stolen', 'kiosk remove']]);
    expect(site.kiosk(others[1]!).shop.events()[0]).toMatchObject({ remaining: 90, heldBack: 10 });
    expect(awaitResult(site, site.buy(others[0]!))).toMatchObject({ ok: true });
  });

  it('two stolen members of five are removed one after the other', () => {
    const site = openSite(seed, { initialMembers: 5 });
    const commands = recordCommands(site);
    site.submit(1, { op: 'stolen', kiosks: [4, 5] });
    waitUntil(site, () => listMembers(site).length === 3);
    checkIdle(site);
    expect(commands).toEqual(['ann stolen', 'kiosk remove', 'kiosk remove']);
  });

  it('a member is not removed while only half of the others have the whole history', () => {
    expect(removeWithHalfTheHistory(seed)).toEqual([1, 2]);
  });

  it('a member that needs a snapshot does not count as having the whole history', () => {
    expect(removeBeforeSnapshot(seed)).toEqual([1, 3]);
  });

  it('a stolen member is removed even if the others lack the history, because they can no longer get it', () => {
    const site = openSite(seed);
    for (const id of [1, 2]) site.kiosk(id).input({ type: 'history', firstSlot: 2 });
    site.submit(1, { op: 'stolen', kiosks: [3] });
    waitUntil(site, () => listMembers(site).length === 2);
  });

  it('a theft that was marked without a majority is entered after a restart and a recovery', () => {
    const site = openSite(seed, { initialMembers: 2, keep: 10, capacity: 100 });
    waitUntil(site, () => site.kiosk(1).shop.reserves.open.length === 2);
    checkIdle(site);
    site.lockOut(1, 2);
    site.crash(1);
    site.start(1);
    site.run(3_000);
    site.recover(1);
    waitUntil(site, () => site.kiosk(1).shop.roster.isStolen(2));
    expect(site.kiosk(1).shop.reserves.all).toContainEqual(expect.objectContaining({ kiosk: 2, state: 'stolen' }));
  });

  it('a theft ends the wait of a request to add that kiosk', () => {
    const site = openSite(seed, { kiosks: 4 });
    site.crash(4);
    const addition = site.changeMembership(2, 'add', 4);
    site.run(1_000);
    site.submit(1, { op: 'stolen', kiosks: [4] });
    expect(awaitResult(site, addition)).toMatchObject({ ok: false, said: { code: 'kiosk_stolen' } });
  });

  it('a stolen kiosk is not added, even while it is linked', () => {
    expect(addStolenKiosk(seed)).toMatchObject({ ok: false, said: { code: 'kiosk_stolen' } });
  });
});
