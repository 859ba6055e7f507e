/** What the fields of the flows start with, and what is sent. */

import { expect, it, vi } from 'vitest';
import type { KioskSummary } from '../../shared/api/service';
import { appError } from '../../shared/i18n/messages';
import { AWAY, createSite, type Differences } from '../../shared/readiness/fixtures';
import { CreateSite } from '../assistant/CreateSite';
import { JoinSite } from '../assistant/JoinSite';
import { StartOver } from '../assistant/StartOver';
import { EventsScreen } from '../events/EventsScreen';
import { ImportSteps } from '../events/ImportDialog';
import { ReceiptPrinterDialog } from '../features/print-jobs/ReceiptPrinterDialog';
import { FlowHost } from '../kiosks/flows/FlowHost';
import type { Flow } from '../kiosks/flows/flow';
import { useMembershipChange } from '../kiosks/useMembershipChange';
import { CardDialog } from '../lists/CardDialog';
import { messages } from '../messages';
import { PinResetDialog } from '../sign-in/PinResetDialog';
import { ANN, BEN, fill, findAll, isDisabled, kiosk, makeEvent, makeSession, makeView, render, tap, textOf, texts } from '../testing';

const ignore = () => {};
const submit = () => tap(findAll('[type=submit]')[0]!);
const canSubmit = () => findAll('[type=submit]:not(:disabled)').length > 0;
const tick = (index: number) => tap(findAll('[type=checkbox]')[index]!);
const entries = () =>
  (findAll('input:not([type=radio]), select') as HTMLInputElement[]).map(({ type, checked, value }) =>
    type === 'checkbox' ? checked : value,
  );

async function typePins(pin: string, confirmation = pin): Promise<void> {
  await fill(messages.setUp.pin, pin);
  await fill(messages.setUp.repeatPin, confirmation);
}

const approval = { clerk: 'ann', pin: '4711' };
const approved = () => kiosk.calls('approve').map(({ request }) => request);

function Host({ flow }: { flow: Flow }) {
  return (
    <div id="root">
      <FlowHost flow={flow} change={useMembershipChange(true)} onFlowChange={ignore} onNavigate={ignore} />
    </div>
  );
}

/** Opens a flow with a manager's PIN. `second` is what is special about kiosk 2. */
async function openFlow(flow: Flow, second: Partial<KioskSummary> = {}): Promise<void> {
  const { kiosks, backup } = makeView();
  const connection = flow.kind === 'recover' ? 'cut_off' : 'selling';
  const view = makeView({ connection, kiosks: kiosks.with(1, { ...kiosks[1]!, ...second }), backup: { ...backup, target: '/old' } });
  await render(<Host flow={flow} />, { view, checkManager: ignore });
  if (flow.kind === 'backups') await tap(messages.backups.change);
  await fill(messages.approval.pin, approval.pin);
  await submit();
}

it('an address starts empty, and is sent only with a port', async () => {
  const { field, invalid } = messages.flows.address;
  await openFlow({ kind: 'address', kiosk: 2 }, { address: '10.0.0.2:7402' });
  expect(entries()).toEqual(['']);
  await fill(field, '10.0.0.9');
  await submit();
  expect(texts('[role=alert]')).toEqual([invalid]);
  await fill(field, '10.0.0.9:80');
  await submit();
  expect(approved()).toMatchObject([{ op: 'change', change: 'address', kiosk: 2, host: '10.0.0.9', port: 80 }]);
});

it('a backup folder starts empty, and is sent without spaces around it', async () => {
  await openFlow({ kind: 'backups' });
  await tap(messages.backups.useFolder);
  expect([entries(), canSubmit()]).toEqual([[''], false]);
  await fill(messages.backups.folder, ' /mnt/nas ');
  await submit();
  expect(kiosk.calls('chooseBackupTarget')).toEqual([{ target: '/mnt/nas', approval }]);
});

it('a kiosk that is off is retired only if the manager has it', async () => {
  await openFlow({ kind: 'retire', kiosk: 2 }, { isConnected: false, commitIndex: null });
  expect([entries(), canSubmit()]).toEqual([[false], false]);
  await tick(0);
  await submit();
  expect(approved()).toMatchObject([{ op: 'retire', kiosk: 2 }]);
});

it.each<Flow>([{ kind: 'retire', kiosk: 1 }, { kind: 'startOver' }])(
  '$kind names a kiosk to switch on first, until it is on',
  async (flow) => {
    const paired = { enrolment: { by: 1, clerk: null, at: null } };
    const withLaptop = (laptop: Differences) =>
      makeView({ session: makeSession({ state: 'set_up' }), kiosks: createSite([{}, laptop, paired, paired]).kiosks });
    await render(<Host flow={flow} />, { view: withLaptop({ ...AWAY, membership: 'none' }) });
    expect([textOf(), canSubmit()]).toEqual([expect.stringContaining('First switch on: Kiosk 2 (Gate 2).'), true]);
    await kiosk.push('view', withLaptop({ membership: 'learner' }));
    expect(textOf()).not.toContain('First switch on');
  },
);

it.each<Flow>([{ kind: 'retire', kiosk: 1 }, { kind: 'startOver' }])(
  '$kind names an open shift and the last backups first',
  async (flow) => {
    const backup = { lastGoodAt: 0, hasFailed: false, isOnOwnDisk: false };
    const withBackups = (...ids: number[]) =>
      makeView().kiosks.map((each) => ({ ...each, report: { ...each.report!, backup: ids.includes(each.id) ? backup : null } }));
    const session = makeSession({ state: 'set_up' });
    await render(<Host flow={flow} />, { view: makeView({ session, kiosks: withBackups(1), kiosksWithShift: [1] }) });
    expect(textOf()).toMatch(/A shift is still open at Kiosk 1.*Only Kiosk 1 .* makes backups/);
    await kiosk.push('view', makeView({ session, kiosks: withBackups(1, 2), kiosksWithShift: [2] }));
    expect(textOf()).not.toMatch(/A shift is still open|makes backups/);
  },
);

const viewWith = (kiosks: Differences[], generation = 1) => {
  const memberCount = kiosks.filter(({ membership }) => membership === undefined).length;
  return makeView({ session: makeSession({ state: 'set_up' }), kiosks: createSite(kiosks).kiosks, memberCount, generation });
};
const LEARNER = { membership: 'learner' } as const;

it.each([
  ['one kiosk', [{}], 1, /^Without a vote.*Proposed$/, /^With a vote.*two disks.*either machine is off, the site stops.$/],
  ['a recovered kiosk', [{}], 2, /^With a vote.*either machine is off.*Proposed$/, /^Without a vote/],
  ['one voter of two kiosks', [{}, LEARNER], 1, /^Always on.*then give one to Kiosk 2.*With only two/, /^Sometimes off/],
  ['two voters', [{}, {}], 1, /With 3 voters, the site sells while 1 of them is off/, /^Sometimes off/],
  ['three voters', [{}, {}, {}], 1, /With 4 voters, the site sells while 1 of them is off/, /^Sometimes off/],
  ['four voters', [{}, {}, {}, {}], 1, /With 5 voters, the site sells while 2 of them are off/, /^Sometimes off/],
])('adding a machine to %s says what its vote would cost', async (_, kiosks, generation, first, second) => {
  await render(<Host flow={{ kind: 'add' }} />, { view: viewWith(kiosks, generation) });
  expect(texts('.list-row')).toEqual([expect.stringMatching(first), expect.stringMatching(second)]);
});

it('once a third machine has joined, the second is offered a vote', async () => {
  const requests: unknown[] = [];
  await render(<Host flow={{ kind: 'add' }} />, {
    view: viewWith([{}, LEARNER]),
    execute: (input) => {
      requests.push(input);
      return { ok: true, op: 'invite', code: 'AAAA-BBBB', addresses: [], expiresAt: 0 };
    },
    invitation: { state: 'used', kiosk: 3, name: 'North' },
  });
  await tap(/^Always on/);
  await kiosk.push('view', viewWith([{}, LEARNER, {}]));
  await expect.poll(() => textOf()).toContain(messages.flows.add.thirdVote);
  await tap('Give Kiosk 2 (Gate 2) a vote');
  expect(JSON.stringify(requests.at(-1))).toContain('"op":"add_kiosk","kiosk":2');
  await kiosk.push('view', viewWith([{}, {}, {}]));
  expect(textOf()).not.toContain(messages.flows.add.thirdVote);
});

it('taking one of three votes says what two voters cost', async () => {
  await render(<Host flow={{ kind: 'menu', kiosk: 2 }} />, { view: viewWith([{}, {}, {}]) });
  expect(texts('.list-row').at(-1)).toContain(messages.flows.failureRisk.two);
});

it('a recovery goes on only once the missing kiosk is said to be off', async () => {
  await openFlow({ kind: 'recover' }, { isConnected: false, commitIndex: null });
  expect([entries(), canSubmit()]).toEqual([[false], false]);
  await tick(0);
  await submit();
  await fill(/Match/, '7');
  await submit();
  expect(approved()).toEqual([{ op: 'recover', site: 'campus', unseen: [{ event: 'match', n: 7 }] }]);
});

it('of the kiosks that a stolen one has invited, only the ticked ones are locked out', async () => {
  await openFlow({ kind: 'stolen', kiosk: 2 }, { enrolledKiosks: [1, 3] });
  expect(entries()).toEqual([false, false]);
  await tick(1);
  await submit();
  expect(approved()).toMatchObject([{ op: 'stolen', kiosks: [2, 3] }]);
});

it.each(['startOver', 'restore'] as const)('the flow %s stops the kiosk with the manager’s PIN', async (kind) => {
  await openFlow({ kind });
  await submit();
  expect(kiosk.calls('startOver')).toEqual([{ approval, language: 'en' }]);
});

it.each(['startOver', 'restore', 'restart'] as const)('the flow %s warns of the shifts that need this kiosk', async (kind) => {
  await render(<Host flow={{ kind }} />, { view: makeView({ session: makeSession({ state: 'set_up' }), dependentKiosks: [3] }) });
  expect([textOf(), canSubmit()]).toEqual([expect.stringContaining('A shift is still open at: Kiosk 3'), true]);
});

it('a receipt printer is tested again only if it may print differently', async () => {
  const settings = { name: 'escpos#1', label: 'Till', address: '10.0.0.5', paper: 'roll80', hasDrawer: true } as const;
  const printer = { ...settings, proof: 'id', reportsStatus: true } as const;
  await render(<ReceiptPrinterDialog printer={printer} onTested={ignore} onClose={ignore} />, { saveReceiptPrinter: printer.name });
  expect(entries()).toEqual(['10.0.0.5', 'Till', true]);
  await tick(0);
  expect(texts('[type=submit]')).toEqual(['Save']);
  await tap(messages.print.papers.roll58, 'Save and test');
  expect(kiosk.calls('saveReceiptPrinter')).toEqual([{ ...settings, paper: 'roll58', hasDrawer: false }]);
  expect(kiosk.calls('testReceiptPrinter')).toEqual([{ name: printer.name, language: 'en' }]);
});

it('a card’s number starts empty, and is not enough without a swipe', async () => {
  const list = { id: 'a', name: 'Staff', events: [], takesPlaces: false, count: 1, cards: [], hasKey: true, isExpired: false };
  await render(<CardDialog list={list} view={makeView()} onClose={ignore} />);
  expect([entries(), canSubmit()]).toEqual([[''], false]);
  await fill(messages.cards.number, ' 1234567 ');
  expect(canSubmit()).toBe(false);
});

it.each([
  ['mia', 'mia', 'ann'],
  ['ben', 'ann', 'mia'],
])('a PIN reset for %s starts with the manager %s, and takes a good PIN twice', async (selectedId, first, clerk) => {
  const session = makeSession({ clerks: [BEN, ANN, { ...ANN, id: 'mia' }] });
  await render(<PinResetDialog session={session} selectedId={selectedId} onClose={ignore} />, { checkResetCode: ignore });
  expect([entries(), canSubmit()]).toEqual([[''], false]);
  await fill(messages.pinReset.code, 'abcde23456');
  await submit();
  expect(entries()).toEqual([first, '', '']);
  await fill(messages.pinReset.manager, clerk);
  for (const [pin, confirmation] of [['1111'], ['4712', '4713'], ['4711']]) {
    await typePins(pin!, confirmation);
    await submit();
  }
  expect(kiosk.calls('resetPin')).toEqual([{ code: 'ABCDE-23456', clerk, pin: '4711' }]);
});

it('a game that a calendar has moved is imported only once it is ticked', async () => {
  const view = makeView({ events: [makeEvent({ uid: 'a', starts: '2090-01-09T00:00:00Z', allDay: true })] });
  const game = { uid: 'a', name: 'Match', starts: '2090-01-08T19:00:00Z', place: '' };
  await render(
    <ImportSteps calendar={{ entries: [game], unreadable: [] }} fileName="a.ics" view={view} onImported={ignore} onClose={ignore} />,
  );
  expect(isDisabled('Continue')).toBe(true);
  await tap(/Moved from Mon, Jan 9/, 'Continue', 'Import');
  expect(kiosk.calls('execute')).toEqual([
    { op: 'event', id: expect.any(String), action: { kind: 'change', event: 'match', starts: game.starts } },
  ]);
});

it('a copy of an event has its capacity and prices', async () => {
  const tickets = { capacity: 8, categories: [{ id: 'fan', name: 'Fan', price: 750 }] };
  const view = makeView({ events: [makeEvent(), makeEvent({ id: 'semi', name: 'Semi', ...tickets })] });
  await render(<EventsScreen view={view} onNavigate={ignore} />, { view });
  await tap(/^Semi/, 'New event like this one: Semi');
  await fill('Name', 'Replay');
  await submit();
  expect(kiosk.calls('execute')).toMatchObject([{ action: { kind: 'create', event: { id: 'replay', name: 'Replay', ...tickets } } }]);
});

const ASSISTANT = { template: null, onBack: ignore, onJoin: ignore, onDone: ignore };
const CHOICES = { kioskMode: true, printsAtOnce: true, startAtLogin: true, language: 'en', printer: null, paper: 'roll80' };

it('a new site has what each step has asked for', async () => {
  const venue = { site: 'campus', timeZone: 'UTC', currency: 'USD', region: 'US' };
  await render(<CreateSite {...ASSISTANT} template={{ ...venue, place: '', events: [], counter: {} }} />, { findOtherMachine: null });
  await fill(messages.assistant.siteName, ' Hall ');
  await fill(messages.assistant.kioskName, 'North');
  await submit();
  await fill('Name', 'Mia ');
  await typePins('4711');
  await submit();
  expect(entries()).toEqual(['', '100', '', '']);
  await fill('Name', 'Gala');
  await fill('Total tickets', '40');
  await submit();
  expect(findAll('[aria-invalid]')).toEqual(findAll('[inputmode=decimal]'));
  await fill(/USD/, '7.5');
  vi.setSystemTime('2098-03-07T12:00:00Z');
  await fill('Starts', '05/20/2098 7:00 PM');
  await tap('Tomorrow');
  await submit();
  await tap(messages.assistant.kioskMode);
  await submit();
  const events = [{ name: 'Gala', capacity: 40, starts: expect.stringContaining('2098-03-08T19:00'), categories: [{ price: 750 }] }];
  const site = { ...venue, place: 'Hall', kioskName: 'North', manager: { id: 'mia', name: 'Mia', pin: '4711' }, events };
  expect(kiosk.calls('createSite')).toMatchObject([{ site, choices: { ...CHOICES, kioskMode: false }, isSeparate: false }]);
});

it('a machine joins with a code and its name, once', async () => {
  await render(<JoinSite {...ASSISTANT} />, { joinSite: ignore });
  await submit();
  expect([entries(), canSubmit()]).toEqual([['', ''], false]);
  await fill(messages.assistant.code, 'abcd2345');
  await fill(messages.assistant.kioskName, 'North');
  await submit();
  await submit();
  expect(kiosk.calls('joinSite')).toEqual([{ code: 'ABCD-2345', address: null, name: 'North', choices: CHOICES }]);
});

it('starting over asks for an address only once nobody was found', async () => {
  await render(<StartOver {...ASSISTANT} />, { startOverWithCode: () => Promise.reject(appError('join_nobody_found')) });
  expect(entries()).toEqual(['']);
  await fill(messages.assistant.code, 'abcd2345');
  await submit();
  await fill(messages.assistant.address, ' 10.0.0.1 ');
  await submit();
  expect(kiosk.calls('startOverWithCode')).toEqual([null, '10.0.0.1'].map((address) => ({ code: 'ABCD-2345', address })));
});
