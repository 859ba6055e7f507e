import { expect, it } from 'vitest';
import { toBlindReport } from '../../../shared/domain/money/shifts';
import { kiosk, makeRefusal, makeSession, makeShift, makeView, render, tap, texts } from '../../testing';
import { DrawerDialog } from './DrawerDialog';

const ignore = () => {};
const listSent = () => kiosk.calls('execute').map((request) => request.op === 'shift' && 'cents' in request.action && request.action.cents);
const readQuestion = () => texts('h2, p').join(' ');

/** The starting cash is $100. Every request is refused, so that the form stays open. */
async function open(step: 'in' | 'out', isLoaded = true) {
  const view = makeView({ session: makeSession({ shift: makeShift() }) });
  await render(<DrawerDialog step={step} view={view} onDone={ignore} onClose={ignore} />, {
    view,
    shiftReport: () => (isLoaded ? toBlindReport(makeShift()) : new Promise<never>(ignore)),
    lastCount: null,
    execute: makeRefusal('shift', 'faulty'),
  });
  await tap(step === 'in' ? 'From the safe' : 'Supplies');
}

it('sends a pay-in that is larger than the starting cash only once that amount is confirmed', async () => {
  await open('in');
  await tap(...'5000', 'Pay in $5,000.00');
  expect(readQuestion()).toMatch(/^Pay in \$5,000.00\? That is more than the starting cash of \$100.00\. [^$]*$/);
  await tap('Back', 'Pay in $5,000.00');
  expect(listSent()).toEqual([]);
  await tap('Yes, pay in', 'Delete', 'Pay in $500.00');
  expect([listSent(), readQuestion()]).toEqual([[500_000], expect.stringContaining('$500.00?')]);
});

it.each([
  ['in', '100', 'Pay in $100.00'],
  ['out', '101', 'Pay out $101.00'],
] as const)('asks nothing about a pay-%s of %s', async (step, amount, button) => {
  await open(step);
  await tap(...amount, button);
  expect(listSent()).toEqual([Number(amount) * 100]);
});

it('asks about every pay-in while the starting cash is unknown', async () => {
  await open('in', false);
  await tap('5', 'Pay in $5.00');
  expect([listSent(), readQuestion()]).toEqual([[], expect.stringMatching(/^Pay in \$5.00\? Check the amount/)]);
});
