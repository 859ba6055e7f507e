import { chmod, mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import https from 'node:https';
import net from 'node:net';
import os from 'node:os';
import path from 'node:path';
import { createServer as createTlsServer } from 'node:tls';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { Namespace } from '../../../e2e/harness/namespace';
import { freePorts } from '../../../scripts/ports.mjs';
import type { PrinterState, PrinterView } from '../../../shared/api/printing';
import type { Response } from '../../../shared/api/responses';
import type { KioskService } from '../../../shared/api/service';
import type { SiteFile } from '../../../shared/domain/site';
import { skipOnWindows } from '../../../shared/testing/platform';
import { skipBecause } from '../../../shared/testing/skip';
import { cli } from '../../cli/testing/run';
import { startEndpoint } from '../../client/endpoint';
import { createKioskCertificate } from '../../site/authority';
import { readAuthority } from '../../site/create';
import { bundleFolder, loadBundle, loadSite, siteFileIn } from '../../site/load';
import { checkRuntime } from './checks';
import { runChecks } from './doctor';
import { checkFonts, hasGlyph } from './fonts';
import { checkAddress, checkPeer, checkPrinter } from './network';

let root: string;
let folder: string;
let data: string;
let site: SiteFile;
const closers: (() => unknown)[] = [];

beforeEach(async () => {
  root = await mkdtemp(path.join(os.tmpdir(), 'qk-doctor-'));
  folder = path.join(root, 'site');
  data = path.join(root, 'data');
  expect(await cli('site', 'create', folder, '--site', 'test', '--kiosks', '3')).toMatchObject({ status: 0 });
  const ports = await freePorts(3);
  site = JSON.parse(await readFile(siteFileIn(folder), 'utf8')) as SiteFile;
  site = { ...site, kiosks: site.kiosks.map((kiosk, index) => ({ ...kiosk, port: ports[index]! })) };
  await writeFile(siteFileIn(folder), JSON.stringify(site));
  // Don't ask the real printers of this machine.
  vi.stubEnv('CUPS_SERVER', path.join(root, 'no-cups'));
});
afterEach(async () => {
  vi.unstubAllEnvs();
  for (const close of closers.splice(0)) await close();
  await rm(root, { recursive: true, force: true });
});

/** Starts a server that looks like a kiosk to the doctor. It uses the certificate of kiosk `as`, and reports `date` as its time. */
async function peer(kiosk: number, as = kiosk, date: string | null = null): Promise<void> {
  const bundle = await loadBundle(folder, as);
  if (!bundle.ok) throw new Error(bundle.message);
  const server = https.createServer({ ...bundle.value, requestCert: true, rejectUnauthorized: true }, (_request, response) => {
    if (date !== null) response.setHeader('date', date);
    response.writeHead(404).end();
  });
  await new Promise<void>((resolve) => server.listen(site.kiosks[kiosk - 1]!.port, '127.0.0.1', resolve));
  closers.push(() => {
    server.closeAllConnections();
    server.close();
  });
}

async function find(name: string) {
  const found = (await runChecks(1, siteFileIn(folder), data)).filter((check) => check.name === name);
  expect(found.length, name).toBeGreaterThan(0);
  return found[0]!;
}

describe('the doctor', () => {
  it('finds nothing wrong with a good kiosk, and changes nothing', async () => {
    await mkdir(data, { mode: 0o700 });
    await Promise.all([peer(2), peer(3)]);
    const checks = await runChecks(1, siteFileIn(folder), data);
    expect(checks.filter(({ state }) => state === 'bad')).toEqual([]);
    for (const name of [
      'runtime',
      'site file',
      'certificate',
      'data folder',
      'disk space',
      'disk speed',
      'kiosk',
      'port',
      'kiosk 2',
      'clock of kiosk 3',
      'printer',
    ])
      expect(checks.map((check) => check.name)).toContain(name);
    expect(checks.find(({ name }) => name === 'clock of kiosk 2')).toMatchObject({ state: 'good', what: 'agrees with this one' });
    expect(await readdir(data)).toEqual([]);
    for (const { state, remedy } of checks) expect(remedy === null).toBe(state === 'good');
  });

  it('finds a wrong clock, the wrong kiosk at an address, and one that is away', async () => {
    await Promise.all([peer(2, 2, new Date(Date.now() - 3_600_000).toUTCString()), peer(3, 2)]);
    expect(await find('clock of kiosk 2')).toMatchObject({
      state: 'bad',
      what: expect.stringMatching(/^3(599|600|601) s apart/),
      remedy: expect.stringContaining('NTP'),
    });
    expect(await find('kiosk 3')).toMatchObject({
      state: 'bad',
      what: expect.stringContaining('answers kiosk-2'),
      remedy: expect.stringContaining('change address 3'),
    });
    await closers.splice(0).reduce((before, close) => before.then(() => void close()), Promise.resolve());
    expect(await find('kiosk 2')).toMatchObject({
      state: 'warning',
      what: expect.stringContaining('nothing listens'),
      remedy: expect.stringContaining('start kiosk 2'),
    });
  });

  it('finds faults of certificate, keys and data folder', async (context) => {
    skipOnWindows(context, 'Windows has no permission bits');
    await cli('site', 'renew', folder, '--kiosk', '1', '--days', '10');
    expect(await find('certificate')).toMatchObject({
      state: 'warning',
      what: expect.stringMatching(/^it ends on 20/),
      remedy: expect.stringContaining('renew'),
    });
    await cli('site', 'revoke', folder, '--kiosk', '1');
    expect(await find('certificate')).toMatchObject({ state: 'bad', what: expect.stringContaining('revoked') });
    await chmod(path.join(bundleFolder(folder, 1), 'kiosk.key'), 0o644);
    expect(await find('keys')).toMatchObject({ state: 'bad', remedy: expect.stringContaining('chmod 600') });
    await chmod(path.join(bundleFolder(folder, 1), 'kiosk.key'), 0o600);
    await rm(path.join(folder, 'tickets.pub'));
    expect(await find('keys')).toMatchObject({
      state: 'warning',
      what: expect.stringMatching(/tickets\.pub is missing; copy it from where/),
    });
    const authority = await readAuthority(folder, site);
    if (!authority.ok) throw new Error(authority.message);
    const expired = await createKioskCertificate(authority.value, 1, '127.0.0.1', -1);
    await writeFile(path.join(bundleFolder(folder, 1), 'kiosk.key'), expired.key);
    await writeFile(path.join(bundleFolder(folder, 1), 'kiosk.crt'), expired.cert);
    expect(await find('certificate')).toMatchObject({
      state: 'bad',
      what: expect.stringContaining('set the clock, or renew them'),
      remedy: expect.stringMatching(/^if this machine's clock is right: a new bundle, .* renew <folder> --kiosk 1/),
    });
    await rm(path.join(bundleFolder(folder, 1), 'kiosk.crt'));
    expect(await find('certificate')).toMatchObject({ state: 'bad', what: expect.stringContaining('there is no certificate') });
    await mkdir(data);
    await chmod(data, 0o755);
    expect(await find('data folder')).toMatchObject({ state: 'warning', remedy: expect.stringContaining('chmod 700') });
    await chmod(data, 0o700);
    await writeFile(path.join(data, 'journal.exists'), JSON.stringify({ kiosk: 2, uid: site.uid }));
    expect(await find('data folder')).toMatchObject({ state: 'bad', what: expect.stringContaining('belongs to kiosk 2') });
  });

  it('finds a port used by another program, and asks the kiosk if it is running', async () => {
    const server = net.createServer();
    await new Promise<void>((resolve) => server.listen(site.kiosks[0]!.port, '127.0.0.1', resolve));
    closers.push(() => server.close());
    expect(await find('port')).toMatchObject({ state: 'bad', what: expect.stringContaining('in use by another program') });
    expect(await find('kiosk')).toMatchObject({
      state: 'warning',
      remedy: expect.stringContaining('start it: npm run kiosk -- 1'),
    });
    await mkdir(data, { mode: 0o700 });
    const status = {
      ok: true,
      op: 'status',
      role: 'candidate',
      majority: false,
      connected: [],
      members: [1, 2, 3],
      problem: null,
      notSelling: 'kiosk 2 continued the site as generation 2; start each with --rejoin',
      version: '0',
    };
    const endpoint = await startEndpoint(data, { handle: () => Promise.resolve(status as unknown as Response) } as unknown as KioskService);
    closers.push(() => endpoint.close());
    // The kiosk is running but waits for its port.
    expect(await find('port')).toMatchObject({ state: 'bad', what: expect.stringContaining('in use by another program') });
    server.close();
    await peer(1);
    expect(await find('port')).toMatchObject({ state: 'good', what: expect.stringContaining("is this kiosk's") });
    expect(await find('kiosk')).toMatchObject({
      state: 'bad',
      what: expect.stringContaining('linked with nobody of the members 1, 2, 3'),
      remedy: expect.stringContaining('start each with --rejoin'),
    });
  });

  it('finds hosts in the site file that lead to the wrong machine', async (context) => {
    const hosts = (...names: readonly string[]) => {
      site = { ...site, kiosks: site.kiosks.map((one, at) => ({ ...one, host: names[at]! })) };
    };
    // Check only the address, because a full examination would connect to addresses outside this machine.
    const ownAddress = () => checkAddress(site, site.kiosks[0]!);
    expect(await find('address')).toMatchObject({ state: 'good' });
    const own = Object.values(os.networkInterfaces())
      .flat()
      .find((address) => address?.internal === false && address.family === 'IPv4')?.address;
    if (own === undefined) return skipBecause(context, 'this machine has no network');
    const remedy = expect.stringContaining(own);
    hosts(own, 'localhost', 'localhost');
    await writeFile(siteFileIn(folder), JSON.stringify(site));
    expect(await find('address')).toMatchObject({ state: 'good', what: `${own} leads to this machine` });
    expect(await find('kiosk 2')).toMatchObject({ state: 'bad', what: 'localhost leads to this machine itself' });
    hosts('127.0.0.1', '203.0.113.8', '203.0.113.7');
    expect(await ownAddress()).toMatchObject({ state: 'bad', what: "others can't reach this kiosk at 127.0.0.1", remedy });
    hosts('203.0.113.6', '203.0.113.8', '203.0.113.7');
    expect(await ownAddress()).toMatchObject({
      state: 'bad',
      what: expect.stringMatching(/^the site file says 203\.0\.113\.6, and this machine is/),
      remedy,
    });
    hosts('nowhere.invalid', '203.0.113.8', '203.0.113.7');
    expect(await ownAddress()).toMatchObject({ state: 'warning', what: 'no name service knows nowhere.invalid', remedy });
  });

  it('distinguishes a read-only disk from a wrong user', async (context) => {
    const mounts = await Namespace.open();
    if (typeof mounts === 'string') skipBecause(context, mounts);
    closers.push(() => mounts.close());
    await mkdir(data);
    await mounts.run('mount -t tmpfs -o ro,mode=0700 none $1', data);
    data = mounts.fromOutside(data);
    expect(await find('data folder')).toMatchObject({
      state: 'bad',
      what: expect.stringContaining('can only be read'),
      remedy: expect.stringContaining('check the disk'),
    });
  });

  it('lists characters of the site file that no font on this machine has', async () => {
    const loaded = await loadSite(siteFileIn(folder));
    if (!loaded.ok) throw new Error(loaded.message);
    const [event, ...events] = loaded.value.events;
    const named = {
      ...loaded.value,
      place: 'Malmö',
      events: [{ ...event!, name: '漢字 Ночь かな', categories: event!.categories }, ...events],
    };
    const asked: string[] = [];
    const has = (missing: string) => async (letter: string) => {
      asked.push(letter);
      return !missing.includes(letter);
    };
    expect(await checkFonts(named, has('漢かな'), 'linux')).toEqual([
      {
        name: 'fonts',
        state: 'warning',
        what: expect.stringContaining('has 漢 か な: they are boxes'),
        remedy: expect.stringContaining('fonts-noto-cjk'),
      },
    ]);
    expect(asked).toEqual(['漢', '字', 'か', 'な']);
    expect(await checkFonts(named, has(''), 'linux')).toMatchObject([{ name: 'fonts', state: 'good' }]);
    // If the system can't be asked, the check is left out.
    expect(await checkFonts(named, async () => null, 'linux')).toEqual([]);
    expect(await checkFonts(named, has('漢'), 'win32')).toEqual([]);
  });

  it('asks the system for a character', async (context) => {
    if ((await hasGlyph('A')) === null) return skipBecause(context, 'this machine has no fc-list');
    expect(await hasGlyph('A')).toBe(true);
    // A private-use character, which no font has.
    expect(await hasGlyph('\u{10fffd}')).toBe(false);
  });

  it('checks the printers like the kiosk does: one that is ready is enough', async (context) => {
    skipOnWindows(context, 'Windows has no CUPS');
    const printer = (name: string, state: PrinterState) => ({ name, label: `The ${name}`, isDefault: false, state, detail: null });
    const found = (...printers: readonly PrinterView[]) => checkPrinter({ printers: async () => printers });
    expect(await found(printer('box', 'ready'))).toEqual([{ name: 'printer', state: 'good', what: 'The box', remedy: null }]);
    expect(await found(printer('box', 'stopped'))).toMatchObject([
      { state: 'bad', what: 'The box: stopped', remedy: expect.stringContaining('cupsenable box') },
    ]);
    expect(await found(printer('box', 'out_of_paper'), printer('office', 'ready'))).toMatchObject([
      { state: 'warning', what: 'The box: out of paper', remedy: expect.stringContaining('put paper in') },
      { state: 'good' },
    ]);
    expect(await found(printer('box', 'unreachable'))).toMatchObject([{ state: 'bad', remedy: expect.stringContaining('switched on') }]);
    expect(await found()).toMatchObject([{ state: 'warning', what: expect.stringContaining('no printer is set up') }]);
    expect(await checkPrinter({ printers: async () => null })).toMatchObject([
      { state: 'warning', what: expect.stringContaining('no printing system'), remedy: expect.stringContaining('systemctl start cups') },
    ]);
  });

  it('is a program with text, JSON and an exit status', async () => {
    const run = (...args: string[]) => cli('doctor', ...args);
    const args = ['1', '--site', siteFileIn(folder), '--data', data];
    expect(await run(...args)).toMatchObject({
      status: 0,
      out: expect.stringMatching(/^\[ ok \] runtime: Node .*\n.*\[WARN\] kiosk 2: nothing listens .*\n {7}-> start kiosk 2/s),
    });
    expect(JSON.parse((await run(...args, '--json')).out)[0]).toMatchObject({ name: 'runtime' });
    expect(await run('7', '--site', siteFileIn(folder))).toMatchObject({ status: 1, out: expect.stringContaining('[BAD ] site file') });
    expect(await run('1', '--site', path.join(root, 'none.json'))).toMatchObject({ status: 1 });
    expect(await run()).toMatchObject({ status: 2 });
    expect(checkRuntime('18.1.0')).toMatchObject({ state: 'bad' });
    expect(checkRuntime('20.18.0')).toMatchObject({ state: 'good' });
  });
});

it('gives up on a peer that trickles its response', async () => {
  const bundle = await loadBundle(folder, 2);
  if (!bundle.ok) throw new Error(bundle.message);
  const server = createTlsServer({ ...bundle.value }, (socket) => {
    socket.on('error', () => undefined).write('HTTP/1.1 200 OK\r\nSlow: ');
    const trickle = setInterval(() => socket.write('x'), 100);
    socket.on('close', () => clearInterval(trickle));
  });
  await new Promise<void>((resolve) => server.listen(site.kiosks[1]!.port, '127.0.0.1', resolve));
  closers.push(() => server.close());
  expect(await checkPeer(site, site.kiosks[1]!, bundle.value)).toMatchObject([{ what: expect.stringContaining('(no answer)') }]);
});
