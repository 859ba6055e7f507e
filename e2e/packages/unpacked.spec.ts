import { existsSync } from 'node:fs';
import { mkdtemp, writeFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { chromium, expect, type Page, test } from '@playwright/test';
import { PAGE_URL } from '../../main/app/window/pages';
import { type Command, execOutput, TestProcess } from '../harness/process';
import { removeFolder, Site } from '../harness/site';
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

/** Returns the command that runs `quorum-kiosk-tool`, given the one that runs the program. */
function toToolCommand(command: Command): Command {
  const tool = path.join(command.at(-1)!, process.platform === 'darwin' ? '../../Resources' : '..', 'quorum-kiosk-tool');
  return process.platform === 'win32' ? ['cmd.exe', '/d', '/c', tool] : command.with(-1, tool);
}

/** Returns the command that starts a copy of the program as `user`, who may be unable to read the checkout. */
async function installFor(user: TemporaryUser): Promise<Command> {
  const folder = path.join(user.home, 'program');
  await execOutput('cp', '-a', UNPACKED_FOLDER, folder);
  await user.chown(user.home);
  return user.wrapCommand(path.join(folder, 'quorum-kiosk'), [], { DISPLAY: await user.startDisplay() });
}

/** Returns the kiosk's page of an app that was started with a debugging port. */
async function connectTo(app: TestProcess): Promise<Page> {
  const announcement = await app.waitForLine(/^DevTools listening on /);
  expect(announcement, app.stderr).not.toBeNull();
  const [context] = (await chromium.connectOverCDP(announcement!.split(' ').at(-1)!)).contexts();
  const findPage = () => context!.pages().find((page) => page.url() === PAGE_URL);
  await expect.poll(findPage).toBeDefined();
  return findPage()!;
}

test('the packaged app sells and prints, and pairs a second kiosk, which is killed and restarts with its vote', async () => {
  test.setTimeout(BUILD_TIMEOUT_MS);
  if (!existsSync(PROGRAM)) await runDist('dir');
  // The packaged app needs Chromium's sandbox, which does not work for root.
  const user = whyNoUser() === null ? await TemporaryUser.create() : null;
  const site = new Site(await mkdtemp(path.join(user?.home ?? os.tmpdir(), 'qk-site-')));
  const apps: TestProcess[] = [];
  try {
    await site.createFiles({ kiosks: 1 });
    const command = user === null ? [PROGRAM] : await installFor(user);
    const environmentOf = (machine: string) => {
      const home = path.join(site.folder, machine);
      return { ...process.env, QUORUM_HOME: home, XDG_STATE_HOME: home, XDG_CONFIG_HOME: home, LANGUAGE: 'en' };
    };
    const start = (machine: string, ...args: readonly string[]) => {
      // On Windows, an address with a host name must follow `--`.
      apps.push(new TestProcess([...command, '--remote-debugging-port=0', '--', ...args], { env: environmentOf(machine) }));
      return connectTo(apps.at(-1)!);
    };
    const first = await start('first', ...site.kioskArgs(1));
    await sell(first, 1);
    await expect(resultPanel(first)).toContainText('Ticket 1');
    await print(first);

    const { code, addresses } = JSON.parse((await site.runClient(1, ['invite'])).stdout);
    const codeFile = path.join(site.folder, 'code');
    await writeFile(codeFile, code);
    const second = await start('second', '--join', addresses[0], '--code-file', codeFile);
    await expect(second.getByTestId('majority-bar')).toContainText('2 of 2');
    await expect(second.getByTestId('majority-bar')).toHaveAttribute('data-connection', 'selling');
    await sell(second, 1);
    await expect(resultPanel(second)).toContainText('Ticket 2');
    await print(second);
    const tool = await new TestProcess([...toToolCommand(command), 'client', 'status'], { env: environmentOf('second') }).finish();
    expect(tool).toMatchObject({ status: 0, stdout: expect.stringContaining('kiosk 2 is ') });

    await apps.at(-1)!.end('SIGKILL');
    await expect(first.getByTestId('majority-bar')).not.toHaveAttribute('data-connection', 'selling');
    // A site of two needs both votes, so it sells again only if the killed kiosk has kept its keys and its journal.
    const restarted = await start('second');
    await expect(restarted.getByTestId('majority-bar')).toHaveAttribute('data-connection', 'selling');
    await sell(restarted, 1);
    await expect(resultPanel(restarted)).toContainText('Ticket 3');
    await expect.poll(() => site.ask(1, { op: 'show' })).toMatchObject({ state: { members: [1, 2], events: [{ sold: 3 }] } });
  } catch (error) {
    for (const app of apps) process.stderr.write(`${app.describe()}\n`);
    throw error;
  } finally {
    await Promise.all(apps.map((app) => app.end()));
    await user?.remove();
    await removeFolder(site.folder);
  }
});
