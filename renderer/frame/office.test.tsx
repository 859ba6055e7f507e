import { act } from '@testing-library/react/pure';
import type { ReactNode } from 'react';
import { describe, expect, it, vi } from 'vitest';
import type { LossPlan } from '../../shared/api/loss';
import type { KioskView } from '../../shared/api/service';
import { localized } from '../../shared/i18n/messages';
import { EMPTY_SUMMARY } from '../../shared/testing/handIn';
import { useWholeView } from '../api/queries';
import { ClerksScreen } from '../clerks/ClerksScreen';
import { EventsScreen } from '../events/EventsScreen';
import { PackagesScreen } from '../events/PackagesScreen';
import { useAction } from '../features/actions/useAction';
import { DrawerDialog } from '../features/cash/DrawerDialog';
import { WillCallScreen } from '../holds/WillCallScreen';
import { useAutoLock } from '../input/useAutoLock';
import { AddFlow } from '../kiosks/flows/AddFlow';
import { AddressFlow } from '../kiosks/flows/AddressFlow';
import { FlowContext } from '../kiosks/flows/FlowDialog';
import { RecoverFlow } from '../kiosks/flows/RecoverFlow';
import { VenueFlow } from '../kiosks/flows/VenueFlow';
import { WriteOffFlow } from '../kiosks/flows/WriteOffFlow';
import { ListsScreen } from '../lists/ListsScreen';
import { messages } from '../messages';
import {
  ANN,
  APPLIED,
  BEN,
  fill,
  findAll,
  front,
  kiosk,
  makeEvent,
  makeRefusal,
  makeSession,
  makeShift,
  makeView,
  render,
  tap,
  textOf,
  texts,
} from '../testing';

const ignore = () => {};

const LOSS: LossPlan = {
  events: [
    { event: 'match', inDoubt: 180, admitted: 2, isHandedIn: false, freed: 100 },
    { event: 'gala', inDoubt: 10, admitted: 0, isHandedIn: false, freed: 10 },
    { event: 'play', inDoubt: 5, admitted: 0, isHandedIn: true, freed: 5 },
  ],
  kiosks: [2, 3],
  hasRecovery: true,
  requests: ['3.1', '5.1'].map((reserve) => ({ op: 'write-off', reserve, soldUpTo: [] })),
};

/** Gives a screen or a flow the latest view. */
function Host({ show, lockMinutes = 0 }: { show: (view: KioskView) => ReactNode; lockMinutes?: number }) {
  const flow = { view: useWholeView(), title: '', approval: undefined, action: useAction(), onFlowChange: ignore, onNavigate: ignore };
  useAutoLock(lockMinutes, true);
  return <FlowContext.Provider value={flow}>{show(flow.view)}</FlowContext.Provider>;
}

/** A site at which a field of every form has the value `n`. */
function makeSite(n: number): KioskView {
  const { site, kiosks } = makeView();
  const holds = [{ id: '2.1', n, for: 'Smith', until: '2098-01-01T10:00:00Z' }];
  const match = makeEvent({ capacity: n, holds, categories: [{ id: 'adult', name: 'Adult', price: 100 * n }] });
  const list = { id: 'a', name: 'Staff', takesPlaces: false, count: 1, cards: [], hasKey: true, isExpired: false };
  return makeView({
    applied: n,
    site: { ...site, place: `Hall ${n}` },
    events: [match, ...[41, 62, 83].map((id) => makeEvent({ id: `e${id}`, name: `Game ${id}` }))],
    packages: [{ id: 'family', name: 'Family', price: 100 * n, tickets: [{ category: 'adult', n: 2 }] }],
    lists: [{ ...list, events: [{ event: `e${n}`, count: 1, places: 0 }] }],
    kiosks: kiosks.map((other) => ({ ...other, loggedAddress: `10.0.0.${n}:7000` })),
    session: makeSession({ clerks: [ANN, { ...BEN, name: `Ben ${n}` }] }),
  });
}

const showEvents = (view: KioskView) => <EventsScreen view={view} onNavigate={ignore} />;

/** Each form's screen, the taps that open it, and how 83 is entered. */
const FORMS: [string, (view: KioskView) => ReactNode, (string | RegExp)[], () => Promise<void>][] = [
  ['a capacity', showEvents, ['Edit Match'], () => fill('Total tickets', '83')],
  ['a price', showEvents, ['Edit Match'], () => fill('Amount of price 1', '83')],
  ['a package', (view) => <PackagesScreen view={view} onBack={ignore} />, ['Edit Family'], () => fill(/USD/, '83')],
  ['a guest list', (view) => <ListsScreen view={view} onBack={ignore} />, ['Edit Staff'], () => tap('Game 83')],
  ['a clerk', (view) => <ClerksScreen view={view} />, ['Edit Ben 41'], () => fill('Name', 'Ben 83')],
  [
    'a hold',
    (view) => <WillCallScreen view={view} onSell={ignore} onPrint={ignore} />,
    [/^Smith/, messages.holds.edit('Smith')],
    () => fill(messages.sell.quantity, '83'),
  ],
  ['the venue', () => <VenueFlow />, [], () => fill(messages.assistant.siteName, 'Hall 83')],
  ['an address', (view) => <AddressFlow kiosk={view.kiosks[1]!} />, [], () => fill(messages.flows.address.field, '10.0.0.83:7000')],
  ['the starting cash', (view) => <DrawerDialog step="float" view={view} onDone={ignore} onClose={ignore} />, [], () => tap('8', '3')],
];

const save = () => tap(findAll('[type=submit]')[0]!);
const sent = () => kiosk.calls('execute').map(({ id: _, ...request }: { op: string; id?: unknown }) => JSON.stringify(request));

describe.each(FORMS)('the form for %s', (_name, show, taps, enter) => {
  const set = (n: number) => {
    kiosk.answer({ shiftReport: makeShift({ float: 100 * n }) });
    return kiosk.push('view', makeSite(n));
  };
  const open = async () => {
    await set(41);
    await render(<Host show={show} />, { execute: ({ op }) => makeRefusal(op, 'not_allowed') });
    await tap(...taps);
    await enter();
  };

  it('shows a colleague’s change before it overwrites that, and nothing else', async () => {
    await open();
    await set(62);
    await save();
    expect(texts('.conflict')).toEqual([expect.stringMatching(/Before.*41.*Now.*62.*Yours.*83/)]);
    await tap('Back');
    await save();
    expect(sent()).toEqual([]);
    await tap('Overwrite');
    expect(sent()).toEqual([expect.stringContaining('83')]);
  });

  it('keeps what was typed after a refusal', async () => {
    await open();
    await save();
    expect(texts('[role=alert]')).toEqual(['Refused as not_allowed']);
    await save();
    expect(sent()).toEqual([expect.stringContaining('83'), sent()[0]]);
  });
});

it('a shift opens with an empty drawer if no amount is typed', async () => {
  await render(<DrawerDialog step="open" view={makeView()} onDone={ignore} onClose={ignore} />);
  await save();
  expect(kiosk.calls('execute')).toMatchObject([{ action: { kind: 'open', float: 0 } }]);
});

it('a new time zone keeps an event’s time of day, also if that has to be saved again', async () => {
  const view = makeView({ events: [makeEvent({ starts: '2098-01-10T19:00:00Z' })] });
  await render(<Host show={() => <VenueFlow />} />, {
    view,
    execute: ({ op }) => (op === 'site' ? { ...APPLIED, op } : makeRefusal(op, 'not_allowed')),
  });
  await tap(findAll('.picker')[0]!);
  await tap(findAll('.search-results button').find((zone) => zone.textContent.includes('Berlin'))!);
  await save();
  await kiosk.push('view', { ...view, site: { ...view.site, timeZone: 'Europe/Berlin' } });
  kiosk.answer({ execute: ({ op }) => (op === 'site' ? { ...APPLIED, op } : { ...APPLIED, op: 'event', event: 'match' }) });
  await save();
  const requests = [{ timeZone: 'Europe/Berlin' }, { action: { event: 'match', starts: '2098-01-10T19:00:00+01:00' } }];
  expect(kiosk.calls('execute')).toMatchObject([...requests, ...requests]);
  expect(textOf()).toContain(messages.flows.venue.done);
});

it('asks before a new start ends a colleague’s postponement', async () => {
  await render(<Host show={showEvents} />);
  await tap('Edit Match');
  await fill('Starts', '03/08/2098 7:00 PM');
  await kiosk.push('view', makeView({ events: [makeEvent({ postponed: true })] }));
  await save();
  expect(texts('.conflict')).toEqual(['Postponed Before No Now Yes Yours No']);
});

it.each([
  [0, '8:00', '7:59'],
  [15, '8:00', '7:59'],
  [5, '3:00', '4:59'],
])('with a lock of %i minutes, a code has %s left after two minutes, and %s after a tap', async (lockMinutes, left, afterTap) => {
  vi.useFakeTimers();
  const invitation = { code: 'AAAA-BBBB', addresses: [], expiresAt: Date.now() + 600_000 };
  const { unmount } = await render(<Host show={() => <AddFlow />} lockMinutes={lockMinutes} />, {
    execute: { ok: true, op: 'invite', ...invitation },
    invitation: { state: 'open', ...invitation },
  });
  await tap(new RegExp(messages.flows.add.alwaysOn.title));
  await act(() => vi.advanceTimersByTimeAsync(120_000));
  expect(textOf()).toContain(`for ${left} min`);
  await tap(front());
  await act(() => vi.advanceTimersByTimeAsync(1_000));
  expect(textOf()).toContain(`for ${afterTap} min`);
  await act(async () => unmount());
  expect(kiosk.calls('cancelInvitation')).toHaveLength(1);
});

it('an import of damaged data names what may have happened, and stays on offer when nothing is frozen any more', async () => {
  const uncertain = { sales: 1, cents: 3_600, refunded: 0, used: 0, numbers: [{ state: 'on sale', tickets: 'Match 3-5' }] } as const;
  await render(<Host show={() => <WriteOffFlow id="5.1" />} />, {
    loss: () => (kiosk.calls('execute').length === 0 ? LOSS : { ...LOSS, events: [] }),
    imports: [{ path: '/stick/kiosk-3', name: 'kiosk-3', drive: 'stick', at: null, isEncrypted: false }],
    execute: makeRefusal('import', 'not_allowed', { uncertain }),
  });
  await tap(/kiosk-3/);
  await kiosk.push('view', makeView({ applied: 99 }));
  expect(textOf()).toMatch(/Refused as not_allowed.*\$36\.00.*Still on sale: Match 3-5.*If a customer has paid.*kiosk-3/);
});

const reserveNotes = [localized('lost_reserves'), localized('lost_reserve_to_keep', '6.1', 3, 'match', '35-44', '5.1', 44, 'highest')];
const RESERVE_NOTE = /reserves that this site lacks.*Reserve 6-1 of kiosk 3: Match 35-44; .* finish the update and import these data again/;

it('an import names missing reserves, and says what has become of the old shift, also if the data are damaged', async () => {
  const shiftNotes = [localized('late_shift_open', 3, 7)];
  const imported = { ok: true, op: 'import', requestId: 'a', slot: 9, sales: [], notes: [], shiftNotes, reserveNotes } as const;
  for (const execute of [imported, makeRefusal('import', 'not_allowed', { shiftNotes, reserveNotes })]) {
    const { unmount } = await render(<Host show={() => <WriteOffFlow id="5.1" />} />, {
      loss: LOSS,
      imports: [{ path: '/stick/kiosk-3', name: 'kiosk-3', drive: 'stick', at: null, isEncrypted: false }],
      execute,
    });
    const scroll = vi.spyOn(Element.prototype, 'scrollIntoView').mockClear();
    await tap(/kiosk-3/);
    expect(textOf()).toMatch(/The shift that kiosk 3 .* shift 7; .* close it now, before that kiosk sells or reconnects/);
    expect(textOf()).toMatch(RESERVE_NOTE);
    expect(scroll.mock.contexts.map((element) => (element as Element).textContent)).toContainEqual(expect.stringContaining('shift 7'));
    await act(async () => unmount());
  }
});

it.each(['starting_over', 'used'] as const)('a hand-in names missing reserves and what is not entered, in the state %s', async (state) => {
  const shiftNotes = [localized('lost_final'), localized('lost_movement', 1, 3, 'out', '$15.00', 'Ice')];
  const asking = { ...EMPTY_SUMMARY, shiftNotes, reserveNotes };
  const { unmount } = await render(<Host show={() => <AddFlow />} />, {
    execute: { ok: true, op: 'invite', code: 'AAAA-BBBB', addresses: [], expiresAt: 0 },
    invitation: { state, kiosk: 3, name: 'Gate', asking, startedOver: { kiosk: 3, handIn: 'accepted', shiftNotes, reserveNotes } },
  });
  await tap(new RegExp(messages.flows.add.alwaysOn.title));
  expect(textOf()).toMatch(/Note it for the treasurer.*Shift 1, kiosk 3: paid out \$15.00/);
  expect(textOf()).toMatch(RESERVE_NOTE);
  await act(async () => unmount());
});

it('the question of a hand-in lists its changes, and sends those that the manager has unticked', async () => {
  const changes = [{ note: localized('lost_cancelled', 'Derby'), id: 'ab12cd' }, { note: localized('lost_pin', 'Ann') }];
  const requests: unknown[] = [];
  await render(<Host show={() => <AddFlow />} />, {
    execute: (input) => {
      requests.push(input);
      return { ok: true, op: 'invite', code: 'AAAA-BBBB', addresses: [], expiresAt: 0 };
    },
    invitation: { state: 'starting_over', kiosk: 3, name: 'Gate', asking: { ...EMPTY_SUMMARY, changes } },
  });
  await tap(new RegExp(messages.flows.add.alwaysOn.title));
  expect(textOf()).toContain('Accept what is handed in?');
  expect(textOf()).toMatch(/Untick what you want to leave out:.*Derby is called off.*Ann has a new PIN/);
  await tap('Derby is called off');
  await tap(messages.flows.handIn.accept);
  expect(JSON.stringify(requests.at(-1))).toContain('"action":"accept","without":["ab12cd"]');
});

const numbers = () => findAll('input[inputmode=numeric]').map((field) => (field as HTMLInputElement).value);

it('one answer puts back on sale all that a loss has left, and says truly how many that were', async () => {
  const result = { ok: true, op: 'write-off', requestId: 'a', reserve: '3.1', slot: 9, freed: [], heldBack: [] } as const;
  await render(<Host show={() => <WriteOffFlow id="5.1" />} />, {
    loss: LOSS,
    execute: () => (kiosk.calls('execute').length < 2 ? result : { ...result, counts: { freed: 115, heldBack: 70 } }),
  });
  const chosen = () => findAll('input[type=radio]:checked').map((field) => field.parentElement!.textContent);
  expect([chosen(), textOf()]).toEqual([['None were sold'], expect.stringContaining('A gate has admitted 2 of them, so all stay')]);
  expect(textOf()).not.toContain('To go back on sale');
  await tap('Some may be: keep 5 off sale');
  await tap(messages.flows.writeOff.noneOfTheRest);
  expect(chosen()).toEqual(['None were sold', 'Some may be: keep 5 off sale']);
  expect(textOf()).toMatch(/To go back on sale: 115. To stay off sale: 80.*raise the event’s total/);
  expect(kiosk.calls('loss').at(-1)).toMatchObject({ isCorrection: false, noneSold: ['gala'] });
  await save();
  expect(sent()).toEqual([]);
  await tap(/never sell again.*Kiosk 2, Kiosk 3, those/);
  await save();
  expect(kiosk.calls('execute')).toMatchObject(LOSS.requests);
  expect(textOf()).toContain('Back on sale: 115. Kept off sale: 80.');
});

it('a recovery starts with a quarter of what is left, and freezes that', async () => {
  await render(<Host show={() => <RecoverFlow />} />, { view: makeView({ connection: 'cut_off', events: [makeEvent({ keep: 5 })] }) });
  await save();
  expect([numbers(), textOf()]).toEqual([['25'], expect.stringContaining('Frozen in all: 55. That includes a margin of 30')]);
  await save();
  expect(kiosk.calls('execute')).toEqual([{ op: 'recover', site: 'campus', unseen: [{ event: 'match', n: 25 }] }]);
});

it('a kiosk that hears unknown machines sell recovers only if the manager says that they have not replaced the others', async () => {
  await render(<Host show={() => <RecoverFlow />} />, {
    view: makeView({ connection: 'cut_off', warnings: [localized('strangers_sell')] }),
  });
  await save();
  expect([numbers(), textOf()]).toEqual([[], expect.stringContaining('Start over')]);
  await tap(messages.flows.recover.notReplaced);
  await save();
  expect(numbers()).toEqual(['25']);
});

it('a permission whose tick is removed is taken away', async () => {
  await render(<Host show={(view) => <ClerksScreen view={view} />} />);
  await tap('Edit Ben', messages.clerks.permissions.reprint, 'Save');
  expect(kiosk.calls('execute')).toMatchObject([{ action: { target: 'ben', permissions: ['sell', 'admit'] } }]);
});
