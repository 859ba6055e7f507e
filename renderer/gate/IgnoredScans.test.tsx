import { act } from '@testing-library/react/pure';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { Response } from '../../shared/api/responses';
import { Toast } from '../features/feedback/Toast';
import { interceptScans } from '../input/useScan';
import { ANN, BEN, control, isDisabled, kiosk, makeAdmission, makeEvent, makeSession, makeView, render, tap, texts } from '../testing';
import { typeAsScanner } from '../testing/scanner';
import { IgnoredScans } from './IgnoredScans';

const read = () => texts('[data-testid=toast]')[0];
const countAdmits = () => kiosk.calls('execute').filter(({ op }) => op === 'admit').length;

/** Returns the functions that answer the check-ins so far. A code is valid for the ticket with its last digit. */
async function open(startsInMinutes = 30, clerk = ANN) {
  const events = [makeEvent({ starts: new Date(Date.now() + startsInMinutes * 60_000).toISOString() })];
  const waiting: (() => void)[] = [];
  const execute = (request: object): Response | Promise<Response> => {
    const { op, code } = request as { op: string; code: string };
    const ticket = { sale: '4.1', event: 'match', number: Number(code.at(-1)) };
    if (op === 'verify') return { ok: true, op, ...ticket, check: null, checked: 'log' };
    return new Promise((resolve) => waiting.push(() => resolve(makeAdmission(ticket))));
  };
  const children = [
    <IgnoredScans key="a" isOnSell />,
    <Toast key="b" />,
    <button key="c" type="button">
      Adult
    </button>,
  ];
  await render(children, { view: makeView({ events, session: makeSession({ clerk }) }), execute });
  const listen = vi.spyOn(document, 'addEventListener');
  interceptScans();
  for (const listener of listen.mock.calls) onTestFinished(() => document.removeEventListener(...listener));
  return waiting;
}

const scan = (number: number) => act(async () => typeAsScanner(`710000000${number}`));

it.each([
  [61, ANN, /scan the ticket under Gate/],
  [30, { ...BEN, permissions: ['sell' as const] }, /you may not admit/],
])('checks nothing before the doors open, or without the permission (%#)', async (minutes, clerk, text) => {
  await open(minutes, clerk);
  await scan(1);
  expect([read(), kiosk.calls('execute')]).toEqual([expect.stringMatching(text), []]);
});

it('keeps its offer while the clerk taps elsewhere, and gives the next guest a new button', async () => {
  await open();
  await scan(1);
  const first = control('Check in');
  await tap('Adult');
  expect(read()).toBe('Not checked in yet · No. 1 · Match');
  await scan(2);
  expect([read(), control('Check in') === first]).toEqual([expect.stringMatching(/No. 2 .* before this one was not checked in/), false]);
  await tap('Close');
  expect([read(), countAdmits()]).toEqual(['', 0]);
});

it('stays true if the scanner reads a code again during and after its check-in', async () => {
  const waiting = await open();
  await scan(1);
  await tap('Check in');
  await scan(1);
  expect([read(), isDisabled('Check in')]).toEqual([expect.stringMatching(/^Checking/), true]);
  await act(async () => waiting[0]!());
  expect(read()).toBe('Checked in · No. 1 · Match');
  await scan(1);
  expect([read(), countAdmits()]).toEqual([expect.stringMatching(/^Just checked in here/), 1]);
});

it('does not hide an offer behind the good news of the guest before', async () => {
  const waiting = await open();
  await scan(1);
  await tap('Check in');
  await scan(2);
  await act(async () => waiting[0]!());
  expect(read()).toBe('Not checked in yet · No. 2 · Match');
});
