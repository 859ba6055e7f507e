import { describe, expect, it } from 'vitest';
import { FREE_EPOCHS } from '../log/epochs';
import { member } from '../paxos/fixtures';
import { addManager } from '../simulator/attacks';
import { fakeEnrolment, recovery } from './fixtures';
import { findSignerStanding, listDepartures } from './signers';
import { unpackHeader } from './snapshotHeader';
import { RESERVE_ID, TestBoxOffice } from './testing/office';
import { Tickets } from './tickets';

function openSite() {
  const office = new TestBoxOffice();
  office.setMembers(1, 2, 3);
  const enrol = (kiosk: number, keys = `machine${kiosk}`, by = 1, fields: object = {}) =>
    office.execute({ op: 'enrol', kiosk: by, ...fakeEnrolment(kiosk, keys, by), ...fields });
  const steal = (kiosks: number[], kiosk = 2) => office.execute({ op: 'stolen', kiosk, kiosks });
  return { office, enrol, steal };
}

const refusal = (code: string) => ({ ok: false, said: { code } });

it('a snapshot has no roster until a kiosk is enrolled or stolen', () => {
  expect(unpackHeader(openSite().office.tickets.snapshot())).not.toHaveProperty('roster');
});

it('starts no epoch at a command that only repeats what the log has, because every hello carries all epochs', () => {
  const { office, enrol, steal } = openSite();
  const addMember = () => office.execute({ op: 'change', kiosk: 2, change: { kind: 'add', kiosk: 1 }, outcome: 'already' });
  const run = () => [enrol(4), enrol(5), steal([3]), addMember()];
  const before = office.tickets.epochs.length;
  expect([...run(), ...run()].filter((result) => !result?.ok)).toEqual([]);
  expect([office.tickets.epochs.length - before, office.tickets.matchesEpochs]).toEqual([3, true]);
});

it('keeps the last epochs for barring kiosks', () => {
  const { office, enrol, steal } = openSite();
  office.tickets.epochs = new Array(FREE_EPOCHS - 1).fill(office.tickets.epochs.at(-1));
  expect([enrol(4), enrol(5), steal([3])]).toMatchObject([{ ok: true }, refusal('too_many_changes'), { ok: true }]);
  const withdrawal = office.execute({ op: 'change', kiosk: 2, change: { kind: 'remove', kiosk: 4 }, outcome: 'not_allowed' });
  expect([withdrawal, findSignerStanding(office.tickets, 4)]).toMatchObject([{ ok: true }, 'retired']);
});

describe('a recovery', () => {
  /** Kiosks 1 to 3 are members, and 4 and 5 are joining. The log has never heard of 6 to 8. */
  function recover(departures: object) {
    const site = openSite();
    for (const kiosk of [4, 5]) site.enrol(kiosk);
    site.office.apply({ ...recovery(), members: [member(2)], ...departures });
    const describeKiosks = () => {
      const tickets = new Tickets(site.office.tickets.snapshot());
      return [1, 2, 3, 4, 5, 6, 7, 8]
        .map((kiosk) => (tickets.roster.isDropped(kiosk) ? 'dropped' : findSignerStanding(tickets, kiosk)))
        .join(' ');
    };
    return { ...site, describeKiosks };
  }

  it('bars the kiosks that it names, and drops the others that were members or joining', () => {
    const { office, describeKiosks } = recover({ retired: [3, 5, 6], stolen: [7] });
    expect(describeKiosks()).toBe('dropped trusted retired dropped retired retired stolen trusted');
    expect(office.tickets.epochs.at(-1)!.barred).toEqual([7, 1, 3, 4, 5, 6]);
  });

  it('withholds the reserve of a kiosk that it names as stolen', () => {
    expect(recover({ stolen: [1] }).office.tickets.reserves.get(RESERVE_ID)).toMatchObject({ state: 'stolen' });
  });

  it('lets a retired kiosk be added again, but gives its number to nobody else', () => {
    const { office, enrol, describeKiosks } = recover({ retired: [3, 5, 6] });
    expect([enrol(6, 'other', 2), enrol(5, 'machine5', 2)]).toMatchObject([refusal('number_taken'), { ok: true }]);
    office.setMembers(1, 2, 3, 6);
    expect(describeKiosks()).toBe('trusted trusted trusted dropped trusted trusted trusted trusted');
    office.apply({ ...recovery(), generation: 3, members: [member(2)] });
    expect(describeKiosks()).toBe('dropped trusted dropped dropped dropped dropped trusted trusted');
  });

  it('is not undone by a refused removal', () => {
    const { office, describeKiosks } = recover({ retired: [6] });
    const before = describeKiosks();
    for (const kiosk of [4, 6]) office.execute({ op: 'change', kiosk: 2, change: { kind: 'remove', kiosk }, outcome: 'unknown_kiosk' });
    expect([describeKiosks(), office.tickets.matchesEpochs]).toEqual([before, true]);
  });

  it('names neither its own kiosk, nor one that was added again after the keyring was saved', () => {
    const { office } = openSite();
    office.setMembers(1, 2);
    const before = office.tickets.epochs;
    office.apply({ ...recovery(), at: 1_000 });
    office.setMembers(1, 2, 3);
    const { tickets } = office;
    const list = (epochs: typeof before) => listDepartures(tickets, { retired: [2, 3, 6], stolen: [2, 7], epochs }, 2);
    const later = { ...before[0]!, slot: tickets.applied + 1, hash: 'later' };
    expect(list(before)).toEqual({ retired: [6], stolen: [7] });
    // This log may be an abandoned branch, although it has a recovery that the keyring's lacks.
    for (const start of [before, tickets.epochs]) expect(list([...start, later])).toEqual({ retired: [3, 6], stolen: [7] });
  });

  it('names a kiosk that joined in the restored log, if the keyring is from an earlier restore of an older backup', () => {
    const { office } = openSite();
    const epochs = [...office.tickets.epochs, { slot: office.tickets.applied + 1, hash: 'the earlier restore' }];
    office.setMembers(1, 2, 3, 4);
    expect(listDepartures(office.tickets, { retired: [4], stolen: [], epochs }, 2)).toEqual({ retired: [4] });
  });
});

describe('enrol', () => {
  it('records who enrolled a kiosk, and lets it join until it is a member', () => {
    const { office, enrol } = openSite();
    enrol(4, 'new', 2, { clerk: 'ann', approver: 'mia' });
    expect(office.tickets.roster.get(4)).toMatchObject({ enrolment: { by: 2 }, clerk: 'mia' });
    expect(office.tickets.roster.isJoining(4)).toBe(true);
    office.setMembers(1, 2, 3, 4);
    expect(office.tickets.roster.isJoining(4)).toBe(false);
  });

  it('lets no kiosk join after a recovery, which may have lost its retirement', () => {
    const { office, enrol } = openSite();
    enrol(4);
    office.tickets.apply(office.tickets.applied + 1, recovery());
    expect([office.tickets.roster.isJoining(4), office.tickets.roster.isDropped(4)]).toEqual([false, true]);
    enrol(4);
    expect([office.tickets.roster.isJoining(4), office.tickets.roster.isDropped(4)]).toEqual([true, false]);
  });

  it('gives a number to one machine, and a machine one number', () => {
    const { office, enrol, steal } = openSite();
    expect([enrol(4), enrol(4, 'machine4', 2)]).toMatchObject([{ ok: true }, { ok: true }]);
    expect(office.tickets.roster.enrolledKiosks).toMatchObject([{ enrolment: { kiosk: 4, by: 1 } }]);
    office.setMembers(1, 2);
    steal([6]);
    for (const result of [enrol(4, 'other'), enrol(5, 'machine4'), enrol(2), enrol(3), enrol(6)])
      expect(result).toMatchObject(refusal('number_taken'));
  });

  it('must be signed by the member that issues it, which is not stolen', () => {
    const { enrol, steal } = openSite();
    steal([3]);
    expect(enrol(4, 'new', 3)).toMatchObject(refusal('kiosk_stolen'));
    expect(enrol(4, 'new', 7)).toMatchObject(refusal('members_only'));
    expect(enrol(4, 'new', 1, { kiosk: 2 })).toMatchObject(refusal('enrolment_of_other'));
  });

  it('is refused while the site has nine members', () => {
    const { office, enrol } = openSite();
    office.setMembers(1, 2, 3, 4, 5, 6, 7, 8, 9);
    expect(enrol(10)).toMatchObject(refusal('site_full'));
  });
});

describe('stolen', () => {
  it('writes off the reserve, and lends the kiosk no other', () => {
    const { office, steal } = openSite();
    expect([steal([1]), steal([1])]).toMatchObject([{ reserves: [RESERVE_ID] }, { ok: true, reserves: [] }]);
    office.settle();
    expect(office.lend(RESERVE_ID)).toMatchObject(refusal('kiosk_stolen'));
    expect(office.matchEvent).toMatchObject({ heldBack: 10, remaining: 90 });
  });

  it('refuses what the kiosk has left with an earlier leader, also if it was only joining', () => {
    const { office, enrol, steal } = openSite();
    enrol(4);
    steal([4]);
    const addClerk = (kiosk: number) => office.execute({ ...addManager(kiosk), issued: office.tickets.applied });
    expect([addClerk(4), office.tickets.clerks.size, addClerk(2)]).toMatchObject([refusal('kiosk_stolen'), 0, { ok: true }]);
  });

  it('ends the reset code, and takes no new one that the thief may have sent', () => {
    const { office, steal } = openSite();
    const hash = 'a'.repeat(64);
    const setCode = (kiosk: number) => office.execute({ op: 'reset-code', kiosk, hash });
    setCode(2);
    steal([3]);
    expect(office.tickets.resetCodeHash).toBeNull();
    expect(setCode(2)).toMatchObject(refusal('change_pending'));
    office.setMembers(1, 2);
    expect([setCode(3), setCode(2)]).toMatchObject([refusal('kiosk_stolen'), { ok: true }]);
    steal([3], 1);
    expect(office.tickets.resetCodeHash).toBe(hash);
  });

  it('always leaves a member that is not stolen', () => {
    const { office, steal } = openSite();
    expect(steal([1, 2], 2)).toMatchObject(refusal('stolen_self'));
    expect(steal([1, 2, 3], 7)).toMatchObject(refusal('members_only'));
    expect([steal([1, 3], 2), steal([2], 1)]).toMatchObject([{ ok: true }, refusal('kiosk_stolen')]);
    expect(office.tickets.roster.stolenKiosks).toEqual([1, 3]);
  });
});
