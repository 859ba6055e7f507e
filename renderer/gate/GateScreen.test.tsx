import { act } from '@testing-library/react/pure';
import { describe, expect, it, vi } from 'vitest';
import type { Refusal, Response } from '../../shared/api/responses';
import type { KioskView } from '../../shared/api/service';
import { localized } from '../../shared/i18n/messages';
import { messages } from '../messages';
import {
  BEN,
  control,
  fill,
  findAll,
  isDisabled,
  kiosk,
  makeAdmission,
  makeEvent,
  makeRefusal,
  makeSession,
  makeView,
  render,
  takeSounds,
  tap,
  textOf,
  texts,
} from '../testing';
import { GateScreen } from './GateScreen';
import { KeptScansContext } from './useScanHistory';

const [CODE, OTHER_CODE] = ['A'.repeat(40), 'B'.repeat(40)];
const TICKET = { sale: '4.1', event: 'match', number: 7 };
const LISTED = { sale: undefined, list: '0123456789abcdef', listName: 'Students', event: 'match', number: 791 };
const STAMP = { kiosk: 2, clerk: 'ben', at: 0, slot: 5 };
const VALID = { ok: true, op: 'verify', ...TICKET, check: null, checked: 'log' } as const;
const EVENTS = [makeEvent({ reentry: true, sold: 40, inside: 12 }), makeEvent({ id: 'cup', name: 'Cup', starts: '2099-01-01T19:00:00Z' })];

const refusal = (reason: Refusal['reason'], fields?: Partial<Refusal>) => makeRefusal('admit', reason, fields);
const verdict = () => texts('.verdict')[0];
const sent = () => kiosk.calls('execute').map((request) => ({ ...request, id: undefined }));

function open(fields: Partial<KioskView> = {}) {
  const view = makeView({ events: EVENTS, ...fields });
  return render(
    <KeptScansContext.Provider value={{ current: [] }}>
      <GateScreen view={view} />
    </KeptScansContext.Provider>,
    { view, execute: makeAdmission() },
  );
}

async function scan(response: Response | Promise<Response>, code = CODE): Promise<void> {
  kiosk.answer({ execute: () => response });
  await fill('Scan a ticket', code);
  await tap('Submit');
}

async function lookFor(text: string): Promise<void> {
  await tap(/^Number/);
  await fill(/^Number/, text);
}

describe('the verdict', () => {
  const SIGNALS = {
    admits: { colour: 'good', sounds: ['good'], row: undefined },
    informs: { colour: 'info', sounds: ['good'], row: undefined },
    asks: { colour: 'warn', sounds: ['good'], row: 'waits' },
    warns: { colour: 'warn', sounds: ['refused'], row: 'waits' },
    refuses: { colour: 'bad', sounds: ['wrongTicket'], row: 'bad' },
    rests: { colour: 'wait', sounds: [], row: undefined },
  };

  it.each<[keyof typeof SIGNALS, RegExp, Response]>([
    ['admits', /^Checked in No. 7 Match · Sale 4-1$/, makeAdmission()],
    ['admits', /^Checked in \(manual\)/, makeAdmission({ manual: true })],
    ['admits', /^Checked in (?!.*cut off).*its sale is not confirmed here yet/, makeAdmission({ unreported: true })],
    ['asks', /^Student: check ID No. 7 · Checked in .* give the ticket back$/, makeAdmission({ check: 'Student' })],
    ['asks', /^Student: check ID No. 7 · Valid ticket Match · Sale 4-1$/, { ...VALID, check: 'Student' }],
    ['informs', /^Checked out No. 7 Match · Sale 4-1$/, makeAdmission({ action: 'out', check: 'Student' })],
    ['informs', /^Valid ticket No. 7/, VALID],
    ['rests', /^Undone No. 7 Match · Sale 4-1$/, makeAdmission({ action: 'undo', check: 'Student' })],
    ['warns', /^Genuine ticket .* can’t tell yet/, { ...VALID, checked: 'signature' }],
    ['warns', /^Checked out Students Match No entry is known/, makeAdmission({ ...LISTED, action: 'out', unmatched: true })],
    ['warns', /^Not confirmed/, refusal('no_majority')],
    ['warns', /^Not confirmed/, refusal('timeout')],
    ['warns', /^Ticket not checked/, refusal('loading', { said: localized('gate_loading') })],
    ['warns', /^Ticket not checked/, refusal('clock_jumped', { said: localized('gate_loading') })],
    ['warns', /^Incomplete, scan again/, refusal('bad_code', { said: localized('code_incomplete') })],
    ['warns', /^Can’t check here .*another gate/, refusal('cannot_check', { said: localized('list_not_here', 'Students') })],
    ['refuses', /^Already used Do not admit Checked in .* kiosk 2 by Ben.$/, refusal('already_used', { ticket: TICKET, first: STAMP })],
    ['refuses', /^Refunded ticket Do not admit Refunded .* kiosk 2 by Ben.$/, refusal('already_void', { undone: STAMP })],
    ['refuses', /^Replaced ticket Do not admit Only the newest ticket is valid.$/, refusal('replaced', { replaced: STAMP })],
    [
      'refuses',
      /^Cancelled Do not admit The event is called off.$/,
      refusal('cancelled', { ticket: TICKET, said: localized('event_cancelled', 'Cup') }),
    ],
    ['refuses', /^Wrong event Do not admit Cup · .*2099/, refusal('wrong_event', { event: 'cup' })],
    ['refuses', /^Wrong event Do not admit It is not valid for this event.$/, refusal('wrong_event', { event: 'cup', ticket: LISTED })],
    ['refuses', /^Postponed Do not admit Tickets stay valid/, refusal('postponed')],
    ['refuses', /^No longer on the list Do not admit It may have been/, refusal('unlisted', { ticket: LISTED })],
    ['refuses', /^Code not recognised Do not admit Guest lists as of .* another gate.$/, refusal('bad_code', { listsAsOf: 0 })],
    ['refuses', /^Code not recognised Do not admit It may be forged/, refusal('bad_code', { said: localized('ticket_forged', '4.1') })],
    ['refuses', /^Code not recognised Do not admit Call a manager.$/, refusal('unknown_sale')],
    ['refuses', /^Entry refused This needs the newest program/, refusal('no_majority', { said: localized('not_yet') })],
    ['refuses', /^Entry refused .*still_checking/, refusal('faulty', { said: localized('still_checking') })],
  ])('%s with %s', async (signal, text, response) => {
    await open();
    await scan(response);
    expect(verdict()).toMatch(text);
    const colour = findAll('.verdict')[0]!.className.replace('verdict verdict-', '');
    expect({ colour, sounds: takeSounds(), row: findAll('.gate-row')[0]!.dataset.tone }).toEqual(SIGNALS[signal]);
    if (!response.ok) expect(findAll('.verdict p:not(.verdict-order)')).toHaveLength(1);
    // Only a technical error has a code, and the number of a list's code means nothing to people.
    expect(findAll('.fault-code')).toHaveLength(text.source.includes('still_checking') ? 1 : 0);
    expect(textOf()).not.toContain('791');
  });

  it('leaves the whole reason of a refusal to its row', async () => {
    await open();
    await scan(refusal('unknown_sale', { said: localized('sale_lost', '4.1', 7) }));
    expect(textOf()).not.toContain('lost in a recovery');
    await tap(/^Code not recognised/);
    expect(texts('.gate-row p')).toEqual([expect.stringMatching(/^Sale 4-1 was lost in a recovery/)]);
  });

  it('tells the clerk to choose an event if the gate accepts none', async () => {
    await open({ events: EVENTS.slice(1) });
    expect(verdict()).toMatch(/^No event today/);
    await scan(refusal('wrong_event', { event: 'cup' }));
    expect(verdict()).toContain('Choose one under “Entry for”');
  });

  it.each([
    [5_000, makeAdmission()],
    [10_000, makeAdmission({ check: 'Student' })],
    [10_000, refusal('bad_code')],
  ])('goes after %i ms', async (ms, response) => {
    vi.useFakeTimers();
    await open();
    await scan(response);
    await act(() => vi.advanceTimersByTimeAsync(ms - 1));
    expect(verdict()).not.toMatch(/^Ready/);
    await act(() => vi.advanceTimersByTimeAsync(1));
    expect(verdict()).toMatch(/^Ready/);
  });

  it('is no repeat if the same guest leaves at once', async () => {
    vi.useFakeTimers();
    await open();
    await scan(makeAdmission());
    await tap('Check out');
    await scan(makeAdmission({ action: 'out' }));
    expect(verdict()).toMatch(/^Checked out/);
  });

  it('is never that of an earlier guest', async () => {
    await open();
    await scan(makeAdmission());
    let answer = (_response: Response) => {};
    await scan(new Promise((resolve) => (answer = resolve)), OTHER_CODE);
    expect(verdict()).toMatch(/^Checking/);
    await scan(refusal('already_used'));
    await act(async () => answer(makeAdmission()));
    expect(verdict()).toMatch(/^Already used/);
    expect(takeSounds()).toEqual(['good', 'wrongTicket']);
  });

  it.each([
    ['3 s have passed', [2_999], 3_000],
    ['it has been repeated three times', [0, 0, 0], 0],
  ])('is repeated silently for the same code, until %s', async (_name, pauses, lastPause) => {
    vi.useFakeTimers();
    await open();
    await scan(makeAdmission());
    const scanAfter = async (ms: number) => {
      await act(() => vi.advanceTimersByTimeAsync(ms));
      await scan(refusal('already_used'));
      return verdict();
    };
    for (const pause of pauses) expect(await scanAfter(pause)).toMatch(/^Just checked in here One guest only/);
    expect(await scanAfter(lastPause)).toMatch(/^Already used/);
    expect(takeSounds()).toEqual(['good', 'wrongTicket']);
  });
});

describe('the settings', () => {
  it.each([
    ['Check in', { op: 'admit', action: 'in' }],
    ['Check out', { op: 'admit', action: 'out' }],
    ['Verify only', { op: 'verify' }],
  ])('send a scan as “%s”, for the chosen event', async (mode, request) => {
    await open();
    await tap(mode);
    await scan(VALID);
    await fill('Entry for', 'match');
    await scan(VALID, OTHER_CODE);
    expect(sent()).toEqual([
      { ...request, code: CODE },
      { ...request, code: OTHER_CODE, gate: 'match' },
    ]);
  });

  it('count the guests of the chosen event, and end checking out if it has no re-entry', async () => {
    await open();
    expect(texts('.gate-event')).toEqual(['Match 12 inside · 40 sold']);
    await tap('Check out');
    await fill('Entry for', 'cup');
    expect(texts('.gate-event')).toEqual([expect.stringMatching(/^Cup .* 0 inside · 0 sold$/)]);
    await scan(makeAdmission());
    expect(sent()).toMatchObject([{ action: 'in', gate: 'cup' }]);
  });

  it.each([
    ['106 inside · 93 sold + 40 on lists', [{ id: LISTED.list, name: 'Students', count: 40, places: 0 }]],
    ['106 inside', []],
  ])('never count more guests inside than may come: %s', async (text, lists) => {
    await open({ events: [makeEvent({ sold: 93, inside: 106, lists })] });
    expect(texts('.gate-event')).toEqual([`Match ${text}`]);
  });

  it('let the clerk admit a ticket for a later event of the day', async () => {
    vi.setSystemTime('2030-05-01T10:00:00Z');
    await open({ events: [makeEvent({ starts: '2030-05-01T10:00:00Z' }), makeEvent({ id: 'cup', starts: '2030-05-01T20:00:00Z' })] });
    await scan(refusal('wrong_event', { event: 'cup', ticket: TICKET }));
    await tap('Check in anyway');
    expect(sent()[1]).toEqual({ op: 'admit', action: 'in', code: CODE, gate: 'cup' });
  });
});

describe('undoing', () => {
  it.each([
    ['a check-in', makeAdmission(), ['Undo scan'], { action: 'undo' }],
    ['a check-out', makeAdmission({ action: 'out' }), ['Undo scan'], { action: 'in' }],
    ['an entry by a list', makeAdmission(LISTED), ['Undo scan'], { action: 'undo', gate: 'match' }],
    ['an entry without ID', makeAdmission({ check: 'Student' }), [/^No ID/], { action: 'undo' }],
    ['an earlier entry', refusal('already_used', { ticket: TICKET, first: STAMP }), [/^Undo .* No. 7/, 'Undo scan'], { action: 'undo' }],
  ])('%s concerns the last ticket', async (_name, response, taps, request) => {
    await open();
    await scan(makeAdmission(), OTHER_CODE);
    await scan(response);
    await tap(...taps);
    expect(sent().slice(2)).toEqual([{ op: 'admit', code: CODE, ...request }]);
  });

  it('asks first after a tap on Check in, which may have been in its place', async () => {
    await open();
    kiosk.answer({ gateTickets: [{ ...TICKET, category: 'Adult', refusal: null }], execute: makeAdmission() });
    await lookFor('7');
    await tap(findAll('.gate-tickets .button')[0]!);
    await tap(/^Undo scan/);
    expect([sent().length, textOf()]).toEqual([1, expect.stringContaining('only if nobody went in')]);
    await tap('Undo scan');
    expect(sent()[1]).toMatchObject({ action: 'undo' });
  });

  it('is not offered where nobody has passed', async () => {
    await open();
    for (const response of [VALID, refusal('bad_code'), makeAdmission({ action: 'out', unmatched: true })]) {
      await scan(response);
      expect(isDisabled('Undo scan')).toBe(true);
    }
  });
});

describe('entry by number', () => {
  const OTHER = { ...TICKET, sale: '5.1' };

  it.each([
    ['Check in', '7', { number: 7 }, 'Check in', { op: 'admit', action: 'in', ticket: OTHER }],
    ['Check out', '5-1', { sale: '5.1' }, 'Check out', { op: 'admit', action: 'out', ticket: OTHER }],
    ['Check in', '7', { number: 7 }, 'Details', { op: 'verify', ticket: TICKET }],
  ])('under “%s”, %j looks for %j, and “%s” sends its own row', async (mode, text, ticket, button, request) => {
    await open();
    kiosk.answer({
      gateTickets: [
        { ...TICKET, category: 'Adult', refusal: 'already_void' },
        { ...OTHER, category: 'Child', refusal: null },
      ],
    });
    await tap(mode);
    await lookFor(text);
    expect(kiosk.calls('gateTickets').at(-1)).toEqual({ ticket, action: mode === 'Check in' ? 'in' : 'out' });
    expect(texts('.row-text')).toEqual(['No. 7 · Child Match · Sale 5-1 Valid ticket', 'No. 7 · Adult Match · Sale 4-1 Refunded ticket']);
    await tap(button);
    expect(sent()).toEqual([request]);
  });

  it('needs the permission', async () => {
    await open({ session: makeSession({ clerk: BEN }) });
    expect(() => control('Number or name')).toThrow();
    await scan(makeAdmission(), '7');
    expect(textOf()).toContain('You may only scan');
    expect(sent()).toEqual([]);
  });
});

it('offers to correct a typed code that is on no list, but never a scanned one', async () => {
  await open({
    lists: [{ id: LISTED.list, name: 'Students', takesPlaces: false, count: 1, cards: [], hasKey: true, isExpired: false, events: [] }],
  });
  kiosk.answer({ execute: refusal('bad_code'), gateTickets: [] });
  await lookFor('kb59993');
  await tap('Check in', 'Correct it');
  expect(findAll('.gate-code input')[0]).toHaveProperty('value', 'kb59993');
  await tap('Cancel');
  await scan(refusal('bad_code'));
  expect(textOf()).not.toContain('Correct it');
});

it('does not search, keep or show a scan that matches nothing', async () => {
  await open();
  await scan(refusal('bad_code', { said: localized('code_unreadable') }), 'Elm School');
  await tap(/^Code not recognised/, 'Number or name');
  expect([kiosk.calls('gateGroups'), kiosk.calls('gateTickets')]).toEqual([[], []]);
  expect(document.body.innerHTML).not.toContain('Elm');
});

it('has a table of the conflicts', async () => {
  const warnings = [
    localized('note_admitted_twice', 7, 'Match', '4.1', 1, '7:01', 2, '7:02'),
    localized('note_admitted_invalid', 8, 'Match', '4.1', 2, '7:03'),
    localized('note_guest_twice', 'Students', 'Cup', 3, '7:04', 1, '7:05'),
    localized('note_guest_invalid', 'Students', 'Cup', 3, '7:06'),
  ];
  await open({ warnings });
  await tap('4 conflicts');
  expect(texts('tr')).toEqual([
    'Ticket Conflict Admitted Again',
    'No. 7 · Sale 4-1 Match Used twice Kiosk 1 7:01 Kiosk 2 7:02',
    'No. 8 · Sale 4-1 Match Not valid Kiosk 2 7:03 –',
    'Students Cup Used twice Kiosk 3 7:04 Kiosk 1 7:05',
    'Students Cup Not valid Kiosk 3 7:06 –',
  ]);
});

it.each([true, false])('is ready to scan without a majority, unless it is barred (%s)', async (isGateBarred) => {
  await open({ isGateBarred, connection: 'cut_off', notSellingCause: { kind: 'no_majority', reached: 1, members: 3 } });
  expect(verdict()).toContain(isGateBarred ? messages.gate.stopped : messages.gate.ready);
});
