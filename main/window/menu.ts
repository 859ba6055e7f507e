import type { PrintLanguage } from '../../shared/api/printing';
import { Menu, nativeTheme } from './electron';

const LABELS = {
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

/** Sets the menu, which is small because clerks find everything on the screen. Call it again when the language changes. */
export function setupMenu(language: PrintLanguage, stop: () => void): void {
  const labels = LABELS[language];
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
      { label: 'Kiosk', submenu: [{ label: labels.stop, accelerator: 'CommandOrControl+Q', click: stop }] },
      {
        label: labels.edit,
        submenu: [
          { role: 'cut', label: labels.cut },
          { role: 'copy', label: labels.copy },
          { role: 'paste', label: labels.paste },
          { role: 'selectAll', label: labels.selectAll },
        ],
      },
      {
        label: labels.view,
        submenu: [
          theme(labels.system, 'system'),
          theme(labels.light, 'light'),
          theme(labels.dark, 'dark'),
          { type: 'separator' },
          { role: 'togglefullscreen', label: labels.fullScreen },
        ],
      },
    ]),
  );
}
