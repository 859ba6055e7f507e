import { readdir, readFile } from 'node:fs/promises';
import path from 'node:path';
import { expect, it, vi } from 'vitest';
import { withSlashes } from '../../../shared/testing/platform';
import { demoCommand, installedCommands, toolCommand } from './remedies';

const ROOT = path.resolve(import.meta.dirname, '../../..');
const COMMENT = /\/\*[\s\S]*?\*\/|^\s*\/\/.*$/gm;

it('no message of an installed kiosk mentions npm, which it does not have', async () => {
  const offendingFiles: string[] = [];
  for (const folder of ['main', 'shared', 'renderer', 'preload'])
    for (const name of await readdir(path.join(ROOT, folder), { recursive: true })) {
      if (!/\.tsx?$/.test(name) || /\.test\.ts$|testing|simulator|^example\/|^io\/site\/remedies/.test(withSlashes(name))) continue;
      const text = await readFile(path.join(ROOT, folder, name), 'utf8');
      if (text.replace(COMMENT, '').includes('npm run')) offendingFiles.push(path.join(folder, name));
    }
  expect(offendingFiles).toEqual([]);
});

it.each([
  ['linux', '/opt/quorum-kiosk/quorum-kiosk', {}, 'quorum-kiosk', 'quorum-kiosk-tool'],
  ['linux', '/srv/app/quorum-kiosk', {}, '/srv/app/quorum-kiosk', '/srv/app/quorum-kiosk-tool'],
  ['linux', '/tmp/.mount_1/quorum-kiosk', { APPIMAGE: '/a.AppImage' }, '/a.AppImage', '/a.AppImage --ozone-platform=headless --tool'],
  ['win32', 'C:\\My Apps\\quorum-kiosk.exe', {}, '"C:\\My Apps\\quorum-kiosk.exe" --', '"C:\\My Apps\\quorum-kiosk-tool"'],
  [
    'darwin',
    '/Q.app/Contents/MacOS/Quorum Kiosk',
    {},
    '"/Q.app/Contents/MacOS/Quorum Kiosk"',
    '/Q.app/Contents/Resources/quorum-kiosk-tool',
  ],
] as const)('messages on %s name the commands that come with %s', (platform, execPath, env, app, tool) => {
  expect(installedCommands({ platform, execPath, env })).toEqual({ app, tool });
});

it("messages name a checkout's scripts, or the npm package's command", () => {
  const listNames = () => [demoCommand(), toolCommand('kiosk'), toolCommand('doctor')];
  expect(listNames()).toEqual(['npm start', 'npm run kiosk --', 'npm run doctor --']);
  vi.stubEnv('QUORUM_KIOSK_COMMAND', 'npx qk.tgz');
  expect(listNames()).toEqual(['npx qk.tgz', 'npx qk.tgz kiosk', 'npx qk.tgz doctor']);
  vi.spyOn(process, 'argv', 'get').mockReturnValue(['node', 'cli.js', '--installed', 'doctor']);
  expect(listNames().slice(1)).toEqual(['npx qk.tgz', 'npx qk.tgz doctor']);
});
