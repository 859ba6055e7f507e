import { expect, it, vi } from 'vitest';
import type { ActionState, ActionView } from '../../shared/api/actions';
import type { CommandView } from '../../shared/api/log';
import type { Response } from '../../shared/api/responses';
import type { EventAction } from '../../shared/commands/events/event.format';
import {
  ANN,
  APPLIED,
  findAll,
  kiosk,
  makeAdmission,
  makePrintJob,
  makePrintQueue,
  makeRefund,
  makeRefusal,
  makeSale,
  makeSaleItem,
  makeSession,
  makeView,
  render,
  tap,
  textOf,
  texts,
} from '../testing';
import { MessagesDialog } from './MessagesDialog';
import type { Notice } from './notices';

const run = () => {};
const NOTICES: readonly Notice[] = [
  { id: 'offline', kind: 'problem', title: '[recover]', action: { label: 'Recover', run, needsManager: true } },
  { id: 'disk', kind: 'problem', title: '[stopped]' },
  { id: 'update', kind: 'waiting', title: '[news]' },
  { id: 'printer-fault', kind: 'note', title: '[paper]', action: { label: 'Printers', run } },
];
const SALES = ['ben', 'ann'].map((clerk, index) =>
  makeSale({ sale: `${index + 1}.1`, clerk, items: [makeSaleItem({ eventName: `[sale of ${clerk}]` })] }),
);

it.each([
  [['sell'], ['[stopped]', '[paper]', '[sale of ann]', '[recover]', '[news]', '[sale of ben]']],
  [
    ['sell', 'kiosks'],
    ['[stopped]', '[recover]', '[paper]', '[sale of ann]', '[news]', '[sale of ben]'],
  ],
] as const)('lists first what Ann can act on if she has the permissions %j', async (permissions, order) => {
  const view = makeView({ session: makeSession({ clerk: { ...ANN, permissions: [...permissions] } }) });
  const items = { actions: [], jobs: [], unprinted: SALES, remoteSales: [] };
  kiosk.answer({ view, openSaleDetails: SALES });
  await render(<MessagesDialog notices={NOTICES} unfinishedItems={items} view={view} onPrint={run} onClose={run} />);
  expect(textOf().match(/\[[a-z ]+\]/g)).toEqual(order);
});

const STAMP = { requestId: 'w1-late', kiosk: 1, clerk: 'ann', at: 0 };
const ITEM = { event: 'match', category: 'adult', categoryName: 'Adult', n: 2, price: 1_200, tickets: [1, 2] };
const BUY: CommandView = { ...STAMP, op: 'buy', n: 2, event: 'match', items: [ITEM] };
const VOID: CommandView = { ...STAMP, op: 'void', sale: '4.1' };
const ADMIT: CommandView = { ...STAMP, op: 'admit', sale: '4.1', event: 'match', number: 7, change: 'in' };
const NEW_EVENT = { id: 'match', name: 'Match', capacity: 9, categories: [] };
const payment = { kind: 'cash', given: 5_000, change: 2_600, rounding: 0 } as const;
const SOLD: Response = { ...APPLIED, ...ITEM, op: 'buy', sale: '4.1', items: [ITEM], total: 2_400, payment, shift: 1, remaining: 9 };

async function open(state: ActionState, command: CommandView, response: Response | null, sale = makeSale()) {
  const actions: ActionView[] = [{ state, command, response, progress: null, quote: { kind: 'cash', total: 2_400, hasHold: false } }];
  const [items, onPrint] = [{ actions, jobs: [], unprinted: [], remoteSales: [] }, vi.fn()];
  const openSales = { version: 1, unprinted: sale.status === 'live' ? [sale] : [], remoteSales: [] };
  kiosk.answer({ sale, openSales, execute: makeRefusal('cancel', 'faulty') });
  await render(<MessagesDialog notices={[]} unfinishedItems={items} view={makeView()} onPrint={onPrint} onClose={run} />);
  return onPrint;
}
const offers = () => texts('.list-row .button');

it.each<[ActionState, RegExp, CommandView, Response | null, string | undefined, string[]]>([
  ['checking', /^Checking .* hand nothing over yet/, BUY, null, 'waits', ['Cancel this sale']],
  ['checking', /^Checking .* hand nothing over yet/, VOID, null, 'waits', []],
  ['cancelling', /^Cancelling/, BUY, SOLD, 'waits', []],
  ['not_cancelled', /^Not cancelled .* pay nothing back/, BUY, SOLD, 'bad', []],
  ['done', /^Sold · 2 × .* \$24.00 Cash · Change.* \$26.00$/, BUY, SOLD, undefined, ['Print', 'OK']],
  ['done', /^Done .* Give back in cash \$5.00 and \$7.00 at the card terminal$/, VOID, makeRefund(500, 700), undefined, ['OK']],
  ['done', /^Done .* Nothing to give back/, { ...VOID, unpaid: true }, makeRefund(0, 0), undefined, ['OK']],
  ['done', /^Done .* Checked in · Student: check ID$/, ADMIT, makeAdmission({ check: 'Student' }), undefined, ['OK']],
  ['refused', /^Not done .* Refused as already_void$/, VOID, makeRefusal('void', 'already_void'), 'bad', ['OK']],
])('shows an action in the state %s as %s', async (state, text, command, response, tone, buttons) => {
  await open(state, command, response);
  const [row] = findAll('[data-testid=delayed-action]');
  expect(textOf(row)).toMatch(text);
  expect([row!.dataset.tone, offers()]).toEqual([tone, buttons]);
});

it.each<[EventAction, string]>([
  [{ kind: 'change', event: 'match', prices: [{ category: 'adult', price: 600 }] }, 'edit one of them'],
  [{ kind: 'change', event: 'match', starts: '2098-03-10T19:00:00Z' }, 'import it again'],
  [{ kind: 'create', event: { ...NEW_EVENT, uid: 'a' } }, 'import it again'],
  [{ kind: 'create', event: NEW_EVENT }, 'Don’t repeat it'],
])('says how to go on after %j', async (action, text) => {
  await open(
    'done',
    { ...STAMP, op: 'event', event: 'match', action: { op: 'event', action } },
    { ...APPLIED, op: 'event', event: 'match' },
  );
  expect(textOf()).toContain(text);
});

it('prints and dismisses the sale of its row', async () => {
  const onPrint = await open('done', BUY, SOLD);
  await tap('Print', 'OK');
  expect(onPrint.mock.calls).toEqual([['4.1']]);
  expect(kiosk.calls('acknowledge')).toEqual([STAMP.requestId]);
});

it('cancels the sale of its row, after a question that names the amount', async () => {
  await open('checking', BUY, null);
  await tap('Cancel this sale');
  expect(textOf()).toContain('$24.00');
  await tap('Keep the sale');
  expect(kiosk.calls('execute')).toEqual([]);
  await tap('Cancel this sale', 'Cancel the sale');
  expect(kiosk.calls('execute')).toMatchObject([{ op: 'cancel', target: STAMP.requestId }]);
});

it('offers neither change nor tickets for a sale that has been refunded since', async () => {
  await open('done', BUY, SOLD, makeSale({ status: 'void' }));
  expect(textOf()).not.toContain('$26.00');
  expect(offers()).toEqual(['OK']);
});

it('names the season’s lists that lack an event whose save was delayed', async () => {
  const events = ['a', 'b'].map((event) => ({ event, count: 9, places: 0 }));
  const list = { id: 'a', name: 'Students', events, takesPlaces: false, count: 9, cards: [], hasKey: true, isExpired: false };
  const command: CommandView = {
    ...STAMP,
    op: 'event',
    event: 'match',
    action: { op: 'event', action: { kind: 'create', event: NEW_EVENT } },
  };
  const actions: ActionView[] = [{ state: 'done', command, response: { ...APPLIED, op: 'event', event: 'match' }, progress: null }];
  const items = { actions, jobs: [], unprinted: [], remoteSales: [] };
  await render(<MessagesDialog notices={[]} unfinishedItems={items} view={makeView({ lists: [list] })} onPrint={run} onClose={run} />);
  expect(textOf()).toContain('The gate refuses the guests of Students');
});

it('clears all that only inform with one tap, and leaves what names money or is unknown', async () => {
  const forgotten = makeRefusal('buy', 'expired', { said: { code: 'outcome_forgotten', values: [] } });
  const outcomes: [string, ActionState, CommandView, Response | null][] = [
    ['entry', 'done', ADMIT, makeAdmission()],
    ['refund', 'done', VOID, makeRefund(500, 0)],
    ['refusal', 'refused', VOID, makeRefusal('void', 'already_void')],
    ['change', 'done', BUY, SOLD],
    ['exact', 'done', BUY, { ...SOLD, payment: { ...payment, given: 2_400, change: 0 } } as Response],
    ['forgotten', 'refused', BUY, forgotten],
    ['open', 'checking', ADMIT, null],
  ];
  const actions = outcomes.map(([requestId, state, command, response]) => ({
    state,
    command: { ...command, requestId },
    response,
    progress: null,
  }));
  const dismiss = vi.fn();
  const report: Notice = { id: 'reported', kind: 'note', title: '4 sales reported', action: { label: 'OK', run: dismiss } };
  const items = { actions, jobs: [], unprinted: [], remoteSales: [] };
  kiosk.answer({ sale: makeSale() });
  await render(<MessagesDialog notices={[report]} unfinishedItems={items} view={makeView()} onPrint={run} onClose={run} />);
  expect(offers()).toEqual(['OK', 'OK', 'OK']);
  await tap('OK to these 4');
  expect([kiosk.calls('acknowledge'), dismiss.mock.calls.length]).toEqual([['entry', 'refusal', 'exact'], 1]);
});

it.each([
  ['nothing is open', [], [], true],
  ['a ticket waits for the printer', [makePrintJob({ state: 'printing' })], [], false],
  ['Sell waits for a sale', [], [{ state: 'checking', command: BUY, response: null, progress: null } as const], false],
])('says that all is clear only if it is: %s', async (_, jobs, actions, isClear) => {
  kiosk.answer({ printQueue: makePrintQueue({ jobs }), actions: { version: 1, actions } });
  const items = { actions: [], jobs: [], unprinted: [], remoteSales: [] };
  await render(<MessagesDialog notices={[]} unfinishedItems={items} view={makeView()} onPrint={run} onClose={run} />);
  expect(textOf().includes('No sale is pending')).toBe(isClear);
});
