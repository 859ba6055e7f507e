// @slow: it runs for seconds.

import { existsSync } from 'node:fs';
import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { describe, expect, it, onTestFinished, type TestContext, vi } from 'vitest';
import { execOutput } from '../../../../e2e/harness/process';
import { tempPath } from '../../../../shared/testing/folder';
import { skipBecause } from '../../../../shared/testing/skip';
import { setStartAtLogin, startsAtLogin } from './startAtLogin';
import { buildUnitFile, SYSTEMD_UNIT } from './supervisor';

const app = vi.hoisted(() => ({ setLoginItemSettings: vi.fn(), getLoginItemSettings: vi.fn() }));
vi.mock('../electron', () => ({ app }));

const ANALYZE = '/usr/bin/systemd-analyze';
const GENERATOR = '/usr/lib/systemd/user-generators/systemd-xdg-autostart-generator';
const GIO = '/usr/bin/gio';

function requirePrograms(context: TestContext, ...programs: readonly string[]): void {
  const missing = programs.filter((program) => !existsSync(program));
  if (missing.length > 0) skipBecause(context, `not installed here: ${missing.join(', ')}`);
}

/** Returns systemd's complaints about a unit. */
function verify(unit: string): Promise<string> {
  return execOutput('sh', '-c', `XDG_RUNTIME_DIR="$0" ${ANALYZE} --user --man=no verify "$1" 2>&1`, tempPath(), unit);
}

describe.each(['Quorum Kiosk', "Ann's", '$HOME', '100%u', 'a "b" `c` d=e;*'])('a program in the folder %s', (name) => {
  /** Writes a program that notes that it has run, and sets it to start at login. */
  async function install(): Promise<string> {
    const program = tempPath(name, 'kiosk');
    await mkdir(path.dirname(program));
    await writeFile(program, '#!/bin/sh\necho "$#" > "$0.ran"\n', { mode: 0o755 });
    vi.stubEnv('APPIMAGE', program);
    vi.stubEnv('XDG_CONFIG_HOME', tempPath('config'));
    vi.stubEnv('XDG_CONFIG_DIRS', tempPath('none'));
    await setStartAtLogin(true);
    return program;
  }

  it('has a unit that systemd takes', async (context) => {
    requirePrograms(context, ANALYZE);
    const program = await install();
    await writeFile(tempPath(SYSTEMD_UNIT), buildUnitFile([program, '--data', name], path.dirname(program), { DISPLAY: ':0' }));
    expect(await verify(tempPath(SYSTEMD_UNIT))).toBe('');
  });

  it('has an autostart entry of which systemd makes a unit', async (context) => {
    requirePrograms(context, ANALYZE, GENERATOR);
    const program = await install();
    await mkdir(tempPath('units'));
    await execOutput(GENERATOR, tempPath('units'), tempPath('units'), tempPath('units'));
    const unit = (await readdir(tempPath('units'))).find((file) => file.endsWith('.service'));
    expect(await verify(tempPath('units', unit!))).toBe('');
    const [, script] = /^ExecStart=:\/bin\/sh -c (.*)$/m.exec(await readFile(tempPath('units', unit!), 'utf8'))!;
    await execOutput('sh', '-c', JSON.parse(script!).replaceAll('%%', '%'));
    expect(existsSync(`${program}.ran`)).toBe(true);
  });

  it('has an autostart entry that GLib starts', async (context) => {
    requirePrograms(context, GIO);
    const program = await install();
    await execOutput(GIO, 'launch', tempPath('config', 'autostart', 'quorum-kiosk.desktop'));
    await expect.poll(() => readFile(`${program}.ran`, 'utf8')).toBe('0\n');
  });

  it('keeps its entry when somebody tries a copy with npx', async () => {
    await install();
    const readEntry = () => readFile(tempPath('config', 'autostart', 'quorum-kiosk.desktop'), 'utf8');
    const entry = await readEntry();
    vi.stubEnv('QUORUM_KIOSK_LAUNCHER', JSON.stringify(['node', '/home/mia/.npm/_npx/1f/node_modules/quorum-kiosk/quorum-kiosk.mjs']));
    await setStartAtLogin(true);
    expect(await readEntry()).toBe(entry);
  });

  it("has an entry that gives the npm package's command to Node", async (context) => {
    requirePrograms(context, GIO);
    vi.stubEnv('QUORUM_KIOSK_LAUNCHER', JSON.stringify(['/bin/sh', tempPath(name, 'kiosk')]));
    const program = await install();
    vi.stubEnv('APPIMAGE', '/bin/false');
    await setStartAtLogin(true);
    await execOutput(GIO, 'launch', tempPath('config', 'autostart', 'quorum-kiosk.desktop'));
    await expect.poll(() => readFile(`${program}.ran`, 'utf8')).toBe('0\n');
  });
});

describe('whether it has taken effect', () => {
  function pretend(platform: NodeJS.Platform): void {
    const real = process.platform;
    Object.defineProperty(process, 'platform', { value: platform });
    onTestFinished(() => void Object.defineProperty(process, 'platform', { value: real }));
  }

  it('is read from the autostart entry on Linux', async () => {
    pretend('linux');
    vi.stubEnv('XDG_CONFIG_HOME', tempPath('config'));
    expect(await startsAtLogin()).toBe(false);
    await mkdir(tempPath('config/autostart'), { recursive: true });
    await writeFile(tempPath('config/autostart/quorum-kiosk.desktop'), '');
    expect(await startsAtLogin()).toBe(true);
  });

  it.each([
    ['darwin', { openAtLogin: true, status: 'enabled' }, true],
    ['darwin', { openAtLogin: true, status: 'requires-approval' }, false],
    ['darwin', { openAtLogin: false, status: 'not-found' }, false],
    ['win32', { openAtLogin: true, executableWillLaunchAtLogin: true }, true],
    ['win32', { openAtLogin: true, executableWillLaunchAtLogin: false }, false],
  ] as const)('is asked of %s, which says %j', async (platform, settings, isOn) => {
    pretend(platform);
    app.getLoginItemSettings.mockReturnValue(settings);
    await setStartAtLogin(isOn);
    expect(app.setLoginItemSettings).toHaveBeenLastCalledWith({ openAtLogin: isOn });
    await expect(setStartAtLogin(!isOn)).rejects.toMatchObject({ said: { code: 'login_refused' } });
  });

  it('is never claimed for the npm package on macOS', async () => {
    pretend('darwin');
    vi.stubEnv('QUORUM_KIOSK_LAUNCHER', '["node", "quorum-kiosk.mjs"]');
    await expect(setStartAtLogin(true)).rejects.toMatchObject({ said: { code: 'login_needs_installer' } });
  });
});
