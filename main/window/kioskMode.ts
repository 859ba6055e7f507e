import type { BrowserWindow, Input } from 'electron';
import { powerSaveBlocker } from './electron';

/** The keys used for editing text. Kiosk mode blocks Control or Command in combination with any other key. */
const EDITING_KEYS = new Set(['a', 'c', 'v', 'x', 'z', 'backspace', 'delete', 'arrowleft', 'arrowright', 'home', 'end']);

/** Reports whether kiosk mode blocks a key press, because it could leave the kiosk's page or change how the page is shown. */
export function isBlockedKey({ key, control, meta, alt }: Pick<Input, 'key' | 'control' | 'meta' | 'alt'>): boolean {
  const name = key.toLowerCase();
  if (/^f\d{1,2}$/.test(name)) return true;
  if (['meta', 'contextmenu', 'printscreen', 'browserback', 'browserforward', 'browserrefresh'].includes(name)) return true;
  // AltGr, which types @ and € on many keyboards, arrives as Control and Alt.
  if (alt) return !control || name.length !== 1;
  return (control || meta) && !EDITING_KEYS.has(name);
}

/**
 * Puts a window into kiosk mode: it fills the screen, has no menu, can't be closed, and ignores shortcuts that would leave the page. The
 * only way out is to stop the kiosk, which requires a manager's PIN.
 */
export function enterKioskMode(window: BrowserWindow, mayClose: () => boolean): void {
  window.setKiosk(true);
  window.on('leave-full-screen', () => {
    if (!mayClose()) window.setKiosk(true);
  });
  window.on('minimize', () => window.restore());
  window.webContents.on('before-input-event', (event, input) => {
    if (isBlockedKey(input)) event.preventDefault();
  });
}

export function keepDisplayAwake(): void {
  powerSaveBlocker.start('prevent-display-sleep');
}
