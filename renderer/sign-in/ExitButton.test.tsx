import { expect, it } from 'vitest';
import { appError } from '../../shared/i18n/messages';
import { messages } from '../messages';
import { fill, findAll, kiosk, makeSession, makeView, render, tap, textOf } from '../testing';
import { ExitButton } from './ExitButton';

const WARNING = 'A shift is still open at: Kiosk 3 (Gate 3).';
const STOP = { request: { op: 'stop' }, approval: { clerk: 'ann', pin: '4711' } };

async function tapExit(dependentKiosks: number[], state: 'locked' | 'set_up' = 'locked'): Promise<void> {
  await render(<ExitButton className="button" />, {
    view: makeView({ dependentKiosks, session: makeSession({ state }) }),
    windowMode: 'counter',
    checkManager: ({ pin }) => (pin === '4711' ? undefined : Promise.reject(appError('wrong_pin'))),
  });
  await tap('Exit');
}

async function enterPin(pin: string): Promise<void> {
  await fill(messages.approval.pin, pin);
  await tap(findAll('[type=submit]')[0]!);
}

it('exits right after the PIN if no shift needs this kiosk', async () => {
  await tapExit([]);
  await enterPin('4711');
  expect(kiosk.calls('approve')).toMatchObject([STOP]);
});

it('warns of the shifts that need this kiosk after the right PIN, and exits all the same', async () => {
  await tapExit([3]);
  await enterPin('9999');
  expect(textOf()).not.toContain(WARNING);
  await enterPin('4711');
  expect([textOf(), kiosk.calls('approve')]).toEqual([expect.stringContaining(WARNING), []]);
  await tap('Exit anyway');
  expect(kiosk.calls('approve')).toMatchObject([STOP]);
});

it('warns at a site without clerks too, until the shift is closed', async () => {
  await tapExit([3], 'set_up');
  expect(textOf()).toContain(WARNING);
  await kiosk.push('view', makeView({ session: makeSession({ state: 'set_up' }) }));
  expect(textOf()).not.toContain(WARNING);
});
