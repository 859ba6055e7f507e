import { notify } from '../api/call';
import { useView } from '../api/queries';
import { currentChoices } from '../api/useResumedChoice';
import { INPUT_EVENTS } from '../input/useAutoLock';
import { useEffect } from '../ui/effects';
import { wasFormHidden } from '../ui/Kept';

/** The page is idle after this long without a touch, key or scan. By then, the last customer has their change. */
const IDLE_MS = 30_000;
const STEP_MS = 1_000;

/** Tells the kiosk during an update whether the clerk is at work, and what they have selected. */
export function useUpdate(): void {
  const isUpdating = useView(({ update, kiosk }) => update.installed !== null || update.turn?.kiosk === kiosk.id);
  const isLocked = useView(({ session }) => session.state === 'locked');
  useEffect(() => {
    if (!isUpdating) return undefined;
    let busyAt = performance.now();
    const onInput = () => {
      busyAt = performance.now();
    };
    const step = () => {
      const awaitsInput = (isLocked && wasFormHidden()) || document.querySelector('dialog[open]:not([data-dismissible=true])') !== null;
      notify('stepUpdate', { isIdle: !awaitsInput && performance.now() - busyAt >= IDLE_MS, choices: Object.fromEntries(currentChoices) });
    };
    step();
    const timer = setInterval(step, STEP_MS);
    for (const name of INPUT_EVENTS) window.addEventListener(name, onInput, { capture: true, passive: true });
    return () => {
      clearInterval(timer);
      for (const name of INPUT_EVENTS) window.removeEventListener(name, onInput, { capture: true });
    };
  }, [isUpdating, isLocked]);
}
