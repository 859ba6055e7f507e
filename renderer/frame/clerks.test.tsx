import { waitFor } from '@testing-library/react/pure';
import { expect, it, vi } from 'vitest';
import { ClerksScreen } from '../clerks/ClerksScreen';
import { PinDialog } from '../features/actions/ApprovalDialog';
import { SalesScreen } from '../sales/SalesScreen';
import { SignInScreen } from '../sign-in/SignInScreen';
import { BEN, fill, findAll, kiosk, makeSession, makeView, press, render, tap, texts } from '../testing';

const NAMES = ['Zoë', 'Tate Cole', 'Greta', 'Finn', 'Eve', 'Dan', 'Cy', 'Ben', 'Al'];
const clerks = [...NAMES, 'Tara'].map((name) => ({ ...BEN, id: name.toLowerCase(), name, active: name !== 'Tara' }));
const view = makeView({ session: makeSession({ clerks, recentClerks: ['zoë', 'tara', 'eve'] }) });
const RECENT_FIRST = ['Zoë', 'Eve', 'Al', 'Ben', 'Cy', 'Dan', 'Finn', 'Greta', 'Tate Cole'];
const listNames = () => texts('.list-row strong, .search-results > button');

it('those who last worked here sign in first, and letters narrow the rest', async () => {
  await render(<SignInScreen view={view} />);
  for (const [search, names] of Object.entries({ ta: ['Tate Cole'], c: ['Cy', 'Tate Cole'], ret: ['Greta'], tara: [], '': RECENT_FIRST })) {
    await fill('Search by name', search);
    expect(listNames()).toEqual(names);
  }
});

it('the PIN is not typed into the search, even if the name was chosen already', async () => {
  await render(<SignInScreen view={view} />, { signIn: { ok: true } });
  await tap(/Finn$/);
  findAll('.search-box input')[0]!.focus();
  await press('fi{Enter}');
  await press('4711{Enter}');
  expect(kiosk.calls('signIn')).toEqual([{ clerk: 'finn', pin: '4711' }]);
});

it('an approver is found in the same order', async () => {
  const onSubmit = vi.fn(async () => null);
  await render(<PinDialog requiredPermission="sell" subject={null} onSubmit={onSubmit} onClose={() => {}} />, { view });
  await tap('Approved by Zoë');
  expect(listNames()).toEqual(RECENT_FIRST);
  await tap('Finn', ...'4711', 'Continue');
  expect(onSubmit.mock.calls).toEqual([[{ clerk: 'finn', pin: '4711' }]]);
});

it('Clerks folds former clerks away, but finds them', async () => {
  await render(<ClerksScreen view={view} />);
  expect(listNames()).toEqual(NAMES.toReversed());
  await fill('Search by name', 'ta');
  expect(listNames()).toEqual(['Tate Cole', 'Tara']);
  await fill('Search by name', '');
  await tap('Former clerks');
  expect(listNames()).toEqual([...NAMES.toReversed(), 'Tara']);
});

it('the filter of Sales folds former clerks away, but finds them', async () => {
  await render(<SalesScreen view={view} onPrint={() => {}} onSell={() => {}} />, { search: { sales: [], next: null } });
  await tap(/ilters/, 'Clerk All');
  expect([listNames(), texts('details button')]).toEqual([['All', ...RECENT_FIRST], ['Tara (former)']]);
  await fill('Search', 'tar');
  await tap('Tara (former)');
  await waitFor(() => expect(kiosk.calls('search').at(-1)).toMatchObject({ clerk: 'tara' }));
});
