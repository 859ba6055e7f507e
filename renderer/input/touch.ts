import { useLayoutEffect } from '../ui/effects';

export function isRepeatedTap({ detail }: { readonly detail: number }): boolean {
  return detail > 1;
}

/**
 * Returns a click handler that ignores the second tap of a double tap. Use it where the first tap may move another button under the finger.
 */
export function ignoreDoubleTap(onTap: () => void): (click: { readonly detail: number }) => void {
  return (click) => {
    if (!isRepeatedTap(click)) onTap();
  };
}

/**
 * Installs four rules that make touch and keyboard input safe to mix in the whole page:
 * - A tapped button does not get the focus, so Enter still runs the screen's main action (Sell) instead of pressing that button again.
 * - After a tap, no button shows a focus ring until a key is pressed. The ring would look like a selection (see ui/base.css).
 * - Holding Enter down counts as one press, so that it does not sell and then print.
 * - If the first tap of a double tap opens or closes a dialog, the second is ignored: it would hit whatever has appeared under the finger.
 */
export function useTouchInput(): void {
  useLayoutEffect(() => {
    const setPointing = (isPointing: boolean) => document.documentElement.toggleAttribute('data-pointing', isPointing);
    const onMouseDown = (event: MouseEvent) => {
      if (!(event.target instanceof Element) || event.target.closest('button') === null) return;
      event.preventDefault();
      if (document.activeElement instanceof HTMLButtonElement && document.activeElement.closest('dialog') === null)
        document.activeElement.blur();
    };
    const onKeyDown = (event: KeyboardEvent) => {
      setPointing(false);
      if (event.key === 'Enter' && event.repeat) event.preventDefault();
    };
    let previousDialog: Element | undefined;
    const onClick = (event: MouseEvent) => {
      const dialog = [...document.querySelectorAll('dialog[open]')].at(-1);
      if (event.detail === 2 && dialog !== previousDialog) {
        event.preventDefault();
        event.stopPropagation();
      }
      previousDialog = dialog;
    };
    const listeners = new AbortController();
    const options = { capture: true, signal: listeners.signal };
    document.addEventListener('click', onClick, options);
    document.addEventListener('pointerdown', () => setPointing(true), options);
    document.addEventListener('mousedown', onMouseDown, options);
    document.addEventListener('keydown', onKeyDown, options);
    return () => listeners.abort();
  }, []);
}
