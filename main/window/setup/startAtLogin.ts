import { rm } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { makeFolder, writeDurably } from '../../storage/files';
import { app } from '../electron';

/** The autostart file on Linux, where Electron has no function for it. */
function autostartFile(): string {
  return path.join(process.env.XDG_CONFIG_HOME || path.join(os.homedir(), '.config'), 'autostart', 'quorum-kiosk.desktop');
}

/** An argument of an Exec line: quoted, with special characters escaped. */
function quoteExecArgument(argument: string): string {
  return `"${argument.replace(/["`$\\]/g, '\\$&').replaceAll('%', '%%')}"`;
}

/** Turns starting at login on or off. */
export async function setStartAtLogin(wanted: boolean): Promise<void> {
  if (process.platform !== 'linux') {
    app.setLoginItemSettings({ openAtLogin: wanted });
    return;
  }
  const file = autostartFile();
  if (!wanted) return rm(file, { force: true });
  const entry = [
    '[Desktop Entry]',
    'Type=Application',
    'Name=Quorum Kiosk',
    `Exec=${quoteExecArgument(process.env.APPIMAGE ?? process.execPath)}`,
    'Icon=quorum-kiosk',
  ];
  await makeFolder(path.dirname(file));
  await writeDurably(file, `${entry.join('\n')}\n`);
}
