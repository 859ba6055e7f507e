import { once } from 'node:events';
import { chmod, mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import https from 'node:https';
import net from 'node:net';
import os from 'node:os';
import path from 'node:path';
import { createServer as createTlsServer } from 'node:tls';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { Namespace } from '../../../../e2e/harness/namespace';
import { findFreePorts } from '../../../../scripts/ports.mjs';
import type { Response } from '../../../../shared/api/responses';
import type { KioskService } from '../../../../shared/api/service';
import { COMMANDS_VERSION, DATA_FORMAT, FIRST_RELEASES, OLDEST_RELEASE } from '../../../../shared/constants';
import type { Check } from '../../../../shared/domain/site/findings';
import type { SiteFile } from '../../../../shared/domain/site/site';
import { tempPath } from '../../../../shared/testing/folder';
import { skipOnWindows } from '../../../../shared/testing/platform';
import { skipBecause } from '../../../../shared/testing/skip';
import { slowIt } from '../../../../shared/testing/slow';
import { unwrap } from '../../../app/cli/command';
import { cli } from '../../../app/cli/testing/run';
import type { AppliedEntry } from '../../../core/formats/appliedEntry';
import { startEndpoint } from '../../../io/client/endpoint';
import { tlsOptions } from '../../../io/mesh/tls';
import { highWaterMarkFolder } from '../../../io/site/folders';
import { keysFile, loadKeys, readKeys } from '../../../io/site/keyFiles';
import { siteFilePath } from '../../../io/site/load';
import { Store } from '../../../io/storage';
import { APP_VERSION } from '../../../lib/version';
import { makeHistory, saveKeyStates } from '../testing/sold';
import { runChecks } from './doctor';
import { checkRuntime } from './localChecks';
import { checkAddress, checkPeer } from './network';

let folder: string;
let data: string;
let site: SiteFile;
const closers: (() => unknown)[] = [];

beforeEach(async () => {
  folder = tempPath('site');
  data = tempPath('data');
  expect(await cli('site', 'create', folder, '--site', 'test', '--kiosks', '3')).toMatchObject({ status: 0 });
  const ports = await findFreePorts(3);
  site = JSON.parse(await readFile(siteFilePath(folder), 'utf8')) as SiteFile;
  site = { ...site, kiosks: site.kiosks.map((kiosk, index) => ({ ...kiosk, port: ports[index]! })) };
  await writeFile(siteFilePath(folder), JSON.stringify(site));
});
afterEach(async () => {
  for (const close of closers.splice(0)) await close();
});

/** Starts a server that looks like a kiosk to the doctor. It uses the keys of kiosk `keysOf`. */
async function startPeer(kiosk: number, keysOf = kiosk, siteFolder = folder) {
  const keys = unwrap(readKeys(siteFolder, keysOf));
  const server = https.createServer({ ...tlsOptions(keys), requestCert: true }, (_request, response) => response.writeHead(404).end());
  await once(server.listen(site.kiosks[kiosk - 1]!.port, '127.0.0.1'), 'listening');
  closers.push(() => {
    server.closeAllConnections();
    server.close();
  });
  return server;
}

/** Runs the doctor for kiosk 1, and returns its checks by name. */
async function examine() {
  return Object.fromEntries((await runChecks(1, siteFilePath(folder), data)).map((result) => [result.name, result]));
}

/** Matches a check in this state, whose description and remedy contain these texts. */
function check(state: Check['state'], what: string, remedy?: string) {
  return { state, what: expect.stringContaining(what), ...(remedy === undefined ? {} : { remedy: expect.stringContaining(remedy) }) };
}

describe('the doctor', () => {
  it('finds nothing wrong with a good kiosk, and changes nothing', async () => {
    await mkdir(data, { mode: 0o700 });
    await Promise.all([startPeer(2), startPeer(3)]);
    const checks = await runChecks(1, siteFilePath(folder), data);
    expect(checks.filter(({ state }) => state === 'bad')).toEqual([]);
    const names = ['runtime', 'site file', 'keys', 'data folder', 'writing', 'kiosk', 'port', 'address', 'kiosk 2', 'kiosk 3'];
    expect(checks.map(({ name }) => name)).toEqual(names);
    expect(await readdir(data)).toEqual([]);
    for (const { state, remedy } of checks) expect(remedy === null).toBe(state === 'good');
  });

  it('finds the wrong kiosk at an address, and one that is away', async () => {
    await startPeer(3, 2);
    expect(await examine()).toMatchObject({ 'kiosk 3': check('bad', 'kiosk 2 answers', 'change address 3') });
    for (const close of closers.splice(0)) close();
    expect(await examine()).toMatchObject({ 'kiosk 2': check('warning', 'nothing listens', 'start kiosk 2') });
  });

  it('sends nothing to a machine of another site, or to a stolen kiosk', async () => {
    const otherFolder = tempPath('other');
    await cli('site', 'create', otherFolder, '--site', 'test', '--kiosks', '3');
    await saveKeyStates(folder, 1, { 3: 'stolen' });
    const onRequest = vi.fn();
    for (const server of [await startPeer(2, 2, otherFolder), await startPeer(3)]) server.on('request', onRequest);
    expect(await examine()).toMatchObject({ 'kiosk 2': check('bad', 'its key is not known here'), 'kiosk 3': check('bad', 'stolen') });
    expect(onRequest).not.toHaveBeenCalled();
  });

  it('names the version that a data folder needs', async () => {
    const store = await Store.open({ folder: data, marksFolder: highWaterMarkFolder(), kiosk: 1, uid: site.uid });
    const [{ slot, ballot, value }] = makeHistory(1).entries as [AppliedEntry];
    await store.append([{ t: 'learn', slot, ballot, value: { ...value, version: 1 } as typeof value }]);
    expect(await examine()).toMatchObject({ 'data folder': check('good', `needs version ${OLDEST_RELEASE} or later`) });
    await store.append([{ t: 'learn', slot: 2, ballot, value: { kind: 'version', version: COMMANDS_VERSION } }]);
    expect(await examine()).toMatchObject({ 'data folder': check('good', `needs version ${FIRST_RELEASES.at(-1)} or later`) });
    await store.append([{ t: 'learn', slot: 3, ballot, value: { kind: 'version', version: COMMANDS_VERSION + 1 } }]);
    await store.close();
    expect(await examine()).toMatchObject({ 'data folder': check('bad', 'newer version', `a version after ${APP_VERSION}`) });
    await mkdir(path.join(data, 'logs'));
    await writeFile(path.join(data, 'logs', 'kiosk.log'), 'kiosk 1 of site test runs: version 9.1.0, incarnation 0\n');
    expect(await examine()).toMatchObject({ 'data folder': check('bad', 'newer version', 'it needs version 9.1.0') });
  });

  it('finds faults of keys and data folder', async (context) => {
    skipOnWindows(context, 'Windows has no permission bits');
    const file = keysFile(folder, 1);
    await mkdir(data);
    await Promise.all([chmod(file, 0o644), chmod(data, 0o755)]);
    expect(await examine()).toMatchObject({ keys: check('bad', '', 'chmod 600'), 'data folder': check('warning', '', 'chmod 700') });
    await saveKeyStates(folder, 1, { 1: 'stolen' });
    await chmod(data, 0o700);
    await writeFile(path.join(data, 'journal.exists'), JSON.stringify({ version: DATA_FORMAT, kiosk: 2, uid: site.uid }));
    expect(await examine()).toMatchObject({ keys: check('bad', 'they are stolen'), 'data folder': check('bad', 'belongs to kiosk 2') });
    await writeFile(file, await readFile(keysFile(folder, 2)));
    expect(await examine()).toMatchObject({ keys: check('bad', 'not those that the site file pins') });
    await rm(file);
    expect(await examine()).toMatchObject({ keys: check('bad', 'are missing') });
  });

  slowIt('finds a port used by another program, and asks the kiosk if it is running', async () => {
    const server = net.createServer();
    await once(server.listen(site.kiosks[0]!.port, '127.0.0.1'), 'listening');
    closers.push(() => server.close());
    const portInUse = check('bad', 'in use by another program');
    expect(await examine()).toMatchObject({ port: portInUse, kiosk: check('warning', '', 'start it: npm run kiosk -- 1') });
    await mkdir(data, { mode: 0o700 });
    const status = {
      ok: true,
      op: 'status',
      role: 'candidate',
      connected: [],
      notSelling: 'kiosk 2 continued the site as generation 2; start over on each',
      checks: [
        { name: 'clock', state: 'bad', what: 'It is ahead', remedy: 'Set it' },
        { name: 'kiosk 2', state: 'warning', what: 'Answers slowly', remedy: 'Check it' },
      ],
    };
    const endpoint = await startEndpoint(data, { handle: () => Promise.resolve(status as unknown as Response) } as unknown as KioskService);
    closers.push(() => endpoint.close());
    // The kiosk is now running, but another program still holds its port.
    expect(await examine()).toMatchObject({ port: portInUse });
    server.close();
    await startPeer(1);
    expect(await examine()).toMatchObject({
      port: check('good', "is this kiosk's"),
      kiosk: check('bad', 'is not selling', 'start over on each'),
      clock: check('bad', 'It is ahead', 'Set it'),
    });
    // A call that happens to succeed does not contradict the kiosk.
    await startPeer(2);
    expect((await runChecks(1, siteFilePath(folder), data)).filter(({ name }) => name === 'kiosk 2')).toMatchObject([{ state: 'warning' }]);
    Object.assign(status, { ok: false, message: 'the kiosk does not answer' });
    expect(await examine()).toMatchObject({ kiosk: check('bad', 'it runs, but gives no status') });
  });

  slowIt('finds hosts in the site file that lead to the wrong machine', async (context) => {
    const setHosts = (...names: readonly string[]) => {
      site = { ...site, kiosks: site.kiosks.map((kiosk, index) => ({ ...kiosk, host: names[index]! })) };
    };
    // Check only the address, because a full examination would connect to addresses outside this machine.
    const checkOwnAddress = () => checkAddress(site, site.kiosks[0]!);
    expect(await checkOwnAddress()).toMatchObject({ state: 'good' });
    const localAddress = Object.values(os.networkInterfaces())
      .flat()
      .find((address) => address?.internal === false && address.family === 'IPv4')?.address;
    if (localAddress === undefined) return skipBecause(context, 'this machine has no network');
    const remedy = expect.stringContaining(localAddress);
    setHosts(localAddress, 'localhost', 'localhost');
    await writeFile(siteFilePath(folder), JSON.stringify(site));
    expect(await examine()).toMatchObject({
      address: { state: 'good', what: `${localAddress} leads to this machine` },
      'kiosk 2': { state: 'bad', what: 'localhost leads to this machine itself' },
    });
    setHosts('127.0.0.1', '203.0.113.8', '203.0.113.7');
    expect(await checkOwnAddress()).toMatchObject({ state: 'bad', what: "others can't reach this kiosk at 127.0.0.1", remedy });
    setHosts('203.0.113.6', '203.0.113.8', '203.0.113.7');
    expect(await checkOwnAddress()).toMatchObject({
      state: 'bad',
      what: expect.stringMatching(/^the site file says 203\.0\.113\.6, and this machine is/),
      remedy,
    });
    setHosts('nowhere.invalid', '203.0.113.8', '203.0.113.7');
    expect(await checkOwnAddress()).toMatchObject({ state: 'warning', what: 'no name service knows nowhere.invalid', remedy });
  });

  slowIt('distinguishes a read-only disk from a wrong user', async (context) => {
    const mounts = await Namespace.open();
    if (typeof mounts === 'string') skipBecause(context, mounts);
    closers.push(() => mounts.close());
    await mkdir(data);
    await mounts.run('mount -t tmpfs -o ro,mode=0700 none $1', data);
    data = mounts.toHostPath(data);
    expect(await examine()).toMatchObject({
      'data folder': check('bad', 'read-only disk', 'check the disk'),
      writing: check('bad', 'EROFS'),
    });
  });

  it('is a program with text, JSON and an exit status', async () => {
    const run = (...args: string[]) => cli('doctor', ...args);
    const args = ['1', '--site', siteFilePath(folder), '--data', data];
    expect(await run(...args)).toMatchObject({
      status: 0,
      stdout: expect.stringMatching(/^\[ ok \] runtime: Node .*\n.*\[WARN\] kiosk 2: nothing listens .*\n {7}-> start kiosk 2/s),
    });
    expect(JSON.parse((await run(...args, '--json')).stdout)[0]).toMatchObject({ name: 'runtime' });
    expect(await run('7', '--site', siteFilePath(folder))).toMatchObject({
      status: 1,
      stdout: expect.stringContaining('[BAD ] site file'),
    });
    expect(await run('1', '--site', tempPath('none.json'))).toMatchObject({ status: 1 });
    expect(await run()).toMatchObject({ status: 2 });
    expect(checkRuntime('18.1.0')).toMatchObject({ state: 'bad' });
    expect(checkRuntime('20.18.0')).toMatchObject({ state: 'good' });
  });
});

it('gives up on a peer that trickles its response', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const keys = unwrap(readKeys(folder, 2));
  const server = createTlsServer(tlsOptions(keys), (socket) => {
    socket.on('error', () => undefined).write('HTTP/1.1 200 OK\r\nSlow: ');
    const trickle = setInterval(() => socket.write('x'), 100);
    socket.on('close', () => clearInterval(trickle));
    // Once the request has arrived, let the doctor's time limit pass.
    socket.once('data', () => vi.advanceTimersByTime(3_000));
  });
  await once(server.listen(site.kiosks[1]!.port, '127.0.0.1'), 'listening');
  closers.push(() => server.close());
  expect(await checkPeer(site, site.kiosks[1]!, unwrap(loadKeys(folder, site, 1)))).toMatchObject(check('bad', '(no answer)'));
});
