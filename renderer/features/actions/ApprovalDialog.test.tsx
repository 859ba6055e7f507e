import { expect, it, vi } from 'vitest';
import type { MutatingRequest } from '../../../shared/api/requests';
import { localized } from '../../../shared/i18n/messages';
import {
  ANN,
  BEN,
  fill,
  kiosk,
  makeEvent,
  makeRefund,
  makeRefusal,
  makeSale,
  makeSession,
  makeShift,
  makeView,
  render,
  tap,
  texts,
} from '../../testing';
import { Button } from '../../ui/Button';
import { ApprovalDialog } from './ApprovalDialog';
import { useAction } from './useAction';

const CLERKS = [ANN, BEN, { ...ANN, id: 'mia', name: 'Mia' }, { ...ANN, id: 'old', name: 'Old', active: false }];
const REFUND = { op: 'void', id: 'w1-1', sale: '4.1' } as const;

async function open(request: MutatingRequest, sale = makeSale()) {
  const onEnd = vi.fn();
  const events = [makeEvent({ categories: [...makeEvent().categories, { id: 'guest', name: 'Guest', price: 0, comp: true }] })];
  const view = makeView({ events, session: makeSession({ clerk: BEN, clerks: CLERKS, shift: makeShift() }) });
  await render(<ApprovalDialog request={{ ...request, id: REFUND.id }} requiredPermission="void" onEnd={onEnd} />, {
    view,
    sale,
    shiftReport: makeShift(),
  });
  return onEnd;
}

it.each<[string, MutatingRequest]>([
  ['Refund of sale 4-1 $24.00 in cash', REFUND],
  ['Take back a safe drop $5.00', { op: 'shift', action: { kind: 'take-back', cents: 500 } }],
  ['Change the payment of sale 4-1 to: Card $24.00', { op: 'payment', sale: '4.1', payment: { kind: 'card' } }],
  ['Open a shift $80.00', { op: 'shift', action: { kind: 'open', float: 8_000 } }],
  ['Correct the starting cash from $100.00 to $80.00', { op: 'shift', action: { kind: 'float', float: 8_000 } }],
  ['Pay in: Bank $3.50', { op: 'shift', action: { kind: 'in', cents: 350, reason: 'Bank' } }],
  [
    'Refund of sale 4-1 Nothing to give back The payment of $24.00 failed. It comes off the shift of the sale.',
    { op: 'void', sale: '4.1', unpaid: true, expects: { cash: 2_400, card: 0 } },
  ],
  ['Pay out: Safe $3.50', { op: 'shift', action: { kind: 'out', cents: 350, reason: 'Safe' } }],
  ['Count and close $99.00', { op: 'shift', action: { kind: 'close', counted: 9_900 } }],
  [
    'Comps for Kim 3 × Guest',
    { op: 'buy', guest: 'Kim', items: ['child', 'guest'].map((category) => ({ event: 'match', category, n: 3 })) },
  ],
  ['Undo a check-in', { op: 'admit', action: 'undo', code: 'A' }],
  ['Give kiosk 4 a vote', { op: 'add_kiosk', kiosk: 4 }],
  ['Take the vote of kiosk 2', { op: 'change', change: 'remove', kiosk: 2 }],
  ['Add a manager Kim', { op: 'clerk', action: { kind: 'add', target: 'kim', name: 'Kim', permissions: ['clerks'], pin: '4711' } }],
  ['Add a clerk Kim', { op: 'clerk', action: { kind: 'add', target: 'kim', name: 'Kim', permissions: ['sell'], pin: '4711' } }],
  ['Make a manager · Set a new PIN Ben', { op: 'clerk', action: { kind: 'change', target: BEN.id, permissions: ['clerks'], pin: '4711' } }],
  ['Allow signing in again Old', { op: 'clerk', action: { kind: 'change', target: 'old', name: 'Old', active: true } }],
  [`Cancel an event ${makeEvent().name}`, { op: 'event', action: { kind: 'cancel', event: 'match' } }],
  ['Sell · 3 × Child $15.00', { op: 'buy', expects: 1_500, items: [{ event: 'match', category: 'child', n: 3 }] }],
])('tells the manager: %s', async (subject, request) => {
  await open(request);
  expect(texts('.approval-subject')).toEqual([subject]);
});

it.each([
  [{}, /4-1 \$10.00 in cash \$14.00 to the card$/],
  [{ unpaid: true, cashTaken: true }, /4-1 \$10.00 in cash The payment of \$14.00 failed/],
] as const)('tells the manager what goes back of a split payment with %j', async (fields, subject) => {
  await open({ ...REFUND, ...fields }, makeSale({ shift: 3, payment: { kind: 'split', given: 1_000, change: 0, rounding: 0 } }));
  expect(texts('.approval-subject').join()).toMatch(subject);
});

it('sends the request with the chosen manager’s PIN, and asks again after a wrong one', async () => {
  const onEnd = await open(REFUND);
  kiosk.answer({ approve: ({ approval }) => (approval.pin === '4711' ? makeRefund(500, 0) : makeRefusal('void', 'wrong_pin')) });
  expect(texts('option')).toEqual(['Ann', 'Mia']);
  await fill('Approved by', 'mia');
  await tap(...'1234', 'Approve', ...'4711', 'Approve');
  expect(kiosk.calls('approve')).toEqual(['1234', '4711'].map((pin) => ({ request: REFUND, approval: { clerk: 'mia', pin } })));
  expect(onEnd.mock.calls).toEqual([[makeRefund(500, 0)]]);
});

function Refund() {
  const { run, dialog } = useAction();
  return dialog || <Button onClick={() => void run(REFUND)}>Refund</Button>;
}

it('says so if a refund needs a manager only because of the clocks', async () => {
  const execute = makeRefusal('void', 'not_permitted', { needs: 'clerks', said: localized('refund_in_doubt') });
  await render(<Refund />, { view: makeView({ session: makeSession({ clerk: BEN, clerks: CLERKS }) }), execute });
  await tap('Refund');
  expect(texts('dialog p').join()).toContain('so the event may be over; ask a manager');
});

it('sends nothing if it is cancelled', async () => {
  const onEnd = await open(REFUND);
  await tap('4', 'Cancel');
  expect(kiosk.calls('approve')).toEqual([]);
  expect(onEnd.mock.calls).toEqual([[null]]);
});
