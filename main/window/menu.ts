import type { PrintLanguage } from '../../shared/api/printing';
import { Menu, nativeTheme } from './electron';

const WORDS = {
  en: {
    stop: 'Exit this kiosk',
    edit: 'Edit',
    cut: 'Cut',
    copy: 'Copy',
    paste: 'Paste',
    selectAll: 'Select all',
    view: 'View',
    system: 'System theme',
    light: 'Light',
    dark: 'Dark',
    fullScreen: 'Full screen',
  },
  de: {
    stop: 'Diesen Kiosk beenden',
    edit: 'Bearbeiten',
    cut: 'Ausschneiden',
    copy: 'Kopieren',
    paste: 'Einfügen',
    selectAll: 'Alles auswählen',
    view: 'Ansicht',
    system: 'Systemeinstellung',
    light: 'Hell',
    dark: 'Dunkel',
    fullScreen: 'Vollbild',
  },
} as const;

/** A small menu: clerks find everything on the screen. Made again when the language changes. */
export function setupMenu(language: PrintLanguage, stop: () => void): void {
  const words = WORDS[language];
  const theme = (label: string, source: 'system' | 'light' | 'dark') => ({
    label,
    type: 'radio' as const,
    checked: nativeTheme.themeSource === source,
    click: () => {
      nativeTheme.themeSource = source;
    },
  });
  Menu.setApplicationMenu(
    Menu.buildFromTemplate([
      { label: 'Kiosk', submenu: [{ label: words.stop, accelerator: 'CommandOrControl+Q', click: stop }] },
      {
        label: words.edit,
        submenu: [
          { role: 'cut', label: words.cut },
          { role: 'copy', label: words.copy },
          { role: 'paste', label: words.paste },
          { role: 'selectAll', label: words.selectAll },
        ],
      },
      {
        label: words.view,
        submenu: [
          theme(words.system, 'system'),
          theme(words.light, 'light'),
          theme(words.dark, 'dark'),
          { type: 'separator' },
          { role: 'togglefullscreen', label: words.fullScreen },
        ],
      },
    ]),
  );
}
