// @slow: it starts programs.

import { type ChildProcessByStdio, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdir, readFile, symlink, writeFile } from 'node:fs/promises';
import path from 'node:path';
import type { Readable, Writable } from 'node:stream';
import { promisify } from 'node:util';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { tempPath } from '../../shared/testing/folder';
import { skipAllBecause } from '../../shared/testing/skip';
import { installPackages } from './apt.mjs';
import { findChromium, installSystemPackages } from './libraries.mjs';

const CONTROL_FILE = 'Package: qk-tiny\nVersion: 1\nArchitecture: all\nMaintainer: nobody <nobody@example.invalid>\nDescription: empty\n';
/** A Perl script that locks a file in the same way as apt and dpkg, and holds the lock until its standard input ends. */
const LOCK_SCRIPT = `use Fcntl; open(F, '>', shift) or die $!; my $lock = pack('s s x4 q q i x4', F_WRLCK, 0, 0, 0, 0);
  fcntl(F, F_SETLK, $lock) or die $!; $| = 1; print 'held'; <STDIN>;`;

// Retry at once instead of after a second.
vi.mock('node:timers/promises', () => ({ setTimeout: async () => {} }));
skipAllBecause(existsSync('/usr/bin/apt-get') && process.getuid?.() === 0 ? null : 'needs root on Debian: it runs apt-get');

let stderrLines: string[];
let lockHolder: ChildProcessByStdio<Writable, Readable, null> | undefined;

/** Configures the real apt-get to use temporary folders. Its dpkg gets a separate database, so that each lock can be tested alone. */
beforeEach(async () => {
  for (const name of ['state', 'cache', 'dpkg', 'database/info', 'database/updates', 'root', 'deb/DEBIAN'])
    await mkdir(tempPath(name), { recursive: true });
  await writeFile(tempPath('deb/DEBIAN/control'), CONTROL_FILE);
  await promisify(execFile)('dpkg-deb', ['--build', tempPath('deb'), tempPath('tiny.deb')]);
  await writeFile(tempPath('dpkg/status'), '');
  await writeFile(tempPath('database/status'), '');
  const config = `Dir::Etc "${tempPath('etc')}"; Dir::State "${tempPath('state')}"; Dir::State::status "${tempPath('dpkg/status')}";
    Dir::Cache "${tempPath('cache')}"; Dir::Log "${tempPath()}"; APT::Sandbox::User "root";
    DPkg::Options { "--admindir=${tempPath('database')}"; "--instdir=${tempPath('root')}"; "--log=${tempPath('dpkg.log')}"; };`;
  await writeFile(tempPath('apt.conf'), config);
  vi.stubEnv('APT_CONFIG', tempPath('apt.conf'));
  stderrLines = [];
  vi.spyOn(process.stderr, 'write').mockImplementation((text) => {
    // Release the lock once the set-up reports that it is waiting.
    lockHolder?.stdin.end();
    return stderrLines.push(String(text)) > 0;
  });
});
afterEach(() => {
  lockHolder?.stdin.end();
});

async function holdLock(lock: string): Promise<number | undefined> {
  await mkdir(path.dirname(tempPath(lock)), { recursive: true });
  lockHolder = spawn('perl', ['-e', LOCK_SCRIPT, tempPath(lock)], { stdio: ['pipe', 'pipe', 'inherit'] });
  await once(lockHolder.stdout, 'data');
  return lockHolder.pid;
}

it.each([
  ['of the package lists', 'state/lists/lock'],
  ['of the downloaded archives', 'cache/archives/lock'],
  ["of dpkg's front ends", 'dpkg/lock-frontend'],
  ['of dpkg', 'dpkg/lock'],
  ['of dpkg, after apt has let go of it', 'database/lock'],
])('waits for the lock %s, and says once who holds it', async (_, lock) => {
  const pid = await holdLock(lock);
  await installPackages([tempPath('tiny.deb')]);
  expect(stderrLines).toEqual([expect.stringMatching(`Waiting for another package manager: (perl|dpkg), process ${pid} ...`)]);
  expect(await readFile(tempPath('database/status'), 'utf8')).toContain('Status: install ok installed');
});

it('gives up in the end, and says who still holds the lock', async () => {
  const pid = await holdLock('dpkg/lock-frontend');
  await expect(installPackages([tempPath('tiny.deb')], 0)).rejects.toThrow(`still running: perl, process ${pid}.`);
});

it('continues without a test tool that can’t be installed, and says why', async () => {
  await symlink('/usr/bin/apt-get', tempPath('apt-get'));
  vi.stubEnv('PATH', tempPath());
  await installSystemPackages(['a current browser']);
  expect(stderrLines.at(-1)).toMatch(/^Packages are missing for a current browser: .*chromium/);
});

it('finds a browser by any of its names', async () => {
  vi.stubEnv('PATH', `/nowhere:${tempPath()}`);
  expect(findChromium()).toBeNull();
  const chrome = tempPath('google-chrome');
  await writeFile(chrome, '', { mode: 0o755 });
  expect(findChromium()).toBe(chrome);
});
