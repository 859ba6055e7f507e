import { expect, it } from 'vitest';
import type { DrawerCheck } from '../../shared/domain/money/bankChecks';
import { toBlindReport } from '../../shared/domain/money/shifts';
import { APPLIED, kiosk, makeShift, makeView, render, tap, textOf } from '../testing';
import { CountDialog } from './CountDialog';
import { RecountDialog } from './RecountDialog';

const CHECK = { kind: 'check', at: 0, clerk: 'ann', shift: 3 } as const;
const CHECKS: DrawerCheck[] = [
  { ...CHECK, sale: '4.1', reference: '1042', cents: 21_000 },
  { ...CHECK, sale: '5.1', reference: '007', cents: 3_000 },
];
const SHIFT = makeShift({ checks: CHECKS, expected: 10_000 });
const DONE = { execute: { ...APPLIED, op: 'shift', shift: 3, count: { difference: 0 } } as never };

it('closing asks for each check first, also in a blind count, and sends those that were ticked off', async () => {
  await render(<CountDialog shift={toBlindReport(SHIFT)} view={makeView()} isTakeover={false} onClose={() => {}} />, DONE);
  expect(textOf()).toContain('Not ticked off, and so short: $240.00');
  await tap(/^Check 007/, 'Continue', '1', 'Checks: 1 of 2', /^Check 007/, /^Check 1042/, 'Continue', 'Close the shift');
  expect(textOf()).toContain('Missing checks: $30.00');
  await tap(/^Close with/);
  expect(kiosk.calls('execute')).toMatchObject([{ action: { kind: 'close', counted: 10_000, checks: ['4.1'] } }]);
});

it('a missing check needs a confirmation, although the cash is right', async () => {
  await render(<CountDialog shift={SHIFT} view={makeView()} isTakeover={false} onClose={() => {}} />, DONE);
  await tap(/^Check 007/, 'Continue', '1', 'Close the shift');
  expect(kiosk.calls('execute')).toEqual([]);
});

it('a recount begins with the ticks of the last count', async () => {
  const checks = { found: ['5.1'], foundCents: 3_000, missingCents: 21_000 };
  const closed = { z: 1, at: 0, slot: 9, clerk: 'ann', counted: 10_000, difference: -21_000, cancelledSince: null, checks };
  await render(<RecountDialog shift={{ ...SHIFT, closed }} view={makeView()} onClose={() => {}} />, DONE);
  await tap(/^Check 1042/, 'Continue', 'Mistyped', ...'100', 'Record $100.00');
  expect(kiosk.calls('execute')).toMatchObject([{ op: 'recount', counted: 10_000, checks: ['4.1', '5.1'] }]);
});
