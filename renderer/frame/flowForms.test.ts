/** Like forms.test.ts, for the forms whose request is not just one command of the state machine. */

import { expect, it, onTestFinished } from 'vitest';
import { fakeLookUps } from '../../main/core/engine/testing/lookUps';
import { applyOne, bootstrapSite, event, type PartialCommand } from '../../main/core/tickets/fixtures';
import { fakeDigests, fakeList } from '../../main/core/tickets/testing/lists';
import { ReceiptSpooler } from '../../main/io/printing/escpos/spooler';
import { receiptPrinterFormSchema } from '../../main/io/printing/store';
import { buildList } from '../../main/service/requests/gate/lists';
import type { HandlerDeps } from '../../main/service/requests/handler';
import { awaitResult, openSite } from '../../main/simulator/scenarios/harness';
import { siteTemplateSchema } from '../../shared/api/assistant';
import type { PrinterView } from '../../shared/api/printing';
import { requestSchema } from '../../shared/api/requests';
import type { KioskView } from '../../shared/api/service';
import { canImport, planImport } from '../../shared/calendar/plan';
import { selectCodes } from '../../shared/guestFiles/filters';
import { readGuests, toTable } from '../../shared/guestFiles/layout';
import { toNewSite, toSiteForm } from '../assistant/CreateSite';
import { toMachineChoices, toMachineForm } from '../assistant/MachineStep';
import { toImportRequests } from '../events/ImportDialog';
import { createNewEventForm } from '../events/TicketFields';
import { toPrinterForm, toPrinterRequest } from '../features/print-jobs/ReceiptPrinterDialog';
import { toAddressRequest } from '../kiosks/flows/AddressFlow';
import { toCardRequest } from '../lists/CardDialog';
import { toListImportFields, toListImportForm } from '../lists/ListImportDialog';
import { makeEvent, makeView } from '../testing/fixtures';
import { createFormRule } from '../testing/formRule';

/** These forms have few fields, and their stores are slower than the state machine. */
const RUNS = 6;
const TICKS = [true, false];

const describeAddressForm = createFormRule(() => {
  const site = openSite(1);
  const leader = site.leader()!;
  const apply = (request: ReturnType<typeof toAddressRequest>) => {
    if (request === null) return;
    const change = { kind: request.change, kiosk: request.kiosk, host: request.host!, port: request.port! };
    awaitResult(site, site.submit(leader, { op: request.op, change }, `move-${site.checker.length}`));
    site.run(100);
  };
  return { read: () => site.view(leader).members.find(({ node }) => node === 2)!, apply };
}, RUNS / 2);

describeAddressForm('an address', {
  // The saved address is the field's placeholder.
  open: ({ host, port }) => ({ address: `${host}:${port}` }),
  toRequest: ({ node }, { address = '' }) => toAddressRequest(node, address),
  startsWith: { address: '127.0.0.1:7402' },
  values: { address: ['10.0.0.2:7402', ' 10.0.0.2:80 ', 'gate.local:7402', '10.0.0.2', ''] },
  effects: ({ address }) => ({ address: address.trim() }),
  isRefused: ({ address }) => !address.includes(':'),
});

// The spooler does not connect to a printer whose test page is not confirmed.
const PRINTER = {
  name: 'escpos#1',
  label: 'Till',
  address: '127.0.0.5',
  paper: 'roll58',
  hasDrawer: false,
  proof: null,
  reportsStatus: false,
} as const;

const describePrinterForm = createFormRule(() => {
  const spooler = new ReceiptSpooler({ printers: [PRINTER], jobs: [], save: async () => {}, encodeBand: () => expect.unreachable() });
  onTestFinished(() => spooler.stop());
  const apply = async ({ settings, isValid }: ReturnType<typeof toPrinterRequest>) => {
    if (isValid) await spooler.save(PRINTER.name, receiptPrinterFormSchema.parse(settings));
  };
  return { read: () => spooler.settings[0]!, apply };
});

describePrinterForm('a receipt printer', {
  open: (printer) => toPrinterForm(printer, []),
  toRequest: (printer, edits) => toPrinterRequest({ ...toPrinterForm(printer, []), ...edits }),
  startsWith: PRINTER,
  values: {
    label: ['Till', ' Bar ', ' '],
    address: ['127.0.0.5', ' 127.0.0.6:9101 ', '127.0.5', ''],
    paper: ['roll58', 'roll80'],
    hasDrawer: TICKS,
  },
  effects: ({ label, address }) => ({ label: label.trim() || 'Receipt printer', address: address.trim() }),
  isRefused: ({ address }) => ['127.0.5', ''].includes(address),
});

it('a new receipt printer starts as the first USB device, or without an address', () => {
  const first = { label: 'Receipt printer', address: '', paper: 'roll80', hasDrawer: true };
  const usb = { address: '/dev/usb/lp1', identity: 'Epson 7' };
  expect(toPrinterForm(null, [])).toEqual(first);
  expect(toPrinterRequest(toPrinterForm(null, [{ ...usb, label: 'Epson' }]))).toEqual({ settings: { ...first, ...usb }, isValid: true });
});

const march = (day: number) => `2098-03-${day}T19:00:00Z`;

/** Returns the requests for a calendar with these starts, by UID. */
function importCalendar(view: KioskView, starts: Partial<Record<string, string>>, edits = {}) {
  const entries = Object.entries(starts).map(([uid, start]) => ({ uid, name: `Event ${uid}`, starts: start!, place: '' }));
  const games = planImport(entries, view.events, view.site, 0).games.filter(canImport);
  return toImportRequests(games, { ...createNewEventForm(view.events, view.site), ...edits }, view);
}

const describeCalendarForm = createFormRule(() => {
  const shop = bootstrapSite({ ...event('derby', 100), uid: 'derby', starts: march(10) });
  const apply = (requests: ReturnType<typeof toImportRequests>) => {
    for (const request of 'mistake' in requests ? [] : requests) applyOne(shop, requestSchema.parse(request) as PartialCommand);
  };
  return { read: () => makeView({ events: shop.events() }), apply };
}, RUNS);

describeCalendarForm('a calendar’s games', {
  open: ({ events }) => Object.fromEntries(events.map(({ uid, starts }) => [uid!, starts])),
  toRequest: (view, edits) => importCalendar(view, edits),
  startsWith: { derby: march(10) },
  values: { derby: [10, 11, 12].map(march), cup: [20, 21].map(march) },
});

it('new games get the next event’s tickets unless others are entered, and only they need valid ones', () => {
  const match = makeEvent({ uid: 'match', starts: march(10) });
  const view = makeView({ events: [match] });
  const create = (capacity: number) => [{ action: { kind: 'create', event: { capacity, categories: match.categories } } }];
  expect(importCalendar(view, { cup: march(20) })).toMatchObject(create(100));
  expect(importCalendar(view, { cup: march(20) }, { capacity: '40' })).toMatchObject(create(40));
  expect(importCalendar(view, { cup: march(20) }, { capacity: '' })).toMatchObject({ mistake: { error: 'capacity' } });
  expect(importCalendar(view, { match: march(20) }, { capacity: '' })).toMatchObject([{ action: { kind: 'change', event: 'match' } }]);
});

const CODES = ['1000001', '1000002', '1000003'];

const describeListImport = createFormRule(() => {
  const shop = bootstrapSite(event('match', 100), event('gala', 100));
  const { lists } = shop;
  const staff = fakeList('a', 'Staff');
  applyOne(shop, { ...staff, action: { kind: 'create', events: ['gala'], takesPlaces: false } });
  const digest = (code: string) => fakeDigests([Number(code)]);
  const submit = (command: PartialCommand) => applyOne(shop, command);
  const newRequestId = () => `import-${shop.applied}`;
  // The real handler, on a log that applies each command at once.
  const deps = {
    engine: { shop, ...fakeLookUps(shop) },
    driver: { confirm: () => true },
    links: { listKeys: { findDigester: () => digest, isLost: () => false } },
    submitter: { submit, newRequestId, checkReady: () => null, buildBaseFields: () => ({}) },
  } as unknown as HandlerDeps;
  const apply = async (fields: ReturnType<typeof toListImportFields>) => {
    const base = { requestId: newRequestId(), kiosk: 1, clerk: 'ann', issued: 0, at: 0 };
    const command = await buildList({ op: 'list', action: { kind: 'import', ...fields, confirmed: true } }, base, deps);
    if ('action' in command) submit(command);
  };
  const isListed = (number: number | null) => number !== null && lists.isListed(number);
  const read = () => ({
    form: toListImportForm({ ...lists.current[0]!, hasKey: true, isExpired: false }, 'Other.csv', true),
    codes: CODES.filter((code) => isListed(lists.findNumber(staff.list, digest(code)))),
  });
  return { read, apply };
}, RUNS);

describeListImport('a guest list’s next import', {
  open: ({ form: { settings }, codes }) => ({ ...settings, events: settings.events.toSorted(), codes }),
  toRequest({ form }, { codes = CODES, ...edits }) {
    const guests = readGuests([{ ...toTable({ name: '', rows: codes.map((code) => [code]) }, null), column: 0 }]);
    return toListImportFields({ ...form, settings: { ...form.settings, ...edits } }, guests, selectCodes(guests, [], new Map()));
  },
  startsWith: { events: ['gala'], takesPlaces: false, codes: [] },
  values: { events: [[], ['match'], ['gala', 'match']], takesPlaces: TICKS, codes: [CODES.slice(0, 1), CODES.slice(1)] },
  effects: (_entries, _before, { codes = CODES }) => ({ codes }),
  isRefused: ({ events }) => events.length === 0,
});

it.each(TICKS)('a new guest list is named after its file, and takes places if that is a shop’s: %s', (takesPlaces) => {
  expect(toListImportForm(null, 'Fall v1.2.xlsx', takesPlaces)).toEqual({ name: 'Fall v1.2', settings: { events: [], takesPlaces } });
});

it('a card is taught with its number, and its reading in each keyboard layout', () => {
  const action = { kind: 'card', name: 'Staff', readings: ['Y123456'], number: '123456' };
  expect(toCardRequest('Staff', { code: 'Y123456' }, ' 123456 ')).toEqual({ op: 'list', action });
  expect(toCardRequest('Staff', { code: 'Y123456', otherLayout: 'Z123456' }, '123456')?.action.readings).toEqual(['Y123456', 'Z123456']);
  expect(toCardRequest('Staff', { code: 'Y123456' }, ' ')).toBeNull();
});

const VENUE = { place: 'Hall', timeZone: 'Europe/London', currency: 'CHF', region: 'DE' };
const COUNTER = { kioskMode: false, printsAtOnce: false, startAtLogin: false };
const TEMPLATE = siteTemplateSchema.parse({ site: 'campus', ...VENUE, counter: COUNTER });

it('a new site starts with the installer’s template, or with what the machine suggests', () => {
  const empty = { kioskName: '', manager: { name: '', pin: '', confirmation: '' } };
  const guessed = { place: '', timeZone: 'Europe/Berlin', currency: 'EUR', region: 'DE' };
  expect(toSiteForm(null, 'Europe/Berlin', 'de-DE')).toEqual({ ...guessed, ...empty });
  const form = toSiteForm(TEMPLATE, 'Europe/Berlin', 'de-DE');
  expect(form).toEqual({ ...VENUE, ...empty });
  expect(toNewSite(TEMPLATE, form, [])).toMatchObject({ site: 'campus', ...VENUE });
});

it('a machine starts with the default printer, and a receipt printer brings its paper until it is removed', () => {
  const laser: PrinterView = { name: 'laser', label: 'Laser', isDefault: true, state: 'ready', detail: null };
  const printers = [{ ...laser, name: PRINTER.name, isDefault: false, receipt: PRINTER }, laser];
  const first = toMachineForm(TEMPLATE, printers, 'de');
  expect(first).toEqual({ ...COUNTER, language: 'de', printer: 'laser', paper: 'roll80' });
  expect(toMachineChoices(first, { printer: PRINTER.name }, printers)).toEqual({ ...first, printer: PRINTER.name, paper: 'roll58' });
  expect(toMachineChoices(first, { printer: PRINTER.name }, [laser])).toEqual(first);
  const withSheets = [{ ...laser, paper: 'sheet' as const }];
  expect([{}, { paper: 'roll58' as const }].map((edits) => toMachineChoices(first, edits, withSheets).paper)).toEqual(['sheet', 'roll58']);
});
