import { expect, it } from 'vitest';
import { CATALOGUES } from '../i18n';
import { localized } from '../i18n/messages';
import { AWAY, createSite, type Differences } from './fixtures';
import { assessReadiness, listLocalChecks } from './readiness';
import type { SiteFacts } from './readyChecks';

const HOUR_MS = 3_600_000;
const NOW = Date.UTC(2026, 5, 1);
const backupOf = (hoursAgo: number, hasFailed = false) => ({
  backup: { lastGoodAt: NOW - hoursAgo * HOUR_MS, hasFailed, isOnOwnDisk: false },
});
const ON_OWN_DISK = { report: { backup: { ...backupOf(1).backup, isOnOwnDisk: true } } };
const BACKED_UP = { report: backupOf(3) };

function assess(kiosks: readonly Differences[], site?: Partial<SiteFacts>) {
  return assessReadiness(createSite(kiosks, site), NOW, CATALOGUES.en);
}

/** Returns a line of text for each fault. It also checks that each fault is included in `faults` and has a remedy. */
function listFaults(kiosks: readonly Differences[], facts?: Partial<SiteFacts>): readonly string[] {
  const { site, kiosks: rows, faults: listed, state: verdict } = assess(kiosks, facts);
  const current = rows.flatMap(({ kiosk, checks }) =>
    checks.filter(({ isLastKnown }) => !isLastKnown).map((check) => ({ ...check, name: `${kiosk.id} ${check.name}` })),
  );
  for (const { state, remedy } of [...site, ...current]) expect(remedy === null).toBe(state === 'good');
  const faults = [...site, ...current].filter(({ state }) => state !== 'good');
  expect(listed.map(({ state }) => state)).toEqual(faults.map(({ state }) => state).sort());
  expect(verdict).toBe(faults.map(({ state }) => state).sort()[0] ?? 'good');
  return faults.map(({ name, state, what }) => `${name}, ${state}: ${what}`);
}

it('finds no fault in a good site, even one of a single kiosk', () => {
  expect(listFaults([BACKED_UP, {}, {}])).toEqual([]);
  expect(listFaults([BACKED_UP])).toEqual([]);
  expect(
    assess([BACKED_UP])
      .kiosks[0]!.checks.map(({ name }) => name)
      .join(' '),
  ).toBe('links version clock disk printer reserve backup');
});

it.each([
  [2, 'good: 2 tickets to sell if it is cut off'],
  [0, 'None for the current event, only for later ones'],
])('counts only the %i tickets of a reserve that are for today', (n, finding) => {
  const at = (hours: number) => new Date(NOW + hours * HOUR_MS).toISOString();
  const events = [
    { id: 'tonight', open: true, starts: at(12), categories: [] },
    { id: 'later', open: true, starts: at(200), categories: [] },
  ];
  const items = [
    { event: 'tonight', tickets: [1, 2].slice(0, n) },
    { event: 'later', tickets: [1, 2, 3] },
  ];
  const { kiosks } = assess([BACKED_UP], { events, reserves: [{ kiosk: 1, state: 'open', items }] } as never);
  const { state, what } = kiosks[0]!.checks.find(({ name }) => name === 'reserve')!;
  expect(`${state}: ${what}`).toContain(finding);
});

it('warns of each thing that is left over', () => {
  const leftovers = [
    { kind: 'shift', shift: 1, kiosk: 1, days: 1, isInService: true },
    { kind: 'shift', shift: 2, kiosk: 2, days: 14, isInService: true },
    { kind: 'shift', shift: 3, kiosk: 3, days: 0, isInService: false },
    { kind: 'refunds', event: 'match', name: 'Match', tickets: 3 },
    { kind: 'postponed', event: 'cup', name: 'Cup' },
    { kind: 'reopened', event: 'gala', name: 'Gala' },
  ] as const;
  expect(listFaults([BACKED_UP, {}], { leftovers })).toEqual([
    'shift, warning: The shift at this kiosk has been open since yesterday',
    'shift, warning: Shift 2 at kiosk 2 has been open for 14 days',
    'shift, warning: Shift 3 is still open at kiosk 3, which is out of service',
    'refunds, warning: 3 tickets left to refund',
    'postponed, warning: A postponed event has no new date',
    'reopened, warning: A past event is still on sale',
  ]);
});

it('finds no fault in a kiosk without a vote, whether it is on or off', () => {
  const kiosks = [
    BACKED_UP,
    { membership: 'learner', report: { expectsReserve: true } },
    { ...AWAY, membership: 'none', report: { disk: 100 } },
  ] as const;
  expect(listFaults(kiosks)).toEqual([]);
  expect(assess(kiosks).kiosks.map(({ switchOff }) => switchOff.advice)).toEqual(['Keep it on', 'Can be switched off at any time']);
});

it.each(['removed', 'stolen'] as const)('tells a %s kiosk only why it can’t sell, and blames no other', (kind) => {
  const kiosks = [{ membership: 'removed' }, AWAY, AWAY] as const;
  expect(listFaults(kiosks, { notSellingCause: { kind } })).toEqual(['sales, bad: This kiosk can’t sell together with the others']);
  expect(assess(kiosks, { notSellingCause: { kind } })).toMatchObject({
    site: [{ remedy: expect.stringContaining(kind === 'removed' ? 'retired' : kind) }],
    kiosks: [{ switchOff: { kind: 'yes' } }],
  });
});

it.each<[string, Differences]>([
  ['links, bad: Can’t be reached; last heard 3 min ago', AWAY],
  ['links, bad: Can’t be reached; not heard since this kiosk started', { ...AWAY, msSinceHeard: null, report: null }],
  ['links, bad: Marked as stolen, but still a voter', { ...AWAY, stolen: 'here' }],
  ['links, bad: Stopped: disk is full', { ...AWAY, fault: 'disk_full' }],
  ['links, bad: It has lost its data, and has no vote', { membership: 'lost' }],
  ['links, bad: Linked, but not selling', { report: { isSelling: false } }],
  ['links, warning: No link with kiosk 3', { reachablePeers: [1] }],
  ['links, warning: Catching up with the others', { lag: 500 }],
  ['links, warning: No link with kiosk 3', { membership: 'learner', reachablePeers: [1] }],
  ['links, warning: Slow link with kiosk 3', { report: { slowLinks: [3] } }],
  ['links, bad: Stopped: disk error', { ...AWAY, membership: 'none', report: { failure: 'disk_error' } }],
  ['report, warning: It has not reported yet, so nothing else is checked', { report: null }],
  ['report, warning: It has a warning of its own', { report: { warnings: ['keyring_not_saved'] } }],
  ['disk, warning: Its free space is not known yet', { report: { disk: null } }],
  ['version, warning: 1.8.10; an update is installed and waits for a restart', { report: { version: '1.8.10', awaitsRestart: true } }],
  ['version, warning: 1.8.10, but another kiosk has 1.9.0', { report: { version: '1.8.10' } }],
  ['clock, warning: 2 min behind the others', { report: { clockOffMs: -120_000 } }],
  ['clock, bad: 60 min ahead of the others', { report: { clockOffMs: HOUR_MS } }],
  [
    'timeZone, warning: Final: 01/09/2027, 6:00 PM in Quorum Kiosk, but 01/09/2027, 7:00 PM by the computer’s rules',
    { report: { timeZoneMismatch: { event: 'Final', program: Date.UTC(2027, 0, 9, 18), system: Date.UTC(2027, 0, 9, 19) } } },
  ],
  ['disk, warning: 1.5 GB free', { report: { disk: 1_500 } }],
  ['disk, bad: 190 MB free', { report: { disk: 190 } }],
  ['disk, bad: Does not respond', { report: { disk: 'silent' } }],
  ['printer, bad: Office: Out of paper', { report: { printer: { label: 'Office', state: 'out_of_paper' } } }],
  ['printer, warning: Office: Paper is low', { report: { printer: { label: 'Office', state: 'paper_low' } } }],
  ['printer, warning: Office: Status unknown', { report: { printer: { label: 'Office', state: 'untold' } } }],
  ['printer, warning: No printer: tickets are saved as PDF files', { report: { printer: { label: null, state: 'ready' } } }],
  ['reserve, warning: None yet, so it can’t sell if it is cut off', { report: { expectsReserve: true } }],
  ['reserve, warning: Offline sales and scans that the others don’t have yet: 4', { report: { unreported: 4 } }],
  ['backup, warning: Last one 40 h ago', { report: backupOf(40) }],
  ['backup, warning: The latest attempt failed. Last one 5 h ago', { report: backupOf(5, true) }],
  ['backup, warning: Last one 60 min ago', ON_OWN_DISK],
  ['backup, warning: None yet', { report: { backup: { lastGoodAt: null, hasFailed: false, isOnOwnDisk: false } } }],
])('blames only the kiosk that has the fault: %s', (fault, kiosk) => {
  expect(listFaults([BACKED_UP, kiosk, {}])).toEqual([`2 ${fault}`]);
});

it('names a kiosk without a vote that it can’t check, and warns if that one runs', () => {
  const gate = { ...AWAY, membership: 'none' } as const;
  expect(assess([BACKED_UP, {}, gate]).site.at(-1)).toMatchObject({ name: 'unchecked', isNotApplicable: true });
  expect(listFaults([BACKED_UP, { reachablePeers: [1, 3] }, gate])).toEqual(['3 links, warning: No link with kiosk 1']);
});

it.each<[object, boolean]>([
  [{}, true],
  [{ open: false }, false],
  [{ categories: [] }, false],
  [{ salesEnd: new Date(NOW).toISOString() }, false],
  [{ open: false, remaining: 0 }, true],
  [{ open: false, cancelled: true }, true],
  [{ open: false, starts: new Date(NOW).toISOString() }, true],
  [{ open: false, starts: new Date(NOW + 48 * HOUR_MS).toISOString() }, true],
])('checks that tonight’s game is on sale: %j', (differences, isGood) => {
  const game = {
    id: 'cup',
    name: 'Cup',
    starts: new Date(NOW + 19 * HOUR_MS).toISOString(),
    capacity: 9,
    sold: 0,
    remaining: 9,
    open: true,
  };
  const events = [{ ...game, categories: [{ id: 'adult', name: 'Adult', price: 1 }], ...differences }];
  expect(listFaults([BACKED_UP], { events })).toEqual(isGood ? [] : ['today, warning: Not on sale: Cup']);
});

it.each([
  [[{ comp: true }], 5, 'Every price is a comp, so the public can’t buy tickets'],
  [[{ comp: true }, { quota: 2, left: 0 }], 5, 'Seats are left, but the quota of every price for the public is used up'],
  [[{ comp: true }, { quota: 2, left: 1 }], 5, null],
  [[{ quota: 2, left: 0 }], 0, null],
] as const)('today’s prices are %j, with %i seats left', (prices, remaining, fault) => {
  const categories = prices.map((price, index) => ({ id: `p${index}`, name: `Price ${index}`, price: 0, ...price }));
  const starts = new Date(NOW + HOUR_MS).toISOString();
  const events = [{ id: 'cup', name: 'Cup', starts, capacity: 7, sold: 7 - remaining, remaining, open: true, categories }];
  expect(listFaults([BACKED_UP], { events })).toEqual(fault === null ? [] : [`today, warning: ${fault}: Cup`]);
});

it.each([{ isLogOutdated: true }, { clockJumpMs: HOUR_MS }])('is not ready while its gate waits: %j', (facts) => {
  expect(listFaults([BACKED_UP], facts)).toEqual(['gate, bad: This kiosk checks no tickets now']);
});

it('counts a fault of the only backup once, although both the site and the kiosk show it', () => {
  for (const kiosk of [ON_OWN_DISK, { report: backupOf(40) }])
    expect(assess([kiosk, {}])).toMatchObject({ state: 'warning', faults: [{ name: 'backup' }] });
  expect(assess([{}, {}]).faults).toHaveLength(1);
});

it('compares versions by their numbers', () => {
  expect(listFaults([BACKED_UP, { report: { version: '1.10.0' } }])).toEqual(['1 version, warning: 1.9.0, but another kiosk has 1.10.0']);
});

it('takes the reserves from the log', () => {
  const reserve = { id: '7.1', kiosk: 1, since: 0, items: [{ event: 'gala', tickets: [4, 5] }] };
  const kiosks = [{ report: { ...backupOf(1), expectsReserve: true } }];
  expect(listFaults(kiosks, { reserves: [{ ...reserve, state: 'open' }] })).toEqual([]);
  expect(listFaults(kiosks, { reserves: [{ ...reserve, state: 'lost' }] })).toEqual([expect.stringContaining('reserve is lost')]);
});

it('shows what was last known of an unreachable member first, and leaves out a retired kiosk', () => {
  const { kiosks, faults } = assess([BACKED_UP, {}, { ...AWAY, report: { disk: 100 } }, { ...AWAY, membership: 'none', key: 'retired' }]);
  expect([kiosks.length, faults.length]).toEqual([3, 1]);
  expect(kiosks[0]!.checks).toContainEqual(expect.objectContaining({ name: 'disk', what: '100 MB free', isLastKnown: true }));
});

it('does not claim after a restart that the site has no backups while a member has not been heard from', () => {
  const { site, kiosks } = assess([{}, {}, { ...AWAY, msSinceHeard: null, report: null }]);
  expect(kiosks[0]!.checks.map(({ name }) => name)).toEqual(['links']);
  expect(site.find(({ name }) => name === 'backups')).toMatchObject({
    state: 'warning',
    what: 'No backup is known here, but kiosk 3 has not been heard from',
  });
});

it('says that a kiosk without a majority does not sell', () => {
  const faults = listFaults([BACKED_UP, AWAY, AWAY], { notSellingCause: { kind: 'no_majority', reached: 1, members: 3 } });
  expect(faults.map((fault) => fault.split(':')[0])).toEqual(['sales, bad', '2 links, bad', '3 links, bad', '1 links, bad']);
});

it.each<[string, readonly Differences[], string]>([
  ['none', [{}, {}], 'warning'],
  ['an old one', [{}, { report: backupOf(40) }], 'warning'],
  ['a fresh one at any member', [{ report: backupOf(40) }, BACKED_UP], 'good'],
  ['a fresh one at a member that is off', [{}, { ...AWAY, ...BACKED_UP }], 'good'],
  ['one at a kiosk whose clock is days behind', [{}, { report: { ...backupOf(100), clockOffMs: -99 * HOUR_MS } }], 'good'],
  ['one on a kiosk’s own disk, and an old one on a stick', [ON_OWN_DISK, { report: backupOf(40) }], 'warning'],
  ['one from the future', [{}, { report: backupOf(-100) }], 'warning'],
  ['one at a kiosk without a vote', [{}, { ...BACKED_UP, membership: 'learner' }], 'good'],
  ['one at a retired kiosk', [{}, { ...BACKED_UP, membership: 'none', key: 'retired' }], 'warning'],
  ['one at a stolen kiosk', [{}, { ...BACKED_UP, stolen: 'here' }], 'warning'],
])('judges the backups of the site: %s', (_name, kiosks, state) => {
  expect(assess(kiosks).site).toContainEqual(expect.objectContaining({ name: 'backups', state }));
});

it.each([
  [2, true, []],
  [1, true, ['managers, warning: Only m0 can manage clerks']],
  [2, false, ['managers, warning: 2 people can manage clerks, and there is no reset code for a forgotten PIN']],
])('checks a site with %i managers (reset code: %s)', (count, hasResetCode, faults) => {
  const managers = ['m0', 'm1'].map((id, index) => ({ id, name: id, permissions: ['clerks'] as const, active: index < count }));
  const clerks = [...managers, { id: 'tom', name: 'Tom', permissions: ['kiosks'] as const, active: true }];
  expect(listFaults([BACKED_UP, {}, {}], { session: { clerks, hasResetCode, demo: false } })).toEqual(faults);
});

it('says which kiosk lacks the key of a guest list, and which lists are empty or should be erased', () => {
  const list = (name: string, count: number, isExpired = false) =>
    ({ id: name, name, count, isExpired, events: [], takesPlaces: false, cards: [], hasKey: true }) as const;
  const lists = [list('Presale', 9), list('Students', 9), list('Broken', 0), list('Old', 9, true)];
  const kiosks = [{ report: { ...backupOf(3), lists: ['Presale', 'Students'] } }, { report: { lists: ['Students'] } }];
  expect(listFaults(kiosks, { lists })).toEqual([
    'imports, warning: No codes, because the import was broken off: Broken',
    'erasing, warning: The last event was over 30 days ago: Old',
    '2 lists, bad: Can’t check Presale',
  ]);
  expect(assess(kiosks, { lists }).kiosks[1]!.checks).toContainEqual(expect.objectContaining({ what: 'Has the key of Presale, Students' }));
});

it('gives doctor a warning as its text alone', () => {
  const checks = listLocalChecks(createSite([{}], { warnings: [localized('keyring_not_saved')] }), NOW, CATALOGUES.en);
  expect(checks).toContainEqual({
    name: 'warnings',
    state: 'warning',
    what: expect.stringMatching(/^This kiosk can't save/),
    remedy: null,
  });
});
