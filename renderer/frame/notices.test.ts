import { expect, it, vi } from 'vitest';
import type { KioskView } from '../../shared/api/service';
import { localized } from '../../shared/i18n/messages';
import { AWAY, createSite } from '../../shared/readiness/fixtures';
import { selectNotesToShow } from '../features/stock/notes';
import { messages } from '../messages';
import {
  describeOfflineState,
  formatNotes,
  formatNotice,
  listStateNotices,
  listUnfinishedItemNotices,
  listUnprintableNotices,
  listUpdateNotices,
  type Notice,
  sortByUrgency,
} from './notices';

it('groups the notes of a report by their cause, and names each sale that somebody has to look at', () => {
  const sales = ['4.1001', '4.1002', '4.1003'];
  expect(formatNotes(sales.map((sale) => ({ kind: 'event_cancelled', sale, event: 'Cup' })))).toBe(
    'Cup was cancelled meanwhile; sale 4-1001 is on the list of refunds. The same goes for 2 more sales.',
  );
  const text = formatNotes(sales.map((sale) => ({ kind: 'request_cancelled', sale })));
  for (const sale of sales) expect(text).toContain(sale.replace('.', '-'));
});

it('shows only the notes on which somebody must act, the most important first', () => {
  const sale = '4.1001';
  const notes = selectNotesToShow([
    { kind: 'replaced', sale, other: '5.1' },
    ...(['price_changed', 'shift_closed', 'clerk_disabled', 'clock_wrong'] as const).map((kind) => ({ kind, sale })),
    ...(['event_closed', 'quota_exceeded', 'event_cancelled'] as const).map((kind) => ({ kind, sale, event: 'cup' })),
    { kind: 'request_cancelled', sale },
  ]);
  expect(notes.map(({ kind }) => kind)).toEqual(['request_cancelled', 'event_cancelled']);
});

it('puts a refund that is due above the news that sales were reported', () => {
  const notices = ['reported', 'leftover-refunds'].map((id): Notice => ({ id, kind: 'note', title: id }));
  expect(sortByUrgency(notices)[0]!.id).toBe('leftover-refunds');
});

it('counts the sales whose printing needs the network, but only while the kiosk sells alone', () => {
  const view = (offline: boolean) => ({ connection: 'cut_off', reserve: { alone: offline } }) as KioskView;
  expect(listUnprintableNotices(view(true), 2)).toMatchObject([{ title: '2 sales can’t be printed here now' }]);
  expect(listUnprintableNotices(view(true), 0)).toEqual([]);
  expect(listUnprintableNotices(view(false), 2)).toEqual([]);
});

it('does not take the length of a full list for the number of unprinted sales', () => {
  const titleFor = (length: number) =>
    listUnfinishedItemNotices({ actions: [], jobs: [], unprinted: new Array(length), remoteSales: [] })[0]!.title;
  expect([titleFor(99), titleFor(100)]).toEqual(['99 sales are not printed', 'At least 100 sales are not printed']);
});

it.for([
  ['tonight’s game is sold out', [0, 7, 14], [0, 80, 80], '160 left for later events'],
  ['the whole reserve is used up', [0, 7, 14], [0, 0, 0], 'nothing to sell here'],
  ['there are two games today', [0, 0, 7], [3, 4, 80], '7 tickets left here'],
  ['the next game is next week', [-7, 7, 14], [9, 20, 80], '20 tickets left here'],
] as const)('counts only the reserve that matters now if %s', ([, days, left, expected]) => {
  const now = vi.setSystemTime('2030-03-09T12:00:00Z').getMockedSystemTime()!.getTime();
  const events = days.map((day, index) => ({
    id: `g${index}`,
    open: true,
    starts: new Date(now + day * 86_400_000 + 3_600_000).toISOString(),
  }));
  const reserve = { alone: true, left: left.flatMap((n, index) => (n === 0 ? [] : { event: `g${index}`, n })) };
  const view = { connection: 'cut_off', site: { timeZone: 'UTC' }, events, reserve } as unknown as KioskView;
  expect(describeOfflineState(view, 'sales')).toBe(`Cut off: ${expected}`);
});

it('names the selected event’s reserve only on the Sell screen, and says at the gate that scanning works', () => {
  const events = ['match', 'cup'].map((id) => ({ id, open: true }));
  const view = {
    connection: 'cut_off',
    site: { timeZone: 'UTC' },
    events,
    reserve: { alone: true, left: [{ event: 'cup', n: 7 }] },
  } as unknown as KioskView;
  expect(
    (['sell', 'gate', 'log'] as const).map((screen) => describeOfflineState(view, screen, { ...view.events[0]!, remaining: 2 })),
  ).toEqual(['Cut off: 2 tickets left here', 'Cut off: scanning works', 'Cut off: 7 tickets left here']);
});

it('puts the most urgent notice first, and lets working offline hide no other warning', () => {
  const kinds = { backup: 'note', incidents: 'incident', offline: 'waiting', paper: 'waiting', update: 'waiting', jam: 'problem' } as const;
  const notices = Object.entries(kinds).map(([id, kind]): Notice => ({ id, kind, title: '' }));
  expect(sortByUrgency(notices).map(({ id }) => id)).toEqual(['jam', 'paper', 'update', 'offline', 'incidents', 'backup']);
});

it('counts each sort of unfinished item as a message of its own', () => {
  const items = {
    actions: [{ state: 'checking' }, { state: 'done' }, { state: 'not_cancelled' }],
    jobs: [{ state: 'unknown', reason: 'no_proof' }],
    unprinted: [{}],
    remoteSales: [],
  };
  expect(listUnfinishedItemNotices(items as never)).toMatchObject([
    { kind: 'waiting', title: '1 action is being checked' },
    { kind: 'waiting', title: '1 card sale could not be cancelled' },
    { kind: 'waiting', title: 'Printed or not? Check 1 page' },
    { kind: 'note', title: 'Did it go through? See the answer' },
    { kind: 'note', title: '1 sale is not printed' },
  ]);
});

it('says nothing of a kiosk without a vote, even one that waits for its vote', () => {
  const site = createSite([{ membership: 'learner' }, {}, { ...AWAY, membership: 'none' }]);
  const view = { ...site, role: 'learner', isJoining: true, problem: null, remedy: null, warnings: [] };
  const listIds = (connection: string) => listStateNotices({ ...view, connection } as unknown as KioskView, null, null).map(({ id }) => id);
  expect([listIds('starting'), listIds('selling')]).toEqual([['joining'], []]);
});

it('tells a kiosk that is shut out only why it has stopped, and offers to start over', () => {
  const notSellingCause = { kind: 'linkError', said: localized('shut_out') };
  const view = { ...createSite([{}, AWAY]), connection: 'cut_off', problem: null, notSellingCause, remedy: 'start_over', warnings: [] };
  expect(listStateNotices(view as unknown as KioskView, null, () => undefined)).toMatchObject([
    { kind: 'problem', text: expect.stringContaining("can't link"), action: { label: 'Start over' } },
  ]);
});

function listNoticesFor(permission: string, fields: object): readonly Notice[] {
  const session = { state: 'signed_in', clerk: { permissions: [permission] } };
  const view = { ...createSite([{}]), session, connection: 'selling', problem: null, remedy: null, warnings: [], ...fields };
  return listStateNotices(view as unknown as KioskView, null, () => undefined);
}

it('offers a recovery only to a manager', () => {
  const cutOff = {
    connection: 'cut_off',
    remedy: 'recover',
    notSellingCause: { kind: 'no_majority', reached: 1, members: 3 },
    reserve: null,
  };
  expect(['sell', 'kiosks'].map((permission) => listNoticesFor(permission, cutOff)[0]!.action?.label)).toEqual([
    undefined,
    'Kiosks lost for good? Recover',
  ]);
});

it.each([
  [localized('reserve_left', '4.1', 3), 'Kiosk 3 is no longer part of this site'],
  [localized('note_sold_twice', 7, 'Cup: final', '4.1', '5.1'), 'Ticket 7 of Cup: final was sold twice, in sales 5-1 and 4-1'],
  [localized('holds_short', 'Cup; final', 2), 'Cup; final is overbooked'],
  [localized('write_stalled', '/data'), 'The disk does not answer'],
])('begins a warning with its subject, and sends a clerk to a manager: %j', (warning, title) => {
  const [forClerk, forManager] = ['sell', 'kiosks'].map((permission) => listNoticesFor(permission, { warnings: [warning] })[0]!);
  expect(forClerk!.title).toBe(title);
  expect(formatNotice(forManager!).toLowerCase()).toBe(`${messages.formatMessage(warning)}.`.toLowerCase());
  expect(formatNotice(forClerk!)).toBe(`${formatNotice(forManager!)} Tell a manager.`);
});

it('tells managers of a kiosk that has not come back from its update, and then asks for one', () => {
  const listTitles = (permission: string, isOverdue: boolean) => {
    const session = { state: 'signed_in', clerk: { permissions: [permission] } };
    const view = { ...createSite([{}, AWAY, {}]), session, update: { installed: '2.0.0', turn: { kiosk: 2, isOverdue } } };
    return listUpdateNotices(view as unknown as KioskView, null).map(({ title }) => title);
  };
  const request = 'Update installed: a manager must restart this kiosk';
  expect(listTitles('kiosks', false)).toEqual(['Update installed']);
  expect(listTitles('sell', true)).toEqual([request]);
  expect(listTitles('kiosks', true)).toEqual(['Kiosk 2 has not come back from its update', request]);
});

it('suggests starting the other kiosks before a restart that would stop sales, if one is off', () => {
  const findText = (site: object) => {
    const view = { ...site, session: { state: 'signed_in', clerk: { permissions: [] } }, update: { installed: '2.0.0', turn: null } };
    return listUpdateNotices(view as unknown as KioskView, null)[0]!.text;
  };
  expect(findText(createSite([{}, AWAY, {}]))).toContain('start any kiosk that is off');
  expect(findText(createSite([{}, {}]))).toBeUndefined();
});
