import { expect, it } from 'vitest';
import { CATALOGUES } from '../../../shared/i18n';
import { LANGUAGES, type Language } from '../../../shared/i18n/languages';
import { createReportText } from '../../../shared/reports/text';
import { makeDeposit } from '../../../shared/testing/deposit';
import { layOutDepositSlip } from './depositSlip';
import { findFaults, readSlip } from './testing/slip';

const SITE = { id: 'arena', place: 'Harder Stadium', currency: 'USD', timeZone: 'UTC', region: 'US' };
const NAMES = { kioskName: () => 'North', clerkName: (id: string) => id.toUpperCase() };

function layOut(deposit = makeDeposit(), language: Language = 'en') {
  return layOutDepositSlip(deposit, createReportText(CATALOGUES[language], SITE, {}, NAMES), { site: SITE });
}

it('a deposit’s slip has its parts, names each shift by its kiosk, clerk and time, and has one line for one check', () => {
  expect(readSlip(layOut()).replace(/\s/g, ' ')).toMatchInlineSnapshot(
    `"Harder Stadium Deposit 2 $490.00 Bag A17 Jan 3, 12:00 AM BEN Cash from 1 shift, less the starting cash $175.00 Safe drops $100.00 1 check $210.00 Added: Found $5.00 SHIFTS North $485.00 ANN, Jan 2, 12:00 AM Z report 5 CHECKS Check 007 $210.00 Prepared by BEN Verified by"`,
  );
});

it.each(LANGUAGES)('fits the paper in %s, also with a large amount and all that can have happened since', (language) => {
  const { sums, at } = makeDeposit();
  const changes = [{ shift: 3, kind: 'recount', cents: -5_000 }] as const;
  const takenBack = { at, clerk: 'mia', approver: null, reason: 'Wrong bag' };
  expect(
    findFaults(layOut(makeDeposit({ sums: { ...sums, total: 99_999_999 }, bag: 'W'.repeat(40), changes, takenBack }), language)),
  ).toEqual([]);
});
