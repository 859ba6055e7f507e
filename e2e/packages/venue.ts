import { existsSync } from 'node:fs';
import { mkdir, rm, writeFile } from 'node:fs/promises';
import net from 'node:net';
import path from 'node:path';
import { chromium, type Page } from '@playwright/test';
import { ASSISTANT_URL, PAGE_URL } from '../../main/app/window/pages';
import type { ReceiptPrinter } from '../../main/io/printing/testing/receiptPrinter';
import { isFallbackRuntime } from '../../scripts/setup/runtime.mjs';
import { expect } from '../harness/cluster';
import { Hosts } from '../harness/hosts';
import { execOutput, TestProcess } from '../harness/process';
import { TemporaryUser } from './user';

/** Each host has its own network, so all can use the same port. */
const DEVTOOLS_PORT = 9222;
const STICK_MOUNT_POINT = '/media/BACKUP';

/** A computer on which the installed program runs. */
export class Machine {
  constructor(
    readonly process: TestProcess,
    private readonly listPages: () => readonly Page[],
  ) {}

  firstScreen(): Promise<Page> {
    return this.waitForPage(ASSISTANT_URL);
  }

  /** Returns the clerk's page, once it has replaced the first screen. */
  kiosk(): Promise<Page> {
    return this.waitForPage(PAGE_URL);
  }

  /** Saves the program's output and a picture of its window, in files whose paths begin with `prefix`. */
  async saveEvidence(prefix: string): Promise<void> {
    await writeFile(`${prefix}.log`, this.process.stdout + this.process.stderr);
    const [page] = this.listPages();
    await page?.screenshot({ path: `${prefix}.png`, timeout: 5_000 }).catch(() => undefined);
  }

  private async waitForPage(url: string): Promise<Page> {
    const find = () => this.listPages().find((page) => page.url() === url);
    await expect.poll(find, { intervals: [100] }).toBeDefined();
    return find()!;
  }
}

/**
 * Computers on one switch, each with its own network namespace and an empty home folder. They run the program exactly as it ships, as a
 * normal user. A test sees and touches their screens through Chromium's DevTools, and has no access to the main process.
 */
export class Venue {
  readonly machines = new Map<number, Machine>();
  private systemd: { id: number; environment: Record<string, string>; groups: readonly string[] } | null = null;

  private constructor(
    readonly user: TemporaryUser,
    readonly hosts: Hosts,
    private readonly environment: Readonly<Record<string, string>>,
    readonly executable: string,
  ) {}

  /** Installs the program from its tar.gz or .deb, on machines with these ids. They print on the CUPS socket `printServer`. */
  static async open(archive: string, ids: readonly number[], printServer: string, desktop: 'x11' | 'wayland' = 'x11'): Promise<Venue> {
    const hosts = await Hosts.open(ids);
    if (typeof hosts === 'string') throw new Error(hosts);
    const user = await TemporaryUser.create();
    const environment = {
      ...(desktop === 'x11' ? { DISPLAY: await user.startDisplay() } : await user.startWayland()),
      CUPS_SERVER: printServer,
      LANGUAGE: 'en',
      TZ: 'America/New_York',
    };
    const isDeb = archive.endsWith('.deb');
    const program = path.join(user.home, 'program');
    const venue = new Venue(user, hosts, environment, path.join(isDeb ? '/usr/bin' : program, 'quorum-kiosk'));
    for (const folder of [venue.stick, program, ...ids.map((id) => venue.home(id))]) await mkdir(folder);
    for (const folder of [user.home, venue.stick]) await user.chown(folder);
    if (isDeb) await Promise.all(ids.map((id) => venue.installPrivately(id, archive, path.join(program, String(id)))));
    else await execOutput('tar', '-xzf', archive, '--strip-components=1', '-C', program);
    return venue;
  }

  /** Runs dpkg on a machine that was installed from a .deb. Other packages' triggers are skipped, because they are slow. */
  dpkg(id: number, ...args: readonly string[]): Promise<string> {
    return execOutput(...this.hosts.on(id), 'dpkg', '--no-triggers', '--force-unsafe-io', ...args);
  }

  /** Installs a .deb on overlays in the machine's memory, so that neither the other machines nor the real one see it. */
  private async installPrivately(id: number, deb: string, layers: string): Promise<void> {
    await this.hosts.run(
      id,
      `mkdir ${layers}; mount -t tmpfs none ${layers}; cd ${layers}
      for top in opt usr etc var; do
        mkdir $top $top.work; mount -t overlay none -o lowerdir=/$top,upperdir=$top,workdir=$top.work /$top
      done`,
    );
    await this.dpkg(id, '--install', deb);
  }

  /** Gives a machine's user a systemd, as a desktop does. It needs a control group that the user owns. */
  async startSystemd(id: number): Promise<void> {
    const folder = path.join(this.home(id), 'run');
    const groups = ['', 'systemd', 'unified']
      .map((name) => path.join('/sys/fs/cgroup', name))
      .filter((root) => existsSync(path.join(root, 'cgroup.procs')))
      .map((root) => path.join(root, this.user.name));
    this.systemd = { id, environment: { XDG_RUNTIME_DIR: folder }, groups };
    await this.hosts.run(id, `mount -t tmpfs none /run/systemd; mkdir -m 700 /run/systemd/system ${folder} ${groups.join(' ')}`);
    for (const owned of [folder, ...groups]) await this.user.chown(owned);
    const script = `for group in ${groups.join(' ')}; do echo $$ > $group/cgroup.procs; done; exec "$@"`;
    const command = this.user.wrapCommand('/lib/systemd/systemd', ['--user'], this.systemd.environment);
    const manager = new TestProcess([...this.hosts.on(id), 'sh', '-c', script, 'sh', ...command], { env: { PATH: process.env.PATH } });
    await expect.poll(() => existsSync(path.join(folder, 'systemd/private')) || manager.stderr).toBe(true);
  }

  /** The folder with the contents of the venue's USB stick. It is in memory, so that a kiosk does not take it for its own disk. */
  get stick(): string {
    return path.join('/dev/shm', `${this.user.name}-stick`);
  }

  /** Mounts the stick on one machine. /media becomes a file system of its own, so that the stick is another device than its parent. */
  plugStickInto(id: number): Promise<void> {
    return this.hosts.run(id, `mount -t tmpfs none /media; mkdir ${STICK_MOUNT_POINT}; mount --bind ${this.stick} ${STICK_MOUNT_POINT}`);
  }

  /** Lets a machine reach an emulated printer at the printer's own address, 127.0.0.1. Returns a function that undoes it. */
  async connectPrinter(id: number, printer: ReceiptPrinter): Promise<() => void> {
    const script = `const server = require('net').createServer().listen(${printer.port}, '127.0.0.1', () => process.send('', server))`;
    const server = await this.hosts.openSocket<net.Server>(id, `${script}; setInterval(() => {}, 1000)`);
    server.on('connection', (socket) => printer.attach(socket));
    return () => void server.close();
  }

  /** Starts the program on a machine. Apart from `args`, its arguments only open the DevTools, and choose Wayland if that is the desktop. */
  async switchOn(id: number, ...args: readonly string[]): Promise<Machine> {
    const environment = {
      ...this.environment,
      ...(this.systemd?.id === id && this.systemd.environment),
      HOME: this.home(id),
      TMPDIR: this.home(id),
    };
    // Electron chooses Wayland by itself from version 38 on. The fallback runtime is older.
    const platform = 'WAYLAND_DISPLAY' in environment && isFallbackRuntime() ? ['--ozone-platform=wayland'] : [];
    const command = this.user.wrapCommand(this.executable, [`--remote-debugging-port=${DEVTOOLS_PORT}`, ...platform, ...args], environment);
    const program = new TestProcess([...this.hosts.on(id), ...command], { env: { PATH: process.env.PATH } });
    const announcement = await program.waitForLine(/^DevTools listening on /);
    if (announcement === null) throw new Error(`the program ended on machine ${id}: ${program.stderr}`);
    return this.connect(id, program, announcement.split(' ').at(-1)!);
  }

  /** Connects to a machine whose program has started again by itself, and returns the clerk's page. */
  async reconnect(id: number): Promise<Page> {
    const script = `fetch('http://127.0.0.1:${DEVTOOLS_PORT}/json/version', { signal: AbortSignal.timeout(5000) })
      .then((response) => response.json()).then((info) => console.log(info.webSocketDebuggerUrl))`;
    let url = '';
    await expect(async () => {
      url = await execOutput(...this.hosts.on(id), process.execPath, '-e', script);
    }).toPass({ timeout: 60_000 });
    return (await this.connect(id, this.machines.get(id)!.process, url)).kiosk();
  }

  /** Kills the processes of a machine's pages and of Chromium's services, and returns the clerk's page once it has been loaded again. */
  async crashPages(id: number): Promise<Page> {
    const list = async (type: string) =>
      (await this.user.processes())
        .filter(({ command }) => command.includes(`--type=${type}`) && command.join().includes(this.home(id)))
        .map(({ pid }) => pid);
    // Playwright can't use a page again after it has seen it crash.
    await (await this.machines.get(id)!.kiosk()).context().browser()!.close();
    const killed = [...(await list('renderer')), ...(await list('utility'))];
    for (const pid of killed) process.kill(pid, 'SIGKILL');
    await expect.poll(async () => (await list('renderer')).some((pid) => !killed.includes(pid))).toBe(true);
    return this.reconnect(id);
  }

  private async connect(id: number, program: TestProcess, url: string): Promise<Machine> {
    const address = new URL(url);
    address.port = String(await this.forwardDevTools(id));
    const [context] = (await chromium.connectOverCDP(address.href)).contexts();
    const machine = new Machine(program, () => context!.pages());
    this.machines.set(id, machine);
    return machine;
  }

  /** Kills the program on every machine. */
  async cutPower(): Promise<void> {
    await Promise.all([...this.machines.values()].map((machine) => machine.process.end()));
  }

  async close(): Promise<void> {
    await this.user.remove();
    await this.hosts.close();
    if (this.systemd !== null) await execOutput('find', ...this.systemd.groups, '-type', 'd', '-delete');
    await rm(this.stick, { recursive: true, force: true });
  }

  private home(id: number): string {
    return path.join(this.user.home, `machine-${id}`);
  }

  /** Returns a port of this machine that forwards one connection to a host's DevTools. */
  private async forwardDevTools(id: number): Promise<number> {
    const script = `const socket = require('net').connect(${DEVTOOLS_PORT}, '127.0.0.1', () => process.send('', socket))`;
    const remote = await this.hosts.openSocket<net.Socket>(id, `${script}; setInterval(() => {}, 1000)`);
    const server = net.createServer({ noDelay: true }, (local) => {
      server.close();
      for (const socket of [local, remote]) socket.on('error', () => undefined);
      local.pipe(remote.setNoDelay()).pipe(local);
    });
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    return (server.address() as net.AddressInfo).port;
  }
}
