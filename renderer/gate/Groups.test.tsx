import { expect, it } from 'vitest';
import type { GateGroup } from '../../shared/api/gateGroups';
import type { KioskView } from '../../shared/api/service';
import { control, fill, isDisabled, kiosk, makeAdmission, makeEvent, makeRefusal, makeView, render, tap, textOf, texts } from '../testing';
import { GateScreen } from './GateScreen';
import { KeptScansContext } from './useScanHistory';

const TICKET = { sale: '4.1', event: 'match' };
const STUDENTS = [{ category: 'Student', n: 28 }];
const CLASS: GateGroup = { ...TICKET, size: 30, valid: 30, idChecks: STUDENTS, replacements: [0], refusal: null };
const PART = makeAdmission({
  manual: true,
  check: 'Student',
  group: { numbers: [1, 2, 3], idChecks: [{ category: 'Student', n: 2 }], left: 27 },
});

const sent = () => kiosk.calls('execute').map((request) => ({ ...request, id: undefined }));

function open(groups: readonly GateGroup[], fields: Partial<KioskView> = {}) {
  const view = makeView({ events: [makeEvent({ reentry: true })], ...fields });
  return render(
    <KeptScansContext.Provider value={{ current: [] }}>
      <GateScreen view={view} />
    </KeptScansContext.Provider>,
    { view, execute: PART, gateGroups: groups, gateTickets: [] },
  );
}

async function lookFor(text: string): Promise<void> {
  await tap('Number or name');
  await fill('Number or name', text);
}

it('admits all of a sale with one tap', async () => {
  await open([CLASS]);
  await lookFor('4-1');
  expect(texts('.row-text')).toEqual(['Sale 4-1 · 30 tickets Match 28 × Student: check ID']);
  await tap('Check in all 30');
  expect(sent()).toEqual([{ op: 'admit', action: 'in', ticket: TICKET }]);
});

it('says whose guest each namesake is, and names the guest in the verdict', async () => {
  const namesakes = ['Kim', 'Sam'].map((host, index) => ({ ...CLASS, sale: `4.${index + 1}`, valid: 30 - index, name: 'Ann Lee', host }));
  await open(namesakes);
  kiosk.answer({ execute: { ...PART, guest: { name: 'Ann Lee', host: 'Sam' } } });
  await lookFor('4-1');
  expect(texts('.row-text')).toEqual(['Kim', 'Sam'].map((host) => expect.stringContaining(`Guest of ${host}`)));
  await tap('Check in all 29');
  expect(texts('.verdict')).toEqual([expect.stringContaining('Ann Lee · Guest of Sam')]);
});

it('admits a count, says how many and who needs an ID, and undoes them together', async () => {
  await open([CLASS]);
  await lookFor('4-1');
  await tap(/^Only some/, '3', '1');
  expect(isDisabled('Check in')).toBe(true);
  await tap('Delete', 'Check in');
  expect(texts('.verdict')).toEqual(['3 checked in 2 × Student: check ID No. 1-3 · 27 still to come Match · Sale 4-1']);
  await tap(/^Undo 3 check-ins/);
  await tap('Undo 3 check-ins');
  expect(sent()).toEqual(['in', 'undo'].map((action) => ({ op: 'admit', action, ticket: TICKET, count: 3 })));
});

it('offers no undo for a group that was refused, and no button for one that is used up', async () => {
  await open([CLASS]);
  const first = { kiosk: 2, clerk: 'ben', at: 0, slot: 5 };
  kiosk.answer({ execute: makeRefusal('admit', 'already_used', { ticket: { ...TICKET, number: 1 }, first }) });
  await lookFor('4-1');
  await tap('Check in all 30');
  expect(isDisabled('Undo scan')).toBe(true);
  kiosk.answer({ gateGroups: [{ ...CLASS, sale: '5.1', valid: 0, idChecks: [], refusal: 'already_used' }] });
  await lookFor('5-1');
  expect(texts('.gate-tickets .list-row')).toEqual(['Sale 5-1 · 30 tickets Match Already used']);
});

it('lists the pick-ups of a name, also after Enter, and admits the one that is tapped', async () => {
  await open([{ ...CLASS, name: 'Elm School', valid: 1, idChecks: [], replacements: [1] }]);
  await lookFor('elm');
  await tap(document.querySelector<HTMLElement>('.gate-form [type="submit"]')!);
  expect([kiosk.calls('gateGroups').at(-1), sent()]).toEqual([{ name: 'elm' }, []]);
  expect(texts('.row-text')).toEqual(['Elm School · 30 tickets Match · Sale 4-1 1 still to come The paper must say REPLACEMENT 1']);
  await tap('Check in');
  expect(sent()).toEqual([{ op: 'admit', action: 'in', ticket: { ...TICKET, replacement: 1 } }]);
});

it('has no groups and no names for an exit', async () => {
  await open([CLASS]);
  await tap('Check out', 'Number');
  for (const text of ['4-1', 'elm']) await fill('Number', text);
  expect(kiosk.calls('gateGroups')).toEqual([]);
});

it('admits nobody under Verify only', async () => {
  await open([CLASS]);
  await tap('Verify only');
  await lookFor('4-1');
  expect(textOf()).toContain('30 tickets');
  expect(() => control('Check in all 30')).toThrow();
});
