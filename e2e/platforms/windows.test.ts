import { cp, mkdir, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { scripts } from '../../package.json';
import { assignFreePorts } from '../../scripts/ports.mjs';
import { ROOT } from '../../scripts/setup/paths.mjs';
import { findTool, WINDOWS_NODE } from '../../scripts/setup/tools.mjs';
import { moreAtNight } from '../../shared/testing/depth';
import { skipAllBecause } from '../../shared/testing/skip';
import { nightlyIt } from '../../shared/testing/slow';
import { toWindowsPath, type WindowsProcess, Wine, whyNoWine } from './wine';

/** Under Wine on a busy machine, a program can take half a minute to start. */
const POLL_OPTIONS = { timeout: 180_000, interval: 250 };

skipAllBecause(whyNoWine());

let wine: Wine;
beforeAll(async () => {
  if (whyNoWine() !== null) return;
  wine = new Wine();
  await wine.boot();
}, 600_000);
afterAll(() => wine?.remove());

const npm = (...args: string[]) => wine.start(['cmd', '/c', 'npm', '-s', ...args]);
const node = (...args: string[]) => wine.start(['node', ...args]);

/** Waits until a kiosk has started, and returns its Windows process id. */
async function waitForReady(kiosk: WindowsProcess): Promise<number> {
  await expect.poll(kiosk.output, POLL_OPTIONS).toMatch(/^ready .*\}/m);
  return JSON.parse(/^ready (.*)/m.exec(kiosk.output())![1]!).pid;
}

it('the npm scripts start in cmd.exe', async () => {
  const runs = moreAtNight(['start'], ['test', 'dist']).map((script) => ({ script, run: npm('run', script, '--', '--help') }));
  // The exit status must get through cmd.exe, because the CI workflow depends on it.
  expect(await npm('test', '--', 'fast').exited).toEqual({ status: 2, output: expect.stringContaining('"fast" is not a runner') });
  for (const { script, run } of runs)
    expect(await run.exited).toEqual({ status: 0, output: expect.stringMatching(new RegExp(`^npm (run )?${script} `, 'm')) });
});

it('the other scripts use no more of the shell than these', () => {
  for (const script of Object.values(scripts)) expect(script).toMatch(/^(exec node|biome|tsc|electron-vite) [\w ./=-]+$/);
});

it("the installer's quorum-kiosk-tool passes its arguments on after --, and returns the program's exit status", async () => {
  const folder = path.join(wine.folder, 'Program Files');
  await cp(path.join(ROOT, 'scripts/dist/resources/quorum-kiosk-tool.cmd'), path.join(folder, 'quorum-kiosk-tool.cmd'));
  // Node stands in for the app. Only after `--` does it take `--tool` for the name of a module, which it finds by NODE_PATH.
  await cp(findTool(WINDOWS_NODE)!, path.join(folder, 'quorum-kiosk.exe'));
  await writeFile(path.join(folder, '--tool'), 'console.log(JSON.stringify(process.argv.slice(2))); process.exitCode = 3;');
  // The driver uses no `call`, because Wine's turns every failure into status 1.
  const driver = path.join(folder, 'try.cmd');
  await writeFile(driver, '@echo off\r\ncd /d "%~dp0"\r\nset NODE_PATH=%~dp0\r\n.\\quorum-kiosk-tool client gate1:7402 "a b"\r\n');
  const result = await wine.start(['cmd', '/c', toWindowsPath(driver)]).exited;
  expect(result).toEqual({ status: 3, output: expect.stringContaining('["client","gate1:7402","a b"]') });
});

/** Returns the means to run the kiosks of a site in a folder with this name. */
function prepareSite(name: string) {
  const siteFile = path.join(wine.folder, name, 'Süd', 'site.json');
  const dataFolder = (id: number) => path.join(wine.folder, name, `kiosk ${id}`);
  const kioskArgs = (id: number) => [String(id), '--site', toWindowsPath(siteFile), '--data', toWindowsPath(dataFolder(id))];
  const processes = new Map<number, WindowsProcess>();
  const start = async (id: number, kiosk = node('out/main/cli.js', 'kiosk', ...kioskArgs(id))) => {
    processes.set(id, kiosk);
    await waitForReady(kiosk);
  };
  const kill = async (id: number) => {
    const kiosk = processes.get(id)!;
    await wine.start(['taskkill', '/f', '/pid', String(await waitForReady(kiosk))]).exited;
    await kiosk.exited;
  };
  const request = async (id: number, ...command: string[]) => {
    const { output } = await node('out/main/cli.js', 'client', ...kioskArgs(id), '--json', ...command).exited;
    return JSON.parse(output.match(/^\{.*/gm)?.at(-1) ?? JSON.stringify({ output }));
  };
  /** Repeats one request until the kiosks have a leader. */
  const expectSale = (id: number, tickets: number[]) =>
    expect.poll(() => request(id, 'buy', String(tickets.length), '--id', `sale-${tickets[0]}`), POLL_OPTIONS).toMatchObject({ tickets });
  const create = async (...sizeArgs: string[]) => {
    const args = [toWindowsPath(path.dirname(siteFile)), '--site', name, ...sizeArgs, '--event', 'match=100:1200'];
    expect(await node('out/main/cli.js', 'site', 'create', ...args).exited).toMatchObject({ status: 0 });
    await assignFreePorts(siteFile);
  };
  const copy = path.join(wine.folder, name, 'copy');
  const saveCopy = (id: number) => cp(dataFolder(id), copy, { recursive: true, preserveTimestamps: true });
  /** Also deletes the state that is kept outside the data folder. As on another machine, nothing then reveals that the copy is old. */
  const putCopyBack = async (id: number) => {
    await rm(dataFolder(id), { recursive: true });
    await cp(copy, dataFolder(id), { recursive: true, preserveTimestamps: true });
    const deleteState = "fs.rmSync(path.join(process.env.LOCALAPPDATA, 'quorum-kiosk'), { recursive: true })";
    expect(await node('-e', deleteState).exited).toMatchObject({ status: 0 });
  };
  return { kioskArgs, processes, start, kill, request, expectSale, create, saveCopy, putCopyBack };
}

it('a kiosk on Windows sells, survives a kill, backs up, stops, and notices a copied folder', { timeout: 600_000 }, async () => {
  const { kioskArgs, processes, start, kill, request, expectSale, create, saveCopy, putCopyBack } = prepareSite('single');
  await create('--kiosks', '1');
  await start(1);
  await expectSale(1, [1]);
  await kill(1);
  await saveCopy(1);
  await start(1);

  const stick = path.join(wine.folder, 'USB stick');
  await mkdir(stick);
  await expectSale(1, [2, 3]);
  await expect.poll(async () => JSON.stringify(await request(1, 'backups', toWindowsPath(stick))), POLL_OPTIONS).toContain('"ok":true');
  await expect.poll(processes.get(1)!.output, POLL_OPTIONS).toContain('made and verified the backup');
  const upperCaseArgs = kioskArgs(1).map((word) => word.replace('kiosk 1', 'KIOSK 1'));
  expect(await npm('run', 'client', '--', ...upperCaseArgs, 'stop').exited).toMatchObject({ status: 0 });
  expect(await processes.get(1)!.exited).toMatchObject({ status: 0 });

  await putCopyBack(1);
  await start(1);
  expect(processes.get(1)!.output()).toContain('The data were set aside');
  await kill(1);
});

nightlyIt('kiosks on Windows sell together, heal one whose folder is a copy, and add kiosks', async () => {
  const { kioskArgs, processes, start, kill, request, expectSale, create, saveCopy, putCopyBack } = prepareSite('several');
  await create('--kiosks', '4', '--members', '3');
  await Promise.all([start(1, npm('run', 'kiosk', '--', ...kioskArgs(1), '--headless')), start(2), start(3)]);
  await expectSale(1, [1]);
  await expectSale(3, [2]);

  await kill(3);
  await expectSale(2, [3]);
  await saveCopy(3);
  await start(3);
  await kill(2);
  await expectSale(3, [4, 5]);

  // Restore kiosk 3 from the copy, so that both kiosks 2 and 3 lack the last sale.
  await Promise.all([kill(1), kill(3)]);
  await putCopyBack(3);
  await Promise.all([start(2), start(3)]);
  expect(await request(2, 'buy', '2')).toMatchObject({ ok: false, reason: 'no_majority' });
  expect(processes.get(3)!.output()).toContain('The data were set aside');

  await Promise.all([start(1), start(4)]);
  await expectSale(2, [6]);
  await expect.poll(() => request(3, 'status'), POLL_OPTIONS).toMatchObject({ role: expect.toBeOneOf(['follower', 'leader']) });
  expect(await request(1, 'add_kiosk', '4')).toMatchObject({ ok: true });
  await expectSale(4, [7]);

  // A new machine joins with a code.
  const codeFile = path.join(wine.folder, 'code.txt');
  const { code, addresses } = await request(1, 'invite');
  await writeFile(codeFile, `${code}\r\n`);
  await start(5, node('out/main/cli.js', 'kiosk', '--join', addresses[0], '--code-file', toWindowsPath(codeFile)));
  await expect.poll(() => request(3, 'show'), POLL_OPTIONS).toMatchObject({ confirmed: true, state: { members: [1, 2, 3, 4, 5] } });
});
