/** What the forms start with, and what their requests do to the real state machine. */

import { expect, it } from 'vitest';
import type { ShopState } from '../../main/core/tickets';
import { applyOne, bootstrapSite, event, type PartialCommand, PIN } from '../../main/core/tickets/fixtures';
import { fakeList } from '../../main/core/tickets/testing/lists';
import { requestSchema } from '../../shared/api/requests';
import { PERMISSIONS, type Permission } from '../../shared/constants';
import { describeRights, tickPermissions, toClerkForm, toClerkRequest } from '../clerks/ClerksScreen';
import { applyEventEdits, toEventRequest } from '../events/EventDialog';
import { toPackageForm, toPackageRequest } from '../events/PackageDialog';
import type { Draft } from '../features/actions/FormDialog';
import { toDrawerRequest } from '../features/cash/DrawerDialog';
import { toEventForm } from '../features/event-forms/eventForm';
import { toHoldForm, toHoldRequest } from '../holds/HoldDialog';
import { toVenueForm, toVenueRequest } from '../kiosks/flows/VenueFlow';
import { getSettings } from '../lists/ListFields';
import { toListRequest } from '../lists/ListsScreen';
import { toPaymentForm, toPaymentRequest } from '../sales/CorrectPaymentDialog';
import { toReplaceRequest } from '../sales/ReplaceDialog';
import { toOwnPinRequest } from '../sign-in/OwnPinDialog';
import { toSetUpRequest } from '../sign-in/SetUpDialog';
import { BEN, makeSale, makeView } from '../testing/fixtures';
import { createFormRule } from '../testing/formRule';
import { listAllowedScreens } from './screens';

const LIST = fakeList('a');
const NO_PIN = { pin: '', confirmation: '' };

/** A site with one of everything. Of the match's 100 tickets, 2 are sold and 4 are held. */
function createSite(): ShopState {
  const shop = bootstrapSite(event('match', 100), event('gala', 100));
  const commands: PartialCommand[] = [
    { op: 'shift', action: { kind: 'open', float: 5_000 } },
    { op: 'buy', items: [{ event: 'match', category: 'adult', n: 2 }], shift: 1, payment: { kind: 'card' } },
    { op: 'site', place: 'Hall', timeZone: 'Europe/London', region: 'GB' },
    { op: 'event', action: { kind: 'change', event: 'match', starts: '2030-05-01T18:00:00Z', ends: '2030-05-01T20:00:00Z' } },
    { op: 'hold', action: { kind: 'make', event: 'match', n: 4, for: 'Kim', until: '2030-01-01T10:00:00Z' } },
    { op: 'clerk', action: { kind: 'add', target: 'ann', name: 'Ann', pin: PIN, permissions: [...PERMISSIONS] } },
    { op: 'clerk', action: { kind: 'add', target: 'ben', name: 'Ben', pin: PIN, permissions: ['sell', 'void'] } },
    { op: 'package', action: { kind: 'create', id: 'duo', name: 'Duo', price: 2_000, tickets: [{ category: 'adult', n: 2 }] } },
    { ...LIST, action: { kind: 'create', events: ['gala'], takesPlaces: true } },
  ];
  for (const command of commands) expect(applyOne(shop, command)).toMatchObject({ ok: true });
  return shop;
}

function readSaved(shop: ShopState) {
  const view = makeView({ events: shop.events(), site: { id: 'campus', ...shop.venueSettings! } });
  return {
    view,
    match: view.events[0]!,
    hold: view.events[0]!.holds![0]!,
    clerk: shop.clerks.get('ben')!,
    spec: shop.packages.get('duo')!,
    list: { ...shop.lists.current[0]!, hasKey: true, isExpired: false },
    sale: shop.sale('3.1')!,
    shift: shop.shifts.view(1)!,
  };
}

const describeForm = createFormRule(() => {
  const shop = createSite();
  const apply = (draft: Draft<string, unknown>) => {
    // A request names a list, and its command also has the list's id. The other commands are their requests.
    if (typeof draft === 'object' && 'op' in draft)
      applyOne(shop, { ...(draft.op === 'list' && LIST), ...requestSchema.parse(draft) } as PartialCommand);
  };
  return { read: () => readSaved(shop), apply };
});

const NAMES = ['Lee', ' Zoë Ng ', 'Max', ' '];
const TICKS = [true, false];
const forPermissions = <T>(toValue: (name: string) => T) => Object.fromEntries(PERMISSIONS.map((name) => [name, toValue(name)]));
const price = (key: number, name: string, amount: string, rules = {}) => {
  return { id: name.toLowerCase(), key, name, price: amount, quota: '', checkId: false, ...rules };
};
const PRICES = [price(0, 'Adult', '12.00'), price(1, 'Child', '5.00')];

describeForm('a clerk', {
  open: ({ clerk }) => toClerkForm(clerk),
  toRequest: ({ clerk, view }, edits) => toClerkRequest(clerk, edits, NO_PIN, view),
  startsWith: { ...forPermissions(() => false), name: 'Ben', active: true, sell: true, void: true },
  values: { ...forPermissions(() => TICKS), name: NAMES, active: TICKS },
  effects: ({ name }) => ({ name: name.trim() }),
  isRefused: ({ name }) => name === '',
});

describeForm('an event', {
  open: ({ match, view }) => toEventForm(match, view.site),
  toRequest: ({ match, view }, edits) => toEventRequest(match, applyEventEdits(toEventForm(match, view.site), edits), view, false),
  startsWith: {
    name: 'Event match',
    starts: '2030-05-01T19:00',
    ends: '2030-05-01T21:00',
    salesEnd: '',
    allDay: false,
    capacity: '100',
    reentry: false,
    keep: '',
    categories: PRICES,
  },
  values: {
    name: NAMES,
    starts: ['2030-05-01T19:00', '2030-05-02T15:00', '2030-05-03T20:00'],
    ends: ['', '2030-05-03T18:00', '2030-05-03T23:00'],
    salesEnd: ['', '2030-05-02T12:00'],
    capacity: ['5', '6', '40', ' 70', '100', '250'],
    reentry: TICKS,
    keep: ['', '0', '3', '10'],
    categories: [
      PRICES,
      [price(0, 'Adult', '9.50')],
      ...[{ quota: '5' }, { checkId: true }, { comp: true }, {}].map((rules) => [PRICES[0]!, price(1, 'Child', '0.00', rules)]),
    ],
  },
  effects({ name, starts, capacity, keep }, before, edits) {
    const toMs = (time: string) => Date.parse(`${time}Z`);
    const move = (time: string) => time && new Date(toMs(time) + toMs(starts) - toMs(before.starts)).toISOString().slice(0, 16);
    const { ends = move(before.ends), salesEnd = move(before.salesEnd) } = edits;
    return { name: name.trim(), capacity: capacity.trim(), keep: keep === '0' ? '' : keep, ends, salesEnd };
  },
  isRefused: ({ name, capacity, starts, ends }) => name === '' || capacity === '5' || (ends !== '' && ends <= starts),
});

const counts = (byCategory: Record<string, string>) => new Map(Object.entries(byCategory));
describeForm('a package', {
  open: ({ spec }) => toPackageForm(spec, 'USD'),
  toRequest: ({ spec, view }, edits) => toPackageRequest(spec, edits, view, 0),
  startsWith: { name: 'Duo', price: '20.00', scope: 'any', counts: counts({ adult: '2' }), events: [] },
  values: {
    name: NAMES,
    price: ['7.5', '20.00', '45', 'x'],
    scope: ['any', 'chosen'],
    counts: [counts({ adult: '2', child: '3' }), counts({ adult: '0', child: '2' }), counts({ adult: '4' }), counts({ adult: '' })],
    events: [[], ['gala'], ['match', 'gala']],
  },
  effects: (entries) => ({
    name: entries.name.trim(),
    price: Number(entries.price).toFixed(2),
    counts: new Map([...entries.counts].filter(([, n]) => Number(n) > 0)),
    events: entries.scope === 'any' ? [] : entries.events,
  }),
  isRefused: ({ name, price, counts, scope, events }) => !name || price === 'NaN' || !counts.size || (scope === 'chosen' && !events.length),
});

describeForm('a hold', {
  open: ({ hold }) => toHoldForm(hold, 'Europe/Berlin'),
  toRequest: ({ hold }, edits) =>
    toHoldRequest(hold, { ...toHoldForm(hold, 'Europe/Berlin'), ...edits, event: 'match', defaultExpiry: hold.until }, 'Europe/Berlin'),
  startsWith: { name: 'Kim', quantity: '4', until: '2030-01-01T11:00' },
  values: { name: NAMES, quantity: ['0', '1', '07', '98', '99'], until: ['2029-12-24T09:30', '2030-04-30T18:00', ''] },
  effects: ({ name, quantity }) => ({ name: name.trim(), quantity: String(Number(quantity)) }),
  isRefused: ({ name, quantity, until }) => name === '' || until === '' || ['0', '99'].includes(quantity),
});

describeForm('a guest list', {
  // The events are ticks, so their order means nothing.
  open: ({ list }) => ({ ...getSettings(list), events: getSettings(list).events.toSorted() }),
  toRequest: ({ list }, edits) => toListRequest(list, edits),
  startsWith: { events: ['gala'], takesPlaces: true },
  values: { events: [[], ['match'], ['gala'], ['gala', 'match']], takesPlaces: TICKS },
  isRefused: ({ events }) => events.length === 0,
});

describeForm('the venue', {
  open: ({ view }) => toVenueForm(view.site),
  toRequest: ({ view }, edits) => toVenueRequest(toVenueForm(view.site), edits),
  startsWith: { place: 'Hall', timeZone: 'Europe/London', region: 'GB', ticketLine: '' },
  values: {
    place: ['Hall', ' Arena '],
    timeZone: ['Europe/Berlin', 'America/Chicago'],
    region: ['DE', 'US'],
    ticketLine: ['', ' No refunds ', 'Go <team>!'],
  },
  effects: ({ place, ticketLine }) => ({ place: place.trim(), ticketLine: ticketLine.trim() }),
});

describeForm('a payment', {
  open: ({ sale }) => toPaymentForm(sale),
  toRequest: ({ sale }, edits) => toPaymentRequest(sale, edits),
  startsWith: { payment: { kind: 'card' } },
  values: {
    payment: [
      { kind: 'cash' },
      { kind: 'card' },
      { kind: 'check', reference: '1042' },
      { kind: 'invoice', reference: 'Music' },
      { kind: 'check', reference: '' },
      ...[0, 1, 2_399, 2_400].map((cash) => ({ kind: 'split', cash }) as const),
    ],
  },
  isRefused: ({ payment }) =>
    payment.kind === 'split' ? [0, 2_400].includes(payment.cash) : 'reference' in payment && payment.reference === '',
});

describeForm<{ float: number | null }>('the starting cash', {
  open: ({ shift }) => ({ float: shift.float }),
  toRequest: ({ shift }, { float = null }) => toDrawerRequest('float', float, '', shift.shift),
  startsWith: { float: 5_000 },
  values: { float: [null, 0, 750, 20_000] },
  isRefused: ({ float }) => float === null,
});

it('a form for something new starts with these entries', () => {
  const granted = ['sell', 'reprint', 'admit', 'manual'];
  expect(toClerkForm(null)).toEqual({ ...forPermissions((name) => granted.includes(name)), name: '', active: true });
  expect(toPackageForm(null, 'USD')).toEqual({ name: '', price: '', scope: 'any', counts: counts({}), events: [] });
  expect(toHoldForm(undefined, 'UTC')).toEqual({ name: '', quantity: '2', until: '' });
  expect(getSettings(null)).toEqual({ events: [], takesPlaces: false });
  const categories = [{ id: null, key: 0, name: '', price: '', quota: '' }];
  const times = { starts: '', ends: '', salesEnd: '' };
  expect(toEventForm(null, makeView().site)).toEqual({ name: '', ...times, capacity: '100', reentry: false, keep: '', categories });
});

it('a new clerk gets a free id and what is ticked, and the first manager gets everything', () => {
  const pins = { pin: '4711', confirmation: '4711' };
  const view = makeView({ session: { ...makeView().session, clerks: [{ ...BEN, id: 'BEN', active: false }] } });
  expect(toClerkRequest(null, { ...forPermissions((name) => name === 'admit'), name: 'Bén ' }, pins, view)).toEqual({
    op: 'clerk',
    action: { kind: 'add', target: 'ben-2', name: 'Bén', permissions: ['admit'], pin: '4711' },
  });
  expect(toSetUpRequest({ name: ' Mia', ...pins })).toEqual({
    op: 'clerk',
    action: { kind: 'add', target: 'mia', name: 'Mia', permissions: PERMISSIONS, pin: '4711', first: true },
  });
});

it('a new PIN is typed twice, and a manager’s is not trivial', () => {
  const change = (confirmation: string, edits = {}) => toClerkRequest(BEN, edits, { pin: '1111', confirmation }, makeView());
  expect(change('1111')).toEqual({ op: 'clerk', action: { kind: 'change', target: 'ben', pin: '1111' } });
  expect([change('1112'), change('1111', { clerks: true })]).toEqual(['incomplete', 'incomplete']);
  const changeOwn = (confirmation: string, clerk = BEN) => toOwnPinRequest(clerk, { pin: '1111', confirmation });
  expect(changeOwn('1111')).toEqual(change('1111'));
  expect([changeOwn('1112'), changeOwn('1111', { ...BEN, permissions: ['kiosks'] })]).toEqual(['incomplete', 'incomplete']);
});

it('no clerk takes the name of an active one', () => {
  const [twin, leaver] = [
    { ...BEN, id: 'twin' },
    { ...BEN, id: 'left', active: false },
  ];
  const others = [
    { ...BEN, id: 'zoe', name: 'Zoë Cole' },
    { ...BEN, id: 'bruno', name: 'Bruno O’Brien' },
    { ...leaver, id: 'old', name: 'Old' },
  ];
  const view = makeView({ session: { ...makeView().session, clerks: [BEN, twin, leaver, ...others] } });
  const save = (clerk: typeof BEN | null, edits: object) => toClerkRequest(clerk, edits, { pin: '4711', confirmation: '4711' }, view);
  for (const name of ['Zoë Cole', ' zoë  COLE', 'Zoe\u0308\u00a0Cole\u200b', 'Zoe Cole', "Bruno O'Brien"])
    for (const clerk of [null, BEN, leaver]) expect(save(clerk, { name })).toEqual({ mistake: 'nameTaken' });
  expect(save(leaver, { active: true })).toEqual({ mistake: 'nameTaken' });
  for (const draft of [save(null, { name: 'Old' }), save(twin, { void: true }), save(others[0]!, { name: 'ZOË COLE' })])
    expect(draft).toMatchObject({ op: 'clerk' });
});

it('a tick brings the permissions that it needs, so that each opens a screen, and the list says what is ticked', () => {
  for (const permission of PERMISSIONS) {
    const permissions = Object.keys(tickPermissions([permission], true)) as Permission[];
    expect(listAllowedScreens({ state: 'signed_in', clerk: { ...BEN, permissions } }), permission).not.toEqual([]);
  }
  expect(tickPermissions(['admit'], false)).toEqual({ admit: false, manual: false });
  expect(describeRights({ ...BEN, permissions: ['clerks'] })).toBe('Manage clerks');
  expect(describeRights({ ...BEN, permissions: PERMISSIONS })).toBe('Manager: all permissions');
});

it('nobody is added without a whole PIN', () => {
  const add = (pin: string) => toClerkRequest(null, { name: 'Lee' }, { ...NO_PIN, pin }, makeView());
  expect(['', '471', '4711'].map(add)).toMatchObject(['incomplete', 'incomplete', { action: { pin: '4711' } }]);
  expect(toSetUpRequest({ name: 'Mia', pin: '4711', confirmation: '4712' })).toBe('incomplete');
});

it('a shift may open with an empty drawer, but cash moves only with an amount and a reason', () => {
  expect(toDrawerRequest('open', 0, '')).toEqual({ op: 'shift', action: { kind: 'open', float: 0 } });
  expect(toDrawerRequest('out', 1, ' Ice ')).toEqual({ op: 'shift', action: { kind: 'out', cents: 1, reason: 'Ice' } });
  expect([toDrawerRequest('in', 0, 'Ice'), toDrawerRequest('in', 1, ' ')]).toEqual(['incomplete', 'incomplete']);
});

it('a hold needs an event, and a whole number of tickets that fits in one sale', () => {
  const entries = { name: ' Kim', until: '2030-01-01T10:00', defaultExpiry: '2030-01-01T10:00:00Z' };
  const hold = (quantity: string, event = 'match') => toHoldRequest(undefined, { ...entries, quantity, event }, 'UTC');
  expect(hold('100')).toMatchObject({ action: { n: 100, for: 'Kim' } });
  expect([hold('101'), hold('1.5'), hold('1', '')]).toEqual(['incomplete', 'incomplete', 'incomplete']);
});

it('a split payment leaves something for the card', () => {
  expect(toPaymentRequest(makeSale({ total: 900 }), { payment: { kind: 'split', cash: 900 } })).toBe('incomplete');
});

it('only the chosen tickets are replaced', () => {
  expect(toReplaceRequest(makeSale(), [])).toBe('incomplete');
  expect(toReplaceRequest(makeSale(), ['match/2'])).toEqual({ op: 'replace', sale: '4.1', tickets: [{ event: 'match', number: 2 }] });
});
