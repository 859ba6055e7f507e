import { expect, it } from 'vitest';
import { DAY_MS } from '../../shared/constants';
import type { DepositBook } from '../../shared/domain/money/deposit';
import { makeCheck, makeDeposit, makeDepositShift } from '../../shared/testing/deposit';
import { Toast } from '../features/feedback/Toast';
import { fill, findAll, isDisabled, kiosk, makePrintQueue, makeView, render, tap, texts } from '../testing';
import { Deposits } from './Deposits';

const SHIFTS = [makeDepositShift(3, 5_700, 0, 1_200), makeDepositShift(4, -300)];
const WAITING = { shifts: SHIFTS, checks: [makeCheck('4.1', '1042', 1_200)], missingChecks: [], moreShifts: 0 };
const BOOK: DepositBook = { waiting: WAITING, noDrawer: null, older: null, deposits: [makeDeposit()], depositCount: 1 };
const MADE = { ok: true, op: 'bank', requestId: 'r', slot: 9, kind: 'make', deposit: { ...makeDeposit(), number: 3, name: '3' } } as const;

function open(book: Partial<DepositBook> = {}, view = makeView()) {
  const answers = { view, deposits: { ...BOOK, ...book }, deposit: makeDeposit(), execute: MADE, printDepositSlip: 'job' };
  return render(
    <Deposits view={view}>
      <Toast />
    </Deposits>,
    answers,
  );
}
const listActions = () => kiosk.calls('execute').map((request) => 'action' in request && request.action);

it('deposits the ticked shifts as they were shown, and prints the slip', async () => {
  await open();
  expect(texts('.deposit-due p')).toEqual([expect.stringMatching(/^\$66.00 2 shifts · 1 check · since /)]);
  await tap('Make a deposit');
  // A shift that is closed meanwhile is not in the bag.
  kiosk.answer({ deposits: { ...BOOK, waiting: { ...WAITING, shifts: [...SHIFTS, makeDepositShift(5, 900)] } } });
  await kiosk.push('printQueue', makePrintQueue());
  const rows = findAll('dialog .list-row-main');
  await tap(rows[0]!);
  expect([rows.length, isDisabled('Deposit -$3.00')]).toEqual([2, true]);
  await tap(...rows);
  await fill('Bag number', ' A18 ');
  await tap('Deposit $69.00');
  const shifts = [{ shift: 3, shown: { cash: 5_700, drops: 0, checks: 1_200 } }];
  expect([listActions(), kiosk.calls('printDepositSlip')]).toEqual([[{ kind: 'make', total: 6_900, shifts, bag: 'A18' }], [3]]);
});

it('shows the new amounts after a refusal, and prints nothing', async () => {
  await open();
  await tap('Make a deposit');
  kiosk.answer({
    execute: { ok: false, op: 'bank', reason: 'price_changed', message: 'recounted' },
    deposits: { ...BOOK, waiting: { ...WAITING, shifts: [makeDepositShift(3, 700), makeDepositShift(5, 900)] } },
  });
  await tap('Deposit $66.00');
  expect([isDisabled('Deposit $7.00'), kiosk.calls('printDepositSlip')]).toEqual([false, []]);
});

it('names the money in no drawer with its checks, and adds an amount only with a reason', async () => {
  await open({ noDrawer: { cash: 2_400, checks: [makeCheck('6.1', '88', 1_200)], kiosks: [9] } });
  expect(texts('.deposit-due .text-warn')).toEqual([
    expect.stringMatching(/^\$36.00 was taken without a drawer \(Kiosk 9\).*Check 88 \(\$12.00\)/),
  ]);
  await tap('Make a deposit', 'Add an amount', '3', '6');
  expect(isDisabled('Continue')).toBe(true);
  await tap('Sold without a shift', 'Continue', 'Deposit $102.00');
  expect(listActions()).toMatchObject([{ total: 10_200, added: { cents: 3_600, reason: 'Sold without a shift' } }]);
});

it('prints an earlier deposit again, and takes it back with a reason', async () => {
  await open();
  await tap(findAll('.deposit-list .list-row-main')[0]!, 'Print the slip', 'Take back');
  expect(isDisabled('Take back')).toBe(true);
  await tap('Wrong shifts', 'Take back');
  expect([kiosk.calls('printDepositSlip'), listActions()]).toEqual([[2], [{ kind: 'take-back', deposit: 2, reason: 'Wrong shifts' }]]);
});

it('asks first about the shifts from before the update, and proposes no day', async () => {
  await open({ older: { shifts: 40, firstAt: DAY_MS, lastAt: 9 * DAY_MS } });
  await tap('Say up to which day');
  expect(isDisabled('Save')).toBe(true);
  await fill('Banked up to and including', '1/5/1970');
  await tap('Save');
  expect(listActions()).toEqual([{ kind: 'earlier', day: '1970-01-05' }]);
});

it('offers no deposit until the update is finished', async () => {
  await open({}, makeView({ update: { ...makeView().update, commandsVersion: 4 } }));
  expect([texts('.deposit-due button'), texts('.deposit-due p')]).toEqual([[], [expect.stringContaining('update is finished')]]);
});
