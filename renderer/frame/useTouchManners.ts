import { useLayoutEffect } from '../ui/effects';

/**
 * Separates touch from keyboard in the whole page. A touched button gets no focus, so Enter still means the screen's own action (Sell)
 * and does not press that button again. A button reached by Tab keeps Enter. Holding Enter counts once, so that it does not sell and then
 * print. So does a double tap that opens or closes a dialog: its second tap would hit whatever has appeared under the finger.
 */
export function useTouchManners(): void {
  useLayoutEffect(() => {
    const onMouseDown = (event: MouseEvent) => {
      if (!(event.target instanceof Element) || event.target.closest('button') === null) return;
      event.preventDefault();
      if (document.activeElement instanceof HTMLButtonElement && document.activeElement.closest('dialog') === null)
        document.activeElement.blur();
    };
    const onKeyDown = (event: KeyboardEvent) => {
      if (event.key === 'Enter' && event.repeat) event.preventDefault();
    };
    let tappedIn: Element | undefined;
    const onClick = (event: MouseEvent) => {
      const dialog = [...document.querySelectorAll('dialog[open]')].at(-1);
      if (event.detail === 2 && dialog !== tappedIn) {
        event.preventDefault();
        event.stopPropagation();
      }
      tappedIn = dialog;
    };
    document.addEventListener('click', onClick, true);
    document.addEventListener('mousedown', onMouseDown, true);
    document.addEventListener('keydown', onKeyDown, true);
    return () => {
      document.removeEventListener('click', onClick, true);
      document.removeEventListener('mousedown', onMouseDown, true);
      document.removeEventListener('keydown', onKeyDown, true);
    };
  }, []);
}
