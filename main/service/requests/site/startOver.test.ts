import { expect, it, vi } from 'vitest';
import type { InvitationView, StartedOver } from '../../../../shared/commands/site/invite';
import { inviteWords } from '../../../../shared/terminal/site/invite';
import { markLog } from '../../../core/formats/epochs';
import { bootstrap, change, event, fakeKey, type PartialCommand, recovery } from '../../../core/tickets/fixtures';
import { Keyring } from '../../../io/site/keyring';
import { TestLog, UID } from '../../../maintenance/handIn/testing/log';
import { lend, settle } from '../../../maintenance/handIn/testing/reserves';
import type { FormerKiosk } from '../../../maintenance/pairing/inviter';
import { ALPHA } from '../../../paxos';
import { member } from '../../../paxos/fixtures';
import type { HandlerDeps } from '../handler';
import { resultToResponse } from '../submitter';
import { closeFormerKiosk } from './startOver';

/** Returns a site of the kiosks 1 to 4 with the sale 2.1, and a copy of its log. Kiosk 3 starts over with that copy. */
function fork() {
  const kiosks = [1, 2, 3, 4];
  const enrolments = kiosks.map((kiosk) => fakeKey(kiosk).enrolment);
  const site = new TestLog([{ ...bootstrap({ ...event('match', 100), keep: 10 }), members: [member(1), member(2)], enrolments }]);
  site.sell(1);
  const other = site.fork();
  /** Returns the outcome, and what the manager was asked. */
  const startOver = async (isAccepted = true, fields: Partial<FormerKiosk> = {}) => {
    const keyring = new Keyring(UID, [], { keys: site.shop.roster.keys, log: markLog(site.shop) });
    const submitter = {
      buildBaseFields: () => site.buildBaseFields(),
      submit: async (command: PartialCommand) => resultToResponse('import', '', site.execute(command)),
      send: async (command: PartialCommand) => ({ kind: 'applied', result: site.execute(command) }),
    };
    const deps = {
      submitter,
      ...site,
      feed: { view: { kiosks: [] } },
      files: { ...site.files, keyring },
      log: () => undefined,
    } as unknown as HandlerDeps;
    const mark = markLog(other.shop);
    const ask = vi.fn<FormerKiosk['ask']>(async () => isAccepted && { without: [] });
    const log = mark && { id: mark.id, epoch: mark.epochs.at(-1)!, earlier: [] };
    const old: FormerKiosk = { uid: UID, kiosk: 3, key: null, log, fetchHandIn: () => other.handIn(), ask, ...fields };
    const outcome = await closeFormerKiosk(old, { clerk: 'mia' }, deps);
    return { outcome, asked: ask.mock.calls[0]?.[0] };
  };
  return { site, other, startOver };
}

const steal = (log: TestLog, ...kiosks: number[]) => log.execute({ op: 'stolen', kiosks });

it.each<[string, (site: TestLog, other: TestLog) => unknown, boolean]>([
  ['has missed no revocation', (site, other) => [steal(site, 4), other.apply(site.entries.at(-1)!.value)], true],
  [
    'has missed only its own',
    (site) => site.apply({ kind: 'configuration', command: change('c', 'retire', 3), members: [member(1), member(2)] }),
    true,
  ],
  ['was left behind by a recovery', (site) => site.apply(recovery()), true],
  ['was left behind after a theft', (site) => [steal(site, 4), site.apply(recovery())], false],
  ['was left behind before a theft', (site) => [site.apply(recovery()), steal(site, 4)], false],
  ["has missed another kiosk's revocation", (site) => steal(site, 4), false],
  ['has an epoch that the site lacks', (_, other) => steal(other, 4), false],
])('the log of a machine that %s is entered, or else the manager is told of it', async (_what, prepare, isEntered) => {
  const { site, other, startOver } = fork();
  prepare(site, other);
  site.skip(ALPHA);
  other.sell(2);
  const { outcome, asked } = await startOver();
  const sale = { sales: 1, cents: 2_400 };
  expect({ outcome, asked }).toMatchObject(isEntered ? { asked: sale } : { outcome: { distrusted: sale }, asked: undefined });
  expect(site.shop.events()[0]!.sold).toBe(isEntered ? 3 : 1);
});

it.each<[string, (other: TestLog) => unknown, object]>([
  ['a print', (other) => other.execute({ op: 'print', kiosk: 4, sale: '2.1', tickets: [{ event: 'match', number: 1 }] }), { printed: 1 }],
  ['a theft', (other) => steal(other, 4), { stolen: [4] }],
  [
    'a sale for an event that the site lacks',
    (other) => {
      other.execute({ op: 'event', action: { kind: 'create', event: event('gala', 5) } });
      other.sell(1, { items: [{ event: 'gala', category: 'adult', n: 3 }] });
    },
    { sales: 1, cents: 3_600, changes: expect.arrayContaining([{ note: { code: 'lost_event', values: ['Event gala'] } }]) },
  ],
])('%s reaches the log only if a manager accepts it', async (_what, prepare, asked) => {
  const { site, other, startOver } = fork();
  site.apply(recovery());
  prepare(other);
  const { applied } = site.shop;
  expect([await startOver(false), site.shop.applied]).toMatchObject([{ asked }, applied]);
  expect(await startOver()).toMatchObject({ outcome: { handIn: 'accepted' } });
  expect(site.shop.applied).toBeGreaterThan(applied);
});

it('frozen tickets count as unsold if the machine has nothing to hand in', async () => {
  const { site, startOver } = fork();
  site.apply(recovery([{ event: 'match', n: 5 }]));
  site.shop.roster.add([fakeKey(3, 'retired')], 3);
  const { outcome } = await startOver(true, { key: { ...fakeKey(3).enrolment, proof: '' } });
  expect(outcome).toEqual({ kiosk: 3, handIn: 'none', lastSold: [] });
});

it.each<[string, (site: TestLog, other: TestLog) => unknown, boolean]>([
  ['without a sale', () => undefined, false],
  ['with a sale, which brings its key', (_, other) => other.sell(1), true],
  ['whose number is taken', (site, other) => [site.shop.roster.add([fakeKey(5, 'known', 'other')], 4), other.sell(1)], false],
  ['in a log that may be false', (site) => steal(site, 4), false],
])('a hand-in that tells of an unknown kiosk counts only if the site can wait for that one: %s', async (_what, prepare, counts) => {
  const { site, other, startOver } = fork();
  site.apply(recovery([{ event: 'match', n: 5 }]));
  other.shop.roster.add([fakeKey(5)], 2);
  prepare(site, other);
  site.shop.roster.add([fakeKey(3, 'retired')], 3);
  const ledgers = [{ file: 'ledger.db', records: [{ t: 'begun' as const, uid: UID }], missingRecords: [], missingSales: [] }];
  const fetchHandIn: FormerKiosk['fetchHandIn'] = async (scope) => ({
    ...(scope === 'all' ? await other.handIn() : { log: null, keys: [], unread: [] }),
    ledgers,
  });
  const { outcome } = await startOver(true, { key: { ...fakeKey(3).enrolment, proof: '' }, fetchHandIn });
  expect(outcome).toMatchObject({ kiosk: 3 });
  expect('lastSold' in (outcome as object)).toBe(counts);
});

it.each([
  ['incarnation2', 5, true],
  ['incarnation9', 5, false],
  [undefined, 5, false],
  ['incarnation2', 0, true],
  ['incarnation9', 0, false],
  [undefined, 0, false],
])("a voter's hand-in counts only if its data are those that voted (%s, %i frozen)", async (incarnation, n, counts) => {
  const { site, startOver } = fork();
  site.apply(n === 0 ? recovery() : recovery([{ event: 'match', n }]));
  site.shop.roster.add([fakeKey(2, 'retired')], 3);
  const { outcome } = await startOver(true, { kiosk: 2, key: { ...fakeKey(2).enrolment, proof: '' }, incarnation });
  expect(outcome).toEqual({ kiosk: 2, handIn: 'none', ...(counts && { lastSold: [] }) });
});

it('the question names the kiosks that a hand-in brings as left behind', async () => {
  const { site, other, startOver } = fork();
  site.apply(recovery());
  other.shop.roster.add([fakeKey(5), fakeKey(6, 'retired'), fakeKey(7, 'stolen'), fakeKey(4, 'known', 'other')], 2);
  other.sell(1);
  expect((await startOver()).asked).toMatchObject({ leftBehind: [5], stolen: [7] });
  expect([5, 6, 7].map((kiosk) => site.shop.roster.stateOf(kiosk))).toEqual(['left_behind', 'retired', 'stolen']);
});

it('a hand-in marks a revoked key as stolen, and never a known one', async () => {
  const { site, other, startOver } = fork();
  site.apply(recovery());
  other.execute({ op: 'stolen', kiosk: 2, kiosks: [1, 4] });
  expect(await startOver()).toMatchObject({ outcome: { differences: expect.any(String) } });
  expect(await startOver()).toMatchObject({ outcome: { handIn: 'none' } });
  expect(site.shop.roster.keys.map(({ state }) => state)).toEqual(['known', 'left_behind', 'left_behind', 'stolen']);
});

it('the manager is asked about a lost pay-out, even if nothing else is new', async () => {
  const { site, other, startOver } = fork();
  site.execute({ op: 'shift', action: { kind: 'open', float: 5_000 } });
  other.apply(site.entries.at(-1)!.value);
  site.apply(recovery());
  const payOut = (log: TestLog) => log.execute({ op: 'shift', action: { kind: 'out', shift: 1, cents: 1_500, reason: 'Ice' } });
  payOut(other);
  expect(await startOver()).toMatchObject({ asked: { sales: 0, changes: [{ note: { code: 'lost_movement' } }] } });
  expect(site.shop.shifts.view(1)!.expected).toBe(3_500);
  expect(await startOver()).toMatchObject({ asked: undefined, outcome: { handIn: 'none' } });
});

it.each<[string, (site: TestLog) => unknown, boolean]>([
  ['accepted', () => undefined, true],
  ['declined', () => undefined, false],
  ['left out after a theft', (site) => steal(site, 4), true],
])(
  'the manager is told of a reserve that the site lacks, if the log is %s, and only one that is accepted withholds it',
  async (what, prepare, isAccepted) => {
    const { site, other, startOver } = fork();
    other.sell(1);
    lend(other, 2);
    site.apply(recovery([{ event: 'match', n: 20 }]));
    prepare(site);
    const { outcome, asked } = await startOver(isAccepted);
    const views: InvitationView[] = [{ state: 'used', kiosk: 5, name: 'Gate', startedOver: outcome as StartedOver }];
    if (asked !== undefined) views.push({ state: 'starting_over', kiosk: 3, name: null, asking: asked });
    for (const invitation of views)
      expect(inviteWords.formatResponse({ ok: true, op: 'invite', invitation }, site.shop.venueSettings!)).toContain(
        'reserve 4-1 of kiosk 2: match 3-12',
      );
    expect(site.shop.events()[0]!.withheld?.map(({ numbers }) => numbers)).toEqual(what === 'accepted' ? [[[3, 10]]] : undefined);
  },
);

it.each([
  ['nobody', null, undefined, true],
  ['another kiosk, and are withheld', 1, undefined, true],
  ['another kiosk, and are frozen', 1, [{ event: 'match', n: 5 }], true],
])(
  "a reserve counts as unsold only if that frees no other kiosk's tickets: its numbers went to %s",
  async (_what, heir, unseen, counts) => {
    const { site, other, startOver } = fork();
    const { id } = lend(site, 2);
    other.apply(site.entries.at(-1)!.value);
    settle(other, 2, id);
    if (heir !== null) lend(other, heir);
    site.apply(recovery(unseen));
    site.shop.roster.add([fakeKey(2, 'retired')], 4);
    const ledgers = [{ file: 'ledger.db', records: [{ t: 'begun' as const, uid: UID }], missingRecords: [], missingSales: [] }];
    const fetchHandIn = async () => ({ ...(await other.handIn()), ledgers });
    const { outcome } = await startOver(true, {
      kiosk: 2,
      key: { ...fakeKey(2).enrolment, proof: '' },
      incarnation: 'incarnation2',
      fetchHandIn,
    });
    expect('lastSold' in (outcome as object)).toBe(counts);
  },
);

it('the manager is told of damaged data, even if there is nothing to ask', async () => {
  const { other, startOver } = fork();
  const fetchHandIn = async () => ({ ...(await other.handIn()), unread: ['ledger.db'] });
  expect((await startOver(true, { fetchHandIn })).outcome).toMatchObject({ handIn: 'none', isDamaged: true });
});
