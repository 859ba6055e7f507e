import { fireEvent, renderHook } from '@testing-library/react/pure';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { localized } from '../../shared/i18n/messages';
import { useAutoLock } from '../input/useAutoLock';
import { ANN, BEN, isDisabled, kiosk, makeSession, makeView, render, tap, textOf, texts } from '../testing';
import { SignInScreen } from './SignInScreen';

describe('the automatic lock', () => {
  beforeEach(() => void vi.useFakeTimers());
  const isLockedAfter = (seconds: number) => {
    vi.advanceTimersByTime(1_000 * seconds);
    return kiosk.calls('lock').length > 0;
  };

  it.each(['keyDown', 'pointerDown', 'wheel'] as const)('counts its minutes from the last %s', (input) => {
    renderHook(() => useAutoLock(2, true));
    expect(isLockedAfter(119)).toBe(false);
    // The keys of a scanner don't bubble either.
    fireEvent[input](document.body, { bubbles: false });
    expect(isLockedAfter(119)).toBe(false);
    expect(isLockedAfter(1)).toBe(true);
  });

  it('is not put off by the key that wakes the machine', () => {
    renderHook(() => useAutoLock(2, true));
    vi.setSystemTime(Date.now() + 120_000);
    fireEvent.keyDown(document.body);
    expect(isLockedAfter(0)).toBe(true);
  });

  it.each([
    ['it is turned off', 0, true],
    ['nobody is signed in', 2, false],
  ])('ends when %s', (_name, minutes, isSignedIn) => {
    const { rerender } = renderHook((props) => useAutoLock(props.minutes, props.isSignedIn), {
      initialProps: { minutes: 2, isSignedIn: true },
    });
    rerender({ minutes, isSignedIn });
    expect(isLockedAfter(300)).toBe(false);
  });
});

describe('the locked screen', () => {
  const clerks = [BEN, ANN, { ...ANN, id: 'old', name: 'Old', active: false }];
  const view = makeView({ session: makeSession({ state: 'locked', clerk: BEN, clerks }) });

  it.each([
    ['ben', [...'47119', 'Delete', 'Unlock']],
    ['ann', ['9', /Ann$/, ...'4711', 'Sign in']],
  ])('signs in %s with the digits that were meant for that name', async (clerk, taps) => {
    await render(<SignInScreen view={view} />, { signIn: { ok: true } });
    expect(texts('.row-text')).toEqual(['Ann', 'Ben']);
    await tap(...taps);
    expect(kiosk.calls('signIn')).toEqual([{ clerk, pin: '4711' }]);
  });

  it.each([
    ['Wrong PIN', { reason: 'wrong_pin' }],
    ['Try again in 30', { reason: 'wait', waitMs: 30_000 }],
  ] as const)('says “%s”, and forgets the PIN', async (text, failure) => {
    vi.useFakeTimers();
    await render(<SignInScreen view={view} />, { signIn: { ok: false, message: '', said: localized('wrong_pin'), ...failure } });
    await tap(...'1234', 'Unlock');
    expect(textOf()).toContain(text);
    expect(isDisabled('Unlock')).toBe(true);
  });
});
