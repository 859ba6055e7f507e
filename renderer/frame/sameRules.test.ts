/** The window and the client have the same rules: whatever is entered, a form and its typed command both refuse, or both do the same. */

import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import type { ShopState } from '../../main/core/tickets';
import { applyOne, bootstrapSite, event, type PartialCommand, PIN } from '../../main/core/tickets/fixtures';
import { fakeList } from '../../main/core/tickets/testing/lists';
import { createTypedKiosk } from '../../main/service/requests/testing/typedKiosk';
import { PERMISSIONS, type Permission } from '../../shared/constants';
import type { DepositShift } from '../../shared/domain/money/deposit';
import { tickPermissions, toClerkRequest } from '../clerks/ClerksScreen';
import { applyEventEdits, toEventRequest } from '../events/EventDialog';
import { toPackageRequest } from '../events/PackageDialog';
import { toDrawerRequest } from '../features/cash/DrawerDialog';
import { toEventForm } from '../features/event-forms/eventForm';
import { toHoldRequest } from '../holds/HoldDialog';
import { toVenueRequest } from '../kiosks/flows/VenueFlow';
import { toListRequest } from '../lists/ListsScreen';
import { toDepositRequest } from '../reports/MakeDepositDialog';
import { toPaymentRequest } from '../sales/CorrectPaymentDialog';
import { toReplaceRequest } from '../sales/ReplaceDialog';
import { toCountRequests } from '../shift/CountDialog';
import { toRecountRequest } from '../shift/RecountDialog';
import { toOwnPinRequest } from '../sign-in/OwnPinDialog';
import { toSetUpRequest } from '../sign-in/SetUpDialog';
import { makeView } from '../testing/fixtures';
import { parseMoney } from '../ui/format';

const ZONE = 'UTC';
const START = '2090-05-01T18:00';
const LIST = fakeList('a');
const SALE = '5.1';

/** A site with one of everything. Shift 1 is closed, and shift 2 has sold two tickets by card. */
function createSite(hasClerks: boolean): ShopState {
  const shop = bootstrapSite({ ...event('match', 10), name: 'Match', starts: `${START}:00Z` }, event('gala', 10), event('off', 10));
  const clerks: PartialCommand[] = [
    { op: 'clerk', action: { kind: 'add', target: 'ann', name: 'Ann', pin: PIN, permissions: [...PERMISSIONS] } },
    { op: 'clerk', action: { kind: 'add', target: 'ben', name: 'Ben', pin: PIN, permissions: ['sell'] } },
    { op: 'clerk', action: { kind: 'add', target: 'old', name: 'Ann', pin: PIN, permissions: ['sell'] } },
    { op: 'clerk', action: { kind: 'change', target: 'old', active: false } },
  ];
  const commands: PartialCommand[] = [
    { op: 'shift', action: { kind: 'open', float: 5_000 } },
    { op: 'shift', action: { kind: 'close', shift: 1, counted: 5_000 } },
    { op: 'shift', clerk: 'operator', action: { kind: 'open', float: 5_000 } },
    { op: 'buy', items: [{ event: 'match', category: 'adult', n: 2 }], shift: 2, payment: { kind: 'card' }, secret: 1 },
    { op: 'site', timeZone: ZONE },
    { op: 'event', action: { kind: 'cancel', event: 'off' } },
    { op: 'package', action: { kind: 'create', id: 'duo', name: 'Duo', price: 2_000, tickets: [{ category: 'adult', n: 2 }] } },
    { ...LIST, action: { kind: 'create', events: ['gala'], takesPlaces: true } },
    ...(hasClerks ? clerks : []),
  ];
  for (const command of commands) expect(applyOne(shop, command)).toMatchObject({ ok: true });
  return shop;
}

/** The books, without what is chosen freely: ids, salts, and the spelling of a time. */
function readBooks(shop: ShopState): unknown {
  const { packages, clerks, shifts, lists, venueSettings } = shop;
  const books = [
    shop.events(),
    [...packages.values()],
    [...clerks.values()],
    shifts.view(1),
    shifts.view(2),
    shop.sale(SALE),
    lists.current,
    shop.deposits.all.map(({ shifts, bag, added }) => [shifts, bag, added]),
  ];
  return JSON.parse(JSON.stringify([books, venueSettings]), (key, value) => {
    if (['id', 'pin', 'requestId'].includes(key) || value === false) return undefined;
    return ['starts', 'ends', 'salesEnd', 'until'].includes(key) ? Date.parse(value) : value;
  });
}

function readSaved(shop: ShopState) {
  const session = { ...makeView().session, clerks: [...shop.clerks.values()] };
  const view = makeView({
    events: shop.events(),
    packages: [...shop.packages.values()],
    site: { id: 'campus', ...shop.venueSettings! },
    session,
  });
  return { shop, view, findEvent: (id: string) => view.events.find((other) => other.id === id)!, sale: shop.sale(SALE)! };
}

type Entries<Values> = { [Field in keyof Values]: Values[Field] extends readonly (infer Value)[] ? Value : never };
interface Comparison<Values> {
  /** The values of each field. The first ones are right. Each other one is tried with them, so it need not be wrong. */
  readonly values: Values;
  readonly form: (entries: Entries<Values>, saved: ReturnType<typeof readSaved>) => unknown;
  readonly line: (entries: Entries<Values>) => string;
  readonly hasClerks?: false;
}

const compared = new Set<string>();

function compare<const Values extends Record<string, readonly unknown[]>>(
  toRequest: { name: string },
  title: string,
  form: Comparison<Values>,
) {
  compared.add(toRequest.name);
  const fields = Object.entries(form.values);
  const right = Object.fromEntries(fields.map(([field, [first]]) => [field, first]));
  const cases = [{}, ...fields.flatMap(([field, values]) => values.slice(1).map((value) => ({ [field]: value })))];
  it.each(cases)(`${title}: %j`, async (deviation) => {
    const entries = { ...right, ...deviation } as Entries<Values>;
    const [inWindow, inClient] = [createSite(form.hasClerks ?? true), createSite(form.hasClerks ?? true)];
    const request = form.form(entries, readSaved(inWindow));
    const [sent, typed] = [await createTypedKiosk(inWindow).send(request), await createTypedKiosk(inClient).type(form.line(entries))];
    expect(typed.ok, JSON.stringify({ request, sent, typed })).toBe(sent.ok);
    expect(readBooks(inClient)).toEqual(readBooks(inWindow));
    if (Object.keys(deviation).length === 0) expect(sent).toMatchObject({ ok: true });
  });
}

const NAMES = ['Lee', ' ', ' Zoë Ng '] as const;
const AMOUNTS = ['12.50', '0', '-1', '1.234', 'x', '99999999999'] as const;
const PINS = ['4711', '471', '1111'] as const;
const option = (name: string, value: string) => (value === '' ? '' : `--${name} "${value}"`);
const toCents = (amount: string) => parseMoney(amount, 'USD');

compare(toEventRequest, 'a new event', {
  values: {
    name: ['Final', ' ', 'match', 'Match II'],
    starts: [START, '', '2020-01-01T19:00'],
    ends: ['', START, '2090-05-01T17:00', '2090-05-01T22:00'],
    capacity: ['40', '0', '1.5', '99999999'],
    keep: ['', '3', '99999'],
    second: ['Child', 'ADULT'],
    price: AMOUNTS,
    quota: ['', '0', '5'],
  },
  form({ second, price, quota, ...entries }, { view }) {
    const categories = [
      { id: null, key: 0, name: 'Adult', price: '12', quota: '' },
      { id: null, key: 1, name: second, price, quota },
    ];
    return toEventRequest(null, { ...toEventForm(null, view.site), ...entries, categories }, view, false);
  },
  line: ({ name, starts, ends, capacity, keep, second, price, quota }) =>
    `event create new --capacity ${capacity} --price adult=12,${second}=${price} ${option('quota', quota && `${second}=${quota}`)} ${option('starts', starts)} ${option('ends', ends)} ${option('keep', keep)} --name "${name}"`,
});

compare(toEventRequest, 'a changed event', {
  values: { id: ['gala', 'match', 'off'], name: ['Gala', 'Match', ' '], starts: [START, '2090-06-01T18:00'], capacity: ['40', '1', '0'] },
  form({ id, ...edits }, { view, findEvent }) {
    return toEventRequest(findEvent(id), applyEventEdits(toEventForm(findEvent(id), view.site), edits), view, false);
  },
  line: ({ id, name, starts, capacity }) => `event change ${id} --starts ${starts} --capacity ${capacity} --name "${name}"`,
});

compare(toPackageRequest, 'a new package', {
  values: { name: NAMES, price: AMOUNTS, n: ['2', '0', '51', '1.5'], category: ['adult', 'senior'], events: ['match,gala', 'gala,off'] },
  form: ({ n, category, events, ...edits }, { view }) =>
    toPackageRequest(null, { ...edits, scope: 'chosen', counts: new Map([[category, n]]), events: events.split(',') }, view, 0),
  line: ({ name, price, n, category, events }) =>
    `package create new --price ${price} --tickets ${category}=${n} --events ${events} --name "${name}"`,
});

const tickOnly = (permission: Permission) => ({ ...tickPermissions(PERMISSIONS, false), ...tickPermissions([permission], true) });
compare(toClerkRequest, 'a new clerk', {
  values: { name: [...NAMES, 'ben', 'B en'], pin: PINS, may: ['kiosks', 'manual'] },
  form: ({ name, pin, may }, { view }) => toClerkRequest(null, { ...tickOnly(may), name }, { pin, confirmation: pin }, view),
  line: ({ name, pin, may }) => `clerk add new --pin ${pin} --may ${may} --name "${name}"`,
});

const NO_PIN = { pin: '', confirmation: '' };
compare(toClerkRequest, 'a changed clerk', {
  values: { id: ['ben', 'ann', 'old'], name: [...NAMES, 'ANN'], may: ['void', 'manual'] },
  form: ({ id, name, may }, { shop, view }) => toClerkRequest(shop.clerks.get(id)!, { ...tickOnly(may), name }, NO_PIN, view),
  line: ({ id, name, may }) => `clerk change ${id} --may ${may} --name "${name}"`,
});

compare(toClerkRequest, 'who can sign in', {
  values: { change: ['disable ben', 'disable ann', 'enable old'] },
  form: ({ change }, { shop, view }) =>
    toClerkRequest(shop.clerks.get(change.split(' ')[1]!)!, { active: change.startsWith('enable') }, NO_PIN, view),
  line: ({ change }) => `clerk ${change}`,
});

compare(toOwnPinRequest, 'a manager’s own PIN', {
  values: { pin: PINS },
  form: ({ pin }, { shop }) => toOwnPinRequest(shop.clerks.get('ann')!, { pin, confirmation: pin }),
  line: ({ pin }) => `clerk change ann --pin ${pin}`,
});

compare(toSetUpRequest, 'the first manager', {
  hasClerks: false,
  values: { name: NAMES, pin: PINS },
  form: ({ name, pin }) => toSetUpRequest({ name, pin, confirmation: pin }),
  line: ({ name, pin }) => `clerk add new --pin ${pin} --may all --name "${name}"`,
});

compare(toHoldRequest, 'a hold', {
  values: { name: NAMES, quantity: ['2', '0', '9', '101', '1.5'], event: ['match', 'off'], until: [START, '1969-01-01T10:00'] },
  form: (entries) => toHoldRequest(undefined, { ...entries, defaultExpiry: `${START}:00Z` }, ZONE),
  line: ({ name, quantity, event, until }) => `hold ${quantity} ${event} --until ${until} --for "${name}"`,
});

compare(toDrawerRequest, 'cash in or out', {
  values: { kind: ['out', 'in'], amount: [...AMOUNTS, '51'], reason: ['Ice', ' '] },
  form: ({ kind, amount, reason }) => toDrawerRequest(kind, toCents(amount), reason),
  line: ({ kind, amount, reason }) => `shift ${kind} ${amount} --reason "${reason}"`,
});

compare(toDrawerRequest, 'a safe drop', {
  values: { amount: [...AMOUNTS, '51'] },
  form: ({ amount }) => toDrawerRequest('drop', toCents(amount), ''),
  line: ({ amount }) => `shift drop ${amount}`,
});

compare(toDrawerRequest, 'the starting cash', {
  values: { kind: ['float', 'open'], amount: AMOUNTS },
  form: ({ kind, amount }) => toDrawerRequest(kind, toCents(amount), ''),
  line: ({ kind, amount }) => `shift ${kind} ${amount}`,
});

compare(toCountRequests, 'the count', {
  values: { amount: AMOUNTS, shift: [2, 1] },
  form: ({ amount, shift }) => toCountRequests(shift, toCents(amount)!).close,
  line: ({ amount, shift }) => `shift close ${amount} --shift ${shift}`,
});

compare(toRecountRequest, 'a recount', {
  values: { amount: AMOUNTS, shift: [1, 2], reason: ['Miscounted', ' '] },
  form: ({ amount, shift, reason }) => toRecountRequest(shift, toCents(amount), reason),
  line: ({ amount, shift, reason }) => `recount ${amount} --shift ${shift} --reason "${reason}"`,
});

compare(toDepositRequest, 'a deposit', {
  values: { cents: [1_250, 0], reason: ['From the safe', ' '], bag: ['A17', ''] },
  form: ({ cents, reason, bag }) => toDepositRequest([{ shift: 1, cash: 0, drops: 0, checks: 0 } as DepositShift], bag, { cents, reason }),
  line: ({ cents, reason, bag }) => `bank ${cents / 100} --add ${cents / 100} --reason "${reason}" ${option('bag', bag)}`,
});

compare(toPaymentRequest, 'a split payment', {
  values: { cash: [10, 0, 24, 25] },
  form: ({ cash }, { sale }) => toPaymentRequest(sale, { payment: { kind: 'split', cash: 100 * cash } }),
  line: ({ cash }) => `payment ${SALE} cash=${cash},card`,
});

compare(toPaymentRequest, 'a check or an invoice', {
  values: { kind: ['check', 'invoice'], reference: ['Music Department', '', 'x'.repeat(61)] },
  form: ({ kind, reference }, { sale }) => toPaymentRequest(sale, { payment: { kind, reference } }),
  line: ({ kind, reference }) => `payment ${SALE} ${kind} --reference "${reference}"`,
});

compare(toReplaceRequest, 'a replacement', {
  values: { ticket: ['match/2', 'match/3'] },
  form: ({ ticket }, { sale }) => toReplaceRequest(sale, [ticket]),
  line: ({ ticket }) => `replace ${SALE} --ticket ${ticket}`,
});

compare(toListRequest, 'a guest list', {
  values: { events: ['match,gala', '', 'off', 'none'], takesPlaces: [false, true] },
  form: ({ events, takesPlaces }, { shop }) =>
    toListRequest({ ...shop.lists.current[0]!, hasKey: true, isExpired: false }, { events: events ? events.split(',') : [], takesPlaces }),
  line: ({ events, takesPlaces }) => `list change "${LIST.name}" --events "${events}" --places ${takesPlaces ? 'yes' : 'no'}`,
});

compare(toVenueRequest, 'the venue', {
  values: {
    place: NAMES,
    timeZone: ['Europe/Berlin', 'Mars/Olympus'],
    region: ['DE', 'Germany'],
    ticketLine: ['', 'No refunds', 'x'.repeat(121)],
  },
  form: (entries) => toVenueRequest(entries, entries),
  line: ({ place, timeZone, region, ticketLine }) =>
    `site --time-zone ${timeZone} --region ${region} --name "${place}" ${ticketLine ? `--ticket-line "${ticketLine}"` : '--no-ticket-line'}`,
});

/** The forms that have no rule of their own, or no typed command, each with the reason. */
const NOT_COMPARED = {
  toAddressRequest: 'it calls the command’s parser',
  toBuyRequest: 'the log checks every sale',
  toCardRequest: 'it passes on what was swiped and typed',
  toEarlierRequest: 'it passes on the day',
  toImportRequests: 'the client has the same plan, and the same requests',
  toPinResetRequest: 'the client needs no PIN',
  toPrinterRequest: 'it is a setting of this machine',
  toRecoverRequest: 'it passes on what was typed',
  toTakeBackRequest: 'its only rule is a reason, on which no figure depends',
};

it('every form is compared', () => {
  const folder = path.join(import.meta.dirname, '..');
  const sources = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((file) => /(?<!\.test)\.tsx?$/.test(file));
  const names = sources.flatMap((file) => readFileSync(path.join(folder, file), 'utf8').match(/(?<=function )to\w+Requests?(?=\()/g) ?? []);
  expect([...compared, ...Object.keys(NOT_COMPARED)].sort()).toEqual(names.sort());
});
