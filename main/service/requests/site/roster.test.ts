import { describe, expect, it, vi } from 'vitest';
import { requestSchema } from '../../../../shared/api/requests';
import type { Command } from '../../../../shared/commands';
import { KNOWN_KEYS_MAX, listKiosksIn } from '../../../../shared/domain/site/keys';
import type { Outcome } from '../../../core/engine';
import { fakeLookUps } from '../../../core/engine/testing/lookUps';
import { batch, fakeEnrolment, fakeKey } from '../../../core/tickets/fixtures';
import { TestBoxOffice } from '../../../core/tickets/testing/office';
import { AddressBook } from '../../../io/mesh/addresses';
import { Keyring } from '../../../io/site/keyring';
import { derivePublicKeys, enrolRoot, generateKeys, signEnrolment } from '../../../io/site/keys';
import type { HandlerDeps } from '../handler';
import { Submitter } from '../submitter';
import { createInviter, handleInvite } from './invite';
import { changeMembers } from './membership';
import { enrolKiosk, lockOutStolen, sendStolen } from './roster';

const UID = 'uid00000';
const KEYS = [1, 2, 3, 4].map(() => generateKeys());

/** Kiosk 1 of the members 1 to 3. The site file also has kiosk 4. Kiosk 1 has enrolled 2, 2 has enrolled 3, and 3 has enrolled 4. */
function openKiosk() {
  const pins = KEYS.map((keys, index) =>
    index === 0
      ? enrolRoot(UID, 1, keys)
      : signEnrolment(UID, { kiosk: index + 1, ...derivePublicKeys(keys), by: index }, KEYS[index - 1]!.signing),
  );
  const office = new TestBoxOffice(pins);
  office.setMembers(1, 2, 3);
  const keyring = new Keyring(UID, pins);
  const site = { uid: UID, members: [1, 2, 3], kiosks: pins.map(({ kiosk }) => ({ id: kiosk, name: '', host: '127.0.0.1', port: kiosk })) };
  const apply = (command: Command): Outcome => ({ kind: 'applied', result: office.apply(batch(command))!, slot: null, own: true });
  const network = { respond: apply };
  const parts = {
    log() {},
    self: site.kiosks[0],
    files: {
      site,
      keyring,
      keys: KEYS[0],
      isKeyringSaved: true,
      saveKeyring: async () => keyring.add(office.shop.roster.keys),
    },
    engine: {
      problem: null,
      siteTime: 0,
      lookUp: (id: string) => fakeLookUps(office.shop).lookUp(id),
      get shop() {
        return office.shop;
      },
    },
    driver: { confirm: async () => true, request: async (command: Command) => network.respond(command) },
    links: { addresses: new AddressBook(site as never, 1) },
    feed: { view: { role: 'leader' }, sharedView: { reserve: null, notSellingCause: null } },
  } as unknown as HandlerDeps;
  const deps = { ...parts, submitter: new Submitter(parts), inviter: createInviter(parts) };
  const steal = async (...kiosks: number[]) => {
    const command = await lockOutStolen(
      { op: 'stolen', kiosks },
      { requestId: kiosks.join('-'), kiosk: 1, clerk: 'ann', issued: 0, at: 0 },
      deps,
    );
    return 'ok' in command ? command : (await sendStolen(command, deps, {})).response;
  };
  const enrol = (keys = generateKeys()) =>
    enrolKiosk({ ...derivePublicKeys(keys), name: 'Gate', host: 'gate', port: 1, votes: true, clerk: 'ann' }, deps);
  return { office, keyring, network, apply, enrol, steal, deps };
}

const number = (kiosk: number) => ({ ok: true, enrolment: { kiosk } });

describe('enrolling a machine', () => {
  it('is not a request that a client or the page can make', () => {
    expect(requestSchema.safeParse({ op: 'enrol', ...fakeEnrolment(5, 'thief', 1) }).success).toBe(false);
  });

  it('gives it the number after all that were used, and saves its key', async () => {
    const { enrol, keyring } = openKiosk();
    expect(await enrol()).toMatchObject(number(5));
    keyring.add([fakeKey(8, 'left_behind')]);
    expect(await enrol()).toMatchObject(number(9));
    expect([5, 9].map((kiosk) => keyring.stateOf(kiosk))).toEqual(['known', 'known']);
  });

  it.each([{}, { noVote: true } as const])(
    'welcomes it with all keys, and lets it wait for a vote only if it was invited to: %j',
    async (fields) => {
      const { office, keyring, deps } = openKiosk();
      keyring.markStolen([3]);
      const open = vi.spyOn(deps.inviter, 'open');
      await handleInvite({ op: 'invite', ...fields }, deps);
      deps.inviter.cancel();
      const welcome = await open.mock.calls[0]![1]({ ...derivePublicKeys(generateKeys()), name: null, address: '10.0.0.5', ports: [7401] });
      const keys = ['known', 'known', 'stolen', 'known', 'known'].map((state) => ({ state }));
      expect(welcome).toMatchObject({ kiosk: 5, keyring: { keys }, site: { kiosks: [1, 2, 4, 5].map((id) => ({ id })) } });
      expect(office.shop.roster.isJoining(5)).toBe(!('noVote' in fields));
    },
  );

  it('takes the next number if another kiosk was faster', async () => {
    const { office, network, apply, enrol } = openKiosk();
    network.respond = (command) => {
      if (office.shop.roster.get(5) === undefined) office.execute({ op: 'enrol', kiosk: 2, ...fakeEnrolment(5, 'other', 2) });
      return apply(command);
    };
    expect(await enrol()).toMatchObject(number(6));
  });

  it('gives the same keys the same number after an attempt with an unknown outcome', async () => {
    const { network, apply, enrol } = openKiosk();
    const keys = generateKeys();
    network.respond = (command) => apply(command) && { kind: 'timeout' };
    expect(await enrol(keys)).toMatchObject({ ok: false, why: { code: 'enrol_no_majority' } });
    network.respond = apply;
    expect(await enrol(keys)).toMatchObject(number(5));
  });

  it('is refused for the keys of a known kiosk, for stolen keys, and in a full site', async () => {
    const { office, enrol, steal } = openKiosk();
    const keys = generateKeys();
    await enrol(keys);
    await steal(5);
    for (const oldKeys of [KEYS[3], keys]) expect(await enrol(oldKeys)).toMatchObject({ ok: false, why: { code: 'number_taken' } });
    for (let kiosk = 6; kiosk <= KNOWN_KEYS_MAX + 1; kiosk += 1) office.execute({ op: 'enrol', ...fakeEnrolment(kiosk, `new${kiosk}`, 1) });
    expect(await enrol()).toMatchObject({ ok: false, why: { code: 'site_full' } });
  });
});

describe('entering a theft', () => {
  it('lists what the kiosk has enrolled, directly or not, until that is entered too', async () => {
    const { steal } = openKiosk();
    expect(await steal(2)).toMatchObject({ ok: true, kiosks: [2], enrolled: [3, 4] });
    expect(await steal(2, 3)).toMatchObject({ ok: true, enrolled: [4] });
  });

  it('locks the kiosk out here even without a majority', async () => {
    const { network, keyring, steal } = openKiosk();
    network.respond = () => ({ kind: 'no_majority' });
    expect(await steal(2)).toMatchObject({ reason: 'no_majority', said: { code: 'stolen_only_here' } });
    expect(keyring.stateOf(2)).toBe('stolen');
  });

  it.each<[string, (office: TestBoxOffice) => unknown]>([
    ['stolen', (office) => office.execute({ op: 'stolen', kiosk: 2, kiosks: [1] })],
    ['retired', (office) => office.retire(1)],
  ])('locks the kiosk out here even if the log, which may be his, has this one as %s', async (_, forge) => {
    const { office, keyring, steal } = openKiosk();
    forge(office);
    expect(await steal(2)).toMatchObject({ said: { code: 'stolen_not_logged' } });
    expect(keyring.stateOf(2)).toBe('stolen');
  });

  it('locks the kiosk out here even if he has used the id of the request', async () => {
    const { apply, keyring, steal } = openKiosk();
    apply({ op: 'stolen', requestId: '2', kiosk: 2, clerk: 'ann', issued: 0, at: 0, kiosks: [4] });
    expect(await steal(2)).toMatchObject({ reason: 'id_reused', said: { code: 'stolen_only_here' } });
    expect(keyring.stateOf(2)).toBe('stolen');
  });

  it('locks nobody out if the list has this kiosk or an unknown one', async () => {
    const { keyring, steal } = openKiosk();
    expect([await steal(2, 1), await steal(2, 33)]).toMatchObject([{ said: { code: 'stolen_self' } }, { said: { code: 'no_such_kiosk' } }]);
    expect(listKiosksIn(keyring.keys, 'stolen')).toEqual([]);
  });
});

it.each(['left_behind', 'retired', 'stolen'] as const)('a key that is %s can be retired, but gets no vote', (state) => {
  const { keyring, deps } = openKiosk();
  keyring.add([{ enrolment: keyring.get(4)!, state }]);
  const base = { requestId: 'a', kiosk: 1, clerk: 'ann', issued: 0, at: 0 };
  const build = (op: 'retire' | 'add_kiosk') =>
    changeMembers(op).check!({ op, kiosk: 4 }, base, deps) ?? changeMembers(op).build({ op, kiosk: 4 }, base, deps);
  expect(build('retire')).toEqual({ op: 'change', ...base, change: { kind: 'retire', kiosk: 4 } });
  expect(build('add_kiosk')).toMatchObject({ ok: false, op: 'add_kiosk', said: { code: `kiosk_${state}` } });
});
