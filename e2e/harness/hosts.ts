import { type ChildProcessByStdio, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Readable, Writable } from 'node:stream';
import { promisify } from 'node:util';

const execute = promisify(execFile);
const NETWORK = '10.77.0';

type Holder = ChildProcessByStdio<Writable, Readable, null>;

/** A host for each kiosk, in its own network namespace. All are connected by a switch, and end with this process. */
export class PrivateHosts {
  private constructor(
    private readonly hub: Holder,
    private readonly hosts: ReadonlyMap<number, Holder>,
    private network = NETWORK,
  ) {}

  /** The hosts, or why they are impossible here. */
  static async open(kiosks: readonly number[]): Promise<PrivateHosts | string> {
    if (process.platform !== 'linux') return 'needs Linux: it makes hosts in network namespaces';
    if (process.getuid?.() !== 0) return 'needs root: it makes hosts in network namespaces';
    const [hub, ...holders] = await Promise.all([hold(), ...kiosks.map(hold)]);
    const hosts = new PrivateHosts(hub, new Map(kiosks.map((kiosk, index) => [kiosk, holders[index]!])));
    try {
      await within(hub, 'ip', 'link', 'add', 'br0', 'type', 'bridge');
      await within(hub, 'ip', 'link', 'set', 'br0', 'up');
      for (const [kiosk, host] of hosts.hosts) {
        const [cable, socket] = [`cable${kiosk}`, `port${kiosk}`];
        await within(hub, 'ip', 'link', 'add', socket, 'type', 'veth', 'peer', 'name', cable, 'netns', String(host.pid));
        await within(hub, 'ip', 'link', 'set', socket, 'master', 'br0', 'up');
        await within(host, 'ip', 'link', 'set', 'lo', 'up');
        await within(host, 'ip', 'link', 'set', cable, 'up');
      }
      await hosts.number(NETWORK);
      return hosts;
    } catch (error) {
      await hosts.close();
      return `needs hosts in network namespaces, which can't be made here: ${(error as Error).message}`;
    }
  }

  address(kiosk: number): string {
    return `${this.network}.${kiosk}`;
  }

  /** Replaces the address of every host. */
  async number(network: string): Promise<void> {
    this.network = network;
    for (const [kiosk, host] of this.hosts) {
      const device = ['dev', `cable${kiosk}`];
      await within(host, 'ip', 'addr', 'flush', ...device);
      await within(host, 'ip', 'addr', 'add', `${this.address(kiosk)}/24`, ...device);
      await within(host, 'ip', 'route', 'add', 'default', ...device);
    }
  }

  /** Runs a command on the kiosk's host. */
  async run(kiosk: number, command: string): Promise<void> {
    await within(this.hosts.get(kiosk)!, ...command.split(' '));
  }

  /** The beginning of a command line that runs on the kiosk's host. */
  on(kiosk: number): readonly string[] {
    return entering(this.hosts.get(kiosk)!);
  }

  /** Disconnects the kiosk's host. */
  async cut(kiosk: number): Promise<void> {
    await within(this.hub, 'ip', 'link', 'set', `port${kiosk}`, 'down');
  }

  async mend(kiosk: number): Promise<void> {
    await within(this.hub, 'ip', 'link', 'set', `port${kiosk}`, 'up');
  }

  async close(): Promise<void> {
    for (const holder of [this.hub, ...this.hosts.values()]) {
      const closed = once(holder, 'close');
      holder.stdin.end();
      await closed;
    }
  }
}

/** Network and mount namespaces that exist until the process's input ends. */
async function hold(): Promise<Holder> {
  const holder = spawn('unshare', ['--net', '--mount', '--propagation', 'slave', 'sh', '-c', 'echo held; exec cat'], {
    stdio: ['pipe', 'pipe', 'ignore'],
  });
  await Promise.race([once(holder.stdout, 'data'), once(holder, 'close')]);
  return holder;
}

function entering({ pid }: Holder): readonly string[] {
  return ['nsenter', `--target=${pid}`, '--net', '--mount', '--'];
}

async function within(holder: Holder, ...command: readonly string[]): Promise<void> {
  const [program = '', ...args] = [...entering(holder), ...command];
  await execute(program, args);
}
