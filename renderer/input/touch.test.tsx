import { act, fireEvent } from '@testing-library/react/pure';
import { useState } from 'react';
import { expect, it, vi } from 'vitest';
import { control, render } from '../testing';
import { Button } from '../ui/Button';
import { ignoreDoubleTap, useTouchInput } from './touch';

/** *Sell* brings up the other buttons. Those add their names to `taken` when they take a tap. */
function Page({ taken }: { readonly taken: string[] }) {
  useTouchInput();
  const [isSold, setSold] = useState(false);
  const toButton = (name: string, className = '') => (
    <Button className={className} onClick={ignoreDoubleTap(() => taken.push(name))}>
      {name}
    </Button>
  );
  return (
    <>
      <Button onClick={() => setSold(true)}>Sell</Button>
      {toButton('Plain')}
      <div className="guards-taps">
        {isSold && toButton('Check in')}
        {isSold && toButton('Undo', 'guarded-longer')}
      </div>
    </>
  );
}

async function open(): Promise<string[]> {
  const taken: string[] = [];
  await render(<Page taken={taken} />);
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  await tapAfter(0, 'Sell', 1);
  return taken;
}

/** Taps a button as the `count`th of several quick taps. Returns whether it looked disabled then. */
async function tapAfter(ms: number, name: string, count: number): Promise<boolean> {
  vi.advanceTimersByTime(ms);
  const wasDisabled = control(name).hasAttribute('aria-disabled');
  await act(async () => fireEvent.click(control(name), { detail: count }));
  return wasDisabled;
}

it('takes the tap that follows one which came too early', async () => {
  const taken = await open();
  expect([await tapAfter(350, 'Check in', 1), await tapAfter(350, 'Check in', 2), taken]).toEqual([true, false, ['Check in']]);
});

it('keeps a button disabled while the taps for another one go on', async () => {
  const taken = await open();
  for (const count of [2, 3, 4]) expect(await tapAfter(300, 'Check in', count)).toBe(true);
  expect([await tapAfter(600, 'Check in', 1), taken]).toEqual([false, ['Check in']]);
});

it('disables a button that was there before once it has ignored such a tap', async () => {
  const taken = await open();
  await tapAfter(300, 'Plain', 2);
  expect([await tapAfter(300, 'Plain', 3), taken]).toEqual([true, []]);
});

it('guards some buttons against a later tap too', async () => {
  const taken = await open();
  expect([await tapAfter(900, 'Undo', 1), await tapAfter(900, 'Undo', 1), taken]).toEqual([true, false, ['Undo']]);
});
