import { randomUUID } from 'node:crypto';
import { existsSync } from 'node:fs';
import { access, chmod, copyFile, cp, mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { expect, test } from '@playwright/test';
import { writeInstallation } from '../../main/io/site/installation';
import { withTimeout } from '../../main/lib/timeout';
import { DATA_FORMAT } from '../../shared/constants';
import { Hosts } from '../harness/hosts';
import { execOutput, runProgram, TestProcess } from '../harness/process';
import { BUILD_TIMEOUT_MS, RELEASE_FOLDER, runDist } from './release';
import { asRoot, CLEAN_ROOT, toHostPath, withUsers } from './root';
import { TemporaryUser, whyNoUser } from './user';

const SITE = 'deb-test';
/** Why these tests are skipped, or null. They install the package, so they need CI or a separate Debian system in QK_ROOT. */
const SKIP_REASON =
  process.env.CI === 'true' || CLEAN_ROOT !== null
    ? (whyNoUser() ?? (existsSync('/usr/bin/dpkg-deb') ? null : 'the deb is installed on Debian only'))
    : 'the deb is installed on this machine with CI=true only, or into a debootstrap root with QK_ROOT=<folder>';
/** The time limit for a kiosk to start. It is long because the machine may be busy. */
const READY_TIMEOUT_MS = 90_000;
const COMMAND_TIMEOUT_MS = 60_000;

type Response = Record<string, unknown> & { readonly ok: boolean };

/** A site's installed package, and simulated machines for its kiosks. */
class Installation {
  private readonly running = new Map<number, TestProcess>();

  private constructor(
    readonly folder: string,
    readonly user: TemporaryUser,
    readonly hosts: Hosts,
    private readonly display: string,
  ) {}

  static async make(): Promise<Installation> {
    const hosts = await Hosts.open([1, 2]);
    if (typeof hosts === 'string') throw new Error(hosts);
    const user = await TemporaryUser.create();
    const installation = new Installation(path.join(user.home, 'operator'), user, hosts, await user.startDisplay());
    const options = ['--site', SITE, '--kiosks', '1', '--host', hosts.address(1), '--event', 'match=100:1200'];
    await runProgram('site', 'create', installation.folder, ...options);
    return installation;
  }

  home(id: number): string {
    return path.join(this.user.home, `kiosk-${id}`);
  }

  /** Makes machine 1 the site's first kiosk, and starts it. firstStart.spec.ts tests how that is done on the first screen. */
  async found(): Promise<void> {
    const home = path.join(this.home(1), 'data');
    await cp(this.folder, path.join(home, SITE), { recursive: true });
    const choices = { kioskMode: true, startAtLogin: false, language: null, printsAtOnce: false };
    await writeInstallation({ version: DATA_FORMAT, site: SITE, kiosk: 1, ...choices, metrics: null }, home);
    await this.user.chown(this.home(1));
    await this.start(1);
  }

  /** Starts a machine for the first time, with a code from kiosk 1, and waits until it is a member. Machines join in the order of their ids. */
  async join(id: number): Promise<void> {
    const codeFile = path.join(this.home(id), 'code');
    const invitation = await this.client(1, 'invite');
    expect(invitation).toMatchObject({ ok: true });
    await mkdir(this.home(id));
    await writeFile(codeFile, `${invitation.code}\n`);
    await this.user.chown(this.home(id));
    await this.start(id, '--join', this.hosts.address(1), '--code-file', codeFile, '--kiosk-mode');
    await expect.poll(() => this.client(1, 'show')).toMatchObject({ state: { members: expect.arrayContaining([id]) } });
  }

  /** Starts the installed program as its user. Resolves once the kiosk is ready. */
  async start(id: number, ...args: readonly string[]): Promise<void> {
    const command = this.command(id, '/usr/bin/quorum-kiosk', args, { DISPLAY: this.display });
    const kiosk = new TestProcess(command, { env: { PATH: process.env.PATH } });
    this.running.set(id, kiosk);
    await withTimeout(kiosk.waitUntilReady(), READY_TIMEOUT_MS, `the start of kiosk ${id}`);
  }

  /** Runs one of the operator's programs as the kiosk's user, and returns its output. */
  tool(id: number, ...args: readonly string[]): Promise<string> {
    return execOutput('env', '-u', 'DISPLAY', ...this.command(id, '/usr/bin/quorum-kiosk-tool', args));
  }

  async kill(id: number): Promise<void> {
    await this.running.get(id)!.end();
  }

  /**
   * Sends a command to the kiosk's socket, and returns the final response. A site of two stalls whenever one of its kiosks does, so on a
   * busy machine a command may be refused, or its outcome be unknown. It is then repeated with the same id. Throws at any other refusal.
   */
  async client(id: number, ...command: readonly string[]): Promise<Response> {
    const data = path.join(this.home(id), 'data', SITE, `kiosk-${id}`);
    const args = [String(id), '--site', path.join(data, '../site.json'), '--data', data, '--json'];
    // Only the commands that are written to the log take these options.
    const options = ['show', 'invite'].includes(command[0]!) ? [] : ['--timeout', String(COMMAND_TIMEOUT_MS), '--id', randomUUID()];
    const deadline = Date.now() + COMMAND_TIMEOUT_MS;
    for (;;) {
      const stdout = await runProgram('client', ...args, ...command, ...options).catch(({ stdout }: { stdout: string }) => stdout);
      const response = JSON.parse(stdout.trim().split('\n').at(-1) ?? '') as Response;
      if (response.ok && response.confirmed !== false) return response;
      const isTransient = response.ok || response.reason === 'no_majority' || response.reason === 'timeout';
      if (!isTransient || Date.now() > deadline) throw new Error(`${command.join(' ')} at kiosk ${id}: ${JSON.stringify(response)}`);
    }
  }

  async remove(): Promise<void> {
    await this.user.remove();
    await this.hosts.close();
  }

  /** Returns the command that runs a program on a kiosk's host, as the kiosk's user. */
  private command(
    id: number,
    program: string,
    args: readonly string[],
    extraEnv: Readonly<Record<string, string>> = {},
  ): readonly string[] {
    const environment = { QUORUM_HOME: path.join(this.home(id), 'data'), XDG_CONFIG_HOME: path.join(this.home(id), 'config'), ...extraEnv };
    return [...this.hosts.on(id), ...withUsers(this.user.wrapCommand(program, args, environment))];
  }
}

/** Runs a command as root in the system where the package is installed. */
async function runAsRoot(...command: readonly string[]): Promise<string> {
  return execOutput(...asRoot(...command));
}

test.describe.configure({ mode: 'serial' });
test.skip(SKIP_REASON !== null, SKIP_REASON ?? '');

let site: Installation;
let releaseFolder: string;

test.beforeAll(async () => {
  if (SKIP_REASON !== null) return;
  test.setTimeout(BUILD_TIMEOUT_MS);
  const installedVersion = await runAsRoot('sh', '-c', 'dpkg-query -W quorum-kiosk 2>/dev/null || true');
  if (installedVersion !== '') throw new Error('quorum-kiosk is installed there already; purge it first');
  releaseFolder = path.join(RELEASE_FOLDER, SITE);
  site = await Installation.make();
  await runDist('--site', site.folder, 'deb');
});
test.afterAll(async () => {
  if (site === undefined) return;
  await site.remove();
  await runAsRoot('sh', '-c', 'apt-get purge -y -qq quorum-kiosk >/dev/null 2>&1 || true');
  await rm(releaseFolder, { recursive: true, force: true });
});

test("a site's installer carries its template, and neither a key nor the uid", async () => {
  const resources = path.join(releaseFolder, 'linux-unpacked/resources');
  const readJson = async (...parts: string[]) => JSON.parse(await readFile(path.join(...parts), 'utf8'));
  const { uid, events, kiosks } = await readJson(site.folder, 'site.json');
  expect(await readJson(resources, 'template.json')).toMatchObject({ site: SITE, events });
  const { link, signing, backupCode } = await readJson(site.folder, 'keys/kiosk-1/keys.json');
  // Search for one line of each private key.
  for (const secret of [uid, backupCode, link.split('\n')[1], signing.split('\n')[1], kiosks[0].keys.signing])
    expect(await execOutput('sh', '-c', 'grep -rlF -e "$0" "$1" || true', secret, resources)).toBe('');
});

test('the package installs; a normal user starts a kiosk, joins another with --join, and runs the tools', async () => {
  const [deb] = (await readdir(releaseFolder)).filter((name) => name.endsWith('.deb'));
  // Copy the package to a folder that apt's unprivileged user can read.
  const debCopy = path.join(site.user.home, deb!);
  await copyFile(path.join(releaseFolder, deb!), debCopy);
  await chmod(site.user.home, 0o755);
  await runAsRoot('apt-get', 'install', '-y', '-qq', '--no-install-recommends', debCopy);
  // The version ends with the time of the build, so that apt installs any newer build over this one.
  expect(await runAsRoot('dpkg-query', '-W', 'quorum-kiosk')).toMatch(/-\d{14}$/m);
  expect(await runAsRoot('dpkg', '--verify', 'quorum-kiosk')).toBe('');
  // On a clean Debian, a missing dependency would show here.
  const lddOutput = await runAsRoot('sh', '-c', 'ldd "/opt/quorum-kiosk/quorum-kiosk" "/opt/quorum-kiosk/"*.so*');
  expect(lddOutput.split('\n').filter((line) => line.includes('not found'))).toEqual([]);
  await site.found();
  await site.join(2);
  expect(await site.client(2, 'buy', '2')).toMatchObject({ ok: true, tickets: [1, 2] });

  // The operator's programs also run, without Node, a display or a checkout.
  expect(await site.tool(1, 'client', '1', 'status')).toContain('kiosk 1 is ');
  expect(await site.tool(1, 'doctor', '1')).toMatch(/\[ ok \] kiosk: it runs/);
  const backup = path.join(site.home(1), 'season.backup');
  expect(await site.tool(1, 'backup', backup)).toContain(`wrote ${backup}: slots 1 to`);
  expect(await site.tool(1, 'audit', backup)).toMatch(/signed by the site.*THE HISTORY IS VERIFIED/s);

  // Another site's package differs only in its revision and its template. To save a build, install this one over itself while kiosk 1 is
  // running, and then replace the template. The kiosks must keep their site and its sales.
  await site.kill(2);
  await runAsRoot('dpkg', '--install', debCopy);
  const otherTemplate = { site: 'other', currency: 'EUR', timeZone: 'Europe/Berlin' };
  await writeFile(toHostPath('/opt/quorum-kiosk/resources/template.json'), JSON.stringify(otherTemplate));

  // Start the kiosk again without --join. Without user namespaces, the sandbox uses its SUID helper.
  await site.start(2, '--disable-namespace-sandbox');
  expect(await site.client(2, 'buy', '1')).toMatchObject({ ok: true, remaining: 97 });
  const renderers = (await site.user.processes()).filter(({ command }) => command.includes('--type=renderer'));
  expect(renderers.length).toBeGreaterThanOrEqual(2);
  for (const renderer of renderers) expect(renderer).toMatchObject({ seccomp: 2, noNewPrivileges: true });
});

test('purging the package removes everything except the sales', async () => {
  const files = (await runAsRoot('dpkg', '-L', 'quorum-kiosk')).split('\n').filter((file) => /quorum-kiosk|Quorum Kiosk/.test(file));
  expect(files).toContain('/opt/quorum-kiosk/quorum-kiosk');
  for (const id of [1, 2]) await site.kill(id);
  await runAsRoot('apt-get', 'purge', '-y', '-qq', 'quorum-kiosk');
  expect(files.filter((file) => existsSync(toHostPath(file)))).toEqual([]);
  await expect(access(toHostPath('/usr/bin/quorum-kiosk'))).rejects.toThrow();
  await expect(runAsRoot('dpkg-query', '-W', 'quorum-kiosk')).rejects.toThrow();
  for (const id of [1, 2]) {
    await access(path.join(site.home(id), 'data', SITE, 'site.json'));
    await access(path.join(site.home(id), 'data', SITE, `kiosk-${id}`));
  }
});
