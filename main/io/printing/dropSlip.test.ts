import { expect, it } from 'vitest';
import { LANGUAGES, type Language } from '../../../shared/i18n/languages';
import { layOutDropSlip } from './dropSlip';
import { makeReport } from './testing/job';
import { findFaults, readSlip } from './testing/slip';

const SITE = { id: 'arena', place: 'Harder Stadium', currency: 'USD', timeZone: 'America/Los_Angeles', region: 'US' };
const CLERKS = [
  { id: 'ann', name: 'Ann López' },
  { id: 'mia', name: 'Mia' },
];

function layOut(approver: string | null, language: Language = 'en', cents = 10_000, kind: 'drop' | 'take-back' = 'drop') {
  const shift = makeReport();
  const drop = { kind, cents, reason: '', at: shift.openedAt, clerk: 'ann', approver } as const;
  return layOutDropSlip(drop, shift, 'North', { site: SITE, clerks: CLERKS, language });
}

it('the slip of a safe drop has its amount, its drawer and both names, and no other amount', () => {
  expect(readSlip(layOut('mia'))).toBe(
    'Harder Stadium Safe drop $100.00 North, shift 3 Fri, Nov 20, 2026, 10:30 AM Dropped by Ann López Approved by Mia ' +
      'Sign this slip, and put it into the bag with the cash.',
  );
});

it('has a line for a witness if nobody had to approve', () => {
  expect(readSlip(layOut(null))).toContain('Dropped by Ann López Witnessed by Sign');
});

it('the slip of taking a drop back names the manager, and has a line for the clerk', () => {
  expect(readSlip(layOut('mia', 'en', 500, 'take-back'))).toMatch(
    /taken back \$5.00 .* Taken back by Mia The cash is in the drawer Ann López/,
  );
});

it.each(LANGUAGES)('fits the paper in %s, also with a large amount', (language) => {
  for (const kind of ['drop', 'take-back'] as const) expect(findFaults(layOut('mia', language, 99_999_999, kind))).toEqual([]);
});
