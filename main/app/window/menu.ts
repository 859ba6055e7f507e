import type { Catalogue } from '../../../shared/i18n/catalogue';
import { Menu, nativeTheme } from './electron';

/** Sets the application menu. Call it again when the language changes. The menu is minimal, because clerks use the on-screen controls. */
export function setupMenu(texts: Catalogue['menu'], stop: () => void): void {
  const themeItem = (label: string, source: 'system' | 'light' | 'dark') => ({
    label,
    type: 'radio' as const,
    checked: nativeTheme.themeSource === source,
    click: () => {
      nativeTheme.themeSource = source;
    },
  });
  Menu.setApplicationMenu(
    Menu.buildFromTemplate([
      { label: 'Kiosk', submenu: [{ label: texts.stop, accelerator: 'CommandOrControl+Q', click: stop }] },
      {
        label: texts.edit,
        submenu: [
          { role: 'cut', label: texts.cut },
          { role: 'copy', label: texts.copy },
          { role: 'paste', label: texts.paste },
          { role: 'selectAll', label: texts.selectAll },
        ],
      },
      {
        label: texts.view,
        submenu: [
          themeItem(texts.system, 'system'),
          themeItem(texts.light, 'light'),
          themeItem(texts.dark, 'dark'),
          { type: 'separator' },
          { role: 'togglefullscreen', label: texts.fullScreen },
        ],
      },
    ]),
  );
}
