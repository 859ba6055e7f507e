import { existsSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { chromium, expect, test } from '@playwright/test';
import { PAGE_URL } from '../../main/window/pages';
import { type Command, execOutput, TestProcess } from '../harness/process';
import { Site } from '../harness/site';
import { print, resultPanel, sell } from '../helpers/clerk';
import { BUILD_TIMEOUT_MS, RELEASE_FOLDER, runDist, UNPACKED_FOLDER } from './release';
import { TemporaryUser, whyNoUser } from './user';

/** The one test of the packaged app that runs on every system. The workflow runs it after `npm run dist`. */

const PROGRAMS: Partial<Record<NodeJS.Platform, string>> = {
  linux: path.join(UNPACKED_FOLDER, 'quorum-kiosk'),
  win32: path.join(RELEASE_FOLDER, 'win-unpacked/quorum-kiosk.exe'),
  darwin: path.join(RELEASE_FOLDER, process.arch === 'x64' ? 'mac' : 'mac-arm64', 'Quorum Kiosk.app/Contents/MacOS/Quorum Kiosk'),
};
const PROGRAM = PROGRAMS[process.platform]!;

/** Returns the command that starts a copy of the program as `user`, who may be unable to read the checkout. */
async function installFor(user: TemporaryUser): Promise<Command> {
  const folder = path.join(user.home, 'program');
  await execOutput('cp', '-a', UNPACKED_FOLDER, folder);
  await user.chown(user.home);
  return user.wrapCommand(path.join(folder, 'quorum-kiosk'), [], { DISPLAY: await user.startDisplay() });
}

test('the packaged app starts, sells a ticket and prints it', async () => {
  test.setTimeout(BUILD_TIMEOUT_MS);
  if (!existsSync(PROGRAM)) await runDist('dir');
  // The packaged app needs Chromium's sandbox, which does not work for root.
  const user = whyNoUser() === null ? await TemporaryUser.create() : null;
  const site = new Site(await mkdtemp(path.join(user?.home ?? os.tmpdir(), 'qk-site-')));
  let app: TestProcess | undefined;
  try {
    await site.createFiles({ kiosks: 1 });
    const command = user === null ? [PROGRAM] : await installFor(user);
    const env = { ...process.env, QUORUM_HOME: site.folder, XDG_STATE_HOME: site.folder, LANGUAGE: 'en' };
    app = new TestProcess([...command, ...site.kioskArgs(1), '--remote-debugging-port=0'], { env });
    const announcement = await app.waitForLine(/^DevTools listening on /);
    expect(announcement, app.stderr).not.toBeNull();
    const [context] = (await chromium.connectOverCDP(announcement!.split(' ').at(-1)!)).contexts();
    const findPage = () => context!.pages().find((page) => page.url() === PAGE_URL);
    await expect.poll(findPage).toBeDefined();
    const page = findPage()!;
    await sell(page, 1);
    await expect(resultPanel(page)).toContainText('Ticket 1');
    await print(page);
    expect(await site.ask(1, { op: 'show' })).toMatchObject({ state: { events: [{ sold: 1 }] } });
  } finally {
    await app?.end();
    await user?.remove();
    await rm(site.folder, { recursive: true, force: true, maxRetries: 5 });
  }
});
