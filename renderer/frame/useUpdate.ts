import type { KioskView } from '../../shared/api/service';
import { notify } from '../api/call';
import { INPUT_EVENTS } from '../sign-in/useAutoLock';
import { useEffect } from '../ui/effects';
import { type Page, SCREENS } from './screens';

/** The page is idle after this long without a touch, key or scan. By then, the last customer has their change. */
const IDLE_MS = 30_000;
const STEP_MS = 1_000;

/** Tells the kiosk during an update whether the clerk is at work, and returns to the clerk's screen after the restart. */
export function useUpdate({ update, kiosk }: KioskView, screen: Page, setScreen: (screen: Page) => void): void {
  const isUpdating = update.installed !== null || update.turn?.kiosk === kiosk.id;
  useEffect(() => {
    if (!isUpdating) return undefined;
    let busyAt = performance.now();
    const onInput = () => {
      busyAt = performance.now();
    };
    const step = () => {
      const awaitsInput = document.querySelector('dialog[open]:not([data-dismissible=true])') !== null;
      notify('stepUpdate', { isIdle: !awaitsInput && performance.now() - busyAt >= IDLE_MS, screen });
    };
    step();
    const timer = setInterval(step, STEP_MS);
    for (const name of INPUT_EVENTS) window.addEventListener(name, onInput, { capture: true, passive: true });
    return () => {
      clearInterval(timer);
      for (const name of INPUT_EVENTS) window.removeEventListener(name, onInput, { capture: true });
    };
  }, [isUpdating, screen]);

  const resumedScreen = SCREENS.find((other) => other === update.resumedScreen);
  useEffect(() => {
    if (resumedScreen !== undefined) setScreen(resumedScreen);
  }, [resumedScreen, setScreen]);
}
