import { describe, expect, it, vi } from 'vitest';
import { requestSchema } from '../../../shared/api/requests';
import type { Command } from '../../../shared/commands';
import { KIOSK_ID_MAX } from '../../../shared/constants';
import type { Outcome } from '../../engine';
import { AddressBook } from '../../mesh/addresses';
import { Keyring } from '../../site/keyring';
import { derivePublicKeys, enrolRoot, generateKeys, signEnrolment } from '../../site/keys';
import { batch, fakeEnrolment, recovery } from '../../tickets/fixtures';
import { TestBoxOffice } from '../../tickets/testing/office';
import { Submitter } from '../outbox';
import type { HandlerDeps } from './handler';
import { enrolKiosk, lockOutStolen, sendStolen, syncKeyringWithLog } from './roster';

const UID = 'uid00000';
const KEYS = [1, 2, 3, 4].map(() => generateKeys());

/** Kiosk 1 of the members 1 to 3. The site file also has kiosk 4. Kiosk 1 has enrolled 2, 2 has enrolled 3, and 3 has enrolled 4. */
function openKiosk() {
  const office = new TestBoxOffice();
  office.setMembers(1, 2, 3);
  const pins = KEYS.map((keys, index) =>
    index === 0
      ? enrolRoot(UID, 1, keys)
      : signEnrolment(UID, { kiosk: index + 1, ...derivePublicKeys(keys), by: index }, KEYS[index - 1]!.signing),
  );
  const keyring = new Keyring(UID, pins);
  const site = { uid: UID, members: [1, 2, 3], kiosks: pins.map(({ kiosk }) => ({ id: kiosk, name: '', host: '127.0.0.1', port: kiosk })) };
  const apply = (command: Command): Outcome => ({ kind: 'applied', result: office.apply(batch(command))!, slot: null, own: true });
  const network = { respond: apply };
  const deps = {
    self: { id: 1 },
    files: {
      site,
      keyring,
      keys: KEYS[0],
      isKeyringSaved: true,
      updateKeyring: async (change: (keyring: Keyring) => void) => change(keyring),
    },
    engine: {
      problem: null,
      siteTime: 0,
      peers: {
        listKiosks: () => ({ retired: [], dropped: [], fellows: [] }),
        get epochs() {
          return { applied: office.tickets.applied, epochs: office.tickets.epochs };
        },
      },
      get tickets() {
        return office.tickets;
      },
    },
    driver: { request: async (command: Command) => network.respond(command) },
    links: { addresses: new AddressBook(site as never, 1) },
    feed: { sharedView: { reserve: null, notSellingCause: null } },
  } as unknown as HandlerDeps;
  const submitter = new Submitter(deps);
  const steal = async (...kiosks: number[]) => {
    const command = await lockOutStolen(
      { op: 'stolen', requestId: kiosks.join('-'), kiosk: 1, clerk: 'ann', issued: 0, at: 0, kiosks },
      deps,
    );
    return 'ok' in command ? command : sendStolen(command, submitter, deps);
  };
  const enrol = (keys = generateKeys()) =>
    enrolKiosk({ ...derivePublicKeys(keys), name: 'Gate', host: 'gate', port: 1, clerk: 'ann' }, deps);
  return { office, keyring, network, apply, enrol, steal, deps };
}

const number = (kiosk: number) => ({ ok: true, enrolment: { kiosk } });

describe('enrolling a machine', () => {
  it('is not a request that a client or the page can make', () => {
    expect(requestSchema.safeParse({ op: 'enrol', ...fakeEnrolment(5, 'thief', 1) }).success).toBe(false);
  });

  it('gives it the number after all known ones, and pins its keys', async () => {
    const { enrol, keyring, office } = openKiosk();
    expect(await enrol()).toMatchObject(number(5));
    keyring.markStolen([8]);
    expect(await enrol()).toMatchObject(number(9));
    office.apply({ ...recovery(), retired: [12] });
    expect(await enrol()).toMatchObject(number(13));
    expect([5, 9].map((kiosk) => keyring.trustLevel(kiosk))).toEqual(['pinned', 'pinned']);
  });

  it('gives it the first gap if a thief has used the last number', async () => {
    const { enrol, keyring } = openKiosk();
    keyring.markStolen([5, KIOSK_ID_MAX]);
    expect([await enrol(), await enrol()]).toMatchObject([number(6), number(7)]);
  });

  it('takes the next number if another kiosk was faster', async () => {
    const { office, network, apply, enrol } = openKiosk();
    network.respond = (command) => {
      if (office.tickets.roster.get(5) === undefined) office.execute({ op: 'enrol', kiosk: 2, ...fakeEnrolment(5, 'other', 2) });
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
    office.setMembers(1, 2, 3, 4, 6, 7, 8, 9, 10);
    expect(await enrol()).toMatchObject({ ok: false, why: { code: 'site_full' } });
  });
});

describe('entering a theft', () => {
  it('lists a kiosk whose signer is unknown, because the thief may be behind it', async () => {
    const { steal, keyring } = openKiosk();
    keyring.setSitePins(keyring.listPinned().map((enrolment) => (enrolment.kiosk === 3 ? { ...enrolment, by: 98 } : enrolment)));
    expect(await steal(2)).toMatchObject({ ok: true, enrolled: [3, 4] });
  });

  it('lists what the kiosk has enrolled, directly or not, until that is entered too', async () => {
    const { steal } = openKiosk();
    expect(await steal(2)).toMatchObject({ ok: true, kiosks: [2], enrolled: [3, 4] });
    expect(await steal(2, 3)).toMatchObject({ ok: true, enrolled: [4] });
  });

  it("lists the machines that are still joining, even one whose signature this kiosk can't verify", async () => {
    const { office, deps, enrol, steal } = openKiosk();
    expect(await enrol()).toMatchObject(number(5));
    office.execute({ op: 'enrol', kiosk: 2, ...fakeEnrolment(6, 'other', 2) });
    deps.links.addresses.learn(
      'enrolment',
      office.tickets.roster.enrolledKiosks.map((record) => ({ ...record, kiosk: record.enrolment.kiosk })),
    );
    expect(await steal(3)).toMatchObject({ ok: true, enrolled: [4, 5, 6] });
  });

  it('locks the kiosk out here even without a majority', async () => {
    const { network, keyring, steal } = openKiosk();
    network.respond = () => ({ kind: 'no_majority' });
    expect(await steal(2)).toMatchObject({ reason: 'no_majority', said: { code: 'stolen_only_here' } });
    expect(keyring.trustLevel(2)).toBe('stolen');
  });

  it.each<[string, (office: TestBoxOffice) => unknown]>([
    ['stolen', (office) => office.execute({ op: 'stolen', kiosk: 2, kiosks: [1] })],
    ['no member', (office) => office.setMembers(2, 3)],
  ])('locks the kiosk out here even if the log, which may be his, has this one as %s', async (_, forge) => {
    const { office, keyring, steal } = openKiosk();
    forge(office);
    expect(await steal(2)).toMatchObject({ said: { code: 'stolen_not_logged' } });
    expect(keyring.trustLevel(2)).toBe('stolen');
  });

  it('locks the kiosk out here even if he has used the id of the request', async () => {
    const { apply, keyring, steal } = openKiosk();
    apply({ op: 'stolen', requestId: '2', kiosk: 2, clerk: 'ann', issued: 0, at: 0, kiosks: [4] });
    expect(await steal(2)).toMatchObject({ reason: 'id_reused', said: { code: 'stolen_only_here' } });
    expect(keyring.trustLevel(2)).toBe('stolen');
  });

  it('locks nobody out if the list has this kiosk or an unknown one', async () => {
    const { keyring, steal } = openKiosk();
    expect([await steal(2, 1), await steal(2, 33)]).toMatchObject([{ said: { code: 'stolen_self' } }, { said: { code: 'no_such_kiosk' } }]);
    expect(keyring.serialize().stolen).toEqual([]);
  });
});

describe('a key that a thief has signed', () => {
  const planted = signEnrolment(UID, { kiosk: 9, ...derivePublicKeys(generateKeys()), by: 3 }, KEYS[2]!.signing);

  it('is not pinned from a log without an epoch', async () => {
    const { deps, keyring, office } = openKiosk();
    office.tickets.epochs = [];
    vi.spyOn(office.tickets.roster, 'enrolledKiosks', 'get').mockReturnValue([{ enrolment: planted }] as never);
    await syncKeyringWithLog(deps);
    expect(keyring.trustLevel(9)).toBe('unknown');
  });

  it.each([
    ['is pinned as the key of the member that it names', 9, planted, 'pinned'],
    ["is not pinned from another member's record", 3, planted, 'unknown'],
    ['is not pinned if it claims to need no signer', 9, enrolRoot(UID, 9, generateKeys()), 'unknown'],
  ])('%s', async (_, kiosk, keys, trust) => {
    const { deps, keyring, office } = openKiosk();
    const change = { kind: 'add', kiosk } as const;
    const command = { op: 'change', change, requestId: 'forged', kiosk: 3, clerk: 'ann', issued: 0, at: 0 } as const;
    office.apply({ kind: 'configuration', command, members: [{ ...office.tickets.members[0]!, node: kiosk, keys }] });
    await syncKeyringWithLog(deps);
    expect(keyring.trustLevel(9)).toBe(trust);
  });
});
