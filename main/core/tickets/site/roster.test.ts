// @slow: it runs for seconds.

import { describe, expect, it } from 'vitest';
import type { Command } from '../../../../shared/commands';
import { KEY_STATES, type KeyRecord, KNOWN_KEYS_MAX, listKiosksIn } from '../../../../shared/domain/site/keys';
import { byDepth } from '../../../../shared/testing/depth';
import { ALPHA, NO_OP } from '../../../paxos';
import { member } from '../../../paxos/fixtures';
import { Random } from '../../../simulator/random';
import { FREE_EPOCHS } from '../../formats/epochs';
import type { Value } from '../../formats/values';
import { batch, bootstrap, change, event, fakeEnrolment, fakeKey, PIN, recovery } from '../fixtures';
import { ShopState } from '../shopState';
import { Model } from '../testing/model';
import { RESERVE_ID, TestBoxOffice } from '../testing/office';

/** Kiosks 1 to 3 are in the site file, and vote. */
function openSite() {
  const office = new TestBoxOffice();
  office.setMembers(1, 2, 3);
  const enrol = (kiosk: number, keys = `machine${kiosk}`, by = 1, fields: object = {}) =>
    office.execute({ op: 'enrol', kiosk: by, ...fakeEnrolment(kiosk, keys, by), ...fields });
  const steal = (kiosks: number[], kiosk = 2) => office.execute({ op: 'stolen', kiosk, kiosks });
  const apply = (kind: 'remove' | 'retire', kiosk: number) => office.execute({ op: 'change', change: { kind, kiosk }, outcome: 'done' });
  const handIn = (...keys: KeyRecord[]) => office.execute({ op: 'import', kiosk: 2, sale: SALE, keys });
  const listStates = () => office.shop.roster.keys.map(({ enrolment, state }) => `${enrolment.kiosk} ${state}`).join(', ');
  return { office, enrol, steal, apply, handIn, listStates };
}

const SALE = new TestBoxOffice().sellOffline('offline', '1 match');
const refusal = (code: string) => ({ ok: false, said: { code } });

/** Generates an entry that changes keys or votes. Numbers and keys often clash. */
function drawValue(random: Random, { applied, roster, members, memberships }: ShopState): Value {
  const drawKiosk = () => random.int(1, 7);
  const drawKey = (kiosk = drawKiosk()) =>
    fakeKey(kiosk, random.pick([...KEY_STATES, 'known']), `${random.pick(['site', 'other'])}${kiosk}`);
  const known = listKiosksIn(roster.keys, 'known');
  const self = known.length > 0 && random.chance(0.8) ? random.pick(known) : drawKiosk();
  const base = { requestId: `r${applied}`, kiosk: self, clerk: 'ann', issued: applied, at: 0 };
  const kiosk = drawKiosk();
  const { enrolment } = drawKey(kiosk);
  const kind = random.pick(['add', 'remove', 'retire'] as const);
  const voters = [...members.filter(({ node }) => node !== kiosk), ...(kind === 'add' ? [member(kiosk)] : [])];
  const enrol: Command = {
    op: 'enrol',
    ...base,
    ...fakeEnrolment(kiosk, 'new', self),
    enrolment: { ...enrolment, by: self },
    votes: random.chance(0.5),
  };
  const configuration: Value =
    voters.length === 0 ? NO_OP : { kind: 'configuration', command: change('', kind, kiosk, base), members: voters };
  const generation = memberships.at(-1)!.generation + 1;
  // The slot in which a configuration takes over is the first that can have the next one.
  if (applied + 1 === memberships.at(-1)!.slot + ALPHA && random.chance(0.5)) return configuration;
  if (random.chance(0.02)) return { ...recovery(), generation, members: [member(self)], keys: [drawKey(), drawKey()] };
  if (random.chance(0.7)) return NO_OP;
  return random.pick([
    ...[configuration, batch(enrol), batch(enrol), batch(enrol)],
    batch(change('', kind, kiosk, { ...base, outcome: random.pick(['done', 'already', 'needed'] as const) })),
    random.chance(0.5)
      ? batch({ op: 'stolen', ...base, kiosks: [kiosk] })
      : batch({ op: 'import', ...base, sale: SALE, history: { reversals: [], admissions: [] }, keys: [drawKey(), drawKey()] }),
  ]);
}

it('in any log, keys move as the model predicts and never back, and each move starts an epoch', () => {
  const reached = new Set<string>();
  for (let seed = 0; seed < byDepth({ quick: 40, all: 100, nightly: 2_000 }); seed += 1) {
    const [random, model] = [new Random(seed), new Model()];
    let shop = new ShopState();
    let value: Value = {
      ...bootstrap(event('match', 100)),
      members: [1, 2, 3].map((kiosk) => member(kiosk)),
      enrolments: [1, 2, 3, 4].map((kiosk) => fakeKey(kiosk).enrolment),
    };
    for (let slot = 1; slot <= 5 * ALPHA; slot += 1, value = drawValue(random, shop)) {
      const [before, where] = [shop.roster.keys, `seed ${seed}, slot ${slot}`];
      model.check(slot, value, shop.apply(slot, value));
      if (slot % 20 === 0) shop = new ShopState(shop.snapshot());
      const { roster } = shop;
      const kiosks = listKiosksIn(roster.keys, ...KEY_STATES);
      const actual = [kiosks.map((kiosk) => [kiosk, roster.stateOf(kiosk)]), roster.state().joining, shop.matchesEpochs];
      expect(actual, where).toEqual([[...model.keyStates], [...model.joining], true]);
      for (const [index, { enrolment, state }] of before.entries()) {
        const now = roster.keys[index]!;
        const isForward = now.enrolment.link === enrolment.link && KEY_STATES.indexOf(now.state) >= KEY_STATES.indexOf(state);
        if (!isForward) expect.fail(`${where}: the key of kiosk ${enrolment.kiosk} goes back`);
        if (now.state !== state) reached.add(`${state} ${now.state}`);
      }
    }
  }
  expect(reached.size, 'every step forward').toBe(6);
});

it('starts no epoch at a command that only repeats what the log has, because every hello carries all epochs', () => {
  const { office, enrol, steal } = openSite();
  const addMember = () => office.execute({ op: 'change', kiosk: 2, change: { kind: 'add', kiosk: 1 }, outcome: 'already' });
  const run = () => [enrol(4), enrol(5), steal([3]), addMember()];
  const before = office.shop.epochs.length;
  expect([...run(), ...run()].filter((result) => !result?.ok)).toEqual([]);
  expect([office.shop.epochs.length - before, office.shop.matchesEpochs]).toEqual([3, true]);
});

it('keeps the last epochs for revocations', () => {
  const { office, enrol, steal, apply, handIn, listStates } = openSite();
  office.shop.site.epochs = new Array(FREE_EPOCHS - 1).fill(office.shop.epochs.at(-1));
  expect([enrol(4), enrol(5)]).toMatchObject([{ ok: true }, refusal('too_many_changes')]);
  expect([steal([3]), apply('retire', 4), handIn(fakeKey(6))]).toMatchObject(Array(3).fill({ ok: true }));
  expect(listStates()).toBe('1 known, 2 known, 3 stolen, 4 retired');
});

it("revokes a retired member's key only once the others vote without it, even if that slot has the next configuration", () => {
  const { office, listStates } = openSite();
  office.apply({ kind: 'configuration', command: change('first', 'retire', 3), members: [member(1), member(2)] });
  for (let count = 1; count < ALPHA; count += 1) office.apply(NO_OP);
  expect(listStates()).toBe('1 known, 2 known, 3 known');
  office.retire(2);
  expect(listStates()).toBe('1 known, 2 retired, 3 retired');
});

it('takes only unknown keys from a hand-in, and lets none of them link', () => {
  const { steal, handIn, listStates } = openSite();
  steal([3]);
  handIn(fakeKey(1, 'stolen'), fakeKey(3), fakeKey(4), fakeKey(5, 'stolen'), fakeKey(2, 'known', 'other'));
  expect(listStates()).toBe('1 known, 2 known, 3 stolen, 4 left_behind, 5 stolen, 2 retired');
});

describe('a recovery', () => {
  it("takes the survivor's keyring, leaves every other key behind, and gives no number again", () => {
    const { office, enrol, listStates } = openSite();
    enrol(4);
    office.apply({ ...recovery(), members: [member(2)], keys: [fakeKey(3, 'retired'), fakeKey(5), fakeKey(6, 'stolen')] });
    expect(listStates()).toBe('1 left_behind, 2 known, 3 retired, 4 left_behind, 5 left_behind, 6 stolen');
    expect([enrol(4, 'machine4', 2), enrol(5, 'other', 2)]).toMatchObject(Array(2).fill(refusal('number_taken')));
    expect([enrol(7, 'new', 1), office.shop.roster.isJoining(4)]).toMatchObject([refusal('kiosk_left_behind'), false]);
  });

  it('withholds the reserve of a kiosk that it names as stolen', () => {
    const { office } = openSite();
    office.apply({ ...recovery(), members: [member(2)], keys: [fakeKey(1, 'stolen')] });
    expect(office.shop.reserves.get(RESERVE_ID)).toMatchObject({ state: 'stolen' });
  });
});

describe('enrol', () => {
  it('records who enrolled a kiosk, and lets it join until it is a member', () => {
    const { office, enrol } = openSite();
    enrol(4, 'new', 2, { clerk: 'ann', approver: 'mia' });
    expect(office.shop.roster.get(4)).toMatchObject({ enrolment: { by: 2 }, clerk: 'mia' });
    expect(office.shop.roster.isJoining(4)).toBe(true);
    office.setMembers(1, 2, 3, 4);
    expect(office.shop.roster.isJoining(4)).toBe(false);
  });

  it('gives a number to one machine, and a machine one number', () => {
    const { office, enrol, steal } = openSite();
    expect([enrol(4), enrol(4, 'machine4', 2)]).toMatchObject([{ ok: true }, { ok: true }]);
    expect(office.shop.roster.enrolledKiosks).toMatchObject([{ enrolment: { kiosk: 4, by: 1 } }]);
    steal([3]);
    for (const result of [enrol(4, 'other'), enrol(5, 'machine4'), enrol(2, 'site2'), enrol(3)])
      expect(result).toMatchObject(refusal('number_taken'));
  });

  it('must be signed by the kiosk that issues it, which needs no vote, but a key that is not revoked', () => {
    const { office, enrol, steal } = openSite();
    steal([3]);
    office.retire(1);
    expect(enrol(4, 'new', 3)).toMatchObject(refusal('kiosk_stolen'));
    expect(enrol(4, 'new', 1)).toMatchObject(refusal('kiosk_retired'));
    expect(enrol(4, 'new', 1, { kiosk: 2 })).toMatchObject(refusal('enrolment_of_other'));
    expect([enrol(4, 'new', 2, { votes: false }), enrol(5, 'newer', 4)]).toMatchObject([{ ok: true }, { ok: true }]);
  });

  it('is refused while the site has 32 known keys', () => {
    const { enrol, apply } = openSite();
    for (let kiosk = 4; kiosk <= KNOWN_KEYS_MAX; kiosk += 1) expect(enrol(kiosk)).toMatchObject({ ok: true });
    expect([apply('remove', 4), enrol(33)]).toMatchObject([{ ok: true }, refusal('site_full')]);
    expect([apply('retire', 4), enrol(33)]).toMatchObject([{ ok: true }, { ok: true }]);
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
    const action = { kind: 'add', target: 'eve', name: 'Eve', permissions: ['clerks'], pin: PIN };
    const addClerk = (kiosk: number) => office.execute({ op: 'clerk', kiosk, action });
    expect([addClerk(4), office.shop.clerks.size, addClerk(2)]).toMatchObject([refusal('kiosk_stolen'), 0, { ok: true }]);
  });

  it('ends the reset code, and takes no new one that the thief may have sent', () => {
    const { office, steal } = openSite();
    const hash = 'a'.repeat(64);
    const setCode = (kiosk: number) => office.execute({ op: 'reset-code', kiosk, hash });
    setCode(2);
    steal([3]);
    expect(office.shop.resetCodeHash).toBeNull();
    expect(setCode(2)).toMatchObject(refusal('change_pending'));
    office.setMembers(1, 2);
    expect([setCode(3), setCode(2)]).toMatchObject([refusal('kiosk_stolen'), { ok: true }]);
    steal([3], 1);
    expect(office.shop.resetCodeHash).toBe(hash);
  });

  it('always leaves a member that is not stolen', () => {
    const { enrol, steal, listStates } = openSite();
    enrol(4);
    expect(steal([1, 2], 2)).toMatchObject(refusal('stolen_self'));
    expect([steal([1, 2, 3], 4), steal([1, 7])]).toMatchObject([refusal('stolen_all_members'), refusal('no_such_kiosk')]);
    expect([steal([1, 3], 4), steal([2], 1)]).toMatchObject([{ ok: true }, refusal('kiosk_stolen')]);
    expect(listStates()).toBe('1 stolen, 2 known, 3 stolen, 4 known');
  });
});
