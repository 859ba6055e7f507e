import { rm } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { appError } from '../../../../shared/i18n/messages';
import { exists, makeFolder, writeDurably } from '../../../io/storage/files';
import { app } from '../electron';

/** Returns the path of the XDG autostart entry. Electron's login item API does not support Linux. */
function autostartFile(): string {
  return path.join(process.env.XDG_CONFIG_HOME || path.join(os.homedir(), '.config'), 'autostart', 'quorum-kiosk.desktop');
}

/** Escapes a value of a desktop entry. That of `Exec` is unescaped before its quotes are read, so its backslashes are doubled again. */
function escapeValue(text: string): string {
  return text.replaceAll('\\', '\\\\');
}

/**
 * Returns the command of the entry. A shell runs the program, because systemd refuses one whose path has a quote, and GLib one with `%`.
 * KDE starts the entry through systemd, which garbles every dollar sign, backtick and backslash, so a wildcard stands for each of those.
 */
function buildExec(command: readonly string[]): string {
  const words = command.map((file) => `'${file.replaceAll("'", `'"'"'`).replace(/[$`\\]/g, "'?'")}'`).join(' ');
  return `/bin/sh -c "exec ${words.replaceAll('"', '\\"').replaceAll('%', '%%')}"`;
}

/** Returns the paths of Node and of the npm package's command, if that has started the app (scripts/start/machine.mjs). */
function findLauncher(): readonly string[] | null {
  return JSON.parse(process.env.QUORUM_KIOSK_LAUNCHER ?? 'null');
}

/** Asks the system whether it will start the app at login. Its user may have forbidden that in the system's settings. */
export async function startsAtLogin(): Promise<boolean> {
  if (process.platform === 'linux') return exists(autostartFile()).catch(() => false);
  const { openAtLogin, status, executableWillLaunchAtLogin } = app.getLoginItemSettings();
  return openAtLogin && (process.platform === 'darwin' ? status === 'enabled' : executableWillLaunchAtLogin);
}

/** Sets whether the app starts when this user logs in. @throws the system's error, or an AppError if it has not taken effect */
export async function setStartAtLogin(enabled: boolean): Promise<void> {
  if (process.platform === 'linux') return setAutostartEntry(enabled);
  // The login item would be a bare Electron.
  if (enabled && findLauncher() !== null) throw appError('login_needs_installer');
  // This reports no failure, and macOS may refuse an app that is not signed.
  app.setLoginItemSettings({ openAtLogin: enabled });
  if ((await startsAtLogin()) !== enabled) throw appError('login_refused');
}

async function setAutostartEntry(enabled: boolean): Promise<void> {
  const file = autostartFile();
  if (!enabled) return rm(file, { force: true });
  const command = findLauncher() ?? [process.env.APPIMAGE ?? process.execPath];
  // npx keeps the program in a cache, which no update reaches. Trying that copy must not take the entry from the installed one.
  if (command.at(-1)!.includes('/_npx/') && (await exists(file))) return;
  const entry = [
    '[Desktop Entry]',
    'Type=Application',
    'Name=Quorum Kiosk',
    `Exec=${escapeValue(buildExec(command))}`,
    // Removing the package leaves this file. With this key, which takes no quotes, the desktop then ignores it.
    `TryExec=${escapeValue(command.at(-1)!)}`,
    'Icon=quorum-kiosk',
  ];
  await makeFolder(path.dirname(file));
  await writeDurably(file, `${entry.join('\n')}\n`);
}
