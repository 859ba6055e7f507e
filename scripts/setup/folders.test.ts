import { mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it, vi } from 'vitest';
import { tempPath } from '../../shared/testing/folder';
import { lockDemo, makeDemoSite } from '../start/demo.mjs';
import { move, openToSandbox } from './folders.mjs';
import { ROOT } from './paths.mjs';
import { SetupError } from './report.mjs';

vi.mock('node:fs', async (load) => {
  const fs = await load<typeof import('node:fs')>();
  return { ...fs, renameSync: vi.fn(fs.renameSync) };
});

it.each(['EPERM', 'EACCES', 'EBUSY'])('a rename waits for a virus scanner, but not for ever: %s', (code) => {
  vi.spyOn(Atomics, 'wait').mockReturnValue('timed-out');
  const refuse = () => {
    throw Object.assign(new Error(), { code });
  };
  mkdirSync(tempPath('new'));
  vi.mocked(renameSync).withImplementation(refuse, () => expect(() => move(tempPath('new'), tempPath('dist'))).toThrow('virus scanner'));
  vi.mocked(renameSync).mockImplementationOnce(refuse).mockImplementationOnce(refuse);
  move(tempPath('new'), tempPath('dist'));
  expect(readdirSync(tempPath())).toEqual(['dist']);
  expect(() => move(tempPath('new'), tempPath('dist'))).toThrow('ENOENT');
});

it.each([lockDemo, makeDemoSite])('%o names the remedy for a home folder that it cannot write to', (write) => {
  // Not even root can make a folder in a file.
  writeFileSync(tempPath('home'), '');
  vi.stubEnv('QUORUM_HOME', tempPath('home', 'data'));
  expect(write).toThrow(SetupError);
  expect(write).toThrow("can't be written: set QUORUM_HOME to a folder that you can write to.");
});

it('no other script renames or downloads by itself', () => {
  const folder = path.join(ROOT, 'scripts');
  const scripts = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.mjs'));
  const found = scripts.filter((file) => /\b(rename(Sync)?|fetch)\(|'node:https'/.test(readFileSync(path.join(folder, file), 'utf8')));
  expect(found.map((file) => path.basename(file)).sort()).toEqual(['folders.mjs', 'network.mjs']);
});

it.skipIf(process.platform === 'win32')("on Windows, the runtime's folder is opened to all application packages", () => {
  mkdirSync(tempPath(), { recursive: true });
  writeFileSync(tempPath('icacls'), `#!/bin/sh\nprintf '%s\\n' "$@" >> '${tempPath('calls')}'`, { mode: 0o755 });
  vi.stubEnv('PATH', tempPath());
  for (const platform of ['linux', 'win32'] as const) openToSandbox('C:\\my runtime', platform);
  expect(readFileSync(tempPath('calls'), 'utf8')).toMatch(/^C:\\my runtime\n\/grant\n\*S-1-15-2-1:\(OI\)\(CI\)\(RX\)\n[^\n]+\n$/);
});
