import { describe, expect, it } from 'vitest';
import { ZERO_BALLOT } from '../../../shared/ballot';
import { FAILURES, type Fault } from '../../../shared/domain/site/faults';
import { type KeyRecord, toKnownKey } from '../../../shared/domain/site/keys';
import type { SiteFile } from '../../../shared/domain/site/site';
import { localized } from '../../../shared/i18n/messages';
import { GOOD_REPORT } from '../../../shared/testing/kioskReport';
import type { EngineView } from '../../core/engine';
import { ShopState } from '../../core/tickets';
import { fakeEnrolment, fakeKey } from '../../core/tickets/fixtures';
import { AddressBook } from '../../io/mesh/addresses';
import { Keyring } from '../../io/site/keyring';
import { buildClusterView, classifyConnection, listFaults, type ViewSources } from './view';

const makeKeyring = (...keys: KeyRecord[]) =>
  new Keyring(
    'uid',
    [1, 2, 3, 4, 5].map((kiosk) => fakeKey(kiosk).enrolment),
    { keys, log: null },
  );
const RETIRED = { fence: localized('own_key_retired', 1) };

/** A kiosk in a site of three that has not heard from the others yet. */
const ISOLATED_KIOSK = {
  replica: {
    canPropose: false,
    role: 'follower',
    bootstrap: null,
    members: [{ node: 1 }, { node: 2 }, { node: 3 }],
    connectedPeers: [],
  },
  self: { id: 1, name: '', host: '127.0.0.1', port: 7401, priority: 0 },
  problem: null,
  isStarting: true,
  keyring: makeKeyring(),
  fence: null,
  isReplaced: false,
} as unknown as Parameters<typeof classifyConnection>[0];

function connection(overrides: Partial<Omit<typeof ISOLATED_KIOSK, 'replica'>>, replica: Partial<EngineView> = {}, reached = [1]) {
  return classifyConnection({ ...ISOLATED_KIOSK, ...overrides, replica: { ...ISOLATED_KIOSK.replica, ...replica } }, reached);
}

describe('the connection on the screen', () => {
  it('is "starting" until other kiosks can have answered', () => {
    expect(connection({})).toBe('starting');
    expect(connection({}, {}, [1, 2])).toBe('starting');
    expect(connection({}, { canPropose: true })).toBe('selling');
    expect(connection({ isStarting: false })).toBe('cut_off');
    expect(connection({ isStarting: false }, {}, [1, 2])).toBe('waiting');
    expect(connection({}, { bootstrap: { kind: 'founding', awaited: [2, 3] } })).toBe('starting');
    // The only member needs nobody, but a kiosk without a vote needs that member.
    const members = ISOLATED_KIOSK.replica.members.slice(0, 1);
    expect([[1], []].map((reached) => connection({ isStarting: false }, { members }, reached))).toEqual(['waiting', 'cut_off']);
  });

  it('shows at once what is certain', () => {
    expect(connection({ problem: localized('stopped') })).toBe('cut_off');
    expect(connection(RETIRED)).toBe('cut_off');
    expect(connection({ keyring: makeKeyring(fakeKey(1, 'retired')) }, {}, [2, 3])).toBe('waiting');
    expect(connection({}, { bootstrap: { kind: 'disagreement', said: localized('founder_of_other_site', 2) } }, [1, 2])).toBe('waiting');
  });
});

describe('the list of kiosks', () => {
  const member = (kiosk: number) => ({
    node: kiosk,
    incarnation: `i${kiosk}`,
    name: `Gate ${kiosk}`,
    host: '10.0.0.1',
    port: 7400 + kiosk,
    priority: 0,
  });
  const peer = (kiosk: number, overrides: object) => ({
    node: kiosk,
    incarnation: `i${kiosk}`,
    heardMs: 20,
    isReachable: true,
    commitIndex: 40,
    applied: 40,
    firstSlot: 1,
    reaches: [1],
    ...overrides,
  });
  const site = {
    site: 'e2e',
    kiosks: [1, 2, 3, 4, 5].map((id) => ({ id, name: `Gate ${id}`, host: '10.0.0.1', port: 7400 + id, priority: 0 })),
  } as unknown as SiteFile;

  /** Builds the view of kiosk 1, one of three members. Kiosk 2 leads, 3 is unreachable, 4 is a learner, and 5 has never been seen. */
  function view(overrides: Partial<ViewSources> = {}, replica: object = {}) {
    return buildClusterView({
      faults: [],
      otherLog: null,
      replica: {
        role: 'follower',
        canPropose: true,
        leader: 2,
        reachesMajority: true,
        faults: [],
        ballot: ZERO_BALLOT,
        members: [1, 2, 3].map(member),
        areMembersEffective: true,
        commitIndex: 38,
        applied: 38,
        pending: [],
        bootstrap: null,
        catchUpProgress: null,
        lostData: false,
        generation: 1,
        connectedPeers: [2, 4],
        peers: [peer(2, { heardMs: 3_900, isReachable: false }), peer(4, { commitIndex: 10, reaches: [1, 2] })],
        ...replica,
      } as unknown as ViewSources['replica'],
      self: site.kiosks[0]!,
      addresses: new AddressBook(site, 1),
      keyring: makeKeyring(),
      roster: new ShopState().roster,
      reports: { get: (kiosk) => (kiosk === 2 ? { ...GOOD_REPORT, printer: { label: 'Office', state: 'out_of_paper' } } : null) },
      msSinceHeard: (kiosk) => (kiosk === 3 ? 185_000 : null),
      problem: null,
      isStarting: false,
      isInJoinGrace: true,
      isPaired: false,
      keys: { listVotersWithoutKey: (kiosk) => (kiosk === 4 ? [3] : []) },
      fence: null,
      isReplaced: false,
      linkError: null,
      hearsStrangers: false,
      dissenters: [],
      formerDissenters: [],
      ...overrides,
    });
  }

  it('has a new machine as joining, which reports missing links only after a while', () => {
    const withoutLog = { role: 'learner', canPropose: false, bootstrap: { kind: 'no_sales' }, members: [], connectedPeers: [], peers: [] };
    const isPaired = true;
    const lost = { connection: 'cut_off', notSellingCause: { kind: 'no_sales' } };
    expect(view({ isPaired }, withoutLog)).toMatchObject({
      isJoining: true,
      connection: 'starting',
      notSellingCause: { kind: 'connecting' },
    });
    expect(view({ isPaired, isInJoinGrace: false }, withoutLog)).toMatchObject(lost);
    expect(view({ isPaired, ...RETIRED }, withoutLog)).toMatchObject({ isJoining: false, connection: 'cut_off' });
    expect(view({}, withoutLog)).toMatchObject({ ...lost, isJoining: false });
    expect(view({ isStarting: true }, withoutLog)).toMatchObject({ notSellingCause: { kind: 'connecting' } });
    expect(view({ isPaired }).isJoining).toBe(false);
  });

  it('names a fork instead of the network, also at a kiosk that only hears of it', () => {
    const stuck = { canPropose: false, reachesMajority: false };
    const hear = (isSelling: boolean) => ({ reports: { get: () => ({ ...GOOD_REPORT, isSelling, warnings: ['logs_differ'] }) } });
    const fence = { linkError: localized('states_differ', 1, [2]), formerDissenters: [2] };
    const explain = (sources: Partial<ViewSources>) => {
      const cause = view(sources, stuck).notSellingCause!;
      return 'said' in cause ? cause.said.code : cause.kind;
    };
    expect([{ dissenters: [2] }, { dissenters: [2], ...fence }, fence, hear(false), hear(true)].map(explain)).toEqual([
      'logs_differ_here',
      'logs_differ_here',
      'logs_differed',
      'logs_differ_elsewhere',
      'no_majority',
    ]);
    expect(view(fence, stuck).remedy).toBe('recover');
    const listCompared = (sources: Partial<ViewSources>) => view(sources).kiosks.flatMap(({ id, lag }) => (lag === null ? [] : id));
    expect([listCompared({}), listCompared({ dissenters: [2] })]).toEqual([[1, 2, 4], [4]]);
  });

  it('says who enrolled a kiosk, and whether it is joining or stolen', () => {
    const { roster } = new ShopState();
    const [third, fourth, fifth] = [fakeEnrolment(3, 'third', 2), fakeEnrolment(4, 'fourth', 3), fakeEnrolment(5, 'fifth', 2)];
    roster.enrol({ ...fourth, clerk: 'mia', at: 7 }, true, 2);
    roster.add([{ enrolment: fifth.enrolment, state: 'stolen' }], 3);
    const keyring = makeKeyring(fakeKey(2, 'stolen'), toKnownKey(third.enrolment), ...roster.keys);
    expect(view({ roster, keyring }).kiosks.slice(1)).toMatchObject([
      { id: 2, enrolment: null, enrolledKiosks: [3, 4], isJoining: false, stolen: 'here' },
      { id: 3, enrolment: { by: 2, clerk: null, at: null }, enrolledKiosks: [4], isJoining: false, stolen: null },
      {
        id: 4,
        enrolment: { by: 3, clerk: 'mia', at: 7 },
        enrolledKiosks: [],
        isJoining: true,
        awaitedVoters: [3],
        key: 'known',
        stolen: null,
      },
      { id: 5, key: 'stolen', stolen: 'logged' },
    ]);
  });

  it('has address, standing, leader, link, lag, last contact, reached kiosks and printer', () => {
    const rows = view().kiosks.map(
      ({ id, name, address, membership, isLeader, isSelf, isConnected, lag, msSinceHeard, reachablePeers, report }) => [
        ...[id, name, address, membership, isLeader ? 'leads' : '', isSelf ? 'self' : '', isConnected, lag, msSinceHeard],
        ...[reachablePeers?.join(' ') ?? null, report?.printer?.state ?? null],
      ],
    );
    expect(rows).toEqual([
      [1, 'Gate 1', '10.0.0.1:7401', 'member', '', 'self', true, 2, 0, '4', null],
      [2, 'Gate 2', '10.0.0.1:7402', 'member', 'leads', '', true, 0, 3_000, null, 'out_of_paper'],
      [3, 'Gate 3', '10.0.0.1:7403', 'member', '', '', false, null, 180_000, null, null],
      [4, 'Gate 4', '10.0.0.1:7404', 'learner', '', '', true, 30, 0, '1 2', null],
      [5, 'Gate 5', '10.0.0.1:7405', 'none', '', '', false, null, null, null, null],
    ]);
    expect(view()).toMatchObject({ reachableMemberCount: 1, memberCount: 3, leader: 2 });
  });

  it("also has a member's address in the log, if a newer one is known", () => {
    const members = [member(1), { ...member(2), host: 'thief.example' }];
    expect(view({}, { members }).kiosks.slice(0, 2)).toMatchObject([
      { address: '10.0.0.1:7401', loggedAddress: null },
      { address: '10.0.0.1:7402', loggedAddress: 'thief.example:7402' },
    ]);
  });

  it('says that this kiosk was removed, not that the site is not open yet', () => {
    const freshReplica = {
      role: 'learner',
      canPropose: false,
      members: [],
      reachesMajority: false,
      bootstrap: { kind: 'founding', awaited: [2] },
    };
    expect(view({}, freshReplica).notSellingCause).toMatchObject({ kind: 'founding' });
    expect(view(RETIRED, freshReplica).notSellingCause).toEqual({ kind: 'removed', by: 0 });
  });

  it('offers a recovery whenever the members that decide are missing', () => {
    const stuck = { canPropose: false, reachesMajority: false, members: [member(1)] };
    // The only voter has lost its data, and has loaded the log from a kiosk without a vote.
    expect(view({}, { ...stuck, role: 'learner', lostData: true })).toMatchObject({ reachableMemberCount: 0, remedy: 'recover' });
    // The other voter has died before its removal was in force.
    expect(view({}, { ...stuck, areMembersEffective: false }).remedy).toBe('recover');
    expect(view({ isStarting: true }, stuck).remedy).toBeNull();
  });

  const REPLACED = localized('own_vote_replaced', 1);
  it.each<[string, Partial<ViewSources>, object, string | null]>([
    ['retired, as a peer says', RETIRED, { kind: 'removed' }, null],
    ['retired, as its log says', { keyring: makeKeyring(fakeKey(1, 'retired')) }, { kind: 'removed' }, null],
    ['stolen, as a peer says', { fence: localized('own_certificate_revoked', 1) }, { kind: 'stolen' }, 'here'],
    ['stolen, as its log says', { keyring: makeKeyring(fakeKey(1, 'stolen')) }, { kind: 'stolen' }, 'here'],
    ['replaced, as a peer says', { fence: REPLACED }, { said: REPLACED }, null],
    ['replaced, as its log says', { isReplaced: true, problem: REPLACED }, { said: REPLACED }, null],
  ])('says everywhere that this kiosk is %s, and offers to start over', (_what, sources, notSellingCause, stolen) => {
    const { kiosks, ...rest } = view({ ...sources, isStarting: true }, { canPropose: false, reachesMajority: false });
    expect([rest, kiosks[0]]).toMatchObject([
      { role: 'removed', notSellingCause, remedy: 'start_over' },
      { membership: 'removed', stolen },
    ]);
    // One kiosk's word does not count while a majority sells with this one.
    expect(view(sources, { canPropose: true }).connection === 'selling').toBe('fence' in sources);
  });

  it('offers a kiosk without a majority to recover, or to start over if it is shut out', () => {
    const cutOff = { canPropose: false, reachesMajority: false, peers: [] };
    expect(view({}, cutOff)).toMatchObject({ role: 'follower', remedy: 'recover' });
    expect(view({ linkError: localized('shut_out') }, cutOff)).toMatchObject({ role: 'follower', remedy: 'start_over' });
  });

  it('says to start over if the others were replaced, but lets no stranger change the remedy', () => {
    const { reason, remedy } = view({ hearsStrangers: true }, { canPropose: false, reachesMajority: false, peers: [] });
    expect([reason, remedy]).toEqual([expect.stringContaining('if the other machines were replaced, let it start over'), 'recover']);
  });

  it('lets a kiosk without a vote sell, and does not call it joining', () => {
    const learner = { role: 'learner', members: [2, 3].map(member) };
    expect(view({}, learner)).toMatchObject({ connection: 'selling', remedy: null, isJoining: false });
  });

  it.each(FAILURES)('names the failure %s of a silent member, until it answers again', (failure) => {
    const reports = { get: () => ({ ...GOOD_REPORT, failure }) };
    const faults: Fault[] = [
      { kiosk: 2, kind: 'behind' },
      { kiosk: 3, kind: 'silent' },
    ];
    const { kiosks, notSellingCause } = view(
      { reports, faults: listFaults({ faults }, reports) },
      { faults, canPropose: true, isStalled: true },
    );
    expect(kiosks.slice(0, 3).map(({ fault }) => fault)).toEqual([null, 'behind', failure]);
    expect(notSellingCause).toEqual({ kind: 'stalled', faults: [faults[0], { kiosk: 3, kind: failure }] });
  });

  it('shows who lost its data, who is joining, and who has no vote', () => {
    const standings = (replica: object) => view({}, replica).kiosks.map(({ membership }) => membership);
    expect(standings({ peers: [peer(2, { incarnation: 'new' })] })[1]).toBe('lost');
    expect(standings({ areMembersEffective: false })).toEqual(['joining', 'joining', 'joining', 'learner', 'none']);
    expect(standings({ lostData: true })[0]).toBe('lost');
    expect(standings({ members: [2, 3].map(member), role: 'learner' })[0]).toBe('learner');
  });
});
