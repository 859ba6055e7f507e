import { expect, it, vi } from 'vitest';
import type { Response } from '../../shared/api/responses';
import { readSheets } from '../../shared/guestFiles/tables';
import { localized } from '../../shared/i18n/messages';
import { messages } from '../messages';
import {
  ANN,
  type Answers,
  BEN,
  fill,
  findAll,
  isDisabled,
  kiosk,
  makeEvent,
  makeRefusal,
  makeSession,
  makeView,
  render,
  tap,
  textOf,
} from '../testing';
import { Page } from '../ui/layout';
import { PassListButton } from './PassListDialog';

const LIST = 'Guest,Tickets,Player\nRosa,2,Mateo\nSam,1,\n';
const PASSES = [
  { guest: 'Rosa', host: 'Mateo', n: 2 },
  { guest: 'Sam', n: 1 },
];
const SURPLUS = { sale: '5.1', tickets: [4] };
const PREVIEW = {
  ok: true,
  op: 'pass-list-preview',
  event: 'match',
  eventName: 'Match',
  category: 'guest',
  categoryName: 'Guest',
  additions: [{ ...PASSES[0]!, has: 0 }],
  reductions: [
    { guest: 'Sam', n: 1, has: 2, isMissing: false, isPickedUp: false, surplus: [{ sale: '4.1', tickets: [3] }] },
    { guest: 'Kim', n: 0, has: 1, isMissing: true, isPickedUp: true, surplus: [SURPLUS] },
    { guest: 'Lee', n: 0, has: 1, isMissing: true, isPickedUp: false, surplus: [] },
  ],
  unchanged: 0,
} as const;
const IMPORTED: Response = { ok: true, op: 'pass-list', event: 'match', added: 2, refunded: 0 };
const VIEW = makeView({
  events: [makeEvent({ categories: [{ id: 'guest', name: 'Guest', price: 0, comp: true }] })],
  session: makeSession({ clerks: [ANN, { ...ANN, id: 'mia', name: 'Mia' }] }),
});

async function open(file: string, outcome: Response, answers: Answers = {}) {
  const result = await readSheets(new TextEncoder().encode(file));
  class FakeWorker {
    onmessage = (_message: object) => {};
    postMessage = () => this.onmessage({ data: { result } });
    terminate() {}
  }
  vi.stubGlobal('Worker', FakeWorker);
  await render(
    <Page title="Will-call" actions={<PassListButton view={VIEW} />}>
      {null}
    </Page>,
    {
      view: VIEW,
      importFiles: [{ path: '/stick/Team.csv', name: 'Team.csv', folder: 'stick', modifiedAt: 0 }],
      importFile: btoa(file),
      execute: ({ op }) => (op === 'pass-list-preview' ? PREVIEW : outcome),
      ...answers,
    },
  );
  await tap('Pass list', /Team\.csv/);
}

it('shows the difference first, says that the names stay, and refunds only what is ticked', async () => {
  await open(LIST, IMPORTED);
  expect(textOf()).toContain('2 guests · 3 tickets');
  await tap('Continue');
  for (const text of ['Rosa Guest of Mateo 2 tickets', 'Sam 1 instead of 2', 'Kim no longer listed · picked up', 'kept for good'])
    expect(textOf()).toContain(text);
  expect(isDisabled(/^Lee/)).toBe(true);
  const list = { event: 'match', category: 'guest', passes: PASSES };
  expect(kiosk.calls('execute')).toEqual([{ op: 'pass-list-preview', ...list }]);
  await tap(/^Kim/, 'Add 2 comps · Refund 1');
  expect(kiosk.calls('execute').slice(1)).toEqual([{ op: 'pass-list', ...list, refunds: [SURPLUS] }]);
  expect(document.querySelector('dialog')).toBeNull();
});

it("takes one manager's PIN for the whole list, and says what it is for", async () => {
  await open(LIST, makeRefusal('pass-list', 'not_permitted', { needs: 'clerks' }), { approve: IMPORTED });
  await tap('Continue', 'Add 2 comps');
  expect(textOf()).toContain('Pass list for Match Add 2 comps.');
  await fill('PIN', '4711');
  await tap(messages.approval.allow);
  expect(kiosk.calls('approve')).toMatchObject([{ request: { op: 'pass-list', passes: PASSES, refunds: [] }, approval: { pin: '4711' } }]);
  expect(document.querySelector('dialog')).toBeNull();
});

it('stays open after an interruption, so that the import can be repeated', async () => {
  await open(LIST, makeRefusal('pass-list', 'timeout', { said: localized('passes_stopped', 1, 0, localized('passes_connection_lost')) }));
  await tap('Continue', 'Add 2 comps');
  expect(textOf()).toContain('tickets added: 1');
  expect(isDisabled('Add 2 comps')).toBe(false);
});

it('names a wrong row, and goes no further', async () => {
  await open(`${LIST}Kim,two,`, IMPORTED);
  expect(textOf()).toContain('row 4, Kim has “two” tickets');
  expect(isDisabled('Continue')).toBe(true);
});

it('asks for the columns that the header does not tell', async () => {
  await open('Who,How many\nSam,1\n', IMPORTED);
  expect(isDisabled('Continue')).toBe(true);
  expect(findAll('label.visually-hidden')).toEqual([]);
  await fill('Column of guests', '0');
  await fill('Column of counts', '1');
  await tap('Continue');
  expect(kiosk.calls('execute')).toMatchObject([{ passes: [PASSES[1]] }]);
});

it('asks about a status and a game, and says whom that leaves out', async () => {
  await open('Guest,Status,Game\nSam,Confirmed,Match\nPia,Declined,Match\nKim,Confirmed,Cup', IMPORTED);
  await tap('Continue');
  for (const text of ['Who gets comps?', 'unless you tick them: Declined', 'unless you tick them: Cup']) expect(textOf()).toContain(text);
  await tap('Continue');
  expect(kiosk.calls('execute')).toMatchObject([{ passes: [PASSES[1]] }]);
  expect(textOf()).toContain('Left out: Game is Cup (1) · Left out: Status is Declined (1)');
});

it('offers the count plus the guest', async () => {
  await open('Name,Companions\nNora,2\nOmar,0', IMPORTED);
  expect(textOf()).toContain('2 guests · 4 tickets');
  await tap(/^Plus the guest/);
  expect(textOf()).toContain('2 guests · 2 tickets');
});

it('asks whether the first of some names is a header', async () => {
  await open('Nora\nOmar', IMPORTED);
  expect(isDisabled('Continue')).toBe(true);
  await fill('Header', '');
  expect(textOf()).toContain('2 guests · 2 tickets');
});

it('is not offered to a clerk who may not see the files on the drives', async () => {
  await render(<PassListButton view={makeView({ session: makeSession({ clerk: BEN }) })} />);
  expect(findAll('button')).toEqual([]);
});
